/**
 * Models TiKV's checks of the read pools and the scheduler pool. Source: tikv/tikv, src/config/mod.rs,
 * ReadPoolConfig, and src/storage/config.rs.
 */
import { type ConfigCheck, type ConfigCondition, must, when } from '../check';
import { type EffectiveConfig, flagOf, statedKeys } from '../in-force';
import { constant, cores, derived, setting } from '../terms';
import { bound, inBounds, mib, since } from './conditions';

const pools = ['readpool.storage.', 'readpool.coprocessor.'] as const;
type Pool = (typeof pools)[number];

/** Old names that TiKV copies into `readpool.coprocessor`. */
const [oldConcurrency, oldStack] = ['server.end-point-concurrency', 'server.end-point-stack-size'];

/** Returns whether a pool is unified. Without `use-unified-pool`, a pool is unified unless any of its keys is set. */
function isUnified(values: EffectiveConfig, pool: Pool): boolean | undefined {
  const key = `${pool}use-unified-pool`;
  if (values.set.has(key)) return flagOf(values, key);
  return statedKeys(values, pool === pools[0] ? [pool] : [pool, oldConcurrency, oldStack]).length === 0;
}

const anyUnified: ConfigCondition = {
  keys: [...pools, oldConcurrency, oldStack],
  holds: (values) => pools.some((pool) => isUnified(values, pool)),
};

function ofItsOwn(pool: Pool, ...more: readonly ConfigCheck[]): ConfigCheck[] {
  const names = ['high', 'normal', 'low'].flatMap((level) => [
    `${level}-concurrency`,
    `max-tasks-per-worker-${level}`,
  ]);
  return when(
    { keys: [`${pool}use-unified-pool`], holds: (values) => isUnified(values, pool) === false },
    ...[...names, 'stack-size'].map((name) => inBounds(pool + name)),
    ...more,
  );
}

const atLeastFour = (formula: string, compute: (count: number) => number) =>
  derived(`max(4, ${formula})`, 'number', [cores], (count) => Math.max(4, compute(count)));

const [least, most] = ['readpool.unified.min-thread-count', 'readpool.unified.max-thread-count'];
const usualThreads = atLeastFour('0.8 × {a}', (count) => Math.floor(0.8 * count));
const mostThreads = atLeastFour('10 × {a}', (count) => 10 * Math.floor(count));

export const poolChecks: readonly ConfigCheck[] = [
  ...when(
    anyUnified,
    inBounds(least),
    must(least, '<=', setting(most, { fallback: usualThreads })),
    ...since('v6.0.0', bound(most, '<=', mostThreads)),
    ...['stack-size', 'max-tasks-per-worker', 'cpu-threshold'].map((name) =>
      inBounds(`readpool.unified.${name}`),
    ),
  ),
  ...ofItsOwn(pools[0]),
  ...ofItsOwn(
    pools[1],
    bound(oldConcurrency, '>=', constant(1)),
    bound(oldStack, '>=', constant(2 * mib, 'size')),
  ),
  ...since('v6.0.0', bound('storage.scheduler-worker-pool-size', '<=', atLeastFour('{a}', Math.floor))),
];
