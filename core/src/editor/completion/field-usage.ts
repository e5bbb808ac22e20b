/**
 * Counts the fields and values that the instances of a TiUP section use, and caches the counts. Only the *other*
 * instances count: all but the one at the cursor.
 */

import { cached, groupBy } from '../../base/collections/maps';
import { rememberedOver } from '../../base/collections/remembered';
import { sum } from '../../base/collections/sum';
import { holdsSecret } from '../../base/secrets/in-tree';
import { asScalar, entries } from '../../base/text/tree/walk';
import { type EffectiveInstance, numberOf } from '../../input/formats/tiup/effective';
import type { ServerSection } from '../../input/schemas/tiup/field';
import { type CursorContext, othersInSection } from '../context/context';

/** A scalar value of a field, with the number of instances that have it. */
export interface CountedValue {
  readonly text: string;
  /** The value as written in the file, including quotes. */
  readonly source: string;
  /** The main port, as in `host:port`, of the instances that have this value. */
  readonly port: number;
  readonly count: number;
}

interface FieldUsage {
  readonly instances: readonly EffectiveInstance[];
  /** The number of instances that set each field. */
  readonly counts: ReadonlyMap<string, number>;
  /** The values of each field that has been asked for. */
  readonly valuesCache: Map<string, readonly CountedValue[]>;
}

function fieldUsageOf(context: CursorContext, server: ServerSection): FieldUsage {
  return memoizedFieldUsage(othersInSection(context, server));
}

const memoizedFieldUsage = rememberedOver((instances: readonly EffectiveInstance[]): FieldUsage => {
  const counts = new Map<string, number>();
  for (const { node: yamlMap } of instances) {
    for (const { key } of yamlMap.pairs) counts.set(key.text, (counts.get(key.text) ?? 0) + 1);
  }
  return { instances, counts, valuesCache: new Map() };
});

/** Returns the number of other instances in the section that set each field. */
export function instanceCountsByField(
  context: CursorContext,
  server: ServerSection,
): ReadonlyMap<string, number> {
  return fieldUsageOf(context, server).counts;
}

/** Returns true if at least half of the section's other instances, and at least one, set the field. */
export function isSetByMostInstances(context: CursorContext, server: ServerSection, field: string): boolean {
  const { instances, counts } = fieldUsageOf(context, server);
  const count = counts.get(field) ?? 0;
  return count > 0 && count * 2 >= instances.length;
}

/** Returns the values of a field in the section's other instances, grouped by text and main port. */
export function fieldValuesInSection(
  context: CursorContext,
  server: ServerSection,
  field: string,
): readonly CountedValue[] {
  const { instances, valuesCache } = fieldUsageOf(context, server);
  return cached(valuesCache, field, () => countValues(instances, server.mainPort, field));
}

/** Groups the values by `keyOf`, and returns the number of instances in each group. */
export function instanceCountsBy<Key>(
  values: readonly CountedValue[],
  keyOf: (value: CountedValue) => Key,
): Map<Key, number> {
  return new Map(
    [...groupBy(values, keyOf)].map(([key, group]) => [key, sum(group.map(({ count }) => count))]),
  );
}

interface MutableCountedValue extends CountedValue {
  count: number;
}

function countValues(
  instances: readonly EffectiveInstance[],
  mainPort: string,
  field: string,
): readonly CountedValue[] {
  const byPort = new Map<number, Map<string, MutableCountedValue>>();
  for (const { node: yamlMap, values } of instances) {
    const scalar = asScalar(entries(yamlMap).find(({ key }) => key.text === field)?.value);
    if (scalar === undefined || scalar.text === '' || holdsSecret(field, scalar.text)) continue;
    const port = numberOf(values, mainPort);
    const byText = cached(byPort, port, () => new Map<string, MutableCountedValue>());
    const counted = byText.get(scalar.text);
    if (counted !== undefined) counted.count += 1;
    else {
      const source = scalar.block.text.slice(scalar.from, scalar.to);
      byText.set(scalar.text, { text: scalar.text, source, port, count: 1 });
    }
  }
  return [...byPort.values()].flatMap((byText) => [...byText.values()]);
}
