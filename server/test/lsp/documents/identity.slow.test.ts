import { strict as assert } from 'node:assert';
import { readFileSync } from 'node:fs';
import fc from 'fast-check';
import type { CodeAction, WorkspaceEdit } from 'vscode-languageserver';
import { toPath } from '#server/lsp/documents/paths';
import type { ReportActionAnswer } from '#server/protocol/report-action';
import { runs } from '../../../../tools/mocha/runs';
import { LanguageClient, mistakes } from '../language-client';

const faulty = readFileSync('samples/one-letter/topology.yaml', 'utf8');

const urisOf = (edit: WorkspaceEdit | undefined) => [
  ...new Set(edit?.documentChanges?.map((one) => ('edits' in one ? one.textDocument.uri : Object(one).uri))),
];

describe('the path of a URI', () => {
  for (const [uri, folders, expected] of [
    ['file:///w/a%20b/t.yaml', ['file:///w'], 'a b/t.yaml'],
    ['file:///w/a/t.yaml', ['file:///w/a', 'file:///w/b'], 'a/t.yaml'],
    ['file:///w/prod/tidb/t.yaml', ['file:///w/prod/tidb', 'file:///w/test/tidb'], 'prod/tidb/t.yaml'],
    ['file:///a/tidb/t.yaml', ['file:///a/tidb', 'file:///b/tidb'], '/a/tidb/t.yaml'],
    ['file:///C:/库/t.yaml', ['file:///c%3A/%E5%BA%93'], 't.yaml'],
    ['file://nas/ops/t.yaml', [], '//nas/ops/t.yaml'],
    ['vscode-vfs://github/o/r/t.yaml', ['vscode-vfs://github/o/r'], 't.yaml'],
    ['untitled:Untitled-1', ['file:///w'], 'Untitled-1'],
  ] as const)
    it(`is ${expected} for ${uri} in ${folders}`, () => assert.equal(toPath(uri, folders), expected));

  it('differs for any two files, in drawn folders with equal names', () => {
    const folder = fc
      .tuple(
        fc.constantFrom('file://', 'file://', 'file://nas', 'vscode-vfs://github'),
        fc.array(fc.constantFrom('tidb', 'a b', '生产'), { minLength: 1, maxLength: 3 }),
      )
      .map(([start, names]) => [start, ...names.map(encodeURIComponent)].join('/'));
    fc.assert(
      fc.property(fc.uniqueArray(folder, { maxLength: 4 }), fc.array(folder), (open, others) => {
        const uris = [...new Set([...open, ...others])].map((one) => `${one}/t.yaml`);
        assert.equal(new Set(uris.map((uri) => toPath(uri, open))).size, uris.length);
      }),
      runs(5000),
    );
  });
});

describe('an edit of the server', () => {
  for (const folders of [
    ['file:///w/prod/tidb', 'file:///w/test/tidb'],
    ['file:///%E7%94%9F%E4%BA%A7/a%20b', 'file:///w/x/a%20b'],
    ['file://one/ops/tidb', 'file://two/ops/tidb'],
  ])
    it(`stays in its own folder among ${folders}${folders.join().includes('%') ? ' @all' : ''}`, async () => {
      const client = await LanguageClient.ready({ folders, files: new Map() });
      const uris = folders.map((folder) => client.openAt(`${folder}/topology.yaml`, faulty));
      for (const uri of uris) {
        await client.diagnostics(uri);
        const [fix = {}] = await client.actionsAt(uri, 'location-label', ['quickfix']);
        assert.deepEqual(urisOf((await client.request<CodeAction>('codeAction/resolve', fix)).edit), [uri]);
        const action = { kind: 'what-if', wanted: { edits: 'add 3 tikv\nset workload.data=1TB' } };
        const answer = await client.request<ReportActionAnswer>('regionwise/reportAction', { uri, action });
        assert.ok('edit' in answer, JSON.stringify(answer));
        assert.deepEqual(urisOf(answer.edit as WorkspaceEdit).sort(), [
          uri.replace('.yaml', '.plan.yaml'),
          uri,
        ]);
        assert.equal(answer.rollout?.warnings?.length, 1, 'the placeholders get a warning');
      }
      await client.stop();
    });

  it('reads the editor’s text of a base outside the workspace', async () => {
    const baseUri = 'file:///shared/a.yaml';
    const client = await LanguageClient.ready({ root: 'file:///w', files: new Map([[baseUri, faulty]]) });
    client.openAt(baseUri, faulty.replace('tikv_servers:\n', 'tikv_servers:\n  - host: 10.9.9.9\n'));
    const scaleOut = '# regionwise: base=../shared/a.yaml\ntikv_servers:\n  - host: 10.9.9.9\n';
    const { items } = await client.pull(client.openAt('file:///w/more.yaml', scaleOut));
    assert.match(mistakes(items).join('\n'), /^2:.* error /m);
    await client.stop();
  });
});
