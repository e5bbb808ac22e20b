/**
 * Models TiKV's start-up checks of the read pools and the scheduler pool. `must` builds a check that a comparison
 * holds, and `when` makes checks depend on a condition. Source: tikv/tikv, src/config/mod.rs, ReadPoolConfig, and
 * src/storage/config.rs.
 */
import { mib } from '../../../../base/units/factors';
import { type ConfigCheck, type ConfigCondition, must, when } from '../check';
import { type EffectiveConfig, flagOf, statedKeys } from '../in-force';
import { constantTerm, coresTerm, formulaTerm, settingTerm } from '../terms';
import { boundCheck, catalogueBoundsCheck, since } from './conditions';

const storagePool = 'readpool.storage.';
const coprocessorPool = 'readpool.coprocessor.';
const pools = [storagePool, coprocessorPool] as const;
type Pool = (typeof pools)[number];

/** Old keys whose values TiKV copies into `readpool.coprocessor`. */
const [oldConcurrencyKey, oldStackKey] = ['server.end-point-concurrency', 'server.end-point-stack-size'];

/**
 * Returns whether the reads of `pool` run in `readpool.unified`, as set by `use-unified-pool`. That key defaults to
 * true, or to false if a file sets any other key of `pool`.
 */
function isUnified(values: EffectiveConfig, pool: Pool): boolean | undefined {
  const key = `${pool}use-unified-pool`;
  if (values.stated.has(key)) return flagOf(values, key);
  return (
    statedKeys(values, pool === storagePool ? [pool] : [pool, oldConcurrencyKey, oldStackKey]).length === 0
  );
}

const anyUnified: ConfigCondition = {
  keys: [...pools, oldConcurrencyKey, oldStackKey],
  holds: (values) => pools.some((pool) => isUnified(values, pool)),
};

/** Returns the checks that apply to a pool only if it is not unified. */
function separatePoolChecks(pool: Pool, ...extraChecks: readonly ConfigCheck[]): ConfigCheck[] {
  const names = ['high', 'normal', 'low'].flatMap((priority) => [
    `${priority}-concurrency`,
    `max-tasks-per-worker-${priority}`,
  ]);
  return when(
    { keys: [`${pool}use-unified-pool`], holds: (values) => isUnified(values, pool) === false },
    ...[...names, 'stack-size'].map((name) => catalogueBoundsCheck(pool + name)),
    ...extraChecks,
  );
}

/** Returns a thread count that is computed from the cores and is at least 4. In `formula`, `{a}` stands for the cores. */
const atLeastFour = (formula: string, compute: (coreCount: number) => number) =>
  formulaTerm(`max(4, ${formula})`, 'number', [coresTerm], (coreCount) => Math.max(4, compute(coreCount)));

const [minThreadsKey, maxThreadsKey] = [
  'readpool.unified.min-thread-count',
  'readpool.unified.max-thread-count',
];
const defaultMaxThreads = atLeastFour('0.8 × {a}', (coreCount) => Math.floor(0.8 * coreCount));
const threadLimit = atLeastFour('10 × {a}', (coreCount) => 10 * Math.floor(coreCount));

export const poolChecks: readonly ConfigCheck[] = [
  ...when(
    anyUnified,
    catalogueBoundsCheck(minThreadsKey),
    must(minThreadsKey, '<=', settingTerm(maxThreadsKey, { fallback: defaultMaxThreads })),
    ...since('v6.0.0', boundCheck(maxThreadsKey, '<=', threadLimit)),
    ...['stack-size', 'max-tasks-per-worker', 'cpu-threshold'].map((name) =>
      catalogueBoundsCheck(`readpool.unified.${name}`),
    ),
  ),
  ...separatePoolChecks(storagePool),
  ...separatePoolChecks(
    coprocessorPool,
    boundCheck(oldConcurrencyKey, '>=', constantTerm(1)),
    boundCheck(oldStackKey, '>=', constantTerm(2 * mib, 'size')),
  ),
  ...since('v6.0.0', boundCheck('storage.scheduler-worker-pool-size', '<=', atLeastFour('{a}', Math.floor))),
];
