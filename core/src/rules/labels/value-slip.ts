import { groupBy } from '../../base/collections/maps';
import { rememberedEach } from '../../base/collections/remembered';
import { tr } from '../../base/messages/message';
import type { Instance, Label } from '../../input/cluster/cluster';
import { setValue } from '../label-edits';
import { type Domain, domainsOf, type Located } from '../locations';
import { choiceFix, related } from '../messages';
import type { Rule, Violation } from '../rule';
import { isObviousTypo, isValueTypo, shapeOf } from './value-typo';

export const valueSlip: Rule = {
  code: 'labels/value-slip',
  severity: 'warning',
  title: tr('A label value that looks like a typo'),
  check: function* (_, context) {
    const { levels } = context.locations;
    for (const role of ['tikv', 'tiflash'] as const) {
      const stores = context.located(role);
      const places = locationsOf(
        stores,
        '',
        ({ instance, domainKeys }) => `${machineOf(instance)} ${domainKeys.at(-1)}`,
      );
      if (withoutSlips.has(places)) continue;
      const found = levels.flatMap((_, level) => [
        ...checkLevel(domainsOf(stores, level).map((domain) => valueIn(domain, level))),
      ]);
      if (found.length === 0) withoutSlips.add(places);
      yield* found;
    }
  },
};

/** Caches the lists of locations without typos. Most keystrokes change no address or label, and keep the same list. */
const locationsOf = rememberedEach<Located, string>();
const withoutSlips = new WeakSet<readonly string[]>();

/** A label value in lower case within its parent domain, with the stores that have it. */
interface Value {
  readonly parent: string;
  readonly name: string;
  readonly stores: readonly [Located, ...Located[]];
  readonly level: number;
}

function valueIn({ stores }: Domain, level: number): Value {
  const [{ domainKeys }] = stores;
  const parent = domainKeys[level - 1] ?? '';
  const name = domainKeys[level]?.slice(level === 0 ? 0 : parent.length + 1) ?? '';
  return { parent, name, stores, level };
}

function* checkLevel(values: readonly Value[]): Generator<Violation> {
  const byName = groupBy(values, ({ name }) => name);
  const byParent = groupBy(values, ({ parent }) => parent);
  const usual = [...byName.values()].filter(
    (places) => places.length >= 2 && places.length * 2 > byParent.size - 1,
  );
  const elsewhere = usual.flatMap((places) => places.slice(0, 1));
  let byShape: ReadonlyMap<string, readonly string[]> | undefined;
  for (const value of values) {
    if (byName.get(value.name)?.length !== 1) continue;
    const here = byParent.get(value.parent) ?? [];
    const meant = fromElsewhere(value, here, elsewhere) ?? fromSiblings(value, here);
    if (meant === undefined) continue;
    byShape ??= groupBy([...byName.keys()], shapeOf);
    if (byShape.get(shapeOf(value.name))?.length !== 1) continue;
    const found = violation(value, meant);
    if (found !== undefined) yield found;
  }
}

/** Returns the only value that most other parent domains have, that this one lacks, and that `value` is a typo for. */
function fromElsewhere(value: Value, here: readonly Value[], elsewhere: readonly Value[]): Value | undefined {
  if (elsewhere.length === 0) return undefined;
  const mine = new Set(here.map(({ name }) => name));
  const meant = elsewhere.filter(({ name }) => !mine.has(name) && isValueTypo(value.name, name));
  return meant.length === 1 ? meant[0] : undefined;
}

/** Returns the only sibling that `value` is a typo for, if `value` is on one machine and each sibling is on several. */
function fromSiblings(value: Value, here: readonly Value[]): Value | undefined {
  if (isOnSeveral(value)) return undefined;
  if (here.some((other) => other !== value && !isOnSeveral(other))) return undefined;
  const others = here.filter((other) => other !== value);
  const meant = others.filter(({ name }) => isObviousTypo(value.name, name));
  return meant.length === 1 ? meant[0] : undefined;
}

function isOnSeveral({ stores }: Value): boolean {
  return (
    stores.length > 1 && stores.some(({ instance }) => machineOf(instance) !== machineOf(stores[0].instance))
  );
}

function machineOf({ host, id }: Instance): string {
  return host?.value ?? id;
}

const messages = {
  slip: tr(
    'The {key} {value} occurs nowhere else, and is one letter off from {meant}. Did you mean {meant}?',
  ),
  meant: tr('The usual value, {meant}.'),
  rename: tr('Change {value} to {meant}'),
};

function labelsOf({ stores, level }: Value): readonly Label[] {
  return stores.flatMap(({ labels }) => labels[level] ?? []);
}

function violation(value: Value, meant: Value): Violation | undefined {
  const [label] = labelsOf(value);
  const [usual] = labelsOf(meant);
  if (label === undefined || usual === undefined) return undefined;
  const args = { key: label.key, value: label.value, meant: usual.value };
  const edits = labelsOf(value).map((each) => setValue(each, usual.value));
  return {
    at: label.valueAt,
    template: messages.slip,
    args,
    related: [related(usual.valueAt, messages.meant, args)],
    fixes: choiceFix(messages.rename, args, edits),
  };
}
