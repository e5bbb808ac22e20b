/**
 * Models TiKV's start-up checks of the in-memory engine. Source: tikv/tikv, components/in_memory_engine/src/config.rs,
 * validate.
 */

import { tr } from '../../../../base/messages/message';
import { gib, mib } from '../../../../base/units/factors';
import {
  type ConfigCheck,
  type ConfigCondition,
  forbidCombination,
  must,
  refusesToStart,
  when,
} from '../check';
import { numberOf } from '../in-force';
import { formulaTerm, settingTerm } from '../terms';
import { catalogueBoundsCheck, incompatibleSettings, isOff, isOn, since } from './conditions';
import { blockCache } from './memory';
import { splitSize } from './regions';

const [enableKey, capacityKey] = ['in-memory-engine.enable', 'in-memory-engine.capacity'];
const [crossCheckKey, compactionFilterKey] = [
  'in-memory-engine.cross-check-interval',
  'gc.enable-compaction-filter',
];

const capacity = settingTerm(capacityKey, {
  fallback: formulaTerm('min(5 GiB, 20 % × {a})', 'size', [blockCache], (bytes) =>
    Math.min(5 * gib, Math.floor(bytes / 5)),
  ),
});

const evictThreshold = settingTerm('in-memory-engine.evict-threshold', {
  fallback: formulaTerm(
    '{a} − min(10 %, 200 MiB)',
    'size',
    [capacity],
    (bytes) => bytes - Math.min(Math.ceil(bytes / 10), 200 * mib),
  ),
});

/**
 * Holds if the engine runs. If no capacity is set, TiKV gives the engine a fifth of the block cache. TiKV disables
 * the engine if that fifth is below 512 MiB, or not above the Region split size.
 */
const engineRuns: ConfigCondition = {
  keys: [enableKey, ...capacity.keys, ...splitSize.keys],
  holds: (values) => {
    if (!isOn(enableKey).holds(values)) return false;
    const defaultCapacityBytes = blockCache.of(values).value / 5;
    return (
      values.stated.has(capacityKey) ||
      (defaultCapacityBytes >= 512 * mib && defaultCapacityBytes > splitSize.of(values).value)
    );
  },
};

const hasEvictThreshold: ConfigCondition = {
  keys: [],
  holds: ({ stated }) => stated.has('in-memory-engine.evict-threshold'),
};
const isCrossCheckEnabled: ConfigCondition = {
  keys: [crossCheckKey],
  holds: (values) => numberOf(values, crossCheckKey) > 0,
};

export const inMemoryChecks: readonly ConfigCheck[] = since(
  'v8.5.0',
  incompatibleSettings(isOn(enableKey), isOn('storage.enable-ttl'), enableKey, 'storage.enable-ttl'),
  ...when(
    engineRuns,
    ...when(hasEvictThreshold, must(evictThreshold, '<', capacity)),
    must('in-memory-engine.stop-load-threshold', '<=', evictThreshold),
    catalogueBoundsCheck('in-memory-engine.gc-run-interval'),
    catalogueBoundsCheck('in-memory-engine.load-evict-interval'),
    forbidCombination(
      [isCrossCheckEnabled, isOff(compactionFilterKey)],
      refusesToStart(
        tr('{crossCheck} needs {filter}', { crossCheck: crossCheckKey, filter: compactionFilterKey }),
      ),
    ),
  ),
);
