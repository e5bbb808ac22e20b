/** The law of deployed edits: the way back and any second edit have a plan, or a refusal that names a real obstacle. */

import { strict as assert } from 'node:assert';
import fc from 'fast-check';
import { render } from '#core/base/messages/message';
import { change } from '#core/commands/change';
import type { InputFile } from '#core/workspace/files';
import { costlyRuns } from '../../../../../tools/mocha/runs';
import { describedIn, filesOf, type Shape, tryEdits, usualPlan } from '../../../generate/reshape/clusters';

const plan = `version: v8.5.0\n${usualPlan.replace('500 GB', '20 GB')}`;

/** Each zone has one store and must hold one replica, so no store can be spared. */
const nearLimit: Shape = { tikv: [1, 1, 1], levels: ['zone', 'host'], isolation: 'zone', plan };

const shapes: fc.Arbitrary<Shape> = fc
  .record({
    tikv: fc.constantFrom([1, 1, 1], [2, 2, 2], [2, 1, 1], [3], [1]),
    levels: fc.constantFrom<readonly string[]>(
      ['zone', 'host'],
      ['zone', 'host'],
      ['region', 'zone', 'host'],
      [],
    ),
    isIsolated: fc.boolean(),
    isShared: fc.boolean(),
    isExplicit: fc.boolean(),
  })
  .map(({ isIsolated, ...shape }) => ({
    ...shape,
    isolation: isIsolated && shape.levels.length > 0 && shape.tikv.length === 3 ? 'zone' : undefined,
    plan,
  }));

const withRules = fc.constantFrom('leaders zone=z1', 'leaders zone=z2', 'layout two-cities');
const edits = fc.oneof(
  withRules,
  fc.constantFrom(
    'layout three-zones',
    'layout three-regions',
    'replicas 5',
    'replicas 3',
    'replicas 1',
    'racks 2',
  ),
  fc.constantFrom(
    'add 3 tikv',
    'add 2 pd',
    'move zone=z1 zone=z9',
    'move zone=z2 zone=z1',
    'remove zone=z2',
    'remove machine=10.0.1.1',
    'stores-per-machine 2',
    'set hardware.tikv.cpu=64',
  ),
);

/** Returns true if a store cannot restart, because a Region has fewer than three copies. */
function hasFewCopies(files: readonly InputFile[]): boolean {
  const { stores, view } = describedIn(files);
  return Math.min(stores.length, view.config.replication.maxReplicas) < 3;
}

/** Returns true if the files themselves show the obstacle that a refusal names. */
function isReal(reason: string, today: readonly InputFile[], wanted: readonly InputFile[]): boolean {
  const { stores, view } = describedIn(wanted);
  if (/hold \d replicas/.test(reason)) return stores.length < view.config.replication.maxReplicas;
  return /spare one|is stopped/.test(reason) && [today, wanted].every(hasFewCopies);
}

function assertHasWay(way: string, today: InputFile[], wanted: InputFile[]): void {
  const answer = change({ today, wanted }, { language: 'en' });
  if (!answer.ok) assert.fail(`${way}: ${render(answer.problem, 'en')}`);
  for (const { reason } of answer.result.refused)
    assert.ok(isReal(reason, today, wanted), `${way}: ${reason}`);
}

describe('a deployed edit', function () {
  this.timeout(0);
  it('has a way back, and a way to any second edit', () =>
    fc.assert(
      fc.property(shapes, fc.oneof(withRules, edits), edits, (shape, first, second) => {
        const start = filesOf(shape);
        const deployed = tryEdits(start, [first]);
        fc.pre(deployed.ok);
        const next = tryEdits(deployed.result, [second]);
        fc.pre(next.ok);
        assertHasWay('back', deployed.result, start);
        assertHasWay('on', deployed.result, next.result);
      }),
      {
        ...costlyRuns(40, 2),
        examples: [
          [nearLimit, 'leaders zone=z1', 'leaders zone=z2'],
          // The followers' rule gets an isolation level, and only the new stores match it.
          [{ tikv: [1, 1, 1], levels: ['zone', 'host'], plan }, 'leaders zone=z1', 'layout three-regions'],
        ],
      },
    ));
});
