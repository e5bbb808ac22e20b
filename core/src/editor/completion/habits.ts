/** What the instances of a section write in their fields: counted once, for all that depends on it. */

import { cached, groupBy } from '../../base/collections/maps';
import { rememberedOver } from '../../base/collections/remembered';
import { sum } from '../../base/collections/sum';
import { holdsSecret } from '../../base/secrets/in-tree';
import { asScalar, entries } from '../../base/text/tree/walk';
import { type EffectiveInstance, numberOf } from '../../input/formats/tiup/effective';
import type { ServerSection } from '../../input/schemas/tiup/field';
import { type CursorContext, sectionPeers } from '../context/context';

/** A scalar that instances set a field to. */
export interface HabitValue {
  readonly text: string;
  /** As it stands in the file, with its quotes. */
  readonly source: string;
  /** The main port of the instances that say so. */
  readonly port: number;
  readonly count: number;
}

interface Habits {
  readonly all: readonly EffectiveInstance[];
  /** How many instances set each field. */
  readonly counts: ReadonlyMap<string, number>;
  readonly values: Map<string, readonly HabitValue[]>;
}

function habitsOf(context: CursorContext, server: ServerSection): Habits {
  return habitsOfAll(sectionPeers(context, server));
}

const habitsOfAll = rememberedOver((all: readonly EffectiveInstance[]): Habits => {
  const counts = new Map<string, number>();
  for (const { node } of all) {
    for (const { key } of node.pairs) counts.set(key.text, (counts.get(key.text) ?? 0) + 1);
  }
  return { all, counts, values: new Map() };
});

/** How many instances of the section set each field. */
export function usage(context: CursorContext, server: ServerSection): ReadonlyMap<string, number> {
  return habitsOf(context, server).counts;
}

/** Half of the neighbours set the field, and one at least. */
export function isUsual(context: CursorContext, server: ServerSection, field: string): boolean {
  const { all, counts } = habitsOf(context, server);
  const count = counts.get(field) ?? 0;
  return count > 0 && count * 2 >= all.length;
}

/** What they set it to, by text and main port. */
export function valuesOf(
  context: CursorContext,
  server: ServerSection,
  field: string,
): readonly HabitValue[] {
  const { all, values } = habitsOf(context, server);
  return cached(values, field, () => countValues(all, server.mainPort, field));
}

/** Counts the instances that have each of the keys that `keyOf` gives their values. */
export function countsBy<Key>(
  values: readonly HabitValue[],
  keyOf: (value: HabitValue) => Key,
): Map<Key, number> {
  return new Map(
    [...groupBy(values, keyOf)].map(([key, alike]) => [key, sum(alike.map(({ count }) => count))]),
  );
}

interface Counted extends HabitValue {
  count: number;
}

function countValues(
  all: readonly EffectiveInstance[],
  mainPort: string,
  field: string,
): readonly HabitValue[] {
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
