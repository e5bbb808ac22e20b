import { strict as assert } from 'node:assert';
import { readFileSync } from 'node:fs';
import { CancellationTokenSource, type WorkspaceEdit } from 'vscode-languageserver';
import type { ReportActionAnswer } from '#server/protocol/report-action';
import type { ChangeAnswer } from '#server/protocol/requests';
import type { WantedValues, WhatIfAnswer } from '#server/protocol/what-if';
import { textOf, topologyText } from '../../report/fixture';
import { LanguageClient } from '../language-client';

const planText = `workload: { data: 2 TB, growth: 50 %/year, qps: 5000 } # from the forecast
hardware: { default: { cpu: 32, memory: 128 GiB, disk: 1 TB } }
prices: { node: 1 USD/h }
`;

describe('language server: What if', () => {
  let client: LanguageClient;
  before(async () => {
    client = await LanguageClient.ready();
  });
  after(async () => {
    assert.deepEqual(client.logged, []);
    await client.stop();
  });
  let opened = 0;
  /** Six stores in three zones. */
  const open = () => {
    const folder = `file:///what-if-${++opened}`;
    const plan = client.openAt(`${folder}/topology.plan.yaml`, planText);
    return { plan, uri: client.openAt(`${folder}/topology.yaml`, topologyText(3, 2)) };
  };
  const shown = async (uri: string, wanted: object) => {
    const answer = await client.request<WhatIfAnswer>('regionwise/whatIf', { uri, wanted });
    return 'html' in answer ? textOf(answer.html) : answer.problem;
  };
  const apply = (uri: string, wanted: WantedValues) =>
    client.request<ReportActionAnswer>('regionwise/reportAction', {
      uri,
      action: { kind: 'what-if', wanted },
    });

  const rows: readonly [wanted: object, expected: RegExp][] = [
    [{}, /compression 2 TB.*TiKV − 6 \+.*an option/],
    // A store holds about 2.76 TB / 9, and a disk that it shares with TiDB also has 130 GB of temporary files.
    [{ tikv: 9 }, /^▲ 9 TiKV .*The 6 .* 205 GiB.*\+2,190 USD.* disk 43 %/],
    [{ data: '8000000000000' }, /^✕ .*not fit.* Add \d+ TiKV now.*too small data (?:1\.9|2) TB/],
    [{ tiflash: 2 }, /^✕ .*“tiflash”.* compression 2 TB/],
    [{ colour: 1 }, /^`colour` .*\btikv\b/],
    [{ data: 'lots' }, /`data` .*number/],
    [{ qps: -1 }, /`qps` .*number/],
  ];
  for (const [wanted, expected] of rows)
    it(`answers ${JSON.stringify(wanted)}`, async () =>
      assert.match(await shown(open().uri, wanted), expected));

  for (const wanted of [
    { data: 3e12, qps: 20_000, growth: 0.1 },
    { tikv: 9, memory: 2 ** 36 },
  ])
    it(`has the bars of the whole answer in the first stage of ${JSON.stringify(wanted)}${'tikv' in wanted ? ' @all' : ''}`, async () => {
      const ask = (stage?: string) =>
        client.request<{ html: string }>('regionwise/whatIf', { uri: open().uri, wanted, stage });
      const [bars, verdict, whole] = [await ask('bars'), await ask('verdict'), await ask()];
      assert.match(textOf(bars.html), /^(. )?(Disk of|TiKV disk) .*Memory of /);
      assert.ok(verdict.html.includes(bars.html) && whole.html.includes(bars.html));
    });

  for (const [fold, expected] of [
    [undefined, []],
    ['roles', ['Role Have']],
    ['arithmetic', ['Storage: 8 TB']],
  ] as const)
    it(`computes only the open fold, which is ${fold}${fold === 'roles' ? '' : ' @all'}`, async () => {
      const params = { uri: open().uri, wanted: { data: 8e12 }, stage: 'plan', shown: { fold } };
      const text = textOf((await client.request<{ html: string }>('regionwise/whatIf', params)).html);
      assert.deepEqual(
        ['Role Have', 'Storage: 8 TB'].filter((words) => text.includes(words)),
        expected,
      );
    });

  it('follows an edit, and neither tries nor applies anything while a file is broken', async () => {
    const { uri, plan } = open();
    assert.match(await shown(uri, { tikv: 9 }), /compression 2 TB.*data 30\d GB/);
    client.edit(plan, '2 TB', '[3 TB');
    assert.match(await shown(uri, { tikv: 9 }), /^topology\.plan\.yaml .*syntax/);
    assert.match(JSON.stringify(await apply(uri, { tikv: 9 })), /"message":"topology\.plan\.yaml .*syntax/);
    client.edit(plan, '[3 TB', '3 TB');
    assert.match(await shown(uri, { tikv: 9 }), /compression 3 TB.*data 4\d\d GB/);
  });

  it('saves the plan of the chosen period and values as a page', async () => {
    const { uri } = open();
    const [wanted, view] = [{ growth: '0.6' }, { months: '24' }];
    const params = { uri, wanted, stage: 'plan', shown: { ...view, request: 'anyway' } };
    const { html } = await client.request<{ html: string }>('regionwise/whatIf', params);
    const action = JSON.parse(/data-act="(.*?)"/.exec(html)?.[1]?.replaceAll('&quot;', '"') ?? '');
    const saved = await client.request<ReportActionAnswer>('regionwise/reportAction', { uri, action });
    assert.ok('page' in saved, JSON.stringify(saved));
    const requestIn = (markup: string) => textOf(/<article.*<\/article>/s.exec(markup)?.[0] ?? '');
    assert.equal(requestIn(saved.page.html), requestIn(html));
    assert.match(requestIn(html), /add 6 TiKV.* in 2 years.* 60 %/);
  });

  it('sends the headline of a shortage only with the plan, which names the recommended option', async () => {
    const { uri } = open();
    const hasHeadline = async (params: object) => {
      const answer = await client.request<WhatIfAnswer>('regionwise/whatIf', { uri, ...params });
      return 'html' in answer && answer.html.includes('data-part="status"');
    };
    assert.equal(await hasHeadline({ wanted: {}, stage: 'verdict' }), false);
    assert.equal(await hasHeadline({ wanted: {} }), false);
    const plan = await client.request<{ html: string }>('regionwise/whatIf', {
      uri,
      wanted: {},
      stage: 'plan',
    });
    // The disks are 55 % full, and pass the 65 % that a repair allows within the year.
    assert.match(textOf(plan.html), /^▲ .*caches.* add 3 TiKV (?:by \d+|before) \w+ \d{4}/);
    assert.equal(await hasHeadline({ wanted: { tikv: 9 }, stage: 'verdict' }), true);
  });

  it('lets a foreseen request wait for a real one, and never replace it', async () => {
    const { uri } = open();
    const order: string[] = [];
    const ask = async (name: string, tikv: number, isForeseen: boolean) => {
      const answer = await client.request('regionwise/whatIf', { uri, wanted: { tikv }, isForeseen });
      order.push(answer === null ? `${name} cancelled` : name);
      return answer;
    };
    await shown(uri, { tikv: 7 });
    const [, , foreseen] = await Promise.all([
      ask('early', 8, true),
      ask('real', 9, false),
      ask('late', 12, true),
    ]);
    assert.deepEqual(order, ['early cancelled', 'real', 'late']);
    assert.deepEqual(await ask('again', 12, false), foreseen);
  });

  it('stops a request that is cancelled', async () => {
    const { uri } = open();
    const source = new CancellationTokenSource();
    const answer = client.request('regionwise/whatIf', { uri, wanted: { tikv: 9 } }, source.token);
    source.cancel();
    assert.equal(await answer.catch(() => null), null);
  });

  it('applies one edit to both files, and plans the change from the text before, without git', async () => {
    const { uri, plan } = open();
    const answer = await apply(uri, { tikv: 9, data: 3e12 });
    assert.ok('edit' in answer, JSON.stringify(answer));
    client.apply(answer.edit as WorkspaceEdit);
    assert.match(client.text(plan), /data: 3 TB.*# from the forecast/);
    const change = await client.request<ChangeAnswer>('regionwise/change', { uri, rollout: answer.rollout });
    assert.match(
      'html' in change ? textOf(change.html) : change.problem,
      /before Apply →.*placeholder.*1\. Add 3 TiKV/,
    );
    assert.match(JSON.stringify(await apply(uri, { tikv: 9 })), /^\{"message":"[^"]*already[^"]*"\}$/);
  });

  it('has no change plan for another workload', async () => {
    const answer = await apply(open().uri, { qps: 9000, growth: 0.1 });
    assert.ok('edit' in answer && answer.rollout === undefined, JSON.stringify(answer));
    assert.match(answer.words.note ?? '', /\bworkload\b/);
  });

  it('plans the change to larger disks, although only the plan is edited', async () => {
    const { uri } = open();
    const answer = await apply(uri, { disk: 2e12 });
    assert.ok('edit' in answer, JSON.stringify(answer));
    const change = await client.request<ChangeAnswer>('regionwise/change', { uri, rollout: answer.rollout });
    assert.match('html' in change ? textOf(change.html) : change.problem, /1\. Grow .*\d+ disks/);
  });

  it('plans the change of a TidbCluster whose plan is created by the same edit', async () => {
    const text = readFileSync('samples/kubernetes/tidb-cluster.yaml', 'utf8');
    const uri = client.openAt('file:///what-if-k8s/tidb-cluster.yaml', text);
    assert.match(await shown(uri, {}), /disk \? QPS \? Growth \?/);
    const answer = await apply(uri, { tidb: 6, data: 1e11 });
    assert.ok('edit' in answer, JSON.stringify(answer));
    const change = await client.request<ChangeAnswer>('regionwise/change', { uri, rollout: answer.rollout });
    assert.match('html' in change ? textOf(change.html) : change.problem, /1\. .*TiDB.*kubectl/);
  });
});
