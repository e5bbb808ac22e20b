import { strict as assert } from 'node:assert';
import { toEnd } from '#core/base/steps';
import { planningPurchases } from '#core/commands/purchase-plan';
import { WhatIf } from '#core/commands/what-if/what-if';
import { openWorkspace } from '#core/workspace/workspace';
import type { PlanView } from '#server/protocol/what-if';
import { planPart, reasonsPart } from '#server/report/capacity/plan/part';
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

function planOf(months: number) {
  const files = [
    { path: 'topology.yaml', text: topology },
    { path: 'topology.plan.yaml', text: planText },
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
  const tab = (shown: PlanView = {}) =>
    planPart(planned.plan, view, { shown, wanted: {}, ownMonths: 12 }).text;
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

  it('has the price of each option on its switch, and the recommended one first', () => {
    const buttons = [...tab().matchAll(/data-choice="option" data-value="(\w+)".*?<\/button>/g)];
    assert.equal(buttons[0]?.[1], planned.plan.size.recommended);
    for (const [button, kind] of buttons)
      assert.match(button, kind === 'objective' ? /<small>/ : /<small>\+[\d,]+ USD a month/);
  });

  it('keeps the name of an event as text', () => {
    const escaped = '&lt;img src=x&gt; *a* | [b](c) &#123;&#123;nonce}}';
    for (const markup of [tab(), tab({ request: 'open' }), reasonsPart(planned.plan, view).text, page()])
      assert.ok(markup.includes(escaped) && !markup.includes('<img'));
    assert.ok(markdown().includes('\\<img src=x\\> \\*a\\* \\| \\[b\\](c)') && !markdown().includes(' <img'));
  });

  it('has a row of the table for each point of the chart', () => {
    const rows = reasonsPart(planned.plan, view)
      .text.split('chart-table')[1]
      ?.match(/scope="row"/g);
    assert.equal(tab().match(/<circle/g)?.length, rows?.length);
  });

  it('adds only the nodes of the first order to the file', () => {
    const [, horizon] = /horizon&quot;:(\d+)[^>]*>Add 3 TiKV to the file/.exec(tab()) ?? [];
    const wanted = { remedy: 'nodes', horizon: Number(horizon) } as const;
    const changes = planned.trial.changes(wanted);
    const after = changes.ok ? changes.result.find(({ path }) => path === 'topology.yaml')?.after : '';
    assert.equal(after?.match(/server\.labels/g)?.length, 6 + 3);
  });

  it('agrees with the bill of the overview, although the traffic grows', () => {
    const text = textOf(reportPage(reportData(topology, { plan: planText }), { hrefOf: String }));
    const overview = /Cost ([\d,]+) USD a month\. In 1 year, with [^:]*: ([\d,]+)/.exec(text);
    assert.ok(overview, text);
    assert.ok(text.includes(`today and in 1 year ${overview[1]} → ${overview[2]}`), text);
    assert.match(text, /More traffic and backups as the load grows \+\d/);
  });
});
