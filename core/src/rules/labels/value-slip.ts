import { groupBy } from '../../base/collections/maps';
import { rememberedEach } from '../../base/collections/remembered';
import { tr } from '../../base/messages/message';
import type { Instance, Label } from '../../input/cluster/cluster';
import { setLabelValue } from '../label-edits';
import { type Domain, domainsOf, type LocatedStore } from '../locations';
import { choiceFix, related } from '../messages';
import type { Rule, Violation } from '../rule';
import { isObviousTypo, isValueTypo, shapeOf } from './value-typo';

/**
 * Reports a label value that occurs in only one domain and is one character away from a common value, such as `rakc1`
 * for `rack1`.
 */
export const valueSlip: Rule = {
  code: 'labels/value-slip',
  severity: 'warning',
  title: tr('A label value that looks like a typo'),
  check: function* (_, context) {
    const { levels } = context.locations;
    for (const role of ['tikv', 'tiflash'] as const) {
      const stores = context.locatedStores(role);
      // Skip the check if these same locations have already passed it.
      const locationKeys = cachedLocationKeys(
        stores,
        '',
        ({ instance, domainKeys }) => `${machineOf(instance)} ${domainKeys.at(-1)}`,
      );
      if (typoFreeCache.has(locationKeys)) continue;
      const violations = levels.flatMap((_, level) => [
        ...checkLevel(domainsOf(stores, level).map((domain) => valueIn(domain, level))),
      ]);
      if (violations.length === 0) typoFreeCache.add(locationKeys);
      yield* violations;
    }
  },
};

/**
 * Maps each store to a string with its machine and labels. It returns the same array as last time if no string has
 * changed, which is true after most keystrokes.
 */
const cachedLocationKeys = rememberedEach<LocatedStore, string>();
/** The arrays from `cachedLocationKeys` in which no typo was found. They need no second check. */
const typoFreeCache = new WeakSet<readonly string[]>();

/** A label value, in lower case, and its stores within one parent domain. A rack's parent is its zone, for example. */
interface DomainValue {
  /** The key of the parent domain. It is empty on the coarsest level. */
  readonly parent: string;
  readonly name: string;
  readonly stores: readonly [LocatedStore, ...LocatedStore[]];
  readonly level: number;
}

function valueIn({ stores }: Domain, level: number): DomainValue {
  const [{ domainKeys }] = stores;
  const parent = domainKeys[level - 1] ?? '';
  // A domain's key is its parent's key, one separator and its own value.
  const name = domainKeys[level]?.slice(level === 0 ? 0 : parent.length + 1) ?? '';
  return { parent, name, stores, level };
}

function* checkLevel(values: readonly DomainValue[]): Generator<Violation> {
  const byName = groupBy(values, ({ name }) => name);
  const byParent = groupBy(values, ({ parent }) => parent);
  // A value is common if at least two parents have it, and at least half of all parents do.
  const commonValues = [...byName.values()].filter(
    (occurrences) => occurrences.length >= 2 && occurrences.length * 2 > byParent.size - 1,
  );
  const commonExamples = commonValues.flatMap((occurrences) => occurrences.slice(0, 1));
  let byShape: ReadonlyMap<string, readonly string[]> | undefined;
  for (const value of values) {
    if (byName.get(value.name)?.length !== 1) continue;
    const siblings = byParent.get(value.parent) ?? [];
    const meant = meantCommonValue(value, siblings, commonExamples) ?? meantSibling(value, siblings);
    if (meant === undefined) continue;
    // Values with the same shape, such as `r1` and `r2`, form a series, and a member of a series is not a typo.
    byShape ??= groupBy([...byName.keys()], shapeOf);
    if (byShape.get(shapeOf(value.name))?.length !== 1) continue;
    const found = violation(value, meant);
    if (found !== undefined) yield found;
  }
}

/**
 * Returns the common value that the user probably meant by `value`, if exactly one matches. Common values that already
 * occur in the same parent (`siblings`) are not considered.
 */
function meantCommonValue(
  value: DomainValue,
  siblings: readonly DomainValue[],
  commonExamples: readonly DomainValue[],
): DomainValue | undefined {
  if (commonExamples.length === 0) return undefined;
  const siblingNames = new Set(siblings.map(({ name }) => name));
  const meant = commonExamples.filter(({ name }) => !siblingNames.has(name) && isValueTypo(value.name, name));
  return meant.length === 1 ? meant[0] : undefined;
}

/**
 * Returns the sibling that the user probably meant by `value`, if exactly one matches. It applies only if `value` is on
 * one machine and every other sibling is on several.
 */
function meantSibling(value: DomainValue, siblings: readonly DomainValue[]): DomainValue | undefined {
  if (isOnSeveralMachines(value)) return undefined;
  if (siblings.some((other) => other !== value && !isOnSeveralMachines(other))) return undefined;
  const others = siblings.filter((other) => other !== value);
  const meant = others.filter(({ name }) => isObviousTypo(value.name, name));
  return meant.length === 1 ? meant[0] : undefined;
}

function isOnSeveralMachines({ stores }: DomainValue): boolean {
  return (
    stores.length > 1 && stores.some(({ instance }) => machineOf(instance) !== machineOf(stores[0].instance))
  );
}

function machineOf({ host, id }: Instance): string {
  return host?.value ?? id;
}

const messages = {
  typo: tr(
    'The {key} {value} occurs nowhere else, and is one letter off from {meant}. Did you mean {meant}?',
  ),
  meant: tr('The usual value, {meant}.'),
  rename: tr('Change {value} to {meant}'),
};

function labelsOf({ stores, level }: DomainValue): readonly Label[] {
  return stores.flatMap(({ labels }) => labels[level] ?? []);
}

function violation(value: DomainValue, meant: DomainValue): Violation | undefined {
  const [label] = labelsOf(value);
  const [meantLabel] = labelsOf(meant);
  if (label === undefined || meantLabel === undefined) return undefined;
  const args = { key: label.key, value: label.value, meant: meantLabel.value };
  const edits = labelsOf(value).map((each) => setLabelValue(each, meantLabel.value));
  return {
    at: label.valueAt,
    template: messages.typo,
    args,
    related: [related(meantLabel.valueAt, messages.meant, args)],
    fixes: choiceFix(messages.rename, args, edits),
  };
}
