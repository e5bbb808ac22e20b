import { groupBy } from '../../base/collections/maps';
import { present } from '../../base/collections/present';
import type { Cluster, Instance, Label, Resources } from './cluster';
import { isStore } from './cluster';
import { dataDirOf } from './data-dir';
import type { Sourced } from './source';
import type { SurviveObjective } from './survive-objective';

/** The hardware, locations and objectives that a plan states, converted to the model's types, in bytes and cores. */
export interface PlannedHardware {
  readonly version?: Sourced<string>;
  readonly hosts: ReadonlyMap<string, PlannedHost>;
  /** The hardware by component. It is the fallback for values that `hosts` lacks. */
  readonly byRole?: ReadonlyMap<string, PlannedHost>;
  /** The fallback for values that `hosts` and `byRole` both lack. */
  readonly otherHosts?: PlannedHost;
  readonly replicaRead?: Sourced<string>;
  readonly survive?: SurviveObjective;
}

export interface PlannedHost {
  readonly labels: readonly Label[];
  readonly cpuCores?: Sourced<number>;
  readonly memoryBytes?: Sourced<number>;
  readonly numaNodes?: Sourced<number>;
  readonly disks: readonly PlannedDisk[];
  /** A disk speed stated without a size. It applies to the disks and volumes that have no speed of their own. */
  readonly diskSpeed?: DiskSpeed;
}

export interface DiskSpeed {
  readonly iops?: Sourced<number>;
  readonly bytesPerSecond?: Sourced<number>;
}

export interface PlannedDisk extends DiskSpeed {
  /** The mount point. Undefined if the plan states only a size. */
  readonly path?: string;
  readonly sizeBytes: Sourced<number>;
}

/**
 * Returns the cluster with the plan's hardware, and with the plan's locations of PD, TiDB and TiProxy. A plan adds no
 * labels to a store, because PD learns them only from the store. A shared disk is divided among its stores.
 */
export function withPlan(cluster: Cluster, plan: PlannedHardware): Cluster {
  const stores = groupBy(
    cluster.instances.filter((one) => isStore(one) && one.host),
    ({ host }) => host?.value,
  );
  const instances = cluster.instances.map((instance) => {
    const host = hardwareFor(instance, plan);
    if (host === undefined) return instance;
    const sameMachine = stores.get(instance.host?.value ?? '') ?? [instance];
    return {
      ...instance,
      labels: isStore(instance) ? instance.labels : [...instance.labels, ...missing(instance, host)],
      resources: resourcesOf(instance, host, sameMachine),
    };
  });
  const { version, replicaRead, survive } = plan;
  const outranked = cluster.version.origin === 'setting' || version === undefined;
  return {
    ...cluster,
    instances,
    version: outranked ? cluster.version : version,
    ...(replicaRead === undefined ? {} : { replicaRead }),
    ...(survive === undefined ? {} : { survive }),
  };
}

/** Returns an instance's hardware. Each value comes from its machine's entry, or else its component's, or the default. */
function hardwareFor(instance: Instance, plan: PlannedHardware): PlannedHost | undefined {
  const own = plan.hosts.get(instance.host?.value ?? instance.id);
  const all = [own, plan.byRole?.get(instance.role), plan.otherHosts].filter((host) => host !== undefined);
  if (all.length === 0) return undefined;
  const first = (key: 'cpuCores' | 'memoryBytes' | 'numaNodes') => all.find((host) => host[key])?.[key];
  return present<PlannedHost>({
    labels: own?.labels ?? [],
    cpuCores: first('cpuCores'),
    memoryBytes: first('memoryBytes'),
    numaNodes: first('numaNodes'),
    ...disksOf(all),
  });
}

/** Returns the disks of the first entry that has any. Each speed comes from the first entry that states it. */
function disksOf(all: readonly PlannedHost[]): Pick<PlannedHost, 'disks' | 'diskSpeed'> {
  const sized = all.find(({ disks }) => disks.length > 0);
  const disks = sized?.disks ?? [];
  if (all.every(({ diskSpeed }) => diskSpeed === undefined)) return { disks };
  const speedOf = (disk?: PlannedDisk) => {
    const stated = all.flatMap((host) => [host === sized ? disk : undefined, host.diskSpeed]);
    const first = (key: keyof DiskSpeed) => stated.find((one) => one?.[key])?.[key];
    return present<DiskSpeed>({ iops: first('iops'), bytesPerSecond: first('bytesPerSecond') });
  };
  return { disks: disks.map((disk) => ({ ...disk, ...speedOf(disk) })), diskSpeed: speedOf() };
}

function missing(instance: Instance, host: PlannedHost): readonly Label[] {
  const own = new Set(instance.labels.map(({ key }) => key.toLowerCase()));
  return host.labels.filter(({ key }) => !own.has(key.toLowerCase()));
}

/**
 * Returns an instance's resources: the smaller of the machine's hardware, from the plan, and the process's limit,
 * from the file (`resource_control`, a Pod's limits or `raftstore.capacity`).
 */
function resourcesOf(instance: Instance, host: PlannedHost, stores: readonly Instance[]): Resources {
  const { cpuCores, memoryBytes, numaNodes } = host;
  const disk = diskOf(instance, host, stores);
  // If the plan lists no disk, the stores of a machine are assumed to share one disk.
  const speed = disk ?? dividedSpeed(host.diskSpeed, isStore(instance) ? stores.length : 1);
  const limits = instance.resources;
  const diskBytes = smaller(limits.diskBytes, disk?.part);
  return present<Resources>({
    cpuCores: smaller(limits.cpuCores, cpuCores),
    memoryBytes: smaller(limits.memoryBytes, memoryBytes),
    requestedCores: limits.requestedCores,
    requestedMemoryBytes: limits.requestedMemoryBytes,
    machineCores: cpuCores,
    machineMemoryBytes: memoryBytes,
    machineDiskBytes: disk?.wholeBytes,
    diskBytes,
    smallFirstDisk: diskBytes === disk?.part ? disk?.smallFirstDisk : undefined,
    diskIops: speed.iops,
    diskBytesPerSecond: speed.bytesPerSecond,
    sharedDisk: disk?.shared,
    numaNodes,
  });
}

function smaller(
  a: Sourced<number> | undefined,
  b: Sourced<number> | undefined,
): Sourced<number> | undefined {
  if (a === undefined || b === undefined) return a ?? b;
  return a.value < b.value ? a : b;
}

interface DiskPart extends DiskSpeed, Pick<Resources, 'smallFirstDisk'> {
  readonly part: Sourced<number>;
  readonly wholeBytes?: number;
  readonly shared?: string;
}

/** Returns an instance's part of the disks under its data directories. Stores on the same disk get equal parts. */
function diskOf(instance: Instance, host: PlannedHost, stores: readonly Instance[]): DiskPart | undefined {
  const [mine, ...more] = mountsOf(instance, host);
  if (mine === undefined) return undefined;
  const sharers = (disk: PlannedDisk) =>
    isStore(instance) ? stores.filter((store) => mountsOf(store, host).includes(disk)).length : 1;
  const sharing = sharers(mine);
  const first = divided(mine.sizeBytes, sharing);
  const all = more.reduce((sum, disk) => sum + Math.floor(disk.sizeBytes.value / sharers(disk)), first.value);
  return {
    // TiFlash needs a tenth of its data on the first of several disks.
    part: { ...first, value: Math.min(all, 10 * first.value) },
    ...((instance.role !== 'tiflash' || host.disks.length === 1) && { wholeBytes: mine.sizeBytes.value }),
    ...(all > 10 * first.value && {
      smallFirstDisk: { path: mine.path ?? '', sizeBytes: first.value, allBytes: all },
    }),
    ...dividedSpeed(mine, sharing),
    ...(sharing <= 1 ? {} : { shared: `${instance.host?.value ?? ''} ${mine.path ?? ''}` }),
  };
}

function divided(whole: Sourced<number>, sharing: number): Sourced<number> {
  return sharing <= 1 ? whole : { ...whole, value: Math.floor(whole.value / sharing) };
}

function dividedSpeed({ iops, bytesPerSecond }: DiskSpeed = {}, sharing = 1): DiskSpeed {
  return {
    ...(iops && { iops: divided(iops, sharing) }),
    ...(bytesPerSecond && { bytesPerSecond: divided(bytesPerSecond, sharing) }),
  };
}

/** Returns the disks under an instance's data. Only TiFlash can have several; its `storage` lists replace `data_dir`. */
function mountsOf({ node, role, storageDirs }: Instance, host: PlannedHost): PlannedDisk[] {
  const written = storageDirs ?? dataDirOf({ node }) ?? '';
  const directories = role === 'tiflash' ? written.split(',') : [written];
  return [...new Set(directories.flatMap((directory) => mountOf(directory.trim(), host.disks) ?? []))];
}

/** Returns the disk with the longest mount path that contains a directory, or else the first disk. */
export function mountOf<Disk extends Pick<PlannedDisk, 'path'>>(
  directory: string,
  disks: readonly Disk[],
): Disk | undefined {
  const under = disks.filter(({ path }) => path !== undefined && isUnder(directory, path));
  const longest = under.sort((a, b) => (b.path ?? '').length - (a.path ?? '').length)[0];
  return longest ?? disks[0];
}

export function isUnder(directory: string, mount: string): boolean {
  const root = mount.endsWith('/') ? mount : `${mount}/`;
  return directory === mount || directory.startsWith(root);
}
