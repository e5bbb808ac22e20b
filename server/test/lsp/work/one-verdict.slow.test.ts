/** The line, the lens, the status bar, the side bar and the report say the same about a cluster and about a failure. */

import { strict as assert } from 'node:assert';
import { readFileSync } from 'node:fs';
import fc from 'fast-check';
import { toEnd } from '#core/base/steps';
import { analyse } from '#core/check/analyse';
import { outcomesOf } from '#core/editor/outcomes/outcomes';
import { instancesIn, type SimulateResult, statusMarks } from '#core/model';
import { zoneRemarkAt } from '#core/present';
import type { InputFile } from '#core/workspace/files';
import { captionOf, storyVerdictOf } from '#server/lsp/requests/run-caption';
import { failure } from '#server/lsp/work/failure';
import { runInFiles } from '#server/lsp/work/simulation/in-files';
import { survival } from '#server/lsp/work/survival';
import { tree } from '#server/lsp/work/tree';
import { bare, bareFailureOf, bareFilesOf, usualBare } from '../../../../core/test/answers/agreement/bare';
import { costlyRuns } from '../../../../tools/mocha/runs';
import { reportData, topologyText } from '../../report/fixture';

const language = 'en';
const workload = 'workload: { data: 8 TB, qps: 50k }';

function withPlan(files: readonly InputFile[], plan: string): InputFile[] {
  const path = files[0]?.path.replace('.yaml', '.plan.yaml') ?? '';
  return [...files, ...(plan ? [{ path, text: plan }] : [])];
}

/** Returns the headline of a failure's report, and what the other surfaces say. */
function simulated(files: readonly InputFile[], fail: string) {
  const analysis = analyse(files, { language });
  const [{ path = '' } = {}, cluster] = [files[0], analysis.clusters[0]];
  const answer = toEnd(failure(analysis, { path, language, fail, regions: true }));
  if (cluster === undefined || answer === undefined || 'problem' in answer) return undefined;
  const result: SimulateResult = JSON.parse(answer.played);
  const { lens, statusLine } = storyVerdictOf({ fail }, result, language);
  const [line] = runInFiles(analysis, cluster, result, path, language).hints;
  const sideBar = captionOf({ fail }, result, language).lens;
  return { result, cluster, lens, statusLine, texts: [line?.text ?? '', lens, statusLine, sideBar] };
}

/** A short text may leave things out. If it says one of these, the headline says it too. */
const claims = [/cannot tell/i, /probably|likely|, if /i, /surviv|returns|not interrupted|keep a quorum/i];

function assertAgree(headline: string, texts: readonly string[]): void {
  for (const text of texts) {
    assert.equal(text[0], headline[0], `${text} / ${headline}`);
    for (const claim of claims) if (claim.test(text)) assert.match(headline, claim, `${text} / ${headline}`);
    if (/surviv/i.test(text) && /probably|, if /i.test(headline))
      assert.match(text, /probably|likely|, if /i);
  }
}

/** Returns whether the failure could be simulated. */
function assertLaw(files: readonly InputFile[], fail: string): boolean {
  const analysis = analyse(files, { language });
  const params = { path: files[0]?.path ?? '', language, cluster: 0 } as const;
  const [verdict, row] = [
    toEnd(survival(analysis, params)),
    toEnd(tree(analysis, { ...params, down: [], scenarios: [] })),
  ];
  assert.ok(verdict && row?.status);
  const [lens = ''] = verdict.titles;
  assert.deepEqual([row.verdict, `${statusMarks[row.status]} ${row.detail}`], [verdict.headline, lens]);
  assert.ok(verdict.summary.includes(lens), verdict.summary);
  assertAgree(verdict.headline, [lens]);
  const run = simulated(files, fail);
  if (run === undefined) return false;
  const { status, headline } = run.result.outcome;
  assertAgree(`${statusMarks[status]} ${headline}`, run.texts);
  return true;
}

describe('one verdict on every surface', () => {
  const sample = (name: string) => [
    { path: 'topology.yaml', text: readFileSync(`samples/${name}.yaml`, 'utf8') },
  ];
  for (const [name, fail] of [
    ['growing/topology', 'zone=z1'],
    ['six-stores/topology', 'machine=10.2.0.1'],
    ['kubernetes/tidb-cluster', 'zone=zone-a'],
  ] as const)
    for (const plan of ['', workload])
      it(`holds for ${name} ${plan ? 'with' : 'without'} a workload${plan ? '' : ' @all'}`, () => {
        assert.ok(assertLaw(withPlan(sample(name), plan), fail));
      });

  it('holds for small random clusters', () =>
    fc.assert(
      fc.property(bare, fc.constantFrom('', workload, 'workload: { qps: 2k }'), (drawn, plan) => {
        assertLaw(withPlan(bareFilesOf(drawn), plan), bareFailureOf(drawn));
      }),
      { ...costlyRuns(100, 3), examples: [[usualBare, workload]] },
    ));

  for (const [machines, plan, report, lens] of [
    ['subnets', '', 'Probably survives the loss of zone1', 'probably survives'],
    [
      'subnets',
      workload,
      'Probably survives the loss of zone1, if the CPU is enough',
      'probably survives, if CPU',
    ],
    ['one subnet', '', 'survives the loss of zone1, if enough PD and TiDB', 'survives, if PD and TiDB'],
    ['one subnet', workload, 'survives the loss of zone1, if enough PD and TiDB', 'survives, if PD and TiDB'],
  ] as const)
    it(`says “${lens}” of a zone with ${machines}, ${plan ? 'with' : 'without'} a workload`, () => {
      const drawn = { ...usualBare, levels: ['zone', 'host'], machines };
      const run = simulated(withPlan(bareFilesOf(drawn), plan), 'zone=zone1');
      assert.ok(run);
      assert.ok(run.result.outcome.headline.includes(report), run.result.outcome.headline);
      for (const text of [run.lens, run.statusLine]) assert.ok(text.includes(lens), text);
    });

  it('names the failed Pods once', () => {
    const run = simulated(sample('kubernetes/tidb-cluster'), 'store=orders-tikv-0,store=orders-tikv-1');
    assert.equal(run?.lens, '? Probably stops without orders-tikv-0 and orders-tikv-1');
    for (const text of run.texts) assert.equal(text.split('orders-tikv-0').length, 2, text);
  });
});

describe('the shares of the leaders', () => {
  /** Returns the per cent of each store's line and of each zone's remark after the elections. 0 stands for no news. */
  function sharesOf(zones: number, hosts: number, down: readonly string[]) {
    const text = topologyText(zones, hosts);
    const ids = down.map((host) => `10.0.${host}:20160`);
    const run = simulated([{ path: 'topology.yaml', text }], ids.map((id) => `store=${id}`).join());
    const picture = reportData(text).clusters[0]?.picture;
    assert.ok(run && picture);
    const { result, cluster } = run;
    const step = result.steps.findIndex(({ kind }) => kind === 'leaders');
    const texts = new Map(
      outcomesOf(result, cluster.instances, language, step).map(({ id, text }) => [id, text]),
    );
    return picture.cities
      .flatMap((city) => city.zones)
      .map((zone) => {
        const { text: remark } = zoneRemarkAt(zone, result, result.steps[step], new Set(ids), language);
        const up = instancesIn(zone.node).filter(({ id }) => id.endsWith(':20160') && !ids.includes(id));
        return {
          zone: Number(/^([\d.]+) % of the leaders/.exec(remark)?.[1] ?? 0),
          lines: up.map(({ id }) => Number(/leaders .* → ([\d.]+) %/.exec(texts.get(id) ?? '')?.[1] ?? 0)),
        };
      });
  }

  // A quarter of the Regions is offline. The store that is left in z1 leads half of the quarter that it shares with the
  // lost store of z2, and a third of the intact quarter: 1/8 + 1/12 = 21 %. The stores of z3 keep a sixth each.
  it('are shares of all Regions while data is offline', () =>
    assert.deepEqual(sharesOf(3, 2, ['1.2', '2.2']), [
      { zone: 21, lines: [21] },
      { zone: 21, lines: [21] },
      { zone: 0, lines: [0, 0] },
    ]));

  it('are equal on equal stores, and add up to the share of their zone', () =>
    fc.assert(
      fc.property(
        fc.integer({ min: 3, max: 4 }),
        fc.integer({ min: 2, max: 3 }),
        fc.boolean(),
        (zones, hosts, isTwo) => {
          const shares = sharesOf(zones, hosts, isTwo ? ['1.2', '2.2'] : ['1.2']);
          const said = JSON.stringify(shares);
          for (const { zone, lines } of shares) {
            const [line = 0] = lines;
            assert.equal(new Set(lines).size, 1, said);
            if (zone > 0 && line > 0)
              assert.ok(Math.abs(zone - line * lines.length) <= (lines.length + 1) / 2, said);
          }
          const [first, second, ...others] = shares;
          for (const zone of others) assert.deepEqual(zone, others[0], said);
          assert.deepEqual(second, isTwo ? first : others[0], said);
        },
      ),
      { ...costlyRuns(20, 2), examples: [[3, 2, true]] },
    ));
});
