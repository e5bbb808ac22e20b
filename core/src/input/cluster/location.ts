import { append } from '../../base/collections/maps';
import { remembered } from '../../base/collections/remembered';
import type { Role } from '../../base/facts/roles';
import type { Cluster, Instance } from './cluster';
import { isStore } from './cluster';

/**
 * The value of a label on an instance: the key is looked up without case and the first match wins, as PD does;
 * empty where there is none.
 */
export function labelValue(instance: Instance, key: string): string {
  const wanted = key.toLowerCase();
  // Most keys differ in length.
  const found = instance.labels.find(
    (label) => label.key.length === key.length && label.key.toLowerCase() === wanted,
  );
  return found?.value ?? '';
}

/** Where an instance stands; `undefined` values where nothing says it. */
export interface Standing {
  /** The machine's address; on Kubernetes, where Pods have none yet, the Pod's own name. */
  readonly machine: string;
  readonly location: readonly (string | undefined)[];
  /** The value of any label: its own, else that of a store on the same machine. */
  readonly value: (key: string) => string | undefined;
}

/**
 * Where an instance stands: by its own labels, else by those of a store on the same address. A PD or TiDB that
 * shares no machine with a labelled store has no known zone.
 */
export function standingOf(
  instance: Instance,
  levels: readonly string[],
  onMachine: Pick<ReadonlyMap<string, readonly Instance[]>, 'get'>,
): Standing {
  const machine = instance.host?.value ?? instance.id;
  const neighbours = onMachine.get(machine) ?? [];
  const value = (key: string) => {
    const own = labelValue(instance, key);
    if (own !== '') return own;
    const store = neighbours.find((other) => isStore(other) && labelValue(other, key) !== '');
    return store && labelValue(store, key);
  };
  return { machine, location: levels.map(value), value };
}

/** Where every instance stands. */
export const standings = remembered(
  ({ instances, replication }: Cluster): ReadonlyMap<Instance, Standing> => {
    const levels = replication.locationLabels.value;
    const byHost = new Map<string, Instance[]>();
    for (const instance of instances.filter(isStore)) {
      if (instance.host === undefined) continue;
      append(byHost, instance.host.value, instance);
    }
    return new Map(instances.map((instance) => [instance, standingOf(instance, levels, byHost)]));
  },
);

/** The whole path of a domain, coarse to fine: `zone=z1/host=h2`. Levels without a value are left out. */
export function domainPath(
  levels: readonly string[],
  standing: Standing | undefined,
  level: number,
): string | undefined {
  if (standing?.location[level] === undefined) return undefined;
  return levels
    .slice(0, level + 1)
    .flatMap((key, index) => {
      const value = standing.location[index];
      return value === undefined ? [] : [`${key}=${value}`];
    })
    .join('/');
}

/** How results name the loss of one process: `store=10.0.0.1:20160`, `pd=pd-1`, `tidb=10.0.0.1:4000`. */
export function processDomain(role: Role, id: string, name = id): string {
  if (role === 'tikv' || role === 'tiflash') return `store=${id}`;
  return `${role}=${role === 'pd' ? name : id}`;
}
