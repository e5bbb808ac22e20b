/**
 * Finds the names of hosts, labels and PD members in a cluster's files, and all their uses, for navigation and
 * renaming in editors.
 */

import { doubleQuoted, stringText } from '../base/text/edit/render';
import type { Edit, Place } from '../base/text/tree/node';
import { absolute } from '../base/text/tree/place';
import { asMap, asScalar, asSequence, itemsAt, mapAt, scalarAt } from '../base/text/tree/walk';
import type { Cluster } from '../input/cluster/cluster';
import type { WrittenLabel } from '../input/cluster/label';
import type { LabelWord } from '../input/cluster/placement';
import { configMapsOf } from '../input/config/maps';
import { findAll, findBelow } from '../input/formats/keys';
import type { Plan } from '../input/formats/plan/plan';
import { tiflashWords } from '../input/formats/sql/label-words';
import { siteWordsOf } from './rename/site-names';
import type { Workspace } from './workspace';

export type NameKind = 'host' | 'label-key' | 'label-value' | 'pd-member';

/** One occurrence of a name. */
export interface NameUse {
  readonly kind: NameKind;
  readonly name: string;
  /** For a label value, the label's key. The `h1` in `host=h1` and the `h1` in `rack=h1` are different names. */
  readonly of?: string;
  readonly at: Place;
  /** True if this occurrence defines the name, and false if it only uses it. */
  readonly defines: boolean;
  /** Set if a rename must not add quotes around the name, as inside an SQL string. */
  readonly bare?: true;
  /** Set if this occurrence means the name in any case, as the name of a site in a plan does. */
  readonly ignoresCase?: true;
}

/** Returns all occurrences of names in a cluster and its plan. If a place is found twice, the first occurrence is kept. */
export function namesOf(cluster: Cluster, plan: Plan | undefined): NameUse[] {
  const written = cluster.proposed?.written ?? cluster.running?.written ?? cluster;
  const uses = [
    ...planHosts(plan),
    ...levelNames(cluster),
    ...storeLabels(cluster),
    ...instanceNames(cluster),
    // A dump overrides the labels of the files, and hides the stores that do not run yet.
    ...(written === cluster ? [] : [...levelNames(written), ...instanceNames(written)]),
    ...planLabels(cluster, plan),
    ...labelProperties(cluster),
    ...drSites(cluster),
    ...labelWordsOf(cluster).flatMap(toUse),
  ];
  return eachPlaceOnce(uses);
}

/** Returns the label keys and values that the rules, policies and TiFlash replicas of a cluster mention. */
export function labelWordsOf({ placement, tiflashStatements = [] }: Cluster): LabelWord[] {
  return [...(placement?.words ?? []), ...tiflashWords(tiflashStatements)];
}

/**
 * Returns the occurrences of names in a cluster and its related clusters. A topology and its scale-out files are
 * related.
 */
export function namesAround(cluster: Cluster, { clusters, plans }: Workspace): NameUse[] {
  const ownUses = namesOf(cluster, plans.get(cluster));
  const paths = new Set(ownUses.map(({ at }) => at.block.path));
  const candidates = clusters.filter(
    (other) => other !== cluster && [other, cluster].some(({ kind }) => kind === 'tiup-scale-out'),
  );
  // A scale-out file is read together with its topology, so related clusters have occurrences in a common file.
  const relatedUses = candidates
    .map((other) => namesOf(other, plans.get(other)))
    .filter((uses) => uses.some(({ at }) => paths.has(at.block.path)));
  return eachPlaceOnce([...ownUses, ...relatedUses.flat()]);
}

function eachPlaceOnce(uses: readonly NameUse[]): NameUse[] {
  const seenPlaces = new Set<string>();
  return uses.filter(({ at }) => {
    const { from, to } = absolute(at);
    const place = `${at.block.path} ${from} ${to}`;
    if (seenPlaces.has(place)) return false;
    seenPlaces.add(place);
    return true;
  });
}

/** Returns true if two occurrences have the same name. As in PD, case is ignored in label keys. */
export function sameName(one: NameUse, other: NameUse): boolean {
  if (one.kind !== other.kind || one.of?.toLowerCase() !== other.of?.toLowerCase()) return false;
  if (one.kind === 'label-key' || one.ignoresCase || other.ignoresCase)
    return one.name.toLowerCase() === other.name.toLowerCase();
  return one.name === other.name;
}

/** Converts a label in a rule or a policy to an occurrence of a name. */
export function toUse({ text, ...word }: LabelWord): NameUse[] {
  return text === '' ? [] : [{ ...word, name: text, defines: false }];
}

function planHosts(plan: Plan | undefined): NameUse[] {
  return [...(plan?.hosts ?? [])].map(([name, { key }]) => ({ kind: 'host', name, at: key, defines: true }));
}

/** Returns the labels in the plan, also those that an instance's own labels hide, and its names of sites. */
function planLabels(cluster: Cluster, plan: Plan | undefined): NameUse[] {
  return [
    ...[...(plan?.hosts.values() ?? [])].flatMap(({ labels }) => labels.flatMap(labelUses)),
    ...siteWordsOf(cluster, plan).map(
      (word): NameUse => ({ kind: 'label-value', defines: false, ignoresCase: true, ...word }),
    ),
  ];
}

function labelUses({ key, value, keyAt, valueAt }: WrittenLabel): NameUse[] {
  return [
    { kind: 'label-key', name: key, at: keyAt, defines: false },
    { kind: 'label-value', name: value, of: key, at: valueAt, defines: false },
  ];
}

function levelNames({ replication }: Cluster): NameUse[] {
  const { locationLabels, locationLabelPlaces, isolationLevel } = replication;
  const keys = locationLabels.value.flatMap((name, index): NameUse[] => {
    const at = locationLabelPlaces[index];
    return at === undefined ? [] : [{ kind: 'label-key', name, at, defines: true }];
  });
  const { at, value: name } = isolationLevel;
  return at === undefined || name === '' ? keys : [...keys, { kind: 'label-key', name, at, defines: false }];
}

/**
 * Returns the keys in `spec.tikv.storeLabels`: the labels of Kubernetes Nodes that TiDB Operator v1 copies to the
 * stores.
 */
function storeLabels({ root }: Cluster): NameUse[] {
  const tikv = mapAt(asMap(root), 'spec', 'tikv');
  const items = itemsAt(tikv, 'storeLabels');
  return items.flatMap((item): NameUse[] => {
    const scalar = asScalar(item);
    if (scalar === undefined || scalar.text === '') return [];
    return [{ kind: 'label-key', name: scalar.text, at: scalar, defines: false }];
  });
}

/** Yields the labels in PD's setting `label-property`, which keeps leaders off the stores that have a given label. */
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

/** Yields the label and the two sites that PD's settings for DR auto-sync name. */
function* drSites(cluster: Cluster): Iterable<NameUse> {
  const scalarsOf = (name: string) =>
    configMapsOf(cluster)
      .flatMap(({ component, map }) =>
        component === 'pd' ? findAll(map, `replication-mode.dr-auto-sync.${name}`) : [],
      )
      .flatMap(({ value }) => asScalar(value) ?? [])
      .filter(({ text }) => text !== '');
  for (const key of scalarsOf('label-key')) {
    yield { kind: 'label-key', name: key.text, at: key, defines: false };
    for (const at of ['primary', 'dr'].flatMap(scalarsOf))
      yield { kind: 'label-value', name: at.text, of: key.text, at, defines: false };
  }
}

function* instanceNames({ instances }: Cluster): Iterable<NameUse> {
  for (const { host, name, labels } of instances) {
    if (host?.at !== undefined) yield { kind: 'host', name: host.value, at: host.at, defines: false };
    if (name?.at !== undefined && name.origin === 'file') {
      yield { kind: 'pd-member', name: name.value, at: name.at, defines: true };
    }
    yield* labels.flatMap(labelUses);
  }
}

/** The valid names of each kind. PD, DNS and YAML all accept them, and they need no escaping inside quotes. */
const validNamePatterns: Readonly<Record<NameKind, RegExp>> = {
  host: /^[\w.:-]+$/,
  'label-key': /^\$?[A-Za-z0-9](?:[\w./-]*[A-Za-z0-9])?$/,
  'label-value': /^[\w./-]+$/,
  'pd-member': /^[\w.-]+$/,
};

export function isValidNameFor(kind: NameKind, name: string): boolean {
  return validNamePatterns[kind].test(name);
}

/**
 * Returns the place of the name itself, without quotes and without the prefix of a dotted key. Returns undefined if
 * the occurrence has any other text around the name.
 */
export function nameWithin({ name, at }: NameUse): Place | undefined {
  const raw = at.block.text.slice(at.from, at.to);
  const index = raw.lastIndexOf(name);
  if (name === '' || index < 0) return undefined;
  // Before the name, allow a quote and a prefix such as `server.labels.`. After the name, allow only a quote.
  const hasOnlyQuotesOrPrefix =
    /^["']?(?:[\w-]+\.)*$/.test(raw.slice(0, index)) && /^["']?$/.test(raw.slice(index + name.length));
  return hasOnlyQuotesOrPrefix
    ? { block: at.block, from: at.from + index, to: at.from + index + name.length }
    : undefined;
}

/** Returns the edit that gives an occurrence a new name, or none if the name is not found in it. */
export function renameEdit(use: NameUse, newName: string): Edit[] {
  const newText = renamedText(use, newName);
  return newText === undefined ? [] : [{ at: use.at, newText }];
}

/** Returns the text of an occurrence with a new name, quoted if necessary. Undefined if the name is not found in it. */
function renamedText(use: NameUse, newName: string): string | undefined {
  const namePlace = nameWithin(use);
  if (namePlace === undefined) return undefined;
  const { block, from, to } = use.at;
  const [before, after] = [block.text.slice(from, namePlace.from), block.text.slice(namePlace.to, to)];
  const text = before + newName + after;
  if (use.bare) return text;
  if (/^["']/.test(before)) return text;
  // A following `=` means that the name is an unquoted TOML key, so TOML's rules for quoting apply instead of YAML's.
  if (/^\s*=/.test(block.text.slice(to))) return /^[\w.-]+$/.test(text) ? text : doubleQuoted(text);
  return stringText(text);
}
