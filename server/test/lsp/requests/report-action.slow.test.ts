import { strict as assert } from 'node:assert';
import type { WorkspaceEdit } from 'vscode-languageserver';
import type { ReportAction, ReportActionAnswer } from '#server/protocol/report-action';
import type { ReportAnswer } from '#server/protocol/requests';
import { textOf, topologyText } from '../../report/fixture';
import { LanguageClient } from '../language-client';

describe('language server: the buttons of a report', () => {
  let client: LanguageClient;
  before(async () => {
    client = await LanguageClient.ready({ initializationOptions: { runsCommands: true } });
  });
  after(async () => {
    assert.deepEqual(client.logged, []);
    await client.stop();
  });

  /** The action of the first button with these words. */
  async function button(uri: string, words: string): Promise<ReportAction> {
    const { html } = await client.request<ReportAnswer>('regionwise/report', { uri });
    const buttons = [...html.matchAll(/<button[^>]* data-act="([^"]*)"[^>]*>(.*?)<\/button>/g)];
    const [, json] = buttons.find(([, , label = '']) => textOf(label).includes(words)) ?? [];
    assert.ok(json, `no button “${words}”`);
    return JSON.parse(json.replaceAll('&quot;', '"'));
  }
  const act = (uri: string, action: unknown, answers = {}) =>
    client.request<ReportActionAnswer & { edit?: WorkspaceEdit; message?: string }>(
      'regionwise/reportAction',
      {
        uri,
        action,
        answers,
      },
    );

  it('applies the editor’s own quick fix, once, and never from an outdated page', async () => {
    const uri = client.openAt('file:///fix/topology.yaml', `global:\n  ssh_prot: 22\n${topologyText(3, 1)}`);
    const outdated = await button(uri, 'ssh_port');
    client.edit(uri, 'global:', '# ours\nglobal:');
    assert.match((await act(uri, outdated)).message ?? '', /have changed/);
    const action = await button(uri, 'ssh_port');
    const { edit } = await act(uri, action);
    assert.deepEqual(edit, (await client.actionsAt(uri, 'ssh_prot'))[0]?.edit);
    client.apply(edit);
    assert.match((await act(uri, action)).message ?? '', /have changed/);
  });

  it('adds the nodes of the headline, after which no more are ordered', async () => {
    const uri = client.openAt('file:///order/topology.yaml', topologyText(3, 1));
    client.openAt(
      'file:///order/topology.plan.yaml',
      'workload: { data: 2 TB }\nhardware: { tikv: { disk: 1 TB } }\n',
    );
    const action = await button(uri, 'Add to topology');
    assert.ok('rollout' in (await act(uri, action)), 'the change plan opens');
    client.apply((await act(uri, action)).edit);
    const { html } = await client.request<ReportAnswer>('regionwise/report', { uri });
    assert.doesNotMatch(html, /the repair fills a disk/);
    assert.doesNotMatch(html, /Add \d+ TiKV/);
    assert.match((await act(uri, action)).message ?? '', /have changed/);
  });

  it('confirms the zones by subnet without a question, and creates the plan', async () => {
    const uri = client.openAt('file:///ask/a.yaml', topologyText(3, 1).replace('10.0.1.1', '10.0.1.7'));
    const action = await button(uri, 'zones by subnet');
    assert.deepEqual(await button(uri, 'Confirm the zones by subnet'), action);
    const [created, filled] = (await act(uri, action)).edit?.documentChanges ?? [];
    assert.deepEqual(created, {
      kind: 'create',
      uri: 'file:///ask/a.plan.yaml',
      options: { overwrite: false, ignoreIfExists: false },
    });
    assert.match(JSON.stringify(filled), /10\.0\.1\.7:.*zone: z1/);
    const asked = await act(uri, { kind: 'ask', keys: ['hosts'] }, { hosts: 'subnet' });
    assert.match(JSON.stringify(asked.edit), /10\.0\.1\.7:.*zone: z1/);
  });

  it('confirms no zones in a plan that cannot be read, or beside a topology that is not saved', async () => {
    const topology = topologyText(3, 1).replace('10.0.1.1', '10.0.1.7');
    client.openAt('file:///torn/a.plan.yaml', 'workload: [');
    for (const uri of ['file:///torn/a.yaml', 'untitled:Untitled-2']) {
      const { edit, message } = await act(client.openAt(uri, topology), { kind: 'zones' });
      assert.equal(edit, undefined);
      assert.match(message ?? '', /cannot be read as a plan|save/i);
    }
  });

  const refusals: [why: string, uri: string, plan: string | undefined, action: unknown, message: RegExp][] = [
    ['a broken plan', 'file:///broken/a.yaml', 'workload: [', { kind: 'ask' }, /cannot be read as a plan/],
    ['an unsaved topology', 'untitled:Untitled-1', undefined, { kind: 'ask' }, /save/i],
    ['an unknown action', 'file:///odd/a.yaml', undefined, { kind: 'other' }, /another version/],
  ];
  for (const [why, uri, plan, action, message] of refusals)
    it(`says why it does nothing for ${why}`, async () => {
      client.openAt(uri, topologyText(3, 1));
      if (plan !== undefined) client.openAt(uri.replace('.yaml', '.plan.yaml'), plan);
      assert.match((await act(uri, action)).message ?? '', message);
    });
});
