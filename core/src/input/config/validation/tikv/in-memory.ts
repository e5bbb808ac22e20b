/** Models TiKV's checks of the in-memory engine. Source: tikv/tikv, components/in_memory_engine/src/config.rs, validate. */
import { tr } from '../../../../base/messages/message';
import { type ConfigCheck, type ConfigCondition, must, never, refuses, when } from '../check';
import { numberOf } from '../in-force';
import { derived, setting } from '../terms';
import { clash, gib, inBounds, isOff, isOn, mib, since } from './conditions';
import { blockCache } from './memory';
import { splitSize } from './regions';

const [enable, capacityKey] = ['in-memory-engine.enable', 'in-memory-engine.capacity'];
const [crossCheck, filter] = ['in-memory-engine.cross-check-interval', 'gc.enable-compaction-filter'];

const capacity = setting(capacityKey, {
  fallback: derived('min(5 GiB, 20 % × {a})', 'size', [blockCache], (bytes) =>
    Math.min(5 * gib, Math.floor(bytes / 5)),
  ),
});

const evict = setting('in-memory-engine.evict-threshold', {
  fallback: derived(
    '{a} − min(10 %, 200 MiB)',
    'size',
    [capacity],
    (bytes) => bytes - Math.min(Math.ceil(bytes / 10), 200 * mib),
  ),
});

/** Holds if the engine runs. Without a capacity, TiKV disables the engine if a fifth of the block cache is too small. */
const runs: ConfigCondition = {
  keys: [enable, ...capacity.keys, ...splitSize.keys],
  holds: (values) => {
    if (!isOn(enable).holds(values)) return false;
    const bytes = blockCache.of(values).value / 5;
    return values.set.has(capacityKey) || (bytes >= 512 * mib && bytes > splitSize.of(values).value);
  },
};

const hasThreshold: ConfigCondition = {
  keys: [],
  holds: ({ set }) => set.has('in-memory-engine.evict-threshold'),
};
const crossChecks: ConfigCondition = {
  keys: [crossCheck],
  holds: (values) => numberOf(values, crossCheck) > 0,
};

export const inMemoryChecks: readonly ConfigCheck[] = since(
  'v8.5.0',
  clash(isOn(enable), isOn('storage.enable-ttl'), enable, 'storage.enable-ttl'),
  ...when(
    runs,
    ...when(hasThreshold, must(evict, '<', capacity)),
    must('in-memory-engine.stop-load-threshold', '<=', evict),
    inBounds('in-memory-engine.gc-run-interval'),
    inBounds('in-memory-engine.load-evict-interval'),
    never([crossChecks, isOff(filter)], refuses(tr('{crossCheck} needs {filter}', { crossCheck, filter }))),
  ),
);
