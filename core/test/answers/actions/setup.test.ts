import { strict as assert } from 'node:assert';
import { spawnSync } from 'node:child_process';
import type { Access } from '#core/answers/actions/action';
import { setupLines, sharedSetup } from '#core/answers/actions/setup';
import { storeDump } from '../change/written';

const access: Access = { platform: 'tiup', cluster: 'shop', version: 'v8.5.0', pdAddress: '10.0.0.1:2379' };

/** The exit code and the last line of a command in each shell, with a pd-ctl that prints `reply` and exits with 0. */
function run(command: string, reply: string, own = access): string[] {
  const script = [
    'tiup() { printf "%s\\n" "$REPLY_OF_PD"; }; kubectl() { tiup; }',
    ...setupLines({ commands: [command], access: own }, 'en'),
    command,
  ].join('\n');
  return ['bash', 'dash'].map((shell) => {
    const env = { PATH: process.env.PATH, REPLY_OF_PD: reply };
    // With a socket as its input, bash would read the user's .bashrc.
    const { status, stdout } = spawnSync(shell, ['-c', script], {
      env,
      encoding: 'utf8',
      stdio: ['ignore', 'pipe', 'ignore'],
    });
    return `${status} ${stdout.trimEnd().split('\n').at(-1)}`;
  });
}

describe('the shell functions of printed commands', () => {
  for (const [reply, status] of [
    ['Success!', 0],
    ['"Update rules and groups successfully."', 0],
    ['{\n  "count": 0\n}', 0],
    ['[]', 0],
    ['Failed to set config: [400] "not updated successfully"', 1],
    ['[500] "no leader"', 1],
    ['store_id should be a number', 1],
    ['', 1],
  ] as const)
    it(`pd exits with ${status} on ${JSON.stringify(reply)}`, () => {
      const wanted = `${status} ${reply.split('\n').at(-1)}`;
      assert.deepEqual(run('pd store', reply), [wanted, wanted]);
    });

  const hosts = ['10.0.0.11', '10.0.0.1', '[fd00::1]', 'db-tikv-10.peer.svc', 'db-tikv-1.peer.svc'];
  const stores = JSON.stringify(JSON.parse(storeDump(hosts.map((host) => ({ host, labels: {} })))), null, 2);
  for (const [addresses, platform, wanted] of [
    ['10.0.0.1:20160', 'tiup', '0 2'],
    ["10.0.0.11:20160 '[fd00::1]:20160'", 'tiup', '0 1,3'],
    ['10.0.0.1:2016', 'tiup', '1 unknown'],
    ['10.0.0.1:20160 10.0.0.9:20160', 'tiup', '1 unknown'],
    ['db-tikv-1', 'kubernetes', '0 5'],
  ] as const)
    it(`store_id ${addresses} gives ${wanted}`, () => {
      const own = { ...access, platform, namespace: 'db' };
      assert.deepEqual(run(`store_id ${addresses}`, stores, own), [wanted, wanted]);
    });
});

describe('the setup of several steps', () => {
  const heads = (lines: readonly string[]) => lines.map((line) => line.replace(/ \{.*/s, ''));
  const shared = (...others: Partial<Access>[]) => {
    const blocks = [{}, ...others].map((own) => ({ commands: ['pd store'], access: { ...access, ...own } }));
    const { setup, commands } = sharedSetup(blocks, 'en');
    return [setup, ...commands].map((lines) => heads(lines).join('; '));
  };

  it('defines once what all share', () => {
    assert.deepEqual(shared({}), ['VERSION=v8.5.0; PD=10.0.0.1:2379; pd()', 'pd store', 'pd store']);
  });

  it('names the PD in each step where it changes on the way', () => {
    assert.deepEqual(shared({ pdAddress: '10.0.0.2:2379' }), [
      'VERSION=v8.5.0; pd()',
      'PD=10.0.0.1:2379; pd store',
      'PD=10.0.0.2:2379; pd store',
    ]);
  });

  it('defines pd in each step where TLS goes on', () => {
    assert.deepEqual(shared({ hasTls: true }).slice(1), ['pd(); pd store', 'pd(); pd store']);
  });

  it('takes the name of a component for no call', () => {
    const commands = ['tiup cluster reload shop -R pd --force', "cat > a <<'EOF'\npd x\nEOF"];
    assert.deepEqual(setupLines({ commands, access }, 'en'), []);
  });
});
