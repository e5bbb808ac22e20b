/** Finds the server settings that differ between two states of a cluster, however the files spell and nest them. */

import { quotedInFlow } from '../../../base/text/edit/copy-yaml';
import type { Place, YamlNode } from '../../../base/text/tree/node';
import { asMap, asSequence } from '../../../base/text/tree/walk';
import type { Cluster, Instance, Role } from '../../../input/cluster/cluster';
import { sharedConfig } from '../../../input/config/component-maps';
import { type ConfigMap, componentOfRole, configContextOf } from '../../../input/config/maps';
import { valueText } from '../../../input/config/same';
import { amountOfText } from '../../../input/config/value';
import { type ConfigEntry, configEntries, findPath } from '../../../input/formats/keys';
import type { SettingClass } from '../../../input/schemas/changes/change-class';
import { classOfChange } from '../../../input/schemas/changes/settings';
import { type ConfigComponent, type ConfigKey, configKey } from '../../../input/schemas/config/catalogue';
import { serverSections } from '../../../input/schemas/tiup/topology';

export interface SettingChange {
  readonly role: Role;
  /** The name of the setting's map below `server_configs`, such as `tikv` or `tiflash-learner`. */
  readonly section: string;
  readonly key: string;
  /** The catalogue's entry for the setting. */
  readonly known: ConfigKey | undefined;
  /** How this change can be applied, given its direction and today's defaults. Undefined if that is unknown. */
  readonly way: SettingClass | undefined;
  /** The old and new values as pd-ctl and SQL accept them. Undefined if the file relies on the default. */
  readonly before: string | undefined;
  readonly after: string | undefined;
  /** True if PD's dump already has the new value. */
  readonly isInForce: boolean;
  /** The new value as YAML. */
  readonly written: string | undefined;
  /** True if the setting is written on the instances rather than in the shared map. */
  readonly isOwn: boolean;
  /** The affected instances of the wanted cluster. */
  readonly instances: Instance[];
  readonly at: Place | undefined;
}

/** An instance in today's cluster, paired with the same instance in the wanted cluster. */
export type Kept = readonly [before: Instance, after: Instance];

interface Entry extends ConfigEntry {
  readonly isOwn: boolean;
}

/** Returns one change for each key and new value. For a setting that PD persists, a dump supplies the old value. */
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
    // The labels of an instance on a machine are compared separately, as its location.
    if (now.host !== undefined && /^server\.labels\b/.test(key)) return [];
    const known = component && configKey(component, key);
    const running =
      known?.persisted === true ? findPath(before.running?.state.config, key)?.value : undefined;
    const wanted = is.get(key);
    const texts = { before: textOf(running ?? was.get(key)?.value), after: textOf(wanted?.value) };
    const config = component && { component, map: entry.map, ...configContextOf(after, component) };
    // A value that differs only in the dump is drift, not a requested change.
    if (isSame({ ...texts, before: textOf(was.get(key)?.value) }, known, config)) return [];
    return [
      {
        role,
        section,
        key,
        known,
        way: component && classOfChange(component, key, texts, configContextOf(before, component).version),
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

/** Returns true if two values mean the same: `1h` equals `60m`, and an explicit default equals an absent value. */
function isSame(
  texts: Pick<SettingChange, 'before' | 'after'>,
  known: ConfigKey | undefined,
  config: ConfigMap | undefined,
): boolean {
  if (texts.before === texts.after) return true;
  if (known === undefined || config === undefined) return false;
  // Defaults depend on the version. If the version is a guess, trust only PD's persisted defaults, which rarely
  // change.
  const usual = config.guessed && !known.persisted ? undefined : known.fallback(config.version)?.toString();
  const [one, other] = [texts.before ?? usual, texts.after ?? usual];
  if (one === undefined || other === undefined) return false;
  const meaning = (text: string) =>
    amountOfText(text, known, config) ?? (/^(?:true|false)$/i.test(text) ? text.toLowerCase() : text);
  return meaning(one) === meaning(other);
}

/** Matches the settings that PD persists but that `config set` does not accept. */
export const notPlain = /^(?:label-property|schedule\.schedulers|schedule\.store-limit(?:\.|$))/;

export function isPersisted({ role, key, known }: SettingChange): boolean {
  return role === 'pd' && (known?.persisted === true || notPlain.test(key));
}

/** Returns the written value, or else the default. PD derives `max-merge-region-keys` from the size if it is 0. */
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
