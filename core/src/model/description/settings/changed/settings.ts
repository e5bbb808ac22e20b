/** Finds the settings of the servers that differ from their defaults, and whose effects are not all counted. */

import { groupBy } from '../../../../base/collections/maps';
import type { MapNode } from '../../../../base/text/tree/node';
import { asMap } from '../../../../base/text/tree/walk';
import { gib } from '../../../../base/units/factors';
import type { Cluster, Instance } from '../../../../input/cluster/cluster';
import { sharedConfig } from '../../../../input/config/component-maps';
import { operatorDefaultOf } from '../../../../input/config/deployer-defaults';
import { type ConfigMap, configContextOf } from '../../../../input/config/maps';
import { valueText } from '../../../../input/config/same';
import { allSettingsOf, hasRelease, type Setting } from '../../../../input/config/setting';
import { amountOfSetting, type DerivingMachine, usualAmount } from '../../../../input/config/usual-amount';
import { faultOf, isPlaceholder } from '../../../../input/config/value';
import {
  type ConfigComponent,
  type ConfigKey,
  configComponents,
} from '../../../../input/schemas/config/catalogue';
import { effectOf } from '../../../../input/schemas/effects/table';
import type { ChangedValue } from './changed-value';

/** The smallest machine that TiDB's manual allows. A value that is low even for it is low for every machine. */
const smallestMachine: DerivingMachine = { cores: 8, memoryBytes: 16 * gib };

/** A derived default is only estimated, so a value within this factor of it counts as neither lower nor higher. */
const estimateMargin = 1.6;

/** Returns each such setting once for each of its values. A shared value that no server gets is left out. */
export function changedSettings(cluster: Cluster): ChangedValue[] {
  return configComponents.flatMap((component) => {
    const role = component === 'tiflash-learner' ? 'tiflash' : component;
    const servers = cluster.instances.filter((instance) => instance.role === role);
    if (servers.length === 0) return [];
    const context = { component, ...configContextOf(cluster, component) };
    const read = (map: MapNode | undefined) => (map ? uncountedSettings({ ...context, map }) : []);
    const shared = read(sharedConfig(cluster, component === 'ticdc' ? 'cdc' : component));
    // PD reads the settings that it stores from its file only once, so its saved output outranks the file.
    const saved = read(component === 'pd' ? cluster.running?.state.config : undefined).filter(
      ({ key }) => key.persisted,
    );
    const stated = servers.flatMap((server) => {
      const own = read(asMap(component === 'tiflash-learner' ? server.learnerConfig : server.config));
      const inForce = new Map([...shared, ...own, ...saved].map((one) => [one.key, one]));
      return [...inForce.values()].map((setting) => ({ setting, server }));
    });
    const alike = groupBy(stated, ({ setting }) => `${setting.key.key} ${valueText(setting.entry.value)}`);
    const byHost = groupBy(servers, ({ host }) => host?.value);
    return [...alike.values()].flatMap(([first, ...others]) => {
      if (first === undefined) return [];
      const { key, entry } = first.setting;
      if (valueText(entry.value) === operatorDefaultOf(cluster, role, key.key)) return [];
      const { host } = first.server;
      const machine = machineOf(first.server, (host && byHost.get(host.value)?.length) ?? 1);
      const value = againstDefault(first.setting, component, context.version, machine);
      return value ? { ...value, role, isOnAll: others.length + 1 === servers.length } : [];
    });
  });
}

/** Returns the settings of a map that the server accepts, and that have an uncounted effect. */
function uncountedSettings(config: ConfigMap): Setting[] {
  return allSettingsOf(config).filter(
    ({ key, entry }) =>
      key.type !== 'object' &&
      effectOf(config.component, key.key).uncounted !== undefined &&
      (!hasRelease(config) || key.presence(config.version) === 'present') &&
      !(entry.value?.kind === 'scalar' && isPlaceholder(entry.value)) &&
      faultOf(entry, key, config) === undefined,
  );
}

/** Returns a server's part of a machine with `sharing` servers. Whoever runs several stores on a machine is told to shrink their pools. */
function machineOf({ resources }: Instance, sharing: number): DerivingMachine {
  const partOf = (own: number | undefined, whole: number | undefined, least: number) =>
    Math.min(own ?? Infinity, (whole ?? own ?? least) / sharing);
  const { cpuCores, machineCores, memoryBytes, machineMemoryBytes } = resources;
  return {
    cores: partOf(cpuCores?.value, machineCores?.value, smallestMachine.cores),
    memoryBytes: partOf(memoryBytes?.value, machineMemoryBytes?.value, smallestMachine.memoryBytes),
  };
}

/** Returns a setting beside its default, or undefined if it has its default. */
function againstDefault(
  { key, entry }: Setting,
  component: ConfigComponent,
  version: string,
  machine: DerivingMachine,
): Omit<ChangedValue, 'isOnAll'> | undefined {
  const text = valueText(entry.value);
  const { uncounted, rules = [] } = effectOf(component, key.key);
  if (!text || uncounted === undefined) return undefined;
  const defaultText = key.defaultIn(version)?.toString();
  const amount = amountOfSetting(key, text);
  const usual = usualAmount(key, version, machine);
  const isDefault =
    (defaultText !== undefined && spelled(key, text) === spelled(key, defaultText)) ||
    (usual !== undefined &&
      (amount === usual.amount || (usual.isDerived && amount === Math.floor(usual.amount))));
  if (isDefault) return undefined;
  const isTooClose =
    usual?.isDerived === true &&
    amount !== undefined &&
    Math.max(amount, usual.amount) < estimateMargin * Math.min(amount, usual.amount);
  return {
    key: entry.key,
    text,
    amount,
    usual: isTooClose ? undefined : usual?.amount,
    usualText: usual?.isDerived ? undefined : defaultText,
    uncounted,
    rules,
    at: entry.pair,
  };
}

/** Returns one spelling for equal values. Some of RocksDB's modes have a number and a name, and the catalogue lists the numbers first. */
function spelled({ enum: words = [], type }: ConfigKey, text: string): string {
  const numbers = words.filter((word) => /^\d+$/.test(word));
  const number = numbers[words.indexOf(text) - numbers.length];
  return String(number ?? (type === 'string[]' ? text.split(',').sort() : text)).toLowerCase();
}
