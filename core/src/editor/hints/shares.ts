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

/**
 * A setting as it applies to one instance. `part` is the setting's size and `whole` is the memory or disk. Both are
 * in bytes, and undefined if unknown.
 */
interface Use {
  readonly setting: SizedSetting;
  readonly part: number | undefined;
  readonly whole: number | undefined;
}

/**
 * Returns a hint for each value: a percentage for a value in bytes, and bytes for a percentage. If the value applies to
 * instances on machines of different sizes, the hint is a range. If any of these sizes is unknown, there is no hint.
 */
export function shareHints(
  clusterWithDumps: Cluster,
  plan: Plan | undefined,
  language: Language,
): ShareHint[] {
  // Use the cluster as its files describe it (`written`), without the dumps. A dump does not give the size of a disk.
  // It gives the store's capacity, which these settings may have lowered.
  const cluster = clusterWithDumps.running?.written ?? clusterWithDumps;
  const format = formatIn(language);
  // The files decide whether sizes are printed in binary or in decimal units.
  const unitFamilies = familiesOf(cluster, plan);
  return usesByValue(cluster).flatMap((uses): ShareHint[] => {
    const knownUses = uses.flatMap(({ part, whole }) => (part && whole ? [{ part, whole }] : []));
    const setting = uses[0]?.setting;
    if (setting === undefined || knownUses.length < uses.length) return [];
    // A YAML anchor may give one value to a memory and a disk setting. No hint would fit both.
    if (uses.some((use) => use.setting.resource !== setting.resource)) return [];
    const sizes = knownUses.map(({ part }) => part);
    const shares = knownUses.map(({ part, whole }) => part / whole);
    const text = setting.isShare
      ? printRange(sizes, (bytes) => printBytes(bytes, unitFamilies[setting.resource], 'rough'))
      : format(messages[setting.resource], {
          share: printRange(shares, (share) => render(printShare(share, 'rough'), language)),
        });
    // The dot separates the hint's number from the value's.
    return [{ at: setting.at, label: `· ${text}` }];
  });
}

/**
 * Returns the uses, grouped by the position of their value in the file. A YAML anchor gives one value to several
 * settings.
 */
function usesByValue(cluster: Cluster): Use[][] {
  const settingsOf = settingsInForce(cluster);
  const memoryByHost = new Map<string, number>();
  for (const { host, resources } of cluster.instances)
    if (host && resources.machineMemoryBytes)
      memoryByHost.set(host.value, resources.machineMemoryBytes.value);
  const uses = new Map<string, Use[]>();
  for (const instance of cluster.instances) {
    const memory = instance.host
      ? memoryByHost.get(instance.host.value)
      : instance.resources.memoryBytes?.value;
    for (const setting of settingsOf(instance)) {
      // The process sees its own memory limit if it has one, and otherwise the machine's memory.
      const visibleMemory = instance.resources.memoryBytes?.value ?? memory;
      const part = setting.isShare ? visibleMemory && visibleMemory * setting.amount : setting.amount;
      const whole = setting.resource === 'memory' ? memory : diskBytesOf(instance);
      append(uses, `${setting.at.block.path} ${absolute(setting.at).from}`, { setting, part, whole });
    }
  }
  return [...uses.values()];
}

/** Returns a function that lists an instance's own settings, the inherited ones, and its systemd memory limit. */
function settingsInForce(cluster: Cluster): (instance: Instance) => SizedSetting[] {
  const configs = new Map(configMapsOf(cluster).map((config) => [config.map, config]));
  const settingsInMap = (node: YamlNode | undefined) => {
    const map = asMap(node);
    const config = map && configs.get(map);
    return config === undefined ? [] : sizedSettings(config);
  };
  const inheritedCache = new Map<string, readonly SizedSetting[]>();
  const withInherited = (section: string, instanceConfig: YamlNode | undefined) => {
    const settings = settingsInMap(instanceConfig);
    const inherited = inheritedCache.get(section) ?? settingsInMap(sharedConfig(cluster, section));
    inheritedCache.set(section, inherited);
    return [...inherited.filter(({ key }) => !settings.some((setting) => setting.key === key)), ...settings];
  };
  const globalLimit = systemdLimitIn(find(asMap(cluster.root), 'global')?.value);
  return ({ role, config, learnerConfig, node, host }) => {
    if (componentOfRole(role) === undefined) return [];
    // Only an instance on a host, not a Pod, runs under systemd.
    const limit = host && (systemdLimitIn(node) ?? globalLimit);
    return [
      ...withInherited(role === 'ticdc' ? 'cdc' : role, config),
      ...(role === 'tiflash' ? withInherited('tiflash-learner', learnerConfig) : []),
      ...(limit ? [limit] : []),
    ];
  };
}

function systemdLimitIn(node: YamlNode | undefined): SizedSetting | undefined {
  const key = 'memory_limit';
  const valueNode = asScalar(find(asMap(find(asMap(node), 'resource_control')?.value), key)?.value);
  return (
    valueNode && {
      key,
      resource: 'memory',
      at: valueNode,
      amount: parseSystemdSize(valueNode.text) ?? 0,
      isShare: false,
    }
  );
}

/** Returns the size of an instance's disk in bytes. Returns undefined if it is unknown or if a Pod has several disks. */
function diskBytesOf({ host, node, resources }: Instance): number | undefined {
  if (host !== undefined) return resources.machineDiskBytes;
  const claims = asSequence(find(asMap(node), 'storageClaims')?.value)?.items ?? [];
  return claims.length > 1 ? undefined : resources.diskBytes?.value;
}

/** Formats the range of the values, such as `22–44 %`, `32–64 GiB` or `500 GB–2 TB`. Equal ends give one value. */
function printRange(values: readonly number[], print: (value: number) => string): string {
  const low = print(values.reduce((a, b) => Math.min(a, b)));
  const high = print(values.reduce((a, b) => Math.max(a, b)));
  if (low === high) return low;
  const [, number, unit = ''] = /^([^ %]*)(.*)$/.exec(low) ?? [];
  return `${high.endsWith(unit) ? number : low}–${high}`;
}
