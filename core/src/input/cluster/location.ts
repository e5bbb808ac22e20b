/** Finds the location of an instance from its labels, and names failure domains. */

import { append } from '../../base/collections/maps';
import { remembered } from '../../base/collections/remembered';
import type { Role } from '../../base/facts/roles';
import type { Cluster, Instance } from './cluster';
import { isStore } from './cluster';

/**
 * Returns the value of an instance's label, or '' if it has none. As in PD, the key's case is ignored and the first
 * match wins.
 */
export function labelValue(instance: Instance, key: string): string {
  const lowerKey = key.toLowerCase();
  // Compare the lengths first, which rules out most keys.
  const match = instance.labels.find(
    (label) => label.key.length === key.length && label.key.toLowerCase() === lowerKey,
  );
  return match?.value ?? '';
}

/** The location of an instance. A value is undefined if no label states it. */
export interface InstanceLocation {
  /** The machine's address. On Kubernetes it is the Pod's name, because a manifest names no machine. */
  readonly machine: string;
  /** The value for each level, from coarse to fine. */
  readonly location: readonly (string | undefined)[];
  /** Returns the value of a label on the instance, or else on a store on the same machine. */
  readonly value: (key: string) => string | undefined;
}

/**
 * Returns the location of an instance, from its own labels or else from a store on the same machine. A PD or TiDB
 * that shares no machine with a labelled store has no known zone.
 */
export function locateInstance(
  instance: Instance,
  levels: readonly string[],
  storesByMachine: Pick<ReadonlyMap<string, readonly Instance[]>, 'get'>,
): InstanceLocation {
  const machine = instance.host?.value ?? instance.id;
  const sameMachine = storesByMachine.get(machine) ?? [];
  const valueOfLabel = (key: string) => {
    const ownValue = labelValue(instance, key);
    if (ownValue !== '') return ownValue;
    const store = sameMachine.find((other) => isStore(other) && labelValue(other, key) !== '');
    return store && labelValue(store, key);
  };
  return { machine, location: levels.map(valueOfLabel), value: valueOfLabel };
}

/** Returns the location of every instance of a cluster. */
export const instanceLocations = remembered(
  ({ instances, replication }: Cluster): ReadonlyMap<Instance, InstanceLocation> => {
    const levels = replication.locationLabels.value;
    const byHost = new Map<string, Instance[]>();
    for (const instance of instances.filter(isStore)) {
      if (instance.host === undefined) continue;
      append(byHost, instance.host.value, instance);
    }
    return new Map(instances.map((instance) => [instance, locateInstance(instance, levels, byHost)]));
  },
);

/**
 * Returns the path of the failure domain that contains a location on the level `levelIndex`, such as
 * `zone=z1/host=h2`. Coarser levels without a value are omitted. Returns undefined if the level itself has no value.
 */
export function domainPath(
  levels: readonly string[],
  located: InstanceLocation | undefined,
  levelIndex: number,
): string | undefined {
  if (located?.location[levelIndex] === undefined) return undefined;
  return levels
    .slice(0, levelIndex + 1)
    .flatMap((key, index) => {
      const value = located.location[index];
      return value === undefined ? [] : [`${key}=${value}`];
    })
    .join('/');
}

/**
 * Returns the name of a failure domain that consists of one process, such as `store=10.0.0.1:20160`, `pd=pd-1` or
 * `tidb=10.0.0.1:4000`.
 */
export function domainNameOfProcess(role: Role, id: string, name = id): string {
  if (role === 'tikv' || role === 'tiflash') return `store=${id}`;
  return `${role}=${role === 'pd' ? name : id}`;
}
