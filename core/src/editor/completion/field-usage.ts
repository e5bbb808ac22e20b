/** Counts and caches which fields the other instances of a section set, and to which values. */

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
  /** The main port of the instances that have this value. */
  readonly port: number;
  readonly count: number;
}

interface FieldUsage {
  readonly all: readonly EffectiveInstance[];
  /** The number of instances that set each field. */
  readonly counts: ReadonlyMap<string, number>;
  readonly values: Map<string, readonly CountedValue[]>;
}

function fieldUsageOf(context: CursorContext, server: ServerSection): FieldUsage {
  return fieldUsageOfAll(othersInSection(context, server));
}

const fieldUsageOfAll = rememberedOver((all: readonly EffectiveInstance[]): FieldUsage => {
  const counts = new Map<string, number>();
  for (const { node } of all) {
    for (const { key } of node.pairs) counts.set(key.text, (counts.get(key.text) ?? 0) + 1);
  }
  return { all, counts, values: new Map() };
});

/** Returns the number of other instances in the section that set each field. */
export function usage(context: CursorContext, server: ServerSection): ReadonlyMap<string, number> {
  return fieldUsageOf(context, server).counts;
}

/** Returns true if at least half of the section's other instances, and at least one, set the field. */
export function isUsual(context: CursorContext, server: ServerSection, field: string): boolean {
  const { all, counts } = fieldUsageOf(context, server);
  const count = counts.get(field) ?? 0;
  return count > 0 && count * 2 >= all.length;
}

/** Returns the values of a field in the section's other instances, grouped by text and main port. */
export function valuesOf(
  context: CursorContext,
  server: ServerSection,
  field: string,
): readonly CountedValue[] {
  const { all, values } = fieldUsageOf(context, server);
  return cached(values, field, () => countValues(all, server.mainPort, field));
}

/** Groups the values by `keyOf`, and returns the number of instances in each group. */
export function countsBy<Key>(
  values: readonly CountedValue[],
  keyOf: (value: CountedValue) => Key,
): Map<Key, number> {
  return new Map(
    [...groupBy(values, keyOf)].map(([key, alike]) => [key, sum(alike.map(({ count }) => count))]),
  );
}

interface Counted extends CountedValue {
  count: number;
}

function countValues(
  all: readonly EffectiveInstance[],
  mainPort: string,
  field: string,
): readonly CountedValue[] {
  const byPort = new Map<number, Map<string, Counted>>();
  for (const { node, values } of all) {
    const scalar = asScalar(entries(node).find(({ key }) => key.text === field)?.value);
    if (scalar === undefined || scalar.text === '' || holdsSecret(field, scalar.text)) continue;
    const port = numberOf(values, mainPort);
    const texts = cached(byPort, port, () => new Map<string, Counted>());
    const found = texts.get(scalar.text);
    if (found !== undefined) found.count += 1;
    else {
      const source = scalar.block.text.slice(scalar.from, scalar.to);
      texts.set(scalar.text, { text: scalar.text, source, port, count: 1 });
    }
  }
  return [...byPort.values()].flatMap((texts) => [...texts.values()]);
}
