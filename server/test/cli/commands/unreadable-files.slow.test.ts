import { strict as assert } from 'node:assert';
import { chmodSync, mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { dump, plan, unreadableFiles } from '../../unreadable-files';
import { Desk, topologyText } from '../command';

const commands = [
  'check topology.yaml',
  'check .',
  'survive topology.yaml',
  'survive . --cluster topology.yaml',
  'size topology.yaml',
  'why topology.yaml',
  'simulate topology.yaml --fail zone=z1 --until 1min',
  'simulate outage.scenario.yaml',
  'change old/topology.yaml topology.yaml',
];

describe('the command line on a plan or a dump that cannot be read', () => {
  let desk: Desk;
  beforeEach(() => {
    desk = new Desk().write({
      'topology.yaml': topologyText(3, 2),
      'old/topology.yaml': topologyText(3, 2),
      'outage.scenario.yaml': 'topology: topology.yaml\nevents: [{ at: 0 s, fail: zone=z1 }]\n',
    });
    mkdirSync(join(desk.folder, 'state'));
  });
  afterEach(() => desk.clear());

  for (const [path, what, spoil, cause] of unreadableFiles) {
    it(`names ${path} that ${what}, and gives no ✓`, () => {
      spoil(join(desk.folder, path));
      const withState =
        path === plan ? [] : ['check topology.yaml --state state', 'survive topology.yaml --state state'];
      for (const command of [...commands, ...withState]) {
        const { code, out, err } = desk.run(command.split(' '));
        const said = `${command}\n${out}${err}`;
        assert.ok(said.includes(path), said);
        assert.match(said, cause);
        assert.doesNotMatch(out, code === 2 ? /^✓/ : /^✓|No findings/, said);
        assert.doesNotMatch(said, /\ufffd/);
      }
    });
  }

  for (const path of process.platform === 'win32' ? [] : [plan, dump]) {
    it(`names ${path} that it has no permission to read`, () => {
      chmodSync(join(desk.write({ [path]: '{}' }).folder, path), 0);
      const { code, out, err } = desk.run(['survive', 'topology.yaml'], { humbly: true });
      assert.deepEqual([code, out, err], [2, '', `regionwise: ${path}: cannot be read (EACCES)\n`]);
    });
  }

  const others: readonly (readonly [what: string, files: Record<string, string>])[] = [
    ['an empty plan', { [plan]: '' }],
    ['the JSON of another program in a folder `state`', { 'state/config.json': '{ "theme": "dark" }' }],
    ['a broken dump of another cluster', { 'old/state/store.json': '' }],
  ];
  for (const [what, files] of others) {
    it(`still answers beside ${what}`, () => {
      assert.match(desk.write(files).run(['survive', '.', '--cluster', 'topology.yaml']).out, /^✓/);
    });
  }
});
