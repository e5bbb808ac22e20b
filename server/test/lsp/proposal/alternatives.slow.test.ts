import { strict as assert } from 'node:assert';
import { readFileSync } from 'node:fs';
import { TextDocument } from 'vscode-languageserver-textdocument';
import type { ReportAction, ReportActionAnswer } from '#server/protocol/report-action';
import type { SimulateAnswer } from '#server/protocol/requests';
import { filesOf, threeZones } from '../../../../core/test/generate/reshape/clusters';
import { textOf } from '../../report/fixture';
import { LanguageClient } from '../language-client';

describe('language server: alternatives and the proposal', () => {
  const files = new Map<string, string>();
  let client: LanguageClient;
  let [count, uri, listUri] = [0, '', ''];
  const uriOf = (path: string) => `file:///kept-${count}/${path}`;
  before(async () => {
    client = await LanguageClient.ready({ files });
  });
  // Each of three zones has two TiKV, one TiDB and one PD.
  beforeEach(() => {
    count++;
    for (const { path, text } of filesOf(threeZones).toReversed()) uri = client.openAt(uriOf(path), text);
    listUri = uriOf('topology.alternatives/list.json');
  });
  after(async () => {
    assert.deepEqual(client.logged, []);
    await client.stop();
  });
  const tab = async (edits = '', stage = 'survival') =>
    (await client.request<{ html: string }>('regionwise/whatIf', { uri, wanted: { edits }, stage })).html;
  /** Clicks a button, and writes the list. Returns the message, or an empty text after an edit. */
  const act = async (action: ReportAction) => {
    const answer = await client.request<ReportActionAnswer>('regionwise/reportAction', { uri, action });
    for (const change of 'edit' in answer ? answer.edit.documentChanges : []) {
      if (!('edits' in change) || change.textDocument.uri !== listUri) continue;
      const list = TextDocument.create(listUri, 'json', 0, files.get(listUri) ?? '');
      files.set(listUri, TextDocument.applyEdits(list, [...change.edits]));
    }
    return 'message' in answer ? answer.message : '';
  };
  const keep = (edits: string, replaces?: string) => act({ kind: 'keep', wanted: { edits }, replaces });
  const stored = () => JSON.parse(files.get(listUri) ?? '').alternatives;

  it('keeps three, and renames, replaces, deletes and applies them', async () => {
    for (const added of [1, 2, 3]) await keep(`add ${added} tidb`);
    assert.match(await keep('add 4 tidb'), /three alternatives already/);
    const rename = (to: string) => act({ kind: 'rename-alternative', name: 'Alternative 2', to });
    for (const name of [' ', 'Alternative 1', 'x'.repeat(41)])
      assert.match(await rename(name), /name of its own/);
    await rename('<u>"Big"');
    await keep('add 5 tidb', '<u>"Big"');
    await act({ kind: 'delete-alternative', name: 'Alternative 1' });
    await act({ kind: 'what-if', wanted: { edits: 'add 3 tidb' } });
    assert.deepEqual(stored(), [{ name: '<u>"Big"', edits: ['add 5 tidb'] }]);
    assert.doesNotMatch(await tab(), /<u>/);
  });

  it('makes an alternative again on today’s files, and marks what no longer fits', async () => {
    const wanted = { data: '2000000000000', edits: 'remove machine=10.0.1.1\nadd 1 tidb' };
    await act({ kind: 'keep', wanted });
    assert.match(textOf(await tab()), /2 TB.*6, 3, 3 5, 4, 3/);
    client.edit(uri, '10.0.1.1\n', '10.0.1.7\n');
    client.edit(uri, 'tidb_servers:\n', 'tidb_servers:\n  - host: 10.0.1.77\n');
    assert.match(textOf(await tab()), /6, 4, 3 6, 5, 3.*“Remove 10\.0\.1\.1” is left out/);
    assert.match(await act({ kind: 'what-if', wanted }), /Nothing was changed/);
    assert.equal(stored()[0].edits.length, 2);
  });

  it('marks an unknown edit, and a remedy that the files do not need', async () => {
    files.set(listUri, '{"alternatives": [{"name": "a", "remedy": "objective", "edits": ["paint it"]}]}');
    assert.match(textOf(await tab('', 'drawing')), /Its capacity fix is left out.*“paint it” is left out/);
  });

  it('names a list that it cannot read, and never overwrites it', async () => {
    const entries = [
      'null',
      '{}',
      '{"name": "a", "edits": 3}',
      '{"name": "a", "x": 1}',
      '{"name": "a"}, {"name": "a"}',
    ];
    for (const text of ['<<<<<<<', 'null', '[1]', ...entries.map((one) => `{"alternatives": [${one}]}`)]) {
      files.set(listUri, text);
      assert.match(await keep('add 1 tidb'), /list\.json cannot be read/, text);
    }
    assert.match(await tab('', 'drawing'), /list\.json cannot be read/);
  });

  it('opens a folder that 0.4.0 wrote, beside a new alternative', async () => {
    const kept = JSON.parse(readFileSync('server/test/lsp/proposal/kept-by-0.4.0.json', 'utf8'));
    for (const [path, text] of Object.entries<string>(kept)) files.set(uriOf(path), text);
    await keep('add 1 tidb');
    assert.match(
      textOf(await tab()),
      /Alternative 1 ?Add 3 TiKV.*Leaders in z1 Alternative 2.*6, 3, 3 9, 3, 3 6, 4, 3.*folder topology\.alternatives\/1/,
    );
  });

  const cancellations = [
    [['add 1 tikv zone=z1', 'remove machine=new-tikv-1.invalid'], []],
    [['add 2 tikv zone=z1', 'remove machine=new-tikv-1.invalid'], ['add 1 tikv zone=z1']],
    [
      ['add 1 tidb zone=z1', 'add 1 tidb zone=z2', 'remove machine=new-tidb-1.invalid'],
      ['add 1 tidb zone=z2'],
    ],
    [['add 2 tikv zone=z4', 'remove zone=z4'], [], ' @all'],
    [['add 1 tikv zone=z1', 'remove machine=10.0.1.1'], undefined],
    [['add 2 tikv zone=z4', 'remove zone=z3'], undefined, ' @all'],
    [['move machine=10.0.1.1 zone=z2', 'move machine=new-tikv-1.invalid zone=z1'], []],
    [
      ['move machine=10.0.1.1 zone=z2', 'move machine=new-tikv-1.invalid zone=z3'],
      ['move machine=10.0.1.1 zone=z3'],
    ],
    [
      ['add 1 tidb zone=z2', 'move machine=10.0.1.1 zone=z2', 'move machine=new-tidb-1.invalid zone=z1'],
      undefined,
    ],
  ] as const;
  for (const [edits, expected, tag = ''] of cancellations)
    it(`shortens [${edits}] to [${expected ?? edits}]${tag}`, async () => {
      const [, json = '{}'] = /data-shortened="([^"]*)"/.exec(await tab(edits.join('\n'))) ?? [];
      assert.deepEqual(JSON.parse(json.replace(/&quot;|&#34;/g, '"')).to, expected);
    });

  it('says why the report cannot show a proposal', async () => {
    const proposal = { wanted: { 'tiflash-write': '2' } };
    const { html } = await client.request<{ html: string }>('regionwise/report', { uri, proposal });
    assert.match(html, /proposal cannot .*“tiflash-write”/);
  });

  it('saves a page with a verdict for each option, and names hardware at the old price', async () => {
    count++;
    const priced = filesOf({ ...threeZones, plan: `${threeZones.plan}\nprices: { node: 1 USD/h }\n` });
    for (const { path, text } of priced.toReversed()) uri = client.openAt(uriOf(path), text);
    listUri = uriOf('topology.alternatives/list.json');
    await keep('add 1 tidb');
    const action = { kind: 'page', wanted: { edits: 'replace tidb cpu=64' } };
    const answer = await client.request<ReportActionAnswer>('regionwise/reportAction', { uri, action });
    const text = 'page' in answer ? textOf(answer.page.html) : '';
    assert.match(text, /✓ ?Alternative 1 .*✓ ?Proposal .*Today Save as SVG/);
    assert.match(text, /(?<!, )Proposal: [^.]*priced like/);
  });

  it('fails a proposal, and draws nothing on today’s lines', async () => {
    const simulate = (proposal?: object) =>
      client.request<SimulateAnswer>('regionwise/simulate', { uri, fail: 'zone=z1', proposal });
    // Four of six PD members are then in z1.
    const proposed = await simulate({ wanted: { edits: 'add 3 pd zone=z1' } });
    assert.deepEqual([proposed.ok, proposed.lines], [false, []]);
    assert.match(textOf(proposed.html), /proposal: Add 3 PD .{0,12}z1/);
    assert.equal((await simulate()).ok, true);
  });
});
