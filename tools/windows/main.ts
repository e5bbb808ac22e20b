/**
 * `node dist/windows.cjs PACKAGE` tries the installed package in the folder PACKAGE: a dozen commands and one editing
 * session. The files have CRLF, and their absolute paths have spaces and Chinese names. It runs on any system.
 */

import { strict as assert } from 'node:assert';
import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import type { CodeLens } from 'vscode-languageserver';
import { URI } from 'vscode-uri';
import { LanguageClient } from '../../server/test/lsp/language-client';
import { Tally } from '../ci/tally';

const bin = resolve(process.argv[2] ?? '.', 'server/bin');
const root = mkdtempSync(join(tmpdir(), 'regionwise 集群 '));
const tally = new Tally(`${process.platform}, Node ${process.version}`);

const sample = (name: string) => readFileSync(`samples/one-letter/${name}`, 'utf8').replace(/\r?\n/g, '\r\n');
const broken = sample('topology.yaml');
const mended = broken.replace('location-label:', 'location-labels:');

/** Writes a topology with the sample's plan file, and returns its path. Windows ignores the case of the plan file's name. */
function cluster(folder: string, text: string): string {
  mkdirSync(join(root, folder));
  const planName = process.platform === 'win32' ? '生产 DB.plan.yaml' : '生产 db.plan.yaml';
  writeFileSync(join(root, folder, planName), sample('topology.plan.yaml'));
  writeFileSync(join(root, folder, '生产 db.yaml'), text);
  return join(root, folder, '生产 db.yaml');
}

const [wrong, right] = [cluster('错误 (1)', broken), cluster('正确 #2', mended)];
const larger = cluster('更大', mended.replace('tidb_servers:', '$&\r\n  - host: 10.1.1.3'));
const page = join(root, '报告 1.html');

/** Each row has the arguments, the exit code, and a part of the output. 19 of the 84 placements have two replicas in a zone. */
const commands: readonly (readonly [readonly string[], number, RegExp])[] = [
  [['check', wrong], 1, /生产 db\.yaml:11:/],
  [['check', '正确 #2'], 0, /2 files/],
  [['check', join('错误 (1)', '生产 db.yaml'), '--format', 'sarif'], 1, /%E7%94%9F%E4%BA%A7%20db\.yaml/],
  [['survive', wrong, '--require', 'zone'], 1, /22\.6 %/],
  [['survive', right, '--require', 'zone', '--lang', 'zh-cn'], 0, /\p{Script=Han}{4}/u],
  [['simulate', right, '--fail', 'host=h4', '--regions', '--html', page], 0, /11\.1 % lose their leader/],
  [['size', right], 0, /TiKV/],
  [['why', right, '--fail', 'host=h4'], 0, /✓/],
  [['compare', right, '--edit', 'add 3 tikv'], 0, /12/],
  [['change', right, larger], 0, /tiup cluster scale-out/],
  [['new', '--output', join(root, '新的.yaml')], 0, /新的\.plan\.yaml/],
  [['check', join(root, '新的.yaml')], 0, /2 files/],
];

async function editingSession(): Promise<void> {
  const client = await LanguageClient.ready({ script: join(bin, 'server.cjs') });
  try {
    // VS Code writes a drive as `c%3A`.
    const uri = client.openAt(URI.file(wrong).toString(), broken);
    const verdict = async () => {
      const [lens = {}] = await client.ask<CodeLens[]>('textDocument/codeLens', uri);
      return (await client.request<CodeLens>('codeLens/resolve', lens)).command?.title ?? '';
    };
    assert.match(await verdict(), /^✕/);
    const [fix] = await client.actionsAt(uri, 'location-label', ['quickfix']);
    client.apply(fix?.edit);
    assert.equal(client.text(uri), mended);
    assert.match(await verdict(), /^✓/);
    assert.ok(client.status.at(-1)?.plan);
    assert.deepEqual(client.logged, []);
  } finally {
    await client.stop();
  }
}

async function main(): Promise<void> {
  for (const [args, code, says] of commands)
    await tally.step(args.join(' '), async () => {
      const run = spawnSync(process.execPath, [join(bin, 'regionwise.mjs'), ...args], {
        cwd: root,
        encoding: 'utf8',
      });
      assert.match(run.stdout + run.stderr, says);
      assert.equal(run.status, code, run.stdout + run.stderr);
    });
  await tally.step('the saved page', async () =>
    assert.match(readFileSync(page, 'utf8'), /lose their leader/),
  );
  await tally.step('a verdict, a quick fix and the new verdict', editingSession);
  tally.close();
}

void main();
