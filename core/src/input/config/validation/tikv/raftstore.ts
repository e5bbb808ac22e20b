/**
 * Models TiKV's start-up checks of Raft's timers, log and pools. A *term* here is not Raft's term, but one side of a
 * comparison: a setting, a constant or a formula. Source: tikv/tikv, components/raftstore/src/store/config.rs.
 */
import { kib } from '../../../../base/units/factors';
import { type ConfigCheck, must, when } from '../check';
import { constantTerm, formulaTerm, settingTerm } from '../terms';
import {
  boundCheck,
  chooseTerm,
  fromRelease,
  isPartitioned,
  isStated,
  onlyAtRealStart,
  since,
  tenPerCore,
} from './conditions';
import { splitSize } from './regions';

const tickInterval = settingTerm('raftstore.raft-base-tick-interval');
const heartbeatTicks = settingTerm('raftstore.raft-heartbeat-ticks');
const electionTicks = settingTerm('raftstore.raft-election-timeout-ticks');
const minElectionTicks = settingTerm('raftstore.raft-min-election-timeout-ticks', {
  zeroIsUnset: true,
  fallback: electionTicks,
});
const maxElectionTicks = settingTerm('raftstore.raft-max-election-timeout-ticks', {
  zeroIsUnset: true,
  fallback: formulaTerm('2 × {a}', 'number', [electionTicks], (ticks) => 2 * ticks),
});
const staleCheckKey = 'raftstore.peer-stale-state-check-interval';
const abnormalMissingKey = 'raftstore.abnormal-leader-missing-duration';

/** This check is separate because `TikvConfig::validate` runs it before it validates the individual sections. */
export const keepaliveCheck = must(
  'server.grpc-keepalive-time',
  '>=',
  formulaTerm(
    '2 × {a} × {b}',
    'duration',
    [tickInterval, heartbeatTicks],
    (tickMs, ticks) => 2 * tickMs * ticks,
  ),
);

const mergeGapKey = 'raftstore.merge-max-log-gap';
const countLimitKey = 'raftstore.raft-log-gc-count-limit';
const countLimitFromSplitSize = formulaTerm('0.75 × {a} / 1 KiB', 'number', [splitSize], (bytes) =>
  Math.floor((0.75 * bytes) / kib),
);
/** The default of `raft-log-gc-count-limit`. Up to v6.0 it is a constant, computed from a Region size of 96 MiB. */
const defaultCountLimit = chooseTerm(fromRelease('v6.1.0'), countLimitFromSplitSize, constantTerm(73_728));
const logCountLimit = settingTerm(countLimitKey, {
  fallback: chooseTerm(
    isPartitioned,
    chooseTerm(fromRelease('v7.3.0'), constantTerm(10_000), defaultCountLimit),
    defaultCountLimit,
  ),
});

const percentBounds = (key: string): ConfigCheck[] =>
  [boundCheck(key, '>=', constantTerm(1)), boundCheck(key, '<=', constantTerm(100))].map((check) => ({
    ...check,
    until: ['v7.5.7', 'v8.5.4'],
  }));

export const raftstoreChecks: readonly ConfigCheck[] = [
  must(electionTicks, '>', heartbeatTicks),
  must(minElectionTicks, '>=', electionTicks),
  must(minElectionTicks, '<', maxElectionTicks),
  must(
    'raftstore.raft-store-max-leader-lease',
    '<=',
    formulaTerm(
      '{a} × ({b} − 1)',
      'duration',
      [tickInterval, electionTicks],
      (tickMs, ticks) => tickMs * (ticks - 1),
    ),
  ),
  boundCheck('raftstore.merge-check-tick-interval', '>=', constantTerm(1, 'duration')),
  must(
    staleCheckKey,
    '>=',
    formulaTerm(
      '2 × {a} × {b}',
      'duration',
      [tickInterval, electionTicks],
      (tickMs, ticks) => 2 * tickMs * ticks,
    ),
  ),
  must(abnormalMissingKey, '>=', staleCheckKey),
  must('raftstore.max-leader-missing-duration', '>=', abnormalMissingKey),
  ...percentBounds('raftstore.region-compact-tombstones-percent'),
  ...since('v7.4.0', ...percentBounds('raftstore.region-compact-redundant-rows-percent')),
  ...since(
    'v5.4.0',
    boundCheck('raftstore.apply-pool-size', '<=', tenPerCore),
    boundCheck('raftstore.store-pool-size', '<=', tenPerCore),
  ),
  // TiKV validates this section twice. If a file sets the count limit, the first validation already compares the limit
  // with `merge-max-log-gap`.
  ...when(isStated(countLimitKey), must(mergeGapKey, '<', logCountLimit)),
  // Otherwise the first validation only fills in the default limit. The comparison is then made in the second
  // validation, when the server starts its store.
  onlyAtRealStart(must(mergeGapKey, '<', logCountLimit)),
];
