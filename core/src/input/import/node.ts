/** Normalizes a node's role, version and labels, as read from the output of other tools. */

import type { Role } from '../cluster/cluster';
import type { ImportedLabels, ImportedNode } from './inventory';

/** The roles that have the same name in those tools and in Regionwise. */
const sameNameRoles: readonly Role[] = [
  'pd',
  'tidb',
  'tikv',
  'tiflash',
  'tiproxy',
  'ticdc',
  'pump',
  'drainer',
  'tso',
  'scheduling',
  'grafana',
  'alertmanager',
];
const roleByName = new Map<string, Role>([
  ...sameNameRoles.map((role) => [role, role] as const),
  ['cdc', 'ticdc'],
  ['prometheus', 'monitoring'],
]);

/** Returns the role for a component's name in TiUP, in SQL or in a Pod's name. */
export function componentOf(name: string): Role {
  return roleByName.get(name.toLowerCase()) ?? 'other';
}

export function isAddress(text: string): boolean {
  return /^\S+:\d{1,5}$/.test(text);
}

/** Extracts a version such as `v8.5.1` from `8.5.1`, or from the `8.0.11-TiDB-v8.5.1` that TiDB reports to clients. */
export function versionOf(text: string | undefined): { version?: string } {
  const version = /^(?:.*-TiDB-)?v?(\d+\.\d+\.\d+\S*)$/.exec(text ?? '')?.[1];
  return version === undefined ? {} : { version: `v${version}` };
}

/** Returns the node of a store. The label `engine` marks TiFlash, and is dropped because it is not a location. */
export function storeNode(address: string, storeLabels: ImportedLabels): ImportedNode {
  const { engine, engine_role: engineRole, ...labels } = storeLabels;
  if (!engine?.startsWith('tiflash')) return { component: 'tikv', address, labels: storeLabels };
  const mode = engine === 'tiflash_compute' ? 'compute' : engineRole === 'write' ? 'write' : undefined;
  return { component: 'tiflash', address, labels, ...(mode === undefined ? {} : { tiflashMode: mode }) };
}

/** Parses labels from a list such as `a=1,b=2`. `separator` stands between a key and its value. */
export function labelsOf(list: string, separator: string): ImportedLabels {
  return Object.fromEntries(
    list.split(',').flatMap((pair) => {
      const separatorIndex = pair.indexOf(separator);
      return separatorIndex < 1
        ? []
        : [[pair.slice(0, separatorIndex).trim(), pair.slice(separatorIndex + 1).trim()]];
    }),
  );
}
