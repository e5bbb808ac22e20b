/** Extracts the nodes, the version and the settings from PD's dumps. */

import { atLeast } from '../../base/facts/versions';
import type { Message } from '../../base/messages/message';
import type { MapNode } from '../../base/text/tree/node';
import { textAt } from '../../base/text/tree/walk';
import { locationLabelsOfStore } from '../../input/formats/pd/apply';
import { readDump } from '../../input/formats/pd/dump';
import type { DumpKind } from '../../input/formats/pd/kind';
import type { ImportedDump, ImportedNode, Inventory } from '../../input/import/inventory';

/** The base name of the file for each kind of dump. */
const baseNames: Readonly<Record<DumpKind, string>> = {
  stores: 'store',
  config: 'config',
  members: 'members',
  health: 'health',
  regions: 'region',
  rules: 'rules',
  schedulers: 'scheduler-show',
  paused: 'paused-schedulers',
  'evict-leader': 'evict-leader',
  'grant-leader': 'grant-leader',
  'balance-leader': 'describe-balance-leader',
  'balance-region': 'describe-balance-region',
};

/** Returns the path at which the commands look for a dump of this kind. */
export function dumpPath(kind: DumpKind): string {
  return `state/${baseNames[kind]}.json`;
}

/** The facts about a cluster from one dump: those common to all imports (`Inventory`), plus those specific to dumps. */
export interface DumpFacts extends Inventory {
  /** PD's settings. */
  readonly config?: MapNode;
  /** True if a TiFlash holds Regions, which proves that placement rules exist. */
  readonly hasTiflashRules?: true;
  /** True if the dump shows the labels of its stores, even if they have none. */
  readonly showsLabels?: true;
  /** The reason why the dump cannot be used. */
  readonly problem?: Message;
}

/** Returns the facts in one dump. A list of Regions names no node, and is not read. */
export function fromDump({ kind, text }: ImportedDump): DumpFacts {
  if (kind === 'regions' || typeof text !== 'string') return {};
  const { contents, findings } = readDump(dumpPath(kind), text);
  const error = findings.find(({ severity }) => severity === 'error');
  if (error !== undefined) return { problem: error.message };
  if (contents?.kind === 'config')
    return {
      config: contents.config,
      ...oldestVersionOf([textAt(contents.config, 'cluster-version')]),
    };
  if (contents?.kind === 'members' || contents?.kind === 'health') {
    const nodes = contents.members.map(
      ({ name, address, isHealthy }): ImportedNode => ({
        component: 'pd',
        address,
        name,
        ...(isHealthy !== undefined && {
          state: isHealthy ? 'Up' : 'Down',
          dumpedState: isHealthy ? 'Up' : 'Down',
        }),
      }),
    );
    return { nodes };
  }
  if (contents?.kind !== 'stores') return {};
  const nodes = contents.stores.map((store): ImportedNode => {
    const label = (name: string) => store.labels?.find(({ key }) => key === name)?.value;
    const mode =
      label('engine') === 'tiflash_compute'
        ? 'compute'
        : label('engine_role') === 'write'
          ? 'write'
          : undefined;
    return {
      component: store.isTiFlash ? 'tiflash' : 'tikv',
      address: store.address,
      // `dumpedState` records that a saved dump has this state, so the topology need not repeat it.
      ...(store.state && { state: store.state, dumpedState: store.state }),
      labels: Object.fromEntries(locationLabelsOfStore(store).map(({ key, value }) => [key, value])),
      ...(mode && { tiflashMode: mode }),
      ...(store.capacityBytes?.value ? { diskBytes: store.capacityBytes.value } : {}),
    };
  });
  const remainingStores = contents.stores.filter(({ state }) => state !== 'Tombstone');
  const hasTiflashRules = remainingStores.some(({ isTiFlash, regions = 0 }) => isTiFlash && regions > 0);
  return {
    nodes,
    ...(contents.stores.every(({ labels }) => labels) && { showsLabels: true }),
    ...(contents.isFiltered && { isFiltered: true }),
    ...(hasTiflashRules && { hasTiflashRules }),
    ...oldestVersionOf(remainingStores.map(({ version }) => version)),
  };
}

/** Returns the oldest of the versions, because PD's cluster version is that of its oldest store. */
function oldestVersionOf(texts: readonly (string | undefined)[]): Pick<Inventory, 'version'> {
  const [oldest] = texts
    .flatMap((text) => /^v?([1-9]\d*\.\d+\.\d+)/.exec(text ?? '')?.[1] ?? [])
    .sort((a, b) => (atLeast(`v${a}`, `v${b}`) ? 1 : -1));
  return oldest === undefined ? {} : { version: `v${oldest}` };
}
