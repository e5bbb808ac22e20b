import { strict as assert } from 'node:assert';
import { check, type Outcome, simulate, survive, why } from '#core/index';
import type { AnswerOutcome } from '#core/model/results/outcome';
import type { SurviveResult } from '#core/model/results/results';
import { size } from '../../lazy-size/library';
import { kubernetesFiles, type Layout, tiupFiles } from './layouts';

/** The warnings and errors of `check`, and the conditions that do not hold in `size` and after a loss. Empty for a ✓. */
interface Marks {
  readonly check: string;
  readonly size: string;
  readonly loss: string;
}

const tick: Marks = { check: '', size: '', loss: '' };

/** The disks are half full unless a row says otherwise. A lost zone of three can be rebuilt up to 74 % × 2/3. */
const rows: readonly (readonly [title: string, layout: Layout, marks: Marks, isAtLanding?: true])[] = [
  ['the minimal cluster', { zones: [3], tidb: 2 }, tick, true],
  ['three zones of three stores', { zones: [3, 3, 3], full: 45 }, tick],
  ['three zones with all components', { zones: [1, 1, 1], tiflash: 3, ticdc: 3, tiproxy: 3 }, tick],
  ['five replicas in three data centres', { zones: [2, 2, 1], replicas: 5, pd: 5, tidb: 5 }, tick],
  ['TiKV without TiDB', { zones: [3], tidb: 0 }, tick],
  [
    'one TiFlash: its queries fail with its machine',
    { zones: [3], tiflash: 1 },
    { check: 'plan/too-few-nodes', size: 'nodes failed, tiflash warning', loss: 'tiflash warning' },
    true,
  ],
  [
    'three zones of two stores: a repair sends all replicas of one to the other, 45 + 45 %',
    { zones: [2, 2, 2], full: 45, repair: 'in-place' },
    { check: 'resources/no-room-after-loss', size: 'nodes warning, repair warning', loss: 'repair warning' },
  ],
  ['the same, if a repair may use other zones: five disks end at 54 %', { zones: [2, 2, 2], full: 45 }, tick],
  [
    'the hybrid cluster: only the other store of a machine can take a lost store’s replicas and keep them apart',
    { zones: [3], storesEach: 2, tidbMemory: '30G', repair: 'in-place' },
    { check: 'resources/no-room-after-loss', size: 'nodes failed, repair warning', loss: 'repair warning' },
  ],
  [
    'the same at 35 %, without limits for TiDB: each of two servers may take 80 % of the machine',
    { zones: [3], storesEach: 2, full: 35 },
    { ...tick, size: 'memory warning' },
  ],
  ['the same at 35 %, with those limits', { zones: [3], storesEach: 2, full: 35, tidbMemory: '30G' }, tick],
];

function resultOf<T>(answer: Outcome<T>): T {
  assert.ok(answer.ok, answer.ok ? '' : answer.problem);
  return answer.result;
}

function troublesOf(results: readonly { readonly outcome: AnswerOutcome }[]): string {
  const conditions = results.flatMap(({ outcome }) => outcome.conditions);
  const troubles = conditions.flatMap(({ what, status }) => (status === 'ok' ? [] : `${what} ${status}`));
  return [...new Set(troubles)].join(', ');
}

/** Returns one failure of each kind on each level: that of the first machine or store of every component. */
function failuresOf({ levels }: SurviveResult): string[] {
  const paths = levels.flatMap(({ failures }) =>
    failures.flatMap(({ domains }) => (domains.length === 1 ? domains : [])),
  );
  return [...new Map(paths.toReversed().map((path) => [path.replace(/\d+$|(?<=z)\d/g, ''), path])).values()];
}

describe('the documented layouts, half full and lightly loaded', () => {
  for (const [title, layout, marks, isAtLanding] of rows) {
    // Kubernetes decides itself which Pods share a Node.
    const platforms = layout.storesEach
      ? { TiUP: tiupFiles }
      : { TiUP: tiupFiles, Kubernetes: kubernetesFiles };
    for (const [platform, filesOf] of Object.entries(platforms)) {
      it(`${title}, with ${platform}${isAtLanding ? '' : ' @all'}`, () => {
        const files = filesOf(layout);
        const findings = resultOf(check(files)).files.flatMap((file) => file.findings);
        const troubling = findings.filter(({ severity }) => severity === 'error' || severity === 'warning');
        const survived = resultOf(survive(files, { all: true }));
        const failures = failuresOf(survived);
        assert.deepEqual(
          {
            check: troubling.map(({ code }) => code).join(', '),
            size: troublesOf([resultOf(size(files))]),
            survive: troublesOf([survived]),
            simulate: troublesOf(failures.map((fail) => resultOf(simulate(files, { fail })))),
            why: troublesOf(failures.map((fail) => resultOf(why(files, { fail })))),
            whyToday: troublesOf([resultOf(why(files))]),
          },
          {
            check: marks.check,
            size: marks.size,
            survive: marks.loss,
            simulate: marks.loss,
            why: marks.loss,
            whyToday: 'scheduling unknown',
          },
        );
      });
    }
  }
});
