/** Reports labels in constraints that no store has, for both PD's rule files and placement policies. */

import { remembered } from '../base/collections/remembered';
import { nearest } from '../base/findings/nearest';
import { message, type Template, tr } from '../base/messages/message';
import type { Place } from '../base/text/tree/node';
import type { LabelConstraint } from '../engines/placement/model/rule';
import type { Cluster } from '../input/cluster/cluster';
import type { ConstraintPlaces, PlacedWord, WrittenRule } from '../input/cluster/placement';
import type { RuleContext } from './context';
import { choiceFix, listed } from './messages';
import { ruleSets, type SetKind } from './placement-sets';
import type { RuleStore } from './placement-stores';
import type { Violation } from './rule';

const messages = {
  keyNowhere: tr('No store has a label {key}, so {effect}. The labels are {known}.'),
  valueNowhere: tr('No store has {key}={value}, so {effect}. There is {known}.'),
  valueCase: tr('No store has {key}={value}; {near} differs in case, which counts here. So {effect}.'),
  noStore: tr('these peers are placed nowhere'),
  fewer: tr('this value finds nothing'),
  nothing: tr('this excludes nothing'),
  none: tr('none'),
  preference: tr('replicas are not kept apart by it'),
  write: tr('Write {near}'),
};

/** The spelling and the values of each label key on the stores, by lower-case key. */
type KnownLabels = ReadonlyMap<string, { readonly key: string; readonly values: ReadonlySet<string> }>;

/** Reports the keys and values in constraints and location labels that no store has. */
export function* unknownLabels(cluster: Cluster, context: RuleContext, kind: SetKind): Generator<Violation> {
  const sets = ruleSets(cluster, kind);
  if (sets.length === 0 || context.tikv.length === 0) return;
  const known = knownLabels(context.ruleStores());
  for (const { rules } of sets) {
    const implied = new Set<string>();
    for (const written of rules) {
      for (const [index, constraint] of written.rule.labelConstraints.entries()) {
        const places = written.constraints[index];
        if (places !== undefined) yield* checkConstraint(constraint, places, known, implied);
      }
      const levels = written.locationLabels.map((at, index) => ({
        at,
        text: written.rule.locationLabels[index] ?? '',
      }));
      yield* unknownLevels(levels, context.ruleStores());
    }
  }
}

/** Returns true if a rule matches no store because of a label that `unknownLabels` reports. */
export function hasUnknownLabel({ rule }: WrittenRule, stores: readonly RuleStore[]): boolean {
  const known = knownLabels(stores);
  return rule.labelConstraints.some(({ key, op, values }) => {
    const found = known.get(key.toLowerCase());
    if (op === 'in') return !values.some((value) => found?.values.has(value) === true);
    return op === 'exists' && found === undefined;
  });
}

const knownLabels = remembered((stores: readonly RuleStore[]): KnownLabels => {
  const known = new Map<string, { key: string; values: Set<string> }>();
  for (const { store } of stores) {
    for (const { key, value } of store.labels) {
      if (value === '') continue;
      const found = known.get(key.toLowerCase());
      if (found === undefined) known.set(key.toLowerCase(), { key, values: new Set([value]) });
      else found.values.add(value);
    }
  }
  return known;
});

/** Reports a constraint's unknown key or values. `implied` collects reported keys, so an implicit key is reported once. */
function* checkConstraint(
  { key, op, values }: LabelConstraint,
  places: ConstraintPlaces,
  known: KnownLabels,
  implied: Set<string>,
): Generator<Violation> {
  if (op === 'notExists') return;
  // A missing TiFlash is not a typo: TiFlash may be added later, and TiDB writes these rules itself.
  if (key === 'engine' && values.every((value) => value.startsWith('tiflash'))) return;
  const found = known.get(key.toLowerCase());
  if (found === undefined) {
    const isNew = isWritten(key, places) || !implied.has(key);
    if (isNew) yield unknownKey(key, places, known, op === 'notIn');
    implied.add(key);
    return;
  }
  const missing = values.filter((value) => !found.values.has(value));
  const isLost = op === 'in' && missing.length === values.length;
  for (const [index, value] of values.entries()) {
    const at = places.values[index];
    if (at === undefined || found.values.has(value)) continue;
    yield unknownValue({ key: found.key, value, at, isLost, isExclusion: op === 'notIn' }, [...found.values]);
  }
}

function unknownKey(
  key: string,
  places: ConstraintPlaces,
  known: KnownLabels,
  isExclusion: boolean,
): Violation {
  const names = [...known.values()].map((label) => label.key);
  const near = isWritten(key, places) ? nearest(key, names) : undefined;
  return {
    at: places.key,
    template: messages.keyNowhere,
    args: {
      key,
      effect: message(isExclusion ? messages.nothing : messages.noStore),
      known: names.length === 0 ? message(messages.none) : listed(names),
    },
    fixes: near === undefined ? [] : write(places.key, near),
    severity: isExclusion ? 'warning' : 'error',
  };
}

/** Returns true if the key is in the source text. PRIMARY_REGION and REGIONS give only values, and imply the key. */
function isWritten(key: string, { key: at, values: [first] }: ConstraintPlaces): boolean {
  return at !== first && at.from !== first?.from && at.to - at.from >= key.length;
}

interface UnknownValue {
  readonly key: string;
  readonly value: string;
  readonly at: Place;
  /** True if no store has any of the constraint's values. */
  readonly isLost: boolean;
  readonly isExclusion: boolean;
}

function unknownValue(
  { key, value, at, isLost, isExclusion }: UnknownValue,
  values: readonly string[],
): Violation {
  const sameButForCase = values.find((other) => other.toLowerCase() === value.toLowerCase());
  const near = sameButForCase ?? nearest(value, values);
  const effect = isExclusion ? messages.nothing : isLost ? messages.noStore : messages.fewer;
  return {
    at,
    template: sameButForCase === undefined ? messages.valueNowhere : messages.valueCase,
    args: { key, value, near: near ?? '', effect: message(effect), known: listed(values) },
    fixes: near === undefined ? [] : write(at, near),
    severity: isLost ? 'error' : 'warning',
  };
}

/** Reports the location labels that none of these stores has. */
export function* unknownLevels(
  levels: readonly PlacedWord[],
  stores: readonly RuleStore[],
  template: Template = messages.keyNowhere,
): Generator<Violation> {
  const known = knownLabels(stores);
  for (const { text: key, at } of levels) {
    if (known.has(key.toLowerCase())) continue;
    // Do not suggest `engine`: all stores of a rule have the same engine, so it separates nothing.
    const names = [...known.values()].map((label) => label.key).filter((name) => !name.startsWith('engine'));
    const near = nearest(key, names);
    yield {
      at,
      severity: 'warning',
      template,
      args: {
        key,
        effect: message(messages.preference),
        known: names.length === 0 ? message(messages.none) : listed(names),
      },
      fixes: near === undefined ? [] : write(at, near),
    };
  }
}

/** Returns a fix that writes the suggested name, keeping the quotes in JSON. */
function write(at: Place, near: string) {
  const isQuoted = at.block.text[at.from] === '"';
  return choiceFix(messages.write, { near }, [{ at, newText: isQuoted ? JSON.stringify(near) : near }]);
}
