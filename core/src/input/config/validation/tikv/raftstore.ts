/** Models TiKV's checks of Raft's timers, log and pools. Source: tikv/tikv, components/raftstore/src/store/config.rs. */
import { type ConfigCheck, must, when } from '../check';
import { constant, derived, setting } from '../terms';
import {
  atStart,
  bound,
  choose,
  fromRelease,
  isPartitioned,
  isStated,
  kib,
  since,
  tenPerCore,
} from './conditions';
import { splitSize } from './regions';

const tick = setting('raftstore.raft-base-tick-interval');
const heartbeat = setting('raftstore.raft-heartbeat-ticks');
const election = setting('raftstore.raft-election-timeout-ticks');
const fewest = setting('raftstore.raft-min-election-timeout-ticks', {
  zeroIsUnset: true,
  fallback: election,
});
const most = setting('raftstore.raft-max-election-timeout-ticks', {
  zeroIsUnset: true,
  fallback: derived('2 × {a}', 'number', [election], (ticks) => 2 * ticks),
});
const stale = 'raftstore.peer-stale-state-check-interval';
const abnormal = 'raftstore.abnormal-leader-missing-duration';

/** `TikvConfig::validate` makes this check before the checks of the sections. */
export const keepaliveCheck = must(
  'server.grpc-keepalive-time',
  '>=',
  derived('2 × {a} × {b}', 'duration', [tick, heartbeat], (tickMs, ticks) => 2 * tickMs * ticks),
);

const gap = 'raftstore.merge-max-log-gap';
const countLimit = 'raftstore.raft-log-gc-count-limit';
const entriesOfSize = derived('0.75 × {a} / 1 KiB', 'number', [splitSize], (bytes) =>
  Math.floor((0.75 * bytes) / kib),
);
/** The default count limit. Up to v6.0 it is a constant, computed from a Region size of 96 MiB. */
const usualCount = choose(fromRelease('v6.1.0'), entriesOfSize, constant(73_728));
const count = setting(countLimit, {
  fallback: choose(isPartitioned, choose(fromRelease('v7.3.0'), constant(10_000), usualCount), usualCount),
});

const percentBounds = (key: string): ConfigCheck[] =>
  [bound(key, '>=', constant(1)), bound(key, '<=', constant(100))].map((check) => ({
    ...check,
    until: ['v7.5.7', 'v8.5.4'],
  }));

export const raftstoreChecks: readonly ConfigCheck[] = [
  must(election, '>', heartbeat),
  must(fewest, '>=', election),
  must(fewest, '<', most),
  must(
    'raftstore.raft-store-max-leader-lease',
    '<=',
    derived('{a} × ({b} − 1)', 'duration', [tick, election], (tickMs, ticks) => tickMs * (ticks - 1)),
  ),
  bound('raftstore.merge-check-tick-interval', '>=', constant(1, 'duration')),
  must(
    stale,
    '>=',
    derived('2 × {a} × {b}', 'duration', [tick, election], (tickMs, ticks) => 2 * tickMs * ticks),
  ),
  must(abnormal, '>=', stale),
  must('raftstore.max-leader-missing-duration', '>=', abnormal),
  ...percentBounds('raftstore.region-compact-tombstones-percent'),
  ...since('v7.4.0', ...percentBounds('raftstore.region-compact-redundant-rows-percent')),
  ...since(
    'v5.4.0',
    bound('raftstore.apply-pool-size', '<=', tenPerCore),
    bound('raftstore.store-pool-size', '<=', tenPerCore),
  ),
  ...when(isStated(countLimit), must(gap, '<', count)),
  // The first validation fills in the limit. The server validates the section again when it starts its store.
  atStart(must(gap, '<', count)),
];
