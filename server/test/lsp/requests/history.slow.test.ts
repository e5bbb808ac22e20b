import { strict as assert } from 'node:assert';
import type { WorkspaceEdit } from 'vscode-languageserver';
import { addDays } from '#core/base/units/day';
import { type ImportParams, type ImportResponse, reviewSlot } from '#server/protocol/import';
import { topologyText } from '../../cli/command';
import { textOf } from '../../report/fixture';
import { testDay } from '../../test-day';
import { LanguageClient } from '../language-client';

const topology = topologyText(3, 2);
const stores = [1, 2, 3].flatMap((zone) => [`${zone}.1`, `${zone}.2`]);
/** Each of six stores grows by 2 GB a day, and has 1 TB today. */
const exported = [
  ['"Time"', ...stores.map((store) => `"10.0.${store}:20180"`)],
  ...Array.from({ length: 31 }, (_, day) => [
    Date.parse(addDays(testDay, day - 30)),
    ...stores.map(() => (940 + 2 * day) * 1e9),
  ]),
].join('\r\n');
const plan = `asOf: ${addDays(testDay, -30)}
workload: { sizeOnDisk: 5.64 TB, growthOnDisk: 2 GB/day }
hardware: { tikv: { disk: 2 TB } }
`;

describe('language server: the quarterly review', () => {
  const uri = 'file:///shop/prod.yaml';
  const files = new Map([
    [uri, topology],
    ['file:///shop/prod.plan.yaml', plan],
    ['file:///bare/prod.yaml', topology],
    ['file:///five/prod.yaml', topology],
    [
      'file:///five/rules.json',
      '[{"group_id":"pd","id":"default","start_key":"","end_key":"","role":"voter","count":5}]',
    ],
  ]);
  let client: LanguageClient;
  before(async () => {
    const initializationOptions = {
      readsFiles: true,
      listsFolders: true,
      runsCommands: true,
      readsHistories: true,
    };
    client = await LanguageClient.ready({ files, initializationOptions });
    client.openAt(uri, topology);
  });
  after(() => client.stop());

  const read = (params: Partial<ImportParams> = {}) =>
    client.request<ImportResponse>('regionwise/import', {
      text: exported,
      name: 'Store size-data.csv',
      into: uri,
      ...params,
    });
  const tab = async (of = uri) =>
    (await client.request<{ html: string }>('regionwise/whatIf', { uri: of, stage: 'plan' })).html;
  const form = async (by: LanguageClient) =>
    (await by.request<{ html: string }>('regionwise/planForm', { uri })).html;
  const alerts = async () =>
    (
      await client.request<{ file: { name: string; text: string } }>('regionwise/reportAction', {
        uri,
        action: { kind: 'alerts' },
      })
    ).file;

  it('says what to export, in the form and in Capacity', async () => {
    for (const page of [await form(client), await tab()])
      assert.match(textOf(page), /Read a history….*Store size.*Series joined by time.*Choose the file…/);
  });

  it('offers no history to an untitled file, or to a client that cannot read one', async () => {
    assert.doesNotMatch(await tab(client.openAt('untitled:Untitled-1', topology)), /Read a history/);
    const other = await LanguageClient.ready({ files });
    other.openAt(uri, topology);
    assert.doesNotMatch(await form(other).finally(() => other.stop()), /Read a history/);
  });

  it('counts the replicas of the placement rules beside the topology', async () => {
    // 6 TB in five replicas are 3.6 TB in three.
    assert.match(JSON.stringify(await read({ into: 'file:///five/prod.yaml' })), /sizeOnDisk: 3\.6 TB/);
  });

  it('creates the plan file and the history beside a closed topology', async () => {
    const answer = await read({ into: 'file:///bare/prod.yaml' });
    assert.ok('files' in answer, JSON.stringify(answer));
    assert.deepEqual(
      answer.files.map(({ name, before }) => [name, before]),
      [
        ['prod.plan.yaml', undefined],
        ['state/history.csv', undefined],
      ],
    );
  });

  it('checks the last forecast, and draws the history once its file appears', async () => {
    const answer = await read();
    assert.ok('files' in answer, JSON.stringify(answer));
    assert.match(textOf(answer.page.html), /contradicts your.*Expected Found.*5\.7 TB 6 TB.*2 GB 12 GB/);
    assert.match(
      textOf(answer.review ?? ''),
      /faster.*contradicts your.*Expected Found.*5\.7 TB 6 TB.*2 GB 12 GB/,
    );
    const history = 'file:///shop/state/history.csv';
    files.set(history, answer.files[1]?.text ?? '');
    await client.connection.sendNotification('workspace/didChangeWatchedFiles', {
      changes: [{ uri: history, type: 1 }],
    });
    assert.match(await tab(), /<path class="measured"/);
  });

  it('has a place for the review in the report', async () => {
    const bare = client.openAt('file:///small/prod.yaml', topologyText(3, 1));
    const report = await client.request<{ html: string }>('regionwise/report', { uri: bare });
    assert.ok(report.html.includes(`${reviewSlot}</div>`));
  });

  it('refuses a file by its name, and one that would make another cluster', async () => {
    for (const params of [{ name: 'Available size-data.csv' }, { text: 'CREATE TABLE t (id INT);' }])
      assert.ok('problem' in (await read(params)), JSON.stringify(params));
  });

  it('asks for the order of the dates, and follows the answer', async () => {
    const params = {
      text: 'Date,Used\n01/02/2026,5 TB\n02/03/2026,5.5 TB\n03/04/2026,6 TB',
      into: 'file:///bare/prod.yaml',
    };
    assert.match(JSON.stringify(await read(params)), /"asks":"dateOrder"/);
    assert.match(JSON.stringify(await read({ ...params, dateOrder: 'dmy' })), /asOf: 2026-04-03/);
  });

  it('returns the alert rules of the deployed stores, also after more were added to the file', async () => {
    client.openAt('file:///shop/prod.plan.yaml', plan);
    const deployed = await alerts();
    assert.equal(deployed.name, 'regionwise.rules.yml');
    assert.match(deployed.text, /alert: RegionwiseDiskLimit/);
    const action = { kind: 'what-if', wanted: { edits: 'add 3 tikv' } };
    client.apply(
      (await client.request<{ edit: WorkspaceEdit }>('regionwise/reportAction', { uri, action })).edit,
    );
    assert.notEqual(client.text(uri), topology);
    assert.deepEqual(await alerts(), deployed);
  });
});
