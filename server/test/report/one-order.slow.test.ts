/** An option has one first date and one cost, in the tab *Capacity*, the first lens, the status bar and among all clusters. */

import { strict as assert } from 'node:assert';
import { readFileSync } from 'node:fs';
import { addDays } from '#core/base';
import { toEnd } from '#core/base/steps';
import { analyse } from '#core/check/analyse';
import { size } from '#core/commands/size';
import { WhatIf } from '#core/commands/what-if/what-if';
import { clusterId } from '#core/input';
import type { ClusterOverview, OverviewResult } from '#core/model';
import { remedyCost, wordedFigure } from '#core/present';
import { allClustersFigures } from '#core/present/summaries/overview/key-figures';
import type { InputFile } from '#core/workspace/files';
import { overviewRows } from '#server/lsp/work/overview/rows';
import { purchasePlan } from '#server/lsp/work/proposal/purchase-plan';
import { verdict } from '#server/lsp/work/verdict';
import { remedies } from '#server/lsp/work/what-if';
import { textOf } from './fixture';

const options = { language: 'en', today: '2027-01-08' } as const;
const deployed = ['topology.yaml', 'topology.plan.yaml'].map((path) => ({
  path,
  text: readFileSync(`samples/growing/${path}`, 'utf8').replace(
    /^observed:\n(?: {2}otherFiles:.*\n)?/m,
    'observed:\n  otherFiles: 0\n',
  ),
}));

let ordered: InputFile[] | undefined;

/** Returns the files after the option `nodes` is applied. That writes the first of its two orders. */
function withFirstOrder(): InputFile[] {
  if (ordered) return ordered;
  const analysis = analyse(deployed, options);
  assert.ok(analysis.clusters[0]);
  const wanted = { remedy: 'nodes' } as const;
  const changes = new WhatIf(analysis, analysis.clusters[0], options).changes(wanted);
  assert.ok(changes.ok);
  ordered = deployed.map(({ path, text }) => ({
    path,
    text: changes.result.find((change) => change.path === path)?.after ?? text,
  }));
  return ordered;
}

const dateIn = (text = '') => /(?:by \d+|before) \w+ \d{4}/.exec(text)?.[0];
const job = { path: 'topology.yaml', language: 'en' } as const;

function said(files: readonly InputFile[], option: string) {
  const analysis = analyse(files, options);
  assert.ok(analysis.clusters[0]);
  const asked = { path: 'topology.yaml', language: 'en', form: 'a', offersHistory: false } as const;
  const cluster = clusterId(analysis.clusters[0]);
  const page = toEnd(
    purchasePlan(analysis, {
      ...asked,
      cluster,
      wanted: {},
      values: {},
      shown: { option },
      bought: { files: deployed },
    }),
  );
  const partOf = (pattern: RegExp) => textOf(pattern.exec(page ?? '')?.[0] ?? '');
  const costIn = (text: string) => /\+[\d,]+/.exec(text)?.[0];
  const heading = partOf(/<div id="a-status".*?<div id="a-figures"/s);
  return {
    dates: [heading, partOf(/<table class="orders.*?<\/table>|<div class="orders.*?<\/table>/s)].map(dateIn),
    costs: [/data-figure="cost".*?<\/div>/s, /class="option" aria-pressed="true".*?<\/button>/s].map((one) =>
      costIn(partOf(one)),
    ),
  };
}

describe('one date and one cost for an option', () => {
  for (const isWritten of [false, true])
    for (const option of ['nodes', 'machines'])
      it(`holds for ${option}, ${isWritten ? 'after' : 'before'} the first order is written into the files${isWritten ? '' : ' @all'}`, () => {
        const { dates, costs } = said(isWritten ? withFirstOrder() : deployed, option);
        assert.deepEqual(dates, ['before June 2027', 'before June 2027']);
        assert.ok(costs[0]);
        assert.equal(costs[1], costs[0]);
      });

  for (const isWritten of [false, true])
    it(`holds outside Capacity, ${isWritten ? 'after' : 'before'} the first order is written into the files`, () => {
      const files = isWritten ? withFirstOrder() : deployed;
      const analysis = analyse(files, options);
      const lens = toEnd(verdict(analysis, { ...job, cluster: 0 }));
      const { row, orders }: ClusterOverview = JSON.parse(toEnd(overviewRows(analysis, job))[0] ?? '');
      const answer = size(files, options);
      assert.ok(answer.ok);
      const headlines = [
        lens?.titles[0],
        lens?.headline,
        row.outcome.headline,
        answer.result.outcome.headline,
      ];
      assert.deepEqual(headlines.map(dateIn), Array(4).fill('before June 2027'));
      const orderBy = orders[0]?.orderBy ?? '';
      assert.match(orderBy, /^2027-06/);
      // The sample's delivery takes 6 weeks.
      assert.equal(row.enoughUntil, addDays(orderBy, 42));
    });

  it('titles a quick fix with the order that it writes, which is half of the 6 TiKV', () => {
    const analysis = analyse(deployed, options);
    assert.ok(analysis.clusters[0]);
    const orders = toEnd(remedies(analysis, { ...job, cluster: clusterId(analysis.clusters[0]) }));
    const order = orders.find(({ kind }) => kind === 'nodes');
    assert.ok(order);
    assert.match(order.title, /\b3 TiKV/);
    // Six TiKV cost 4,354 USD a month.
    assert.equal(remedyCost(order, 'USD', 'en'), '+2,177 USD a month');
    assert.equal(withFirstOrder()[0]?.text.match(/- host: new-tikv/g)?.length, 3);
  });

  for (const [days, text] of [
    [0, 'now'],
    [30, 'by 7 February 2027'],
    [151, 'before June 2027'],
  ] as const)
    it(`rounds the next order of all clusters like their table: ${text}`, () => {
      const orderBy = addDays(options.today, days);
      const order = {
        cluster: 'a',
        component: 'tikv',
        what: '3 TiKV',
        orderBy,
        neededBy: orderBy,
        costPerMonth: null,
      } as const;
      const result: OverviewResult = {
        schema: 'regionwise/overview/1',
        outcome: { status: 'warning', headline: '' },
        clusters: [],
        costsPerMonth: [],
        orders: [order],
        today: options.today,
      };
      const figure = allClustersFigures(result).find(({ id }) => id === 'order');
      assert.equal(figure && wordedFigure(figure, 'en').value, text);
    });
});
