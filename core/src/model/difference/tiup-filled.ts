/**
 * Recognises what TiUP itself writes into its copy of a topology, beyond the defaults of `effectiveTopology`.
 * `tiup cluster show-config` prints that copy, so these values differ from the deployed file although nothing changed.
 */

import { atLeast } from '../../base/facts/versions';
import type { Json } from '../../base/text/json/value';
import type { MapNode, YamlNode } from '../../base/text/tree/node';
import { asMap, mapAt, textAt } from '../../base/text/tree/walk';
import type { Cluster } from '../../input/cluster/cluster';
import { decodeUntyped } from '../../input/formats/tiup/decode';
import { platformName, type TiupFieldValues } from '../../input/formats/tiup/effective';
import { topologyOf } from '../../input/formats/tiup/of-cluster';
import type { TopologyField } from '../../input/schemas/tiup/field';
import { defaultAlertmanagerPort, defaultNgPort } from '../../input/schemas/tiup/monitoring-sections';

/** A section or an instance in one of the two files: its values with defaults, and its YAML node. */
export interface SectionState {
  readonly cluster: Cluster;
  readonly values: TiupFieldValues;
  readonly node: MapNode | undefined;
}

/** Returns true if a field differs only by what TiUP fills in. The comments name the functions in TiUP's source. */
export function isFilledByTiup(name: string, old: SectionState, now: SectionState): boolean {
  const [before, after] = [old.values[name], now.values[name]];
  switch (name) {
    // `fillHostArchOrOS` detects them on the machine, and ignores `global`. So only two stated values can differ.
    case 'arch':
    case 'os':
      return !before || !after || platformName(`${before}`) === platformName(`${after}`);
    // `AdjustByVersion` sets the port. If TiUP's own file lacks it, ng-monitoring does not run.
    case 'ng_port':
      return (
        (before ?? defaultNgPort) === (after ?? defaultNgPort) &&
        old.cluster.kind !== 'tiup-meta' &&
        atLeast(old.cluster.version.value, 'v5.4.0')
      );
    // `Deploy` stores its flag `--ssh`.
    case 'ssh_type':
      return (
        (isPrinted(old.cluster) && textAt(now.node, name) === undefined) ||
        (isPrinted(now.cluster) && textAt(old.node, name) === undefined)
      );
    case 'commit_ts':
      return hasSameCommitTs(old.node, now.node);
    default:
      return false;
  }
}

/** Returns true if TiUP seems to have printed the file, because every instance has its platform. */
export function isPrinted(cluster: Cluster): boolean {
  return topologyOf(cluster).instances.every(({ values }) => values.arch && values.os);
}

/** Returns true if two Drainers start at the same time stamp. `removeCommitTS` moves the field into `config`. */
export function hasSameCommitTs(old: YamlNode | undefined, now: YamlNode | undefined): boolean {
  const [before, after] = [asMap(old), asMap(now)].map(
    (map) => textAt(mapAt(map, 'config'), 'initial-commit-ts') ?? textAt(map, 'commit_ts') ?? '-1',
  );
  return before === after;
}

/** Returns a list or a map as TiUP stores it, or undefined if it is empty. */
export function storedCollection({ type }: TopologyField, node: YamlNode | undefined): Json | undefined {
  const value = decodeUntyped(node);
  if (typeof value !== 'object' || value === null) return value ?? undefined;
  const hasFixedFields = type === 'resource-control' || type === 'remote-config';
  const entries = Object.entries(value)
    .filter(([, item]) => !hasFixedFields || !['null', '""', '[]'].includes(JSON.stringify(item)))
    .map(([key, item]) => {
      if (typeof item !== 'object') return [key, type === 'map' ? item : `${item}`];
      return [key, type === 'external-alertmanagers' ? { web_port: defaultAlertmanagerPort, ...item } : item];
    });
  return entries.length === 0 ? undefined : Object.fromEntries(entries);
}
