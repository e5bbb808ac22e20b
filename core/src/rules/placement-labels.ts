/**
 * Reports labels that a placement rule uses but no store has. The rules come from PD's rule files or from placement
 * policies. A rule uses labels in two ways: its constraints select stores, and its location labels keep peers apart.
 */

import { remembered } from '../base/collections/remembered';
import { nearest } from '../base/findings/nearest';
import { message, type Template, tr } from '../base/messages/message';
import type { Place } from '../base/text/tree/node';
import type { LabelConstraint } from '../engines/placement/model/rule';
import type { Cluster } from '../input/cluster/cluster';
import type { ConstraintPlaces, PlacedWord, WrittenRule } from '../input/cluster/placement';
import { spellingPoints } from '../input/cluster/slips/spelling';
import type { RuleContext } from './context';
import { choiceFix, listed, maxChoices } from './messages';
import { ruleSets, type SetKind } from './placement-sets';
import type { RuleStore } from './placement-stores';
import type { Violation } from './rule';

const messages = {
  keyNowhere: tr('No store has a label {key}, so {effect}. The labels are {known}.'),
  valueNowhere: tr('No store has {key}={value}, so {effect}. The stores have {known}.'),
  valueCase: tr('No store has {key}={value}; {near} differs in case, which matters here. So {effect}.'),
  placedNowhere: tr('these replicas cannot be placed'),
  valueMatchesNothing: tr('this value matches no store'),
  excludesNothing: tr('this excludes nothing'),
  none: tr('none'),
  notKeptApart: tr('replicas are not kept apart by it'),
  write: tr('Write {near}'),
};

/** The spelling and the values of each label key on the stores, by lower-case key. */
type KnownLabels = ReadonlyMap<string, { readonly key: string; readonly values: ReadonlySet<string> }>;

/** Reports the keys and values in constraints and location labels that no store has. */
export function* unknownLabels(cluster: Cluster, context: RuleContext, kind: SetKind): Generator<Violation> {
  const sets = ruleSets(cluster, kind);
  if (sets.length === 0 || context.tikv.length === 0) return;
  const storeLabels = knownLabels(context.ruleStores());
  for (const { rules } of sets) {
    const reportedKeys = new Set<string>();
    for (const writtenRule of rules) {
      for (const [index, constraint] of writtenRule.rule.labelConstraints.entries()) {
        const places = writtenRule.constraints[index];
        if (places !== undefined) yield* checkConstraint(constraint, places, storeLabels, reportedKeys);
      }
      const levels = writtenRule.locationLabels.map((at, index) => ({
        at,
        text: writtenRule.rule.locationLabels[index] ?? '',
      }));
      yield* unknownLevels(levels, context.ruleStores());
    }
  }
}

/** Returns true if a rule matches no store because of a label that `unknownLabels` reports. */
export function hasUnknownLabel({ rule }: WrittenRule, stores: readonly RuleStore[]): boolean {
  const storeLabels = knownLabels(stores);
  return rule.labelConstraints.some(({ key, op, values }) => {
    const label = storeLabels.get(key.toLowerCase());
    if (op === 'in') return !values.some((value) => label?.values.has(value) === true);
    return op === 'exists' && label === undefined;
  });
}

const knownLabels = remembered((stores: readonly RuleStore[]): KnownLabels => {
  const storeLabels = new Map<string, { key: string; values: Set<string> }>();
  for (const { store } of stores) {
    for (const { key, value } of store.labels) {
      if (value === '') continue;
      const label = storeLabels.get(key.toLowerCase());
      if (label === undefined) storeLabels.set(key.toLowerCase(), { key, values: new Set([value]) });
      else label.values.add(value);
    }
  }
  return storeLabels;
});

/**
 * Reports a constraint's unknown key or values. A key can be implied, as `region` is by the policy option REGIONS. An
 * implied key is reported only once, which `reportedKeys` tracks.
 */
function* checkConstraint(
  { key, op, values }: LabelConstraint,
  places: ConstraintPlaces,
  storeLabels: KnownLabels,
  reportedKeys: Set<string>,
): Generator<Violation> {
  if (op === 'notExists') return;
  // A missing TiFlash is not a typo: TiFlash may be added later, and TiDB writes these rules itself.
  if (key === 'engine' && values.every((value) => value.startsWith('tiflash'))) return;
  const label = storeLabels.get(key.toLowerCase());
  if (label === undefined) {
    const shouldReport = isKeyWritten(key, places) || !reportedKeys.has(key);
    if (shouldReport) yield unknownKey({ key, values }, places, storeLabels, op === 'notIn');
    reportedKeys.add(key);
    return;
  }
  const unknownValues = values.filter((value) => !label.values.has(value));
  const matchesNoStore = op === 'in' && unknownValues.length === values.length;
  for (const [index, value] of values.entries()) {
    const at = places.values[index];
    if (at === undefined || label.values.has(value)) continue;
    yield unknownValue(
      { key: label.key, value, at, matchesNoStore, isExclusion: op === 'notIn', named: values },
      [...label.values],
    );
  }
}

function unknownKey(
  { key, values }: Pick<LabelConstraint, 'key' | 'values'>,
  places: ConstraintPlaces,
  storeLabels: KnownLabels,
  isExclusion: boolean,
): Violation {
  const names = [...storeLabels.values()].map((label) => label.key);
  const suggestion = isKeyWritten(key, places) ? nearest(key, names) : undefined;
  const keysWithValues = (isKeyWritten(key, places) ? [...storeLabels.values()] : []).flatMap((label) =>
    values.every((value) => label.values.has(value)) ? label.key : [],
  );
  return {
    at: places.key,
    template: messages.keyNowhere,
    args: {
      key,
      effect: message(isExclusion ? messages.excludesNothing : messages.placedNowhere),
      known: names.length === 0 ? message(messages.none) : listed(names),
    },
    fixes: (suggestion === undefined ? keysWithValues : [suggestion]).flatMap((name) =>
      suggestionFix(places.key, name),
    ),
    severity: isExclusion ? 'warning' : 'error',
  };
}

/**
 * Returns true if the key is spelled out in the source text. An implied key has no text of its own, so its place is
 * either that of the first value or too short to hold the key.
 */
function isKeyWritten(key: string, { key: at, values: [firstValuePlace] }: ConstraintPlaces): boolean {
  return at !== firstValuePlace && at.from !== firstValuePlace?.from && at.to - at.from >= key.length;
}

interface UnknownValue {
  readonly key: string;
  readonly value: string;
  readonly at: Place;
  /** True if no store has any of the constraint's values. */
  readonly matchesNoStore: boolean;
  /** True for a `notIn` constraint. */
  readonly isExclusion: boolean;
  /** All values of the constraint. */
  readonly named: readonly string[];
}

function unknownValue(
  { key, value, at, matchesNoStore, isExclusion, named }: UnknownValue,
  values: readonly string[],
): Violation {
  const sameButForCase = values.find((other) => other.toLowerCase() === value.toLowerCase());
  const misspelt = values.filter((other) => spellingPoints(value.toLowerCase(), other.toLowerCase()) > 0);
  const suggestions = [
    sameButForCase ?? (misspelt.length > 0 ? misspelt : nearest(value, values)) ?? [],
  ].flat();
  const others = values.filter((other) => !named.includes(other));
  const effect = isExclusion
    ? messages.excludesNothing
    : matchesNoStore
      ? messages.placedNowhere
      : messages.valueMatchesNothing;
  return {
    at,
    template: sameButForCase === undefined ? messages.valueNowhere : messages.valueCase,
    args: { key, value, near: suggestions[0] ?? '', effect: message(effect), known: listed(values) },
    fixes: (suggestions.length > 0 || others.length > maxChoices ? suggestions : others).flatMap(
      (suggestion) => suggestionFix(at, suggestion),
    ),
    severity: matchesNoStore ? 'error' : 'warning',
  };
}

/** Reports the location labels that none of these stores has. */
export function* unknownLevels(
  levels: readonly PlacedWord[],
  stores: readonly RuleStore[],
  template: Template = messages.keyNowhere,
): Generator<Violation> {
  const storeLabels = knownLabels(stores);
  for (const { text: key, at } of levels) {
    if (storeLabels.has(key.toLowerCase())) continue;
    // Do not suggest `engine`: all stores of a rule have the same engine, so it separates nothing.
    const names = [...storeLabels.values()]
      .map((label) => label.key)
      .filter((name) => !name.startsWith('engine'));
    const suggestion = nearest(key, names);
    const unlisted = names.filter((name) => levels.every(({ text }) => text !== name)).slice(0, maxChoices);
    yield {
      at,
      severity: 'warning',
      template,
      args: {
        key,
        effect: message(messages.notKeptApart),
        known: names.length === 0 ? message(messages.none) : listed(names),
      },
      fixes: (suggestion === undefined ? unlisted : [suggestion]).flatMap((name) => suggestionFix(at, name)),
    };
  }
}

/** Returns a fix that writes the suggested name, keeping the quotes in JSON. */
function suggestionFix(at: Place, suggestion: string) {
  const isQuoted = at.block.text[at.from] === '"';
  return choiceFix(messages.write, { near: suggestion }, [
    { at, newText: isQuoted ? JSON.stringify(suggestion) : suggestion },
  ]);
}
