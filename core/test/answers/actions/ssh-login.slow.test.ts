import { strict as assert } from 'node:assert';
import { zoned } from '../../cluster-of';
import { adding, base } from '../change/table';
import { commandsOf, rollbackOf, runbookOf } from '../change/written';
import { failed, linesOf } from '../diagnosis/advice/lost-clusters';

const deploy = (flags: string) => `#   tiup cluster deploy shop v8.5.1 topology.yaml ${flags}\n`;
/** Returns the different flags that follow the file in the commands that log in to new machines. */
const loginsIn = (commands: readonly string[]) => [
  ...new Set(
    commands.flatMap(
      (command) =>
        /^tiup cluster (?:check|scale-out|deploy) .*\.yaml(?: --cluster)? ?(.*)/.exec(command)?.[1] ?? [],
    ),
  ),
];

describe('the SSH login of printed commands', () => {
  for (const [head, flags] of [
    ['', ''],
    [deploy('--user root'), '--user root'],
    [deploy('-u ops -i ~/.ssh/ops.pem'), '--user ops -i ~/.ssh/ops.pem'],
    [deploy('--user="ops" -p'), '--user ops --password'],
    [deploy('--user root [-p] [-i /home/root/.ssh/gcp_rsa]'), '--user root'],
    [deploy('--user $(whoami)'), ''],
    ['global: { user: tidb }\n', ''],
    ['global: { user: dba, systemd_mode: user }\n', '--user dba'],
  ] as const)
    it(`is “${flags}” below “${head.trim()}”`, () => {
      const [small, large] = [head + base, adding('tidb_servers', 'host: 10.0.8.1', head + base)];
      assert.deepEqual(loginsIn(commandsOf(runbookOf(small, large))), [flags]);
      assert.deepEqual(loginsIn(rollbackOf(runbookOf(large, small))), [flags]);
      for (const zones of ['zone=z1', 'zone=z1,zone=z2,zone=z3'])
        assert.deepEqual(loginsIn(linesOf(failed(head + zoned(3, 2), 'v8.5.1', zones, 'copies')[1])), [
          flags,
        ]);
    });

  it('comes from either file of a change', () => {
    const [told, large] = [deploy('--user root'), adding('tidb_servers', 'host: 10.0.8.1')];
    assert.deepEqual(loginsIn(commandsOf(runbookOf(told + base, large))), ['--user root']);
    assert.deepEqual(loginsIn(commandsOf(runbookOf(base, told + large))), ['--user root']);
  });
});
