import { strict as assert } from 'node:assert';
import { base, configured, withDisk } from '../change/table';
import { commandsOf, rollbackOf, runbookOf } from '../change/written';

const linesIn = (commands: readonly string[]) =>
  commands.flatMap((command) => command.match(/(?<=^# {3})[-+] .*/gm) ?? []);
const tidb = (settings: string) => configured(`tidb: { ${settings} }`);
const shortened = (line: string) => line.replace(/ (?:server_configs > tidb|\S+ > config) >/, '');

describe('the lines of edit-config', () => {
  // The settings today, the wanted ones, the lines of the step, and those of its rollback.
  for (const [name, today, wanted, lines, back] of [
    [
      'keep a dotted key',
      'performance.max-procs: 8',
      'performance: { max-procs: 12 }',
      ['- performance.max-procs: 8', '+ performance.max-procs: 12'],
      ['- performance.max-procs: 12', '+ performance.max-procs: 8'],
    ],
    [
      'keep the nesting of the deployed file',
      'performance: { max-procs: 8 }',
      'performance.max-procs: 12',
      ['- performance > max-procs: 8', '+ performance > max-procs: 12'],
      ['- performance > max-procs: 12', '+ performance > max-procs: 8'],
    ],
    [
      'put a new key into its section',
      'performance: { tcp-keep-alive: true }',
      'performance.tcp-keep-alive: true, performance.max-procs: 12',
      ['+ performance > max-procs: 12'],
      ['- performance > max-procs: 12'],
    ],
    [
      'leave no empty section',
      'performance: { max-procs: 8 }',
      '',
      ['- performance > max-procs: 8', '- performance:'],
      ['+ performance > max-procs: 8'],
    ],
    [
      'remove both spellings of a key',
      'performance.max-procs: 4, performance: { max-procs: 8 }',
      'performance.max-procs: 12',
      ['- performance.max-procs: 4', '- performance > max-procs: 8', '+ performance > max-procs: 12'],
      ['- performance > max-procs: 12', '+ performance > max-procs: 8'],
    ],
  ] as const)
    it(name, () => {
      const book = runbookOf(tidb(today), tidb(wanted));
      assert.deepEqual(linesIn(commandsOf(book)).map(shortened), lines);
      assert.deepEqual(linesIn(rollbackOf(book)).map(shortened), back);
    });

  for (const [spelling, path, tier = ''] of [
    ['server.labels: { $1 }', 'server.labels > disk'],
    ['server: { labels: { $1 } }', 'server > labels > disk', ' @all'],
  ] as const)
    it(`name only the label that changes, as ${path}${tier}`, () => {
      const spelled = (text: string) => text.replace(/server\.labels: \{ (.*) \}/g, spelling);
      const linesTo = (today: string, wanted: string) => [
        ...new Set(linesIn(commandsOf(runbookOf(spelled(today), wanted))).map(shortened)),
      ];
      assert.deepEqual(linesTo(base, withDisk), [`+ ${path}: ssd`]);
      assert.deepEqual(linesTo(withDisk, withDisk.replaceAll('ssd', 'nvme')), [
        `- ${path}: ssd`,
        `+ ${path}: nvme`,
      ]);
    });

  it('show neither the old secret nor the new one', () => {
    const hook = (secret: string) =>
      `${base}monitoring_servers:\n  - { host: 10.0.9.1, remote_config: { remote_write: [{ url: "http://a", bearer_token: ${secret} }] } }\n`;
    const book = runbookOf(hook('hunter2'), hook('hunter3'));
    const lines = linesIn([...commandsOf(book), ...rollbackOf(book)]);
    assert.equal(lines.length, 4);
    assert.doesNotMatch(lines.join('\n'), /hunter/);
  });
});
