/** Chooses which statements of `simulate` say why the answer has its mark. */

import type { ConditionName } from '../../../model/results/outcome';
import type { SimulateResult } from '../../../model/results/results';
import type { Statement } from '../../summary';

/** Each entry lists ids of statements, and the first that exists becomes one part of the reason. */
type Choices = readonly (readonly string[])[];

const interruption = ['recovered', 'restart', 'outage', 'cut', 'fault', 'downtime', 'refused'];
const survival = ['cut', 'fault', 'survival'];
const ofWrites = [
  'log-fills',
  'hot-table',
  'write-limit',
  'old-versions',
  'growth-limit',
  'space',
  'writes',
  'growth',
];
const ofUnknownPlaces: Choices = [
  ['guessed-zones', 'unplaced'],
  ['outage', 'cut'],
];

const choicesByCondition: Readonly<Partial<Record<ConditionName, Choices>>> = {
  quorums: [interruption],
  pd: [interruption],
  tidb: [interruption],
  tiproxy: [interruption],
  zones: [interruption],
  requests: [interruption],
  'objectives.rto': [['async', ...interruption]],
  'objectives.rpo': [['recovered', 'outage']],
  expect: [['restart', 'outage'], ['expectations']],
  load: [['overload']],
  repair: [survival, ['repair']],
  tiflash: [['tiflash']],
  links: [['detour']],
  writes: [ofWrites],
  operations: [['blocked-operation']],
  now: [],
};

function choicesFor({ outcome: { decidedBy, status }, failure, writes }: SimulateResult): Choices {
  const own = decidedBy && choicesByCondition[decidedBy];
  if (own?.[0] === interruption && status === 'unknown') return ofUnknownPlaces;
  return (
    own ?? [
      writes && failure === '' ? [...ofWrites, ...survival] : survival,
      ['expectations', 'tiflash-serves'],
    ]
  );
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
