import { strict as assert } from 'node:assert';
import type { CodeAction } from 'vscode-languageserver';
import type { EditQuestion, ReportActionAnswer } from '#server/protocol/report-action';
import { designStages, type WhatIfAnswer } from '#server/protocol/what-if';
import { filesOf, threeZones } from '../../../../core/test/generate/reshape/clusters';
import { textOf } from '../../report/fixture';
import { LanguageClient } from '../language-client';

describe('language server: the tab Design and Refactor', () => {
  let client: LanguageClient;
  before(async () => {
    client = await LanguageClient.ready({ initializationOptions: { asksEdits: true } });
  });
  after(async () => {
    assert.deepEqual(client.logged, []);
    await client.stop();
  });
  let opened = 0;
  /** Opens two TiKV, one TiDB and one PD in each of three zones, and returns the topology's URI. */
  const open = (folder = `file:///design-${++opened}`) =>
    filesOf(threeZones)
      .toReversed()
      .map(({ path, text }) => client.openAt(`${folder}/${path}`, text))
      .at(-1) ?? '';
  const shown = async (uri: string, edits: readonly string[], stage = 'figures') => {
    const wanted = { edits: edits.join('\n') };
    const answer = await client.request<WhatIfAnswer>('regionwise/whatIf', { uri, wanted, stage });
    return 'html' in answer ? textOf(answer.html) : answer.problem;
  };
  const act = (uri: string, kind: string, edits = 'add 3 tikv') =>
    client.request<ReportActionAnswer>('regionwise/reportAction', {
      uri,
      action: { kind, wanted: { edits } },
    });

  it('fills more rows with each stage, and plans the change last', async () => {
    const uri = open();
    const rows = ['Replicas 3 3', 'One zone fails', 'Capacity lasts until', 'Change plan'];
    for (const [index, stage] of designStages.entries()) {
      const text = await shown(uri, ['add 3 tikv'], stage);
      assert.match(text, /TiKV, TiDB, PD 6, 3, 3 9, 3, 3/);
      assert.deepEqual(
        rows.filter((row) => text.includes(row)),
        rows.slice(0, index + 1),
      );
    }
  });

  // biome-ignore format: a table
  for (const [edits, said, tag = ''] of [
    [[], /any zone, but .*two machines.*any zone .*3 replicas.*Machines 13 .*6 TiKV/],
    [['add 3 tikv'], /any zone same as today.*Machines 16 today: 13/],
    [['layout two-cities far=z3'], /region west, but .*east.*any 2 machines today: any 1.*three regions/],
    [['set workload.zone=z1', 'layout three-regions'], /any region today: any zone.*in z1, .* 31 ms.*Propose/, ' @all'],
    [['remove zone=z3'], /nothing today: any zone.*Try three zones/],
    [[1, 2, 3].map((z) => `place machine=10.0.${z}.101 zone=z${z}`), /in full Where the machines are Today/],
  ] as const)
    it(`leads with what is survived after [${edits}]${tag}`, async () => assert.match(await shown(open(), edits), said));

  it('makes the edits again on a new text, and marks the one that no longer fits @all', async () => {
    const uri = open();
    const edits = ['remove machine=10.0.1.1', 'add 1 tidb'];
    assert.match(await shown(uri, edits), /6, 3, 3 5, 4, 3/);
    client.edit(uri, '10.0.1.1\n', '10.0.1.7\n');
    assert.match(await shown(uri, edits), /“Remove 10\.0\.1\.1” is left out.*6, 3, 3 6, 4, 3/);
  });

  it('shows up to three alternatives beside today, and keeps no fourth @all', async () => {
    const uri = open();
    const folder = uri.replace(/\.yaml$/, '.alternatives');
    assert.match(JSON.stringify(await act(uri, 'keep')), /topology\.alternatives\/list\.json/);
    for (const number of [1, 2, 3]) open(`${folder}/${number}`);
    assert.match(
      await shown(uri, ['add 3 tikv']),
      /Today Alternative 1 Alternative 2 Alternative 3 Proposal/,
    );
    assert.match(JSON.stringify(await act(uri, 'keep')), /three alternatives already/);
  });

  for (const [kind, name, content] of [
    ['page', 'topology-options.html', /6, 3, 3 9, 3, 3/],
    ['report', 'topology-report.html', /Survives .{0,24}zone/],
  ] as const)
    it(`returns ${name} to save`, async () => {
      const answer = await act(open(), kind);
      assert.ok('page' in answer);
      assert.equal(answer.page.name, name);
      assert.match(textOf(answer.page.html), content);
    });

  const questions = [
    ['10.0.1.1\n', 'Say where this machine is…', 'z7', /z7/],
    ['tikv_servers', 'Replace the TiKV machines…', 'count=3 disk=4TB', /new-tikv-3\.invalid.*4 TB/, ' @all'],
    ['tidb_servers', 'Remove several TiDB…', 'two', /^\{"message"/],
    [
      'tikv_servers',
      'Run TiFlash on S3…',
      'bucket=lake endpoint=http://minio:9000',
      /tiflash_write/,
      ' @all',
    ],
  ] as const;
  for (const [line, title, typed, expected, tag = ''] of questions)
    it(`asks for the values of “${title}”${tag}`, async () => {
      const uri = open();
      const actions = await client.actionsAt(uri, line, ['refactor']);
      const question: EditQuestion = actions.find((one) => one.title === title)?.command?.arguments?.[0];
      assert.match(
        JSON.stringify(await act(uri, 'what-if', question.before + typed + question.after)),
        expected,
      );
      assert.equal(
        actions.some((one) => /racks|each machine|leaders|layout/.test(one.title)),
        line === 'tikv_servers',
      );
    });

  const refactorings = [
    ['10.0.1.1\n', 'Replace this machine with an identical one', 6, /10\.0\.1\.1\n/],
    ['10.0.1.1\n', 'Move this machine to z2', 6, /10\.0\.1\.1\n/, ' @all'],
    ['10.0.1.1\n', 'Remove this machine', 5, /10\.0\.1\.1\n/],
    ['replication.isolation-level', 'Keep 5 replicas', 6, /isolation-level: zone/],
  ] as const;
  for (const [line, title, stores, gone, tag = ''] of refactorings)
    it(`offers “${title}” on its line${tag}`, async () => {
      const uri = open();
      const actions = await client.actionsAt(uri, line, ['refactor']);
      const action = actions.find((one) => one.title === title);
      assert.ok(action, actions.map((one) => one.title).join(', '));
      client.apply(
        (action.edit ? action : await client.request<CodeAction>('codeAction/resolve', action)).edit,
      );
      assert.doesNotMatch(client.text(uri), gone);
      assert.equal(client.text(uri).split('server.labels').length - 1, stores);
    });
});
