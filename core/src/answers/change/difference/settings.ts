/** Settings of the servers that differ between two states of a cluster, however the files spell and nest them. */

import { quotedInFlow } from '../../../base/text/edit/copy-yaml';
import type { Place, YamlNode } from '../../../base/text/tree/node';
import { asMap, asSequence } from '../../../base/text/tree/walk';
import type { Cluster, Instance, Role } from '../../../input/cluster/cluster';
import { sharedConfig } from '../../../input/config/component-maps';
import { type ConfigMap, componentOfRole, judgedBy } from '../../../input/config/maps';
import { valueText } from '../../../input/config/same';
import { amountOfText } from '../../../input/config/value';
import { type ConfigEntry, configEntries, findPath } from '../../../input/formats/keys';
import type { SettingClass } from '../../../input/schemas/changes/change-class';
import { classOfChange } from '../../../input/schemas/changes/settings';
import { type ConfigComponent, type ConfigKey, configKey } from '../../../input/schemas/config/catalogue';
import { serverSections } from '../../../input/schemas/tiup/topology';

export interface SettingChange {
  readonly role: Role;
  /** Its map below `server_configs`: `tikv`, `tiflash-learner`. */
  readonly section: string;
  readonly key: string;
  /** What the catalogue knows of it. */
  readonly known: ConfigKey | undefined;
  /** How this change goes, by its direction and today's defaults. Undefined where that is unknown. */
  readonly way: SettingClass | undefined;
  /** As pd-ctl and SQL take them; undefined where the file leaves it to the default. */
  readonly before: string | undefined;
  readonly after: string | undefined;
  /** PD's dump has the new value already. */
  readonly isInForce: boolean;
  /** The new value as YAML. */
  readonly written: string | undefined;
  /** It stands at the instances, and not in the map that all share. */
  readonly isOwn: boolean;
  /** Of the wanted cluster. */
  readonly instances: Instance[];
  readonly at: Place | undefined;
}

/** An instance today, and as it is wanted. */
export type Kept = readonly [before: Instance, after: Instance];

interface Entry extends ConfigEntry {
  readonly isOwn: boolean;
}

/** One change for each key and new value. The old value of what PD keeps is that of its dump, where there is one. */
export function settingChanges(before: Cluster, after: Cluster, kept: readonly Kept[]): SettingChange[] {
  const changes = new Map<string, SettingChange>();
  for (const pair of kept) {
    const [, instance] = pair;
    const found = [
      ...changesIn(before, after, pair, 'config'),
      ...(instance.role === 'tiflash' ? changesIn(before, after, pair, 'learnerConfig') : []),
    ];
    for (const change of found) {
      const identity = [change.section, change.key, change.after, change.isOwn].join('\n');
      if (!changes.has(identity)) changes.set(identity, change);
      changes.get(identity)?.instances.push(instance);
    }
  }
  return [...changes.values()];
}

function changesIn(
  before: Cluster,
  after: Cluster,
  [old, now]: Kept,
  map: 'config' | 'learnerConfig',
): SettingChange[] {
  const { role } = now;
  const component: ConfigComponent | undefined = map === 'config' ? componentOfRole(role) : 'tiflash-learner';
  const section =
    (map === 'config' ? serverSections.find(({ name }) => name === now.section)?.configKey : undefined) ??
    component ??
    role;
  const [was, is] = [entriesOf(before, section, old[map]), entriesOf(after, section, now[map])];
  return [...new Map([...was, ...is])].flatMap(([key, entry]): SettingChange[] => {
    // The labels of a machine are compared as places.
    if (now.host !== undefined && /^server\.labels\b/.test(key)) return [];
    const known = component && configKey(component, key);
    const running =
      known?.persisted === true ? findPath(before.running?.state.config, key)?.value : undefined;
    const wanted = is.get(key);
    const texts = { before: textOf(running ?? was.get(key)?.value), after: textOf(wanted?.value) };
    const config = component && { component, map: entry.map, ...judgedBy(after, component) };
    // A value that only the dump has otherwise is drift: nobody asked to change it.
    if (isSame({ ...texts, before: textOf(was.get(key)?.value) }, known, config)) return [];
    return [
      {
        role,
        section,
        key,
        known,
        way: component && classOfChange(component, key, texts, judgedBy(before, component).version),
        ...texts,
        isInForce: isSame(texts, known, config),
        written: wanted && quotedInFlow(wanted.value),
        isOwn: entry.isOwn || was.get(key)?.isOwn === true,
        instances: [],
        at: wanted?.pair,
      },
    ];
  });
}

function entriesOf(cluster: Cluster, section: string, own: YamlNode | undefined): Map<string, Entry> {
  const leaves = [sharedConfig(cluster, section), asMap(own)].flatMap((map, at) =>
    (map === undefined ? [] : configEntries(map))
      .filter(({ value }) => value !== undefined && value.kind !== 'map')
      .map((entry) => [entry.key, { ...entry, isOwn: at === 1 }] as const),
  );
  return new Map(leaves);
}

function textOf(node: YamlNode | undefined): string | undefined {
  return asSequence(node)?.items.some((item) => asMap(item) !== undefined)
    ? quotedInFlow(node)
    : valueText(node);
}

/** `1h` is `60m`, and a default that is written out is still the default. */
function isSame(
  texts: Pick<SettingChange, 'before' | 'after'>,
  known: ConfigKey | undefined,
  config: ConfigMap | undefined,
): boolean {
  if (texts.before === texts.after) return true;
  if (known === undefined || config === undefined) return false;
  // What a default is depends on the version; where that is a guess, only PD's own rarely change.
  const usual = config.guessed && !known.persisted ? undefined : known.fallback(config.version)?.toString();
  const [one, other] = [texts.before ?? usual, texts.after ?? usual];
  if (one === undefined || other === undefined) return false;
  const meaning = (text: string) =>
    amountOfText(text, known, config) ?? (/^(?:true|false)$/i.test(text) ? text.toLowerCase() : text);
  return meaning(one) === meaning(other);
}

/** Settings that PD keeps, and that `config set` does not take. */
export const notPlain = /^(?:label-property|schedule\.schedulers|schedule\.store-limit(?:\.|$))/;

export function isPersisted({ role, key, known }: SettingChange): boolean {
  return role === 'pd' && (known?.persisted === true || notPlain.test(key));
}

/** The value that is written, else the default. With 0, PD derives the keys of a merge from its size again. */
export function valueInForce(
  version: string,
  change: SettingChange,
  side: 'before' | 'after',
): string | undefined {
  return (
    change[side] ??
    change.known?.fallback(version)?.toString() ??
    (change.key === 'schedule.max-merge-region-keys' ? '0' : undefined)
  );
}
