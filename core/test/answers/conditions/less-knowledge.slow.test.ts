import { strict as assert } from 'node:assert';
import fc from 'fast-check';
import { surviveFor } from '#core/commands/library/survive';
import { simulate } from '#core/index';
import type { AnswerOutcome } from '#core/model/results/outcome';
import { isWorse } from '#core/model/results/verdict';
import type { InputFile } from '#core/workspace/files';
import { costlyRuns } from '../../../../tools/mocha/runs';
import { filesOf, type Hidden, hidable, type Shape } from './clusters';

const zones = (least: number, most: number) =>
  fc.array(fc.integer({ min: 1, max: 3 }), { minLength: least, maxLength: most });
/** Most clusters have one fault at the most, so that a hidden fact decides. */
const mostly = <T>(usual: T, other: fc.Arbitrary<T>) =>
  fc.oneof({ weight: 3, arbitrary: fc.constant(usual) }, { weight: 1, arbitrary: other });

const shapes: fc.Arbitrary<Shape> = fc.record({
  tikv: mostly([1, 1, 2, 2, 3], zones(2, 6)).map((others) => [...others, 3]),
  pd: mostly([1, 2, 3], zones(3, 5)),
  tidb: mostly([1, 2, 3], zones(1, 3)),
  tiflash: mostly([], zones(1, 3)),
  replicas: mostly(3, fc.constantFrom(1, 5)),
  tiflashReplicas: fc.constantFrom(1, 2),
  downStore: mostly<number | undefined>(undefined, fc.integer({ min: 0, max: 2 })),
  downMember: mostly<number | undefined>(undefined, fc.integer({ min: 0, max: 2 })),
  tidbCpu: mostly(20, fc.integer({ min: 50, max: 95 })),
});

const small: Shape = { tikv: [1, 2, 3], pd: [1, 2, 3], tidb: [1, 2, 3] };
const examples: [Shape][] = [
  [{ ...small, downStore: 0 }],
  [{ ...small, downMember: 0 }],
  [{ ...small, tidbCpu: 95 }],
];

const facts = Object.keys(hidable) as Hidden[];

const commands = {
  survive: (files: readonly InputFile[]) => surviveFor('row', files, {}),
  'survive --require host': (files: readonly InputFile[]) => surviveFor('row', files, { require: 'host' }),
  simulate: (files: readonly InputFile[]) => simulate(files, { fail: 'zone=z3', untilMs: 120_000 }),
};

function outcomeOf(command: keyof typeof commands, files: readonly InputFile[]): AnswerOutcome {
  const answer = commands[command](files);
  assert.ok(answer.ok);
  const { outcome } = answer.result;
  const worst = outcome.conditions.reduce((a, b) => (isWorse(b.status, a.status) ? b : a));
  assert.equal(outcome.status, worst.status, 'the status is that of the worst condition');
  return outcome;
}

describe('a verdict with a hidden fact', () => {
  for (const command of Object.keys(commands) as (keyof typeof commands)[]) {
    it(`never turns a bad verdict of ${command} into a ✓ that does not name what was hidden`, () => {
      let turned = 0;
      fc.assert(
        fc.property(shapes, (shape) => {
          // A finding of `check` on another failure says nothing of this one.
          const known = outcomeOf(command, filesOf(shape)).conditions.filter(({ what }) => what !== 'files');
          if (known.every(({ status }) => status === 'ok')) return;
          for (const fact of facts) {
            const { status, conditions } = outcomeOf(command, filesOf(shape, fact));
            if (status !== 'ok') continue;
            turned++;
            assert.ok(
              conditions.some(({ rests }) => rests.includes(hidable[fact])),
              fact,
            );
          }
        }),
        { ...costlyRuns(50, 2), examples },
      );
      assert.ok(turned > 0, 'no hidden fact decided a verdict');
    }).timeout(0);
  }
});
