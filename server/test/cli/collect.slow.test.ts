import { strict as assert } from 'node:assert';
import { chmodSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { Desk, topologyText } from './command';

describe('regionwise collect', () => {
  const desk = new Desk();
  after(() => desk.clear());

  /** Prints the script, and pipes it into a command line of the shell. */
  function piped(args: readonly string[], reader: string) {
    const { code, out, err } = desk.run(['collect', ...args]);
    assert.deepEqual([code, err], [0, '']);
    return desk.write({ 'collect.sh': out }).shell(`cat collect.sh | ${reader}`);
  }

  /** In place of TiUP: like pd-ctl, it reads all its input and always exits with 0. */
  function run(shell: string, reply: string) {
    desk.write({ 'a.yaml': topologyText(3, 2), 'bin/tiup': `#!/bin/sh\ncat >/dev/null\necho '${reply}'\n` });
    chmodSync(join(desk.folder, 'bin/tiup'), 0o755);
    return piped(
      ['a.yaml', '--cluster-version', 'v8.5.0', '--to', `${shell} dumps`],
      `PATH="$PWD/bin:$PATH" ${shell}`,
    );
  }

  for (const shell of ['sh', 'bash']) {
    it(`fills the folder when piped into ${shell}`, () => {
      const { code, err } = run(shell, '{}');
      assert.deepEqual([code, err], [0, '']);
      assert.deepEqual(readdirSync(join(desk.folder, `${shell} dumps`)), [
        'config.json',
        'describe-balance-leader.json',
        'describe-balance-region.json',
        'evict-leader.json',
        'grant-leader.json',
        'health.json',
        'members.json',
        'paused-schedulers.json',
        'region.json',
        'rules.json',
        'scheduler-show.json',
        'store.json',
      ]);
    });
  }

  for (const reply of ['Failed to get store: connection refused', '[503] no leader']) {
    it(`fails on "${reply}"`, () => {
      const { code, err } = run('sh', reply);
      assert.deepEqual([code, err.split('\n', 1)], [1, [reply]]);
    });
  }

  for (const shell of ['dash', 'bash']) {
    it(`hands an IPv6 address and the certificates to pd-ctl in ${shell}`, () => {
      const topology =
        'global: { enable_tls: true }\npd_servers: [{ host: "fd00::1" }]\ntikv_servers: [{ host: "fd00::2" }]\n';
      desk.write({
        'tls.yaml': topology,
        'bin/tiup': `#!/bin/sh\necho '{}'\nprintf '%s\\n' "$@" >arguments\n`,
      });
      chmodSync(join(desk.folder, 'bin/tiup'), 0o755);
      const { code, err } = piped(
        ['tls.yaml', '--cluster-version', 'v8.5.0', '--to', 'tls'],
        `CLUSTER=shop TIUP_HOME='/my tiup' PATH="$PWD/bin:$PATH" ${shell}`,
      );
      assert.deepEqual([code, err], [0, '']);
      const folder = '/my tiup/storage/cluster/clusters/shop/tls';
      assert.deepEqual(readFileSync(join(desk.folder, 'arguments'), 'utf8').trim().split('\n'), [
        ...['ctl:v8.5.0', 'pd', '-u', 'https://[fd00::1]:2379'],
        ...[
          '--cacert',
          `${folder}/ca.crt`,
          '--cert',
          `${folder}/client.crt`,
          '--key',
          `${folder}/client.pem`,
        ],
        'region',
      ]);
    });
  }

  it('fails until the user sets the required variables', () => {
    const { code, err } = piped([], 'sh');
    assert.notEqual(code, 0);
    assert.match(err, /VERSION/);
  });
});
