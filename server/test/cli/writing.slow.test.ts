import { strict as assert } from 'node:assert';
import {
  chmodSync,
  linkSync,
  lstatSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  statSync,
  symlinkSync,
} from 'node:fs';
import { join } from 'node:path';
import { html } from '#server/report/markup';
import { wholePage, withNonce } from '#server/report/page';
import { Desk, topologyText } from './command';

/** An earlier page that is longer than a text that is written. Its words are in no result. */
const oldText = withNonce(wholePage('', 'en', 'the old content\n'.repeat(2000), html``), 'nonce');

/** Every way to have a file written; `FILE` is where. */
const writers = [
  ['check a.yaml --baseline FILE --write-baseline', ''],
  ['check a.yaml --output json=FILE', ''],
  ['check a.yaml --output text=FILE --format sarif', ' @all'],
  ['demo a.yaml --html FILE', ' @all'],
  ['overview a.yaml --html FILE', ' @all'],
  ['simulate a.yaml --fail zone=z1 --until 1min --html FILE', ''],
] as const;

describe('a file that a command writes', () => {
  let desk = new Desk();
  beforeEach(() => {
    const faulty = topologyText(3, 1).replaceAll(
      '    config:\n',
      '    config:\n      raftstore.no-such: 1\n',
    );
    desk = new Desk().write({ 'a.yaml': faulty, 'out/old': oldText });
  });
  afterEach(() => desk.clear());
  const at = (path: string) => join(desk.folder, path);
  const text = (path: string) => readFileSync(at(path), 'utf8');

  /** Runs a writer in a process that may let no file grow, as on a disk that is full. */
  const assertRefusedWhenFull = (writer: string, file: string) => {
    const { code, err } = desk.shell(`ulimit -f 0; regionwise ${writer.replace('FILE', file)}`);
    assert.equal(code, 2, err);
    assert.match(err, new RegExp(`^regionwise: ${file}: .*\\(EFBIG\\)$`, 'm'));
    assert.deepEqual(readdirSync(at('out')), ['old']);
  };

  for (const [writer, tag] of writers) {
    // A baseline replaces only a baseline.
    const old = writer.includes('--write-baseline')
      ? `{"schema": "regionwise/baseline/1"${oldText}`
      : oldText;

    it(`is written whole or not at all: ${writer}${writer.includes('--html') ? ' @all' : tag}`, () => {
      desk.write({ 'out/old': old });
      assertRefusedWhenFull(writer, 'out/old');
      assert.equal(text('out/old'), old);
    });

    it(`replaces the old file, keeps its mode and follows its links: ${writer}${tag}`, () => {
      desk.write({ 'out/old': old });
      // The umask would take a part of this mode from a new file.
      chmodSync(at('out/old'), 0o666);
      symlinkSync('out/old', at('link'));
      assert.doesNotMatch(desk.run(writer.replace('FILE', 'link').split(' ')).err, /cannot/);
      const written = text('out/old');
      assert.ok(written.length > 100 && !written.includes('the old content'));
      assert.equal(statSync(at('out/old')).mode & 0o777, 0o666);
      assert.ok(lstatSync(at('link')).isSymbolicLink());
      assert.deepEqual(readdirSync(at('out')), ['old']);
    });
  }

  // All writers end in the same function, so one of them stands for the others from here on.
  it('is created behind a link, and in new folders', () => {
    symlinkSync('out/new', at('ahead'));
    for (const file of ['ahead', 'far/off/new']) desk.run(['check', 'a.yaml', '--output', `json=${file}`]);
    assert.ok(lstatSync(at('ahead')).isSymbolicLink());
    for (const path of ['out/new', 'far/off/new'])
      assert.equal(JSON.parse(text(path)).schema, 'regionwise/check/1');
    assert.deepEqual(readdirSync(at('out')).sort(), ['new', 'old']);
  });

  it('is not begun if it is new and cannot be written whole', () =>
    assertRefusedWhenFull('check a.yaml --output json=FILE', 'out/new'));

  it('may be a pipe, a device or standard output, which keeps what else is printed', () => {
    const output = 'regionwise check a.yaml --format markdown --output json';
    const piped = desk.shell(`mkfifo pipe; cat pipe >got & ${output}=pipe >/dev/null; wait`);
    assert.deepEqual([piped.err, JSON.parse(text('got')).schema], ['', 'regionwise/check/1']);
    assert.match(desk.shell(`${output}=/dev/full`).err, /^regionwise: \/dev\/full: .*\(ENOSPC\)/);
    const report = 'regionwise demo a.yaml --html /dev/stdout';
    desk.shell(`${report} | cat >piped; ${report} >got`);
    assert.match(text('piped'), /^✓ .*<!doctype html>.*<\/html>.*\/dev\/stdout/s);
    assert.equal(text('got'), text('piped'));
  });

  for (const [line, file, content] of [
    ['check a.yaml --output json=out/old', 'out/old', /^\{.*\}\n$/s],
    ['check typo.yaml --fix', 'typo.yaml', /^tikv_servers:/m],
  ] as const)
    it(`keeps its hard links: ${line}`, () => {
      desk.write({ 'typo.yaml': topologyText(3, 1).replace('tikv_servers', 'tikv_server') });
      linkSync(at(file), at('twin'));
      desk.run(line.split(' '));
      assert.match(text('twin'), content);
      assert.equal(statSync(at(file)).ino, statSync(at('twin')).ino);
    });

  it('is written even if its folder allows no other file', () => {
    chmodSync(at('out/old'), 0o666);
    const write = (file: string) =>
      desk.run(['check', 'a.yaml', '--output', `json=${file}`], { humbly: true }).err;
    assert.equal(write('out/old'), '');
    assert.equal(JSON.parse(text('out/old')).schema, 'regionwise/check/1');
    mkdirSync(at('shut'), { mode: 0o555 });
    assert.match(write('shut/new'), /^regionwise: shut\/new: .*\(EACCES\)\n$/);
  });

  it('is refused if its folder cannot be created', () => {
    const { code, err } = desk.run(['check', 'a.yaml', '--output', 'sarif=/proc/nope/deep/x.sarif']);
    assert.equal(code, 2);
    assert.match(err, /^regionwise: \/proc\/nope\/deep\/x\.sarif: .*\(ENOENT\)\n$/);
  });
});

describe('standard output', () => {
  const desk = new Desk().write({ 'a.yaml': topologyText(3, 20).replace('zone: "z1"', 'zone: "z 1"') });
  after(() => desk.clear());

  for (const [script, cause, tag] of [
    ['regionwise --help >/dev/full', 'ENOSPC', ''],
    ['ulimit -f 1; regionwise check a.yaml >short', 'EFBIG', ''],
    ['regionwise survive a.yaml --format json >/dev/full', 'ENOSPC', ' @all'],
    ['ulimit -f 1; regionwise explain >short', 'EFBIG', ' @all'],
  ] as const)
    it(`is reported if it does not take the whole output: ${script}${tag}`, () => {
      const { code, err } = desk.shell(script);
      assert.equal(code, 2);
      assert.match(err, new RegExp(`^regionwise: standard output .*\\(${cause}\\)\n$`));
    });

  it('is ignored once its reader has gone', () => {
    assert.equal(desk.shell('regionwise survive a.yaml --format json | head -c 1').err, '');
  });
});
