/** The law that an answer which tries only some options equals the same part of the answer that tries them all. */

import { strict as assert } from 'node:assert';
import fc from 'fast-check';
import { sizingVerdict } from '#core/answers/size/quick-size';
import { toEnd } from '#core/base/steps';
import { plainSize } from '#core/commands/library/size';
import { listClusters } from '#core/commands/overview/list';
import { workingOut } from '#core/commands/overview/row';
import { findingRemedies, openWithFlags, quickRemedies, recommending, sizeAnswer } from '#core/commands/size';
import { recommendedOf } from '#core/commands/what-if/offered-remedies';
import { sizeLenses } from '#core/editor';
import { describeCluster } from '#core/model/description/describe';
import { chosenRemedy, type Remedy, triedFirst } from '#core/model/results/remedy';
import type { SizeResult } from '#core/model/results/size-result';
import { composeScreen, type Extent } from '#core/present/screen';
import { sizeSummary } from '#core/present/summaries/size';
import type { InputFile } from '#core/workspace/files';
import { costlyRuns } from '../../../../tools/mocha/runs';
import { filesOf } from '../../model/capacity/clusters';

const options = { language: 'en', today: '2027-01-04' } as const;
const { language } = options;
const horizon = 12;

const clusters = fc.record({
  tikv: fc.array(fc.integer({ min: 1, max: 3 }), { minLength: 3, maxLength: 3 }),
  isIsolated: fc.constantFrom(false, false, true),
  isShared: fc.constantFrom(false, false, true),
  level: fc.constantFrom('zone', 'host'),
  /** The used part of the disks of the smallest zone. */
  fill: fc.constantFrom<number>(0.55, 0.3, 0.7, 0.85),
  qps: fc.constantFrom(2000, 2000, 60_000),
  growth: fc.constantFrom('30 %', '0 %', '150 %'),
  prices: fc.constantFrom('', 'prices: { node: 1 USD/h }', 'prices: { list: aws }'),
  hasMonitoring: fc.boolean(),
  isSaved: fc.boolean(),
});
type Drawn = typeof clusters extends fc.Arbitrary<infer Value> ? Value : never;

function filesFor(drawn: Drawn): InputFile[] {
  const { tikv, level, fill, qps, growth, prices, hasMonitoring, isSaved } = drawn;
  // Each zone holds one copy, on disks of 1,000 GB.
  const copyGb = fill * 1000 * Math.min(...tikv);
  const plan = `workload: { ${isSaved ? '' : `sizeOnDisk: ${Math.round(3 * copyGb)} GB, `}qps: ${qps}, growth: ${growth}, costPerQuery: simple }
objectives: { survive: ${level} }
${prices}`;
  const files = filesOf(drawn, plan).map(({ path, text }) => ({
    path,
    text:
      hasMonitoring && path === 'topology.yaml' ? `${text}monitoring_servers:\n  - host: 10.0.1.250\n` : text,
  }));
  const stores = tikv.flatMap((count, zone) =>
    Array.from({ length: count }, (_, at) => {
      const [host, usedGiB] = [`10.0.${zone + 1}.${at + 1}`, Math.round((0.93 * copyGb) / count)];
      const labels = Object.entries({ zone: `z${zone + 1}`, rack: 'r0', host: `h${host}`, disk: 'ssd' });
      return {
        store: {
          id: 10 * zone + at + 1,
          address: `${host}:20160`,
          labels: labels.map(([key, value]) => ({ key, value })),
          state_name: 'Up',
        },
        status: { capacity: '931GiB', available: `${931 - usedGiB}GiB`, used_size: `${usedGiB}GiB` },
      };
    }),
  );
  const text = JSON.stringify({ count: stores.length, stores });
  return isSaved ? [...files, { path: 'state/store.json', text, state: true }] : files;
}

/** Each way opens the files anew, so that it finds no results of the other. */
function opened(drawn: Drawn) {
  const proposal = openWithFlags(filesFor(drawn), options);
  return proposal.ok ? proposal.result : assert.fail();
}

function answerWith(...given: Parameters<typeof sizeAnswer>): SizeResult {
  const answer = sizeAnswer(...given);
  return answer.ok ? answer.result : assert.fail();
}

/** Returns the answer as plain data. Its recommendation is made among all options. */
function fullAnswer(drawn: Drawn) {
  const files = opened(drawn);
  const { tried, remedies, noRemedy } = toEnd(findingRemedies(files, options));
  const recommended = recommendedOf(remedies, horizon);
  const found = { tried, remedies, recommended, waiting: [], ...(noRemedy && { noRemedy }) };
  return { files, size: plainSize(answerWith(files, options, found)) };
}

const screenOf = (size: SizeResult, extent: Extent) => ({
  ...composeScreen(sizeSummary(size, { language }), language, extent),
  footer: undefined,
});

function shownInEditor({ cluster, plan }: ReturnType<typeof opened>, option: Remedy | undefined) {
  return {
    outcome: toEnd(sizingVerdict(describeCluster(cluster, plan), { ...options, option })).outcome,
    rows: sizeLenses(cluster, plan, language, { ...options, option }).map(({ figures, note }) => ({
      titles: figures.map(({ titles }) => titles),
      note,
    })),
  };
}

function assertAlike(drawn: Drawn) {
  const { files, size: full } = fullAnswer(drawn);
  const option = chosenRemedy(full);

  const own = opened(drawn);
  const short = answerWith(own, options, toEnd(recommending(own, options)));
  assert.deepEqual({ ...chosenRemedy(short) }, { ...option });
  const inLens = chosenRemedy(toEnd(quickRemedies(own.cluster, own.workspace, options)));
  // Without a lack of nodes, a lens asks for no option.
  if (full.needs.some((need) => need.short))
    assert.deepEqual(shownInEditor(own, inLens), shownInEditor(files, option));
  for (const extent of ['first', 'all'] as const)
    assert.deepEqual(screenOf(short, extent), screenOf(full, extent));
  assert.deepEqual(plainSize(short), full);

  const listed = listClusters(filesFor(drawn), options);
  const [cluster] = listed.ok ? listed.result : [];
  assert.ok(cluster);
  const { orders, answers } = toEnd(workingOut(cluster, 'row'));
  assert.equal(answers.size?.outcome.headline, full.outcome.headline);
  const termsOf = (lines: readonly (Remedy['purchases'][number] | (typeof orders)[number])[]) =>
    lines.map(({ what, orderBy, costPerMonth }) => [what, orderBy, costPerMonth]);
  assert.deepEqual(termsOf(orders), termsOf(option?.purchases ?? []));
}

/** Two stores in each zone are 55 % full. After a year, they could not take the copies of a lost one. */
const usual: Drawn = {
  tikv: [2, 2, 2],
  isIsolated: false,
  isShared: false,
  level: 'zone',
  fill: 0.55,
  qps: 2000,
  growth: '30 %',
  prices: 'prices: { node: 1 USD/h }',
  hasMonitoring: false,
  isSaved: false,
};

describe('the search for the recommended option', () => {
  const table: readonly [string, Partial<Drawn>, { count: number; hasAllSafe: boolean | undefined }][] = [
    ['leaves out isolation-level and the objective', {}, { count: 2, hasAllSafe: true }],
    ['also leaves out larger machines, without prices', { prices: '' }, { count: 3, hasAllSafe: false }],
    ['leaves out nothing if the disks are enough', { fill: 0.1 }, { count: 0, hasAllSafe: undefined }],
  ];
  for (const [name, change, expected] of table)
    it(name, () => {
      const found = toEnd(recommending(opened({ ...usual, ...change }), options));
      assert.deepEqual({ count: found.waiting.length, hasAllSafe: found[triedFirst]?.hasAllSafe }, expected);
    });

  it('gives the option, the screens, the lenses and the row that a search for all options gives', () =>
    fc.assert(fc.property(clusters, assertAlike), {
      ...costlyRuns(60, 2),
      examples: [[{ ...usual, prices: '', hasMonitoring: true, isSaved: true }]],
    }));
});
