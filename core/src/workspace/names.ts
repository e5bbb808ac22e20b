/** Finds the names in a cluster's files and all their uses, for navigation and renaming in editors. */

import { doubleQuoted, stringText } from '../base/text/edit/render';
import type { Place } from '../base/text/tree/node';
import { absolute } from '../base/text/tree/place';
import { asMap, asScalar, asSequence, itemsAt, mapAt, scalarAt } from '../base/text/tree/walk';
import type { Cluster } from '../input/cluster/cluster';
import type { LabelWord } from '../input/cluster/placement';
import { configMapsOf } from '../input/config/maps';
import { findBelow } from '../input/formats/keys';
import type { Plan } from '../input/formats/plan/plan';
import { tiflashWords } from '../input/formats/sql/label-words';
import type { Workspace } from './workspace';

export type NameKind = 'host' | 'label-key' | 'label-value' | 'pd-member';

/** One occurrence of a name. */
export interface NameUse {
  readonly kind: NameKind;
  readonly name: string;
  /** For a label value, the label's key. `h1` of `host` and `h1` of `rack` are different names. */
  readonly of?: string;
  readonly at: Place;
  /** True if this occurrence defines the name, and false if it only uses it. */
  readonly defines: boolean;
  /** Set if a rename must not add quotes around the name. */
  readonly bare?: true;
}

/** Returns all occurrences of names in a cluster and its plan. If a place is found twice, the first occurrence is kept. */
function namesOf(cluster: Cluster, plan: Plan | undefined): NameUse[] {
  const uses = [
    ...planHosts(plan),
    ...levels(cluster),
    ...storeLabels(cluster),
    ...instanceNames(cluster),
    ...labelProperties(cluster),
    ...labelWordsOf(cluster).flatMap(toUse),
  ];
  return eachPlaceOnce(uses);
}

/** Returns the labels that the rules, policies and TiFlash replicas of a cluster name. */
export function labelWordsOf({ placement, tiflashStatements = [] }: Cluster): LabelWord[] {
  return [...(placement?.words ?? []), ...tiflashWords(tiflashStatements)];
}

/** Returns the occurrences of names in a cluster and in the scale-out files or base that belong to it. */
export function namesAround(cluster: Cluster, { clusters, plans }: Workspace): NameUse[] {
  const own = namesOf(cluster, plans.get(cluster));
  const paths = new Set(own.map(({ at }) => at.block.path));
  const extending = clusters.filter(
    (other) => other !== cluster && [other, cluster].some(({ kind }) => kind === 'tiup-scale-out'),
  );
  const others = extending
    .map((other) => namesOf(other, plans.get(other)))
    .filter((uses) => uses.some(({ at }) => paths.has(at.block.path)));
  return eachPlaceOnce([...own, ...others.flat()]);
}

function eachPlaceOnce(uses: readonly NameUse[]): NameUse[] {
  const places = new Set<string>();
  return uses.filter(({ at }) => {
    const { from, to } = absolute(at);
    const place = `${at.block.path} ${from} ${to}`;
    if (places.has(place)) return false;
    places.add(place);
    return true;
  });
}

/** Returns true if two occurrences have the same name. As in PD, only label keys are compared without case. */
export function sameName(one: NameUse, other: NameUse): boolean {
  if (one.kind !== other.kind || one.of?.toLowerCase() !== other.of?.toLowerCase()) return false;
  if (one.kind === 'label-key') return one.name.toLowerCase() === other.name.toLowerCase();
  return one.name === other.name;
}

/** Converts a label in a rule or a policy to an occurrence of a name. */
export function toUse({ text, ...word }: LabelWord): NameUse[] {
  return text === '' ? [] : [{ ...word, name: text, defines: false }];
}

function planHosts(plan: Plan | undefined): NameUse[] {
  return [...(plan?.hosts ?? [])].map(([name, { key }]) => ({ kind: 'host', name, at: key, defines: true }));
}

function levels({ replication }: Cluster): NameUse[] {
  const { locationLabels, locationLabelPlaces, isolationLevel } = replication;
  const keys = locationLabels.value.flatMap((name, index): NameUse[] => {
    const at = locationLabelPlaces[index];
    return at === undefined ? [] : [{ kind: 'label-key', name, at, defines: true }];
  });
  const { at, value: name } = isolationLevel;
  return at === undefined || name === '' ? keys : [...keys, { kind: 'label-key', name, at, defines: false }];
}

/** Returns the Node labels that TiDB Operator 1 copies to the stores. */
function storeLabels({ root }: Cluster): NameUse[] {
  const tikv = mapAt(asMap(root), 'spec', 'tikv');
  const items = itemsAt(tikv, 'storeLabels');
  return items.flatMap((item): NameUse[] => {
    const scalar = asScalar(item);
    if (scalar === undefined || scalar.text === '') return [];
    return [{ kind: 'label-key', name: scalar.text, at: scalar, defines: false }];
  });
}

/** Yields the labels in PD's `label-property`, which keeps leaders off the stores with a label. */
function* labelProperties(cluster: Cluster): Iterable<NameUse> {
  for (const { component, map } of configMapsOf(cluster)) {
    if (component !== 'pd') continue;
    const items = findBelow(map, 'label-property').flatMap(({ pair }) => asSequence(pair.value)?.items ?? []);
    for (const item of items) {
      const key = scalarAt(asMap(item), 'key');
      const value = scalarAt(asMap(item), 'value');
      if (key === undefined || key.text === '') continue;
      yield { kind: 'label-key', name: key.text, at: key, defines: false };
      if (value === undefined || value.text === '') continue;
      yield { kind: 'label-value', name: value.text, of: key.text, at: value, defines: false };
    }
  }
}

function* instanceNames({ instances }: Cluster): Iterable<NameUse> {
  for (const { host, name, labels } of instances) {
    if (host?.at !== undefined) yield { kind: 'host', name: host.value, at: host.at, defines: false };
    if (name?.at !== undefined && name.origin === 'file') {
      yield { kind: 'pd-member', name: name.value, at: name.at, defines: true };
    }
    for (const { key, value, keyAt, valueAt } of labels) {
      yield { kind: 'label-key', name: key, at: keyAt, defines: false };
      yield { kind: 'label-value', name: value, of: key, at: valueAt, defines: false };
    }
  }
}

/** The names of each kind that PD, DNS and YAML all accept, and that need no escaping inside quotes. */
const allowed: Readonly<Record<NameKind, RegExp>> = {
  host: /^[\w.:-]+$/,
  'label-key': /^\$?[A-Za-z0-9](?:[\w./-]*[A-Za-z0-9])?$/,
  'label-value': /^[\w./-]+$/,
  'pd-member': /^[\w.-]+$/,
};

export function isNameFor(kind: NameKind, name: string): boolean {
  return allowed[kind].test(name);
}

/** Returns the place of the name itself, without quotes and without the prefix of a dotted key. */
export function nameWithin({ name, at }: NameUse): Place | undefined {
  const raw = at.block.text.slice(at.from, at.to);
  const index = raw.lastIndexOf(name);
  if (name === '' || index < 0) return undefined;
  const isWhole =
    /^["']?(?:[\w-]+\.)*$/.test(raw.slice(0, index)) && /^["']?$/.test(raw.slice(index + name.length));
  return isWhole ? { block: at.block, from: at.from + index, to: at.from + index + name.length } : undefined;
}

/** Returns the text of an occurrence with a new name, quoted if necessary. Undefined if the name is not found in it. */
export function renamedText(use: NameUse, newName: string): string | undefined {
  const within = nameWithin(use);
  if (within === undefined) return undefined;
  const { block, from, to } = use.at;
  const [before, after] = [block.text.slice(from, within.from), block.text.slice(within.to, to)];
  const text = before + newName + after;
  if (use.bare) return text;
  if (/^["']/.test(before)) return text;
  // The name is a bare TOML key.
  if (/^\s*=/.test(block.text.slice(to))) return /^[\w.-]+$/.test(text) ? text : doubleQuoted(text);
  return stringText(text);
}
