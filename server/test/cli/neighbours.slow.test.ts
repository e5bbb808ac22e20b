import { strict as assert } from 'node:assert';
import { execFileSync } from 'node:child_process';
import { chmodSync, mkdirSync, symlinkSync } from 'node:fs';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { cleanTopologyText, Desk } from './command';

const stores = JSON.stringify({ count: 0, stores: [] });

/** What no reader comes to the end of, or to the beginning. */
const odd: Readonly<Record<string, (path: string) => void | Promise<void>>> = {
  'the lock file of an editor': (path) => symlinkSync('dba@desk.4711:1790000000', path),
  'a link to itself': (path) => symlinkSync(path, path),
  'a link to a folder': (path) => symlinkSync('.', path),
  'a named pipe': (path) => void execFileSync('mkfifo', [path]),
  'a link to a named pipe': (path) => {
    execFileSync('mkfifo', [`${path}.pipe`]);
    symlinkSync(`${path}.pipe`, path);
  },
  'a link to a device': (path) => symlinkSync('/dev/zero', path),
  'a socket': (path) => new Promise((resolve) => createServer().listen(path, resolve).unref()),
  'a folder': (path) => mkdirSync(path),
};

describe('a path beside a topology that is not a regular file', () => {
  const files = { 'a/topology.yaml': cleanTopologyText(3, 2), 'state/store.json': stores };
  const [plain, desk] = [new Desk().write(files), new Desk().write(files)];
  before(async () => {
    for (const [at, make] of Object.values(odd).entries()) {
      // Before and behind the good ones, in the order of names.
      for (const name of ['.#.yaml', 'a/.#.yaml', 'a/z.yml', 'a/z.json', 'a/z.sql', 'state/.#.json'])
        await make(join(desk.folder, name.replace('.', `${at}.`)));
    }
    for (const name of ['a/topology.plan.yaml', 'a/.regionwise.yaml'])
      execFileSync('mkfifo', [join(desk.folder, name)]);
  });
  after(() => {
    plain.clear();
    desk.clear();
  });

  for (const command of [
    'check .',
    'size .',
    'survive .',
    'simulate . --fail zone=z1 --until 1min',
    'why .',
    'demo .',
    'check a/topology.yaml',
    'survive . --state state',
  ]) {
    it(`changes nothing for ${command}`, () => {
      assert.deepEqual(desk.run(command.split(' ')), plain.run(command.split(' ')));
    });
  }
});

describe('a scale-out file in another folder than its base', () => {
  it('has the policies of the base', () => {
    const desk = new Desk().write({
      'topology.yaml': cleanTopologyText(3, 2),
      'policies.sql': 'CREATE PLACEMENT POLICY five FOLLOWERS=4;\nALTER TABLE d.t PLACEMENT POLICY = five;\n',
      'new/more.yaml': '# regionwise: base=../topology.yaml\ntidb_servers: [{ host: 10.0.9.1 }]\n',
    });
    const { out } = desk.run(['survive', 'new/more.yaml', '--format', 'json']);
    desk.clear();
    assert.match(JSON.stringify(JSON.parse(out).classes), /five/);
  });
});

describe('what must not be read beside a topology', () => {
  const desk = new Desk();
  before(() => {
    desk.write({
      'w/a/topology.yaml': cleanTopologyText(3, 2),
      'w/locked/b.yaml': cleanTopologyText(3, 2),
      'w/secret.yaml': cleanTopologyText(3, 2),
    });
    for (const path of ['w/locked', 'w/secret.yaml']) chmodSync(join(desk.folder, path), 0);
  });
  after(() => {
    chmodSync(join(desk.folder, 'w/locked'), 0o700);
    desk.clear();
  });
  const run = (command: string) => desk.run(command.split(' '), { humbly: true });

  for (const [command, answer, tag] of [
    ['check w', /^Not all/, ''],
    ['survive w', /one zone/, ''],
    ['simulate w --fail zone=z1 --until 1min', /zone z1/, ' @all'],
  ] as const) {
    it(`is named by ${command}, which answers for the rest and ends with 2${tag}`, () => {
      const { code, out, err } = run(command);
      assert.match(out, answer);
      const lines = err.trimEnd().split('\n').sort();
      assert.deepEqual(
        [code, lines],
        [
          2,
          [
            'regionwise: w/locked: cannot be read (EACCES)',
            'regionwise: w/secret.yaml: cannot be read (EACCES)',
          ],
        ],
      );
    });
  }

  it('stops the answer if the file was named explicitly @all', () => {
    const { code, out, err } = run('survive w/a w/secret.yaml');
    assert.deepEqual([code, out, err], [2, '', 'regionwise: w/secret.yaml: cannot be read (EACCES)\n']);
    assert.equal(run('check w/locked').err, 'regionwise: w/locked: cannot be read (EACCES)\n');
  });
});
