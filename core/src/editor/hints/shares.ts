/** Computes the inlay hints that show a memory or disk setting as a share of the machine or Pod: `· 44 % of memory`. */

import { append } from '../../base/collections/maps';
import { formatIn, type Language, render, tr } from '../../base/messages/message';
import type { Place, YamlNode } from '../../base/text/tree/node';
import { absolute } from '../../base/text/tree/place';
import { asMap, asScalar, asSequence, find } from '../../base/text/tree/walk';
import { parseSystemdSize } from '../../base/units/bytes';
import { printBytes, printShare } from '../../base/units/print';
import type { Cluster, Instance } from '../../input/cluster/cluster';
import { sharedConfig } from '../../input/config/component-maps';
import { componentOfRole, configMapsOf } from '../../input/config/maps';
import type { Plan } from '../../input/formats/plan/plan';
import { familiesOf } from '../../model/sizing/families';
import { type SizedSetting, sizedSettings } from './sized-settings';

export interface ShareHint {
  /** The value after which the hint is shown. */
  readonly at: Place;
  readonly label: string;
}

const messages = {
  memory: tr('{share} of memory'),
  disk: tr('{share} of the disk'),
};

/** A setting on one instance. `part` is its size and `whole` the memory or disk, in bytes. Undefined if unknown. */
interface Use {
  readonly setting: SizedSetting;
  readonly part: number | undefined;
  readonly whole: number | undefined;
}

/**
 * Returns a hint with the share for each size, and with the size for each share. If the instances that use a value
 * have different machines, the hint is a range. If any of these machines is unknown, there is no hint.
 */
export function shareHints(given: Cluster, plan: Plan | undefined, language: Language): ShareHint[] {
  // Use the files, not the dumps: a dump has the store's capacity, which these settings limit, not the disk size.
  const cluster = given.running?.written ?? given;
  const format = formatIn(language);
  const families = familiesOf(cluster, plan);
  return usesByValue(cluster).flatMap((uses): ShareHint[] => {
    const known = uses.flatMap(({ part, whole }) => (part && whole ? [{ part, whole }] : []));
    const setting = uses[0]?.setting;
    if (setting === undefined || known.length < uses.length) return [];
    // A YAML anchor may give one value to a memory and a disk setting.
    if (uses.some((use) => use.setting.resource !== setting.resource)) return [];
    const sizes = known.map(({ part }) => part);
    const shares = known.map(({ part, whole }) => part / whole);
    const text = setting.isShare
      ? range(sizes, (bytes) => printBytes(bytes, families[setting.resource], 'rough'))
      : format(messages[setting.resource], {
          share: range(shares, (share) => render(printShare(share, 'rough'), language)),
        });
    // The dot separates the hint's number from the value's.
    return [{ at: setting.at, label: `· ${text}` }];
  });
}

/** Returns the uses of each value, by its position. A YAML anchor gives one value to several settings. */
function usesByValue(cluster: Cluster): Use[][] {
  const settingsOf = settingsInForce(cluster);
  const machines = new Map<string, number>();
  for (const { host, resources } of cluster.instances)
    if (host && resources.machineMemoryBytes) machines.set(host.value, resources.machineMemoryBytes.value);
  const uses = new Map<string, Use[]>();
  for (const instance of cluster.instances) {
    const memory = instance.host ? machines.get(instance.host.value) : instance.resources.memoryBytes?.value;
    for (const setting of settingsOf(instance)) {
      const seen = instance.resources.memoryBytes?.value ?? memory;
      const part = setting.isShare ? seen && seen * setting.amount : setting.amount;
      const whole = setting.resource === 'memory' ? memory : diskOf(instance);
      append(uses, `${setting.at.block.path} ${absolute(setting.at).from}`, { setting, part, whole });
    }
  }
  return [...uses.values()];
}

/** Returns a function that lists an instance's own settings, the inherited ones, and its systemd memory limit. */
function settingsInForce(cluster: Cluster): (instance: Instance) => SizedSetting[] {
  const configs = new Map(configMapsOf(cluster).map((config) => [config.map, config]));
  const inMap = (node: YamlNode | undefined) => {
    const map = asMap(node);
    const config = map && configs.get(map);
    return config === undefined ? [] : sizedSettings(config);
  };
  const shared = new Map<string, readonly SizedSetting[]>();
  const merged = (section: string, own: YamlNode | undefined) => {
    const settings = inMap(own);
    const inherited = shared.get(section) ?? inMap(sharedConfig(cluster, section));
    shared.set(section, inherited);
    return [...inherited.filter(({ key }) => !settings.some((one) => one.key === key)), ...settings];
  };
  const global = limitIn(find(asMap(cluster.root), 'global')?.value);
  return ({ role, config, learnerConfig, node, host }) => {
    if (componentOfRole(role) === undefined) return [];
    const limit = host && (limitIn(node) ?? global);
    return [
      ...merged(role === 'ticdc' ? 'cdc' : role, config),
      ...(role === 'tiflash' ? merged('tiflash-learner', learnerConfig) : []),
      ...(limit ? [limit] : []),
    ];
  };
}

function limitIn(node: YamlNode | undefined): SizedSetting | undefined {
  const key = 'memory_limit';
  const at = asScalar(find(asMap(find(asMap(node), 'resource_control')?.value), key)?.value);
  return at && { key, resource: 'memory', at, amount: parseSystemdSize(at.text) ?? 0, isShare: false };
}

/** Returns the size of an instance's disk in bytes. Returns undefined if it is unknown or if a Pod has several disks. */
function diskOf({ host, node, resources }: Instance): number | undefined {
  if (host !== undefined) return resources.machineDiskBytes;
  const claims = asSequence(find(asMap(node), 'storageClaims')?.value)?.items ?? [];
  return claims.length > 1 ? undefined : resources.diskBytes?.value;
}

/** Formats the range of the values, such as `22–44 %`, `32–64 GiB` or `500 GB–2 TB`. Equal ends give one value. */
function range(values: readonly number[], print: (value: number) => string): string {
  const low = print(values.reduce((a, b) => Math.min(a, b)));
  const high = print(values.reduce((a, b) => Math.max(a, b)));
  if (low === high) return low;
  const [, number, unit = ''] = /^([^ %]*)(.*)$/.exec(low) ?? [];
  return `${high.endsWith(unit) ? number : low}–${high}`;
}
