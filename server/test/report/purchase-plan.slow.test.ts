import { strict as assert } from 'node:assert';
import { toEnd } from '#core/base/steps';
import { planningPurchases } from '#core/commands/purchase-plan';
import { WhatIf } from '#core/commands/what-if/what-if';
import { openWorkspace } from '#core/workspace/workspace';
import type { PlanView } from '#server/protocol/what-if';
import { foldParts } from '#server/report/capacity/folds';
import { chosenPicture, picturesOf } from '#server/report/capacity/picture';
import { planParts } from '#server/report/capacity/plan/parts';
import { html } from '#server/report/markup';
import { reportPage } from '#server/report/page';
import { purchaseRequest } from '#server/report/purchase-request';
import { requestPage } from '#server/report/request/page';
import { plannedFiles } from '../../../tools/bench/purchase-plan/files';
import { reportData, textOf } from './fixture';

const today = '2027-01-02';
const name = '<img src=x> *a* | [b](c) {{nonce}}';
const [topology = '', benchPlan = ''] = plannedFiles(0, today, 2).map(({ text }) => text);
const planText = `asOf: 2026-12-03
workload:
  sizeOnDisk: 6.3 TB
  growthOnDisk: 10 GB/day
  qps: 5000
  qpsGrowth: 20 %/year
  events: [{ name: "${name}", from: 2027-10-01, sizeOnDisk: 4 TB }]
${benchPlan.slice(benchPlan.indexOf('objectives:'))}`;

function planOf(months: number, text = planText) {
  const files = [
    { path: 'topology.yaml', text: topology },
    { path: 'topology.plan.yaml', text },
  ];
  const workspace = openWorkspace(files, { today });
  const [cluster] = workspace.clusters;
  assert.ok(cluster);
  const trial = new WhatIf(workspace, cluster, { language: 'en', today });
  const planned = toEnd(planningPurchases(trial, {}, { months, option: 'nodes' }, undefined));
  assert.ok(planned.ok);
  return { plan: planned.result, trial };
}

describe('the purchase plan in the tab Capacity', () => {
  let planned: ReturnType<typeof planOf>;
  before(() => {
    planned = planOf(24);
  });
  const view = { id: 'a', language: 'en' } as const;
  const tab = (shown: PlanView = {}, { plan } = planned) => {
    const picture = chosenPicture(picturesOf(plan.size, plan.charts, 'en'), plan.size, shown.chart);
    return html`${Object.values(planParts(plan, picture, view, { shown, wanted: {}, ownMonths: 12 }))}`.text;
  };
  const arithmetic = () =>
    html`${foldParts({ plan: planned.plan, chart: planned.plan.charts[0] }, { ...view, folds: ['arithmetic'] })}`
      .text;
  const markdown = () => {
    const { deployed, remedy, metGoal } = planned.plan;
    return purchaseRequest(deployed, 'en', remedy, metGoal);
  };
  const page = () => requestPage(planned.plan, planned.plan.charts[0], 'en');

  it('has the same days and bill in the tab and in each form of the request', () => {
    const days = (text: string) =>
      /(by \d+ \w+ 2027) .*?(before \w+ 2027) /s.exec(text.split(/Order \|? ?What/)[1] ?? '')?.slice(1);
    const [, before, after] = /([\d,]+) → ([\d,]+)/.exec(textOf(tab())) ?? [];
    const inTab = days(textOf(tab()));
    assert.ok(inTab);
    for (const text of [markdown().replaceAll('*', ''), textOf(page()), textOf(tab({ request: 'open' }))]) {
      assert.deepEqual(days(text), inTab);
      assert.ok(text.includes(`with the first order ${inTab[0]}:`), text);
      assert.ok(text.includes(`from ${before} USD today to ${after} in 2 years`), text);
    }
  });

  it('says that the goal is met, and which figures have aged', () =>
    assert.match(
      markdown(),
      /6\.3 TB on disk on 3 December 2026, which growth brings to about 6\.6 TB.*is estimated to take about.*already meets its goal/s,
    ));

  // Six disks of 2 TB refuse writes at 95 %, and the placeholder file takes 1 %: 11.28 TB. With the event, the data is
  // 10.3 TB plus 10 GB a day, so that takes 98 days of growth. Those have passed when the event begins.
  it('says when writes would stop', () =>
    assert.match(markdown(), /last until September 2027\. TiKV then refuses writes/));

  it('has the price of each option on its card, and the recommended one first', () => {
    const buttons = [...tab().matchAll(/data-choice="option" data-value="(\w+)".*?<\/button>/g)];
    assert.equal(buttons[0]?.[1], planned.plan.size.recommended);
    for (const [button, kind] of buttons)
      assert.match(button, kind === 'objective' ? /"price">/ : /"price">\+[\d,]+ USD a month/);
  });

  const withoutKey = (key: string) => planText.replace(new RegExp(`${key}: (?:\\{.*\\}|[^,}\\n]*,?)`), '');
  for (const [key, headline, saidInPage] of [
    ['prices', 'The request lacks prices', /cost is unknown/],
    ['leadTime', 'The request lacks a lead time', /dates assume delivery at once/],
  ] as const)
    it(`asks for ${key} before the request, and goes on without${key === 'leadTime' ? ' @all' : ''}`, () => {
      const lacking = planOf(24, withoutKey(key));
      const question = tab({ request: 'open' }, lacking);
      assert.match(textOf(question), new RegExp(`^\\? ${headline} .*Go on without`));
      assert.match(question, new RegExp(`ask&quot;,&quot;keys&quot;:\\[&quot;[a-z.]*${key}&quot;\\]`));
      assert.match(textOf(tab({ request: 'anyway' }, lacking)), saidInPage);
      assert.match(textOf(requestPage(lacking.plan, undefined, 'en')), saidInPage);
      assert.doesNotMatch(textOf(page()), saidInPage);
    });

  for (const [topic, key] of [
    [undefined, 'tikv/disk-space'],
    ['disks', 'tikv/disk-space'],
    ['memory', 'memory'],
    ['cpu', 'tidb/cpu'],
  ] as const)
    it(`shows ${key} for the topic ${topic}`, () =>
      assert.match(tab(topic && { chart: topic }), new RegExp(`data-value="${key}" aria-pressed="true"`)));

  it('shades what is missing, and names its lines in the chart', () => {
    assert.match(tab(), /class="gap"/);
    for (const label of [/>Missing if you do nothing</, />Expected use</, /class="day [^>]*>[\w ]+ 2027</])
      assert.match(tab(), label);
  });

  it('keeps the name of an event as text', () => {
    const escaped = '&lt;img src=x&gt; *a* | [b](c) &#123;&#123;nonce}}';
    for (const markup of [tab(), tab({ request: 'open' }), arithmetic(), page()])
      assert.ok(markup.includes(escaped) && !markup.includes('<img'));
    assert.ok(markdown().includes('\\<img src=x\\> \\*a\\* \\| \\[b\\](c)') && !markdown().includes(' <img'));
  });

  it('has a row of the table for each point of the chart', () => {
    const rows = /id="a-table".*?<\/details>/s.exec(arithmetic())?.[0].match(/scope="row"/g);
    assert.equal(tab().match(/<circle/g)?.length, rows?.length);
  });

  it('adds only the nodes of the first order to the file', () => {
    assert.match(tab(), /horizon&quot;:24[^>]*>Add 3 TiKV to the file/);
    const wanted = { remedy: 'nodes', horizon: 24 } as const;
    const changes = planned.trial.changes(wanted);
    const after = changes.ok ? changes.result.find(({ path }) => path === 'topology.yaml')?.after : '';
    assert.equal(after?.match(/server\.labels/g)?.length, 6 + 3);
  });

  it('agrees with the bill of the overview, although the traffic grows', () => {
    const text = textOf(reportPage(reportData(topology, { plan: planText }), { hrefOf: String }));
    const overview = /([\d,]+) USD a month\. In 1 year, with [^:]*: ([\d,]+)/.exec(text);
    assert.ok(overview, text);
    assert.ok(text.includes(`today and in 1 year ${overview[1]} → ${overview[2]}`), text);
    assert.match(text, /More traffic and backups as the load grows \+\d/);
  });
});
