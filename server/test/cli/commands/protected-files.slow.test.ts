import { strict as assert } from 'node:assert';
import { linkSync, readdirSync, readFileSync, statSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Desk, topologyText } from '../command';
import { runInProcess } from '../in-process';

const topology = topologyText(3, 1);
const stores = '{"count":1,"stores":[{"store":{"id":1,"address":"10.0.0.1:20160","state_name":"Up"}}]}';

const files = {
  'a.yaml': topology,
  'faulty.yaml': topology.replace('tikv_servers', 'tikv_server'),
  'other/topology.yml': 'tikv_servers: [',
  'other/topology': topology,
  'other/manifest.json': '{"apiVersion":"pingcap.com/v1alpha1","kind":"TidbCluster"}',
  'other/topology.plan.yaml': 'workload: {}',
  'other/a.scenario.yaml': 'events: []',
  'other/.regionwise.yaml': 'failOn: warning',
  'other/policies.sql': 'CREATE PLACEMENT POLICY p FOLLOWERS=2;',
  'other/leaders.json': '[{"group_id":"pd","id":"default"}]',
  'other/tikv.toml': '[storage]',
  'other/state/paused-schedulers.json': '[]',
  'other/monday.json': stores,
  'a.alternatives/list.json': '<<<<<<< HEAD',
  'other/kept.json': '{"alternatives":[{"name":"More","edits":["add 3 tikv"]}]}',
  'other/pasted.txt': `» store\n${stores}`,
  'state/history.csv': 'day,used\n2026-01-01,1 TB\n',
  'client.pem': '-----BEGIN CERTIFICATE-----\n',
  'deploy.sh': '#!/bin/sh\n',
  'picture.png': Buffer.from([0x89, 0x50, 0x4e, 0x47, 0, 0]),
  'own.html':
    '<!doctype html>\n<html lang="en">\n<head>\n<meta charset="utf-8">\n<title>Regionwise report</title>',
  'NOTES.md': '**Regionwise**: we run it in CI.\n',
  'other.sarif':
    '{"$schema": "https://json.schemastore.org/sarif-2.1.0.json", "version": "2.1.0", "runs": [{"tool": {"driver": {"name": "ESLint"}}}]}',
  'other.json': '{"schema": "other/check/1"}',
  'other.log': '::error file=a.js,line=1,title=import/order::Sort the imports\n',
  'other.txt': 'a.js:1:1  error  import/order  Sort the imports\n',
  'count.txt': '3 errors in 2 files were left for Monday\n',
};

/** How the reports of version 0.10.0 begin. They stay ours if the words change. */
const releasedReports = [
  'a.yaml:3:1  error  config/unknown-key  Unknown key\n',
  'a.yaml:3:1  已修复  config/unknown-key  改为\n',
  'No findings in 1 file, 2 silenced\n',
  '1 note, 2 hints in 2 files\r\n',
  '1 条信息，共检查 2 个文件\n',
  '没有发现问题，共检查 1 个文件\n',
  'Nothing to fix safely.\n',
  '没有可安全修复的问题。\n',
  'The fixes below need your decision, so --fix leaves them.',
  '下列修复需要你自行决定，因此 --fix 不会应用。',
  'Nothing was checked.\n',
  'Nothing was checked: no file is a TiUP topology or a manifest of TiDB Operator.\n',
  '未检查任何内容。\n',
  '未检查任何内容：没有 TiUP 拓扑文件或 TiDB Operator 清单。\n',
  '**Regionwise**: No findings · 0 files\n',
  '**Regionwise**: 1 条信息 · 2 个文件\n',
  '**Regionwise**: Nothing was checked.\n',
  '**Regionwise**: 未检查任何内容。\n',
  '::notice file=a.yaml,line=1,endLine=1,title=config/unknown-key::Unknown key\n',
  '{\n  "schema": "regionwise/check/1",',
];

/** Every flag that replaces a file. Some commands would write other files first. */
const writers = [
  'check a.yaml --baseline FILE --write-baseline',
  'check faulty.yaml --fix --output json=first.json --output text=FILE',
  'compare a.yaml a.yaml --output new --html FILE',
  'design --data 1TB --qps 1000 --output new --html FILE',
  'simulate a.yaml --fail zone=z1 --html FILE',
  'demo a.yaml --html FILE',
  'overview a.yaml --html FILE',
];

describe('an output of a command', () => {
  let desk: Desk;
  beforeEach(() => {
    desk = new Desk().write(files);
  });
  afterEach(() => desk.clear());
  const at = (path: string) => join(desk.folder, path);
  const run = (line: string) => runInProcess({ args: line.split(' '), cwd: desk.folder, env: {} });
  const contents = () =>
    readdirSync(desk.folder, { recursive: true, encoding: 'utf8' })
      .sort()
      .map((path) => [path, statSync(at(path)).isFile() && readFileSync(at(path), 'utf8')]);

  async function assertRefused(line: string, file: string): Promise<void> {
    const before = contents();
    const { code, out, err } = await run(line.replaceAll('FILE', file));
    assert.deepEqual([code, out], [2, ''], file);
    assert.ok(err.startsWith(`regionwise: ${file}`), err);
    assert.deepEqual(contents(), before);
  }

  for (const writer of writers)
    it(`replaces no file that it did not write, by any name: ${writer}`, async () => {
      symlinkSync('other/topology.plan.yaml', at('soft.html'));
      linkSync(at('a.yaml'), at('hard.html'));
      for (const file of [...Object.keys(files), 'soft.html', 'hard.html', './none/../a.yaml', at('a.yaml')])
        await assertRefused(writer, file);
    });

  it('replaces no other input', async () => {
    desk.write({ notes: 'anything' });
    await assertRefused('check ./FILE --output json=FILE', 'notes');
    await assertRefused('simulate a.yaml --scenario FILE --html FILE', 'notes');
    await run('check a.yaml --baseline known.json --write-baseline');
    await assertRefused('check a.yaml --baseline FILE --output json=FILE', 'known.json');
  });

  const baseline = '{\n  "schema": "regionwise/baseline/1",\n  "findings": []\n}\n';
  for (const [kind, bytes] of [
    ['plain', Buffer.from(baseline)],
    ['in UTF-16', Buffer.from(`\ufeff${baseline}`, 'utf16le')],
    ['with a merge conflict', Buffer.from(`<<<<<<< HEAD\n${baseline}=======\n`)],
    [
      'long, with sorted keys',
      Buffer.from(`{"findings":[${' '.repeat(300_000)}],"schema":"regionwise/baseline/1"}`),
    ],
  ] as const)
    it(`replaces a baseline only with a baseline: ${kind}`, async () => {
      writeFileSync(at('accepted'), bytes);
      for (const writer of writers.slice(1)) await assertRefused(writer, 'accepted');
      assert.equal((await run('check a.yaml --baseline accepted --write-baseline')).code, 0);
    });

  it('writes a baseline over nothing else but an empty file', async () => {
    desk.write({ 'empty.json': '\n' });
    await run('check a.yaml --output json=report.json');
    for (const file of ['NOTES.md', 'report.json'])
      await assertRefused('check faulty.yaml --fix --baseline FILE --write-baseline', file);
    assert.equal((await run('check a.yaml --baseline empty.json --write-baseline')).code, 0);
  });

  for (const page of ['new/a.yaml', 'new', 'a.yaml/page.html'])
    it(`leaves no new files if the page cannot go to ${page}`, () =>
      assertRefused('compare a.yaml a.yaml --output new --html FILE', page));

  /** Runs the command, and asserts that it has replaced the file. */
  async function assertReplaces(line: string, file: string): Promise<void> {
    const { ino } = statSync(at(file));
    const { err } = await run(line.replace('FILE', file));
    assert.notEqual(statSync(at(file)).ino, ino, `${line}: ${err}`);
  }

  for (const format of ['text', 'json', 'sarif', 'github', 'markdown'])
    it(`replaces an earlier report in ${format}, but not with a page${format === 'text' || format === 'json' ? '' : ' @all'}`, async () => {
      desk.write({ 'ci.yml': 'on: push\n', 'config.json': '' });
      for (const language of ['en', 'zh-cn'])
        for (const input of [
          'faulty.yaml',
          'a.yaml',
          'a.yaml --all',
          'a.yaml --fix --dry-run',
          'faulty.yaml --fix --dry-run',
          'ci.yml',
          'other/tikv.toml',
        ])
          await assertReplaces(`check ${input} --lang ${language} --output ${format}=FILE`, 'config.json');
      await assertReplaces(`check faulty.yaml * --output ${format}=FILE`, 'config.json');
      await assertRefused('overview a.yaml --html FILE', 'config.json');
    });

  it('replaces the reports of released versions', async () => {
    for (const report of releasedReports) {
      desk.write({ report });
      await assertReplaces('check a.yaml --output json=FILE', 'report');
    }
  });

  it('replaces an earlier page of any command, and a page of 0.10.0 @all', async () => {
    const policy =
      "default-src 'none'; style-src 'nonce-4x_-'; script-src 'nonce-4x_-'; base-uri 'none'; form-action 'none'";
    desk.write({
      page: `<!doctype html>\n<html lang="en">\n<head>\n<meta charset="utf-8">\n<meta http-equiv="Content-Security-Policy" content="${policy}">`,
    });
    for (const writer of writers.filter((line) => line.includes('--html')))
      await assertReplaces(`${writer.replace(' --output new', '')} --lang zh-cn`, 'page');
    await assertReplaces('check a.yaml --output json=FILE', 'page');
  });

  it('adds to the summary of a job in GitHub Actions', async () => {
    const env = { GITHUB_STEP_SUMMARY: at('NOTES.md') };
    await runInProcess({ args: ['check', 'a.yaml', '--output', 'markdown=NOTES.md'], cwd: desk.folder, env });
    assert.match(readFileSync(at('NOTES.md'), 'utf8'), /^.*we run it in CI\.\n.* · 1 file\n/);
  });

  it('adds to the log that standard output goes to', () => {
    desk.shell('regionwise check a.yaml --format github --output json=/dev/stdout >>deploy.sh');
    assert.match(readFileSync(at('deploy.sh'), 'utf8'), /^#!\/bin\/sh\n.*"regionwise\/check\/1"/s);
  });
});
