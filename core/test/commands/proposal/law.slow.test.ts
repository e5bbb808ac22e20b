import { strict as assert } from 'node:assert';
import * as fc from 'fast-check';
import { quickSize } from '#core/answers/size/quick-size';
import { surviving } from '#core/answers/survive/survive';
import { toEnd } from '#core/base/steps';
import { change, check, type InputFile, type Outcome, survive } from '#core/index';
import { describeCluster } from '#core/model/description/describe';
import { costlyRuns } from '../../../../tools/mocha/runs';
import { opened } from '../../answers/change/written';
import { size } from '../../lazy-size/library';
import { type Shape, shapes, type Way, waysOf } from './four-ways';

function resultOf<Result>(outcome: Outcome<Result>): Result {
  return outcome.ok ? outcome.result : assert.fail(outcome.problem);
}

/** Returns a result as JSON without the names of files, and with figures of six digits. */
function comparable(result: unknown): unknown {
  const text = JSON.stringify(result, (_, value) =>
    typeof value === 'number' ? Number(value.toPrecision(6)) : value,
  );
  return JSON.parse(text.replace(/\b(?:more|next)(?=\.(?:plan\.)?yaml)/g, 'topology'));
}

/** What the commands say about the proposed cluster. */
function answersOf({ files, cluster }: Way) {
  const [sized, survived] = [resultOf(size(files, { cluster })), resultOf(survive(files, { cluster }))];
  const findings = resultOf(check(files)).files.flatMap(({ findings }) => findings);
  return {
    size: [sized.outcome.status, sized.outcome.headline, sized.needs, sized.uses, sized.costPerMonth],
    remedies: sized.remedies.map(({ title, until, costPerMonth }) => [title, until, costPerMonth]),
    survive: [survived.outcome.status, survived.outcome.headline, survived.levels],
    // A folder with two whole topologies has the findings of both.
    errors: [...new Set(findings.flatMap(({ severity, code }) => (severity === 'error' ? code : [])))].sort(),
  };
}

/** What the commands say about the way from today's cluster to the proposed one. */
function changeOf(today: readonly InputFile[], { wanted }: Way) {
  const { outcome, diff, steps, risks } = resultOf(change(today, wanted));
  // `compare` and the lens of the change ask about this cluster.
  const { cluster, plan } = opened({ today, wanted }).proposal;
  const described = describeCluster(cluster, plan);
  const sized = quickSize(described, { language: 'en' });
  return {
    outcome: [outcome.status, outcome.headline],
    diff,
    steps: steps.map(({ title, commands, minutes }) => ({ title, commands, minutes })),
    risks,
    size: [sized.outcome.status, sized.needs, sized.uses],
    survive: toEnd(surviving(described, { language: 'en' })).levels,
  };
}

function assertLaw(shape: Shape): void {
  const { today, added, ways } = waysOf(shape);
  const { scaleOut, ...others } = ways;
  const [answers, planned] = [answersOf(scaleOut), changeOf(today, scaleOut)];
  assert.deepEqual(
    planned.diff.map(({ sign }) => sign),
    [...added.tikv, ...added.tidb].map(() => '+'),
  );
  for (const { commands } of planned.steps)
    assert.doesNotMatch(commands.join('\n'), /scale-in|PLACEMENT POLICY|placement-rules/);
  for (const [name, way] of Object.entries(others)) {
    assert.deepEqual({ [name]: comparable(changeOf(today, way)) }, { [name]: comparable(planned) });
    assert.deepEqual({ [name]: comparable(answersOf(way)) }, { [name]: comparable(answers) });
  }
}

/** Without a zone, TiDB needs 60 % × 3 ÷ 2 = 90 % of its CPU, so each way must spread that load over the new servers. */
const nearLimit: Shape = {
  storesPerZone: 1,
  tidb: 3,
  sharesMachines: false,
  isolation: '',
  survive: 'zone',
  load: 'measured',
  diskUse: 40,
  cpuUse: 60,
  growth: 0,
  followers: 0,
  rules: 'none',
  hasDumps: false,
  addedPerZone: 1,
  addedTidb: 2,
};

describe('a proposal of new nodes', () => {
  it('has the same answers as a scale-out file, as a second topology, by hand and by Apply', function () {
    this.timeout(0);
    fc.assert(fc.property(shapes, assertLaw), { ...costlyRuns(30, 2), examples: [[nearLimit]] });
  });
});
