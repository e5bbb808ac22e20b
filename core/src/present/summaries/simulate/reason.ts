/** Chooses which statements of `simulate` say why the answer has its mark. */

import type { ConditionName } from '../../../model/results/outcome';
import type { SimulateResult } from '../../../model/results/results';
import type { Statement } from '../../summary';

/** Each entry lists ids of statements, and the first that exists becomes one part of the reason. */
type Choices = readonly (readonly string[])[];

const interruption = ['restart', 'outage', 'cut', 'recovery', 'fault', 'downtime'];
const survival = ['cut', 'fault', 'survival'];
const ofWrites = ['log-fills', 'hot-table', 'write-limit', 'old-versions', 'growth', 'space', 'writes'];
const unknownPlaces = ['guessed-zones', 'unplaced'];

const choicesByCondition: Readonly<Partial<Record<ConditionName, Choices>>> = {
  quorums: [unknownPlaces, interruption],
  pd: [unknownPlaces, interruption],
  tidb: [unknownPlaces, interruption],
  tiproxy: [unknownPlaces, interruption],
  zones: [unknownPlaces, interruption],
  requests: [unknownPlaces, interruption],
  'objectives.rto': [interruption],
  'objectives.rpo': [['recovery', 'outage']],
  expect: [['expectations'], ['restart', 'outage']],
  load: [unknownPlaces, ['overload']],
  repair: [survival, ['repair']],
  tiflash: [['tiflash']],
  writes: [ofWrites],
  operations: [['blocked-operation']],
  now: [],
};

function choicesFor({ outcome: { decidedBy }, failure, writes }: SimulateResult): Choices {
  const own = decidedBy && choicesByCondition[decidedBy];
  return own ?? [writes && failure === '' ? [...ofWrites, ...survival] : survival, ['expectations']];
}

/** Returns the statements with those that explain the mark moved into the reason. */
export function withReason(result: SimulateResult, statements: readonly Statement[]): Statement[] {
  const reasons = choicesFor(result).flatMap(
    (ids) => ids.flatMap((id) => statements.filter((one) => one.id === id))[0] ?? [],
  );
  return [
    ...reasons.map(
      (one): Statement => ({ ...one, part: 'reason', rank: one.rank === 'vital' ? 'vital' : 'main' }),
    ),
    ...statements.filter((one) => !reasons.includes(one)),
  ];
}
