/**
 * Applies a plan's hardware and locations to the instances of a cluster. A `Sourced` value carries the place where a
 * file states it.
 */

import { groupBy } from '../../base/collections/maps';
import { present } from '../../base/collections/present';
import { sum } from '../../base/collections/sum';
import type { MachineType } from '../../base/facts/clouds/machine-type';
import { withInstances } from './as-running';
import type { Cluster, Instance, Label, Resources, StatedDiskSpeed } from './cluster';
import { isStore } from './cluster';
import { dataDirOf } from './data-dir';
import { fromFile, type Sourced } from './source';
import type { SurviveObjective } from './survive-objective';

/** The hardware, locations and objectives that a plan states, converted to the model's types, in bytes and cores. */
export interface PlannedHardware {
  readonly version?: Sourced<string>;
  readonly hosts: ReadonlyMap<string, PlannedHost>;
  /** The hardware by role. It is the fallback for values that `hosts` lacks. */
  readonly byRole?: ReadonlyMap<string, PlannedHost>;
  /** The fallback for values that `hosts` and `byRole` both lack. */
  readonly otherHosts?: PlannedHost;
  readonly survive?: SurviveObjective;
}

export interface PlannedHost {
  readonly labels: readonly Label[];
  readonly machineType?: Sourced<MachineType>;
  readonly unknownType?: string;
  readonly cpuCores?: Sourced<number>;
  readonly memoryBytes?: Sourced<number>;
  readonly numaNodes?: Sourced<number>;
  readonly disks: readonly PlannedDisk[];
  /** A disk speed stated without a size. It applies to the disks and volumes that have no speed of their own. */
  readonly diskSpeed?: StatedDiskSpeed;
}

export interface PlannedDisk extends StatedDiskSpeed {
  /** The mount point. Undefined if the plan states only a size. */
  readonly path?: string;
  readonly sizeBytes: Sourced<number>;
}

/**
 * Returns the cluster with the plan's hardware, and with the plan's locations of PD, TiDB and TiProxy. A plan adds no
 * labels to a store, because PD learns them only from the store. A shared disk is divided among its stores.
 */
export function withPlan(cluster: Cluster, plan: PlannedHardware): Cluster {
  const storesByHost = groupBy(
    cluster.instances.filter((one) => isStore(one) && one.host),
    ({ host }) => host?.value,
  );
  const instances = cluster.instances.map((instance) => {
    const host = hardwareFor(instance, plan);
    if (host === undefined) return instance;
    const sameMachine = storesByHost.get(instance.host?.value ?? '') ?? [instance];
    return {
      ...instance,
      labels: isStore(instance) ? instance.labels : labelsWith(instance, host),
      resources: resourcesOf(instance, host, sameMachine),
    };
  });
  const { version, survive } = plan;
  // A version from a flag or from the settings takes priority over the plan's.
  const keepsClusterVersion = cluster.version.origin === 'setting' || version === undefined;
  return {
    ...withInstances(cluster, instances),
    version: keepsClusterVersion ? cluster.version : version,
    ...(survive === undefined ? {} : { survive }),
  };
}

/**
 * Returns an instance's hardware. Each value is looked up in the plan's section for the machine, then for the role,
 * then in the default section.
 */
function hardwareFor(instance: Instance, plan: PlannedHardware): PlannedHost | undefined {
  const machineSection = plan.hosts.get(instance.host?.value ?? instance.id);
  const sections = [machineSection, plan.byRole?.get(instance.role), plan.otherHosts].filter(
    (host) => host !== undefined,
  );
  if (sections.length === 0) return undefined;
  const firstStated = (key: 'cpuCores' | 'memoryBytes' | 'numaNodes') =>
    sections.find((host) => host[key])?.[key];
  const machineType = typeOf(sections);
  // `present` drops the undefined fields.
  return present<PlannedHost>({
    machineType,
    unknownType: sections.find((host) => host.machineType ?? host.unknownType)?.unknownType,
    labels: machineSection?.labels ?? [],
    cpuCores: firstStated('cpuCores'),
    memoryBytes: firstStated('memoryBytes'),
    numaNodes: firstStated('numaNodes'),
    ...disksOf(
      sections.map((host) => (host.machineType === machineType ? withLocalDisk(host, instance) : host)),
    ),
  });
}

/** Returns the first type of the sections, unless one before it describes another machine. */
function typeOf(sections: readonly PlannedHost[]): Sourced<MachineType> | undefined {
  const index = sections.findIndex(({ machineType, unknownType }) => machineType ?? unknownType);
  const type = sections[index]?.machineType;
  const isOther = ({ cpuCores, memoryBytes }: PlannedHost) =>
    type && isOtherMachine(type.value, cpuCores, memoryBytes);
  return sections.slice(0, index).some(isOther) ? undefined : type;
}

/** Returns true if both the cores and the memory of a machine are stated, and do not fit into a type. */
export function isOtherMachine(
  type: MachineType,
  cores: Sourced<number> | undefined,
  memoryBytes: Sourced<number> | undefined,
): boolean {
  return Boolean(cores && memoryBytes && (cores.value > type.cores || memoryBytes.value > type.memoryBytes));
}

/** Gives a section without disks the local disks of its type, as one. A Pod keeps the volume of its manifest. */
function withLocalDisk(host: PlannedHost, { host: address, resources }: Instance): PlannedHost {
  const value = host.machineType?.value.localDiskBytes;
  const hasVolume =
    address === undefined && resources.diskBytes !== undefined && resources.diskBytes.origin !== 'plan';
  if (value === undefined || host.disks.length > 0 || hasVolume) return host;
  return { ...host, disks: [{ sizeBytes: { value, origin: 'plan' } }] };
}

/** Returns a store's part of the speeds that the plan states for its disk, whatever its machine allows. */
export function statedSpeedOf({ volume, diskIops, diskBytesPerSecond }: Resources): StatedDiskSpeed {
  return volume?.stated ?? present<StatedDiskSpeed>({ iops: diskIops, bytesPerSecond: diskBytesPerSecond });
}

/** Returns true if a faster volume would not make a store faster. */
export function isAtVolumeLimit({ volume }: Resources, key: keyof StatedDiskSpeed): boolean {
  const limit = volume?.limit[key];
  return limit !== undefined && limit.value <= (volume?.stated[key]?.value ?? Infinity);
}

/** Returns true if a store is taken to be as fast as its machine allows, because the plan states no speed. */
export function isSpeedAssumed({ volume }: Resources, key: keyof StatedDiskSpeed): boolean {
  return volume?.limit[key] !== undefined && volume.stated[key] === undefined;
}

/** Returns the disks of the first section that has any. Each speed comes from the first section that states it. */
function disksOf(sections: readonly PlannedHost[]): Pick<PlannedHost, 'disks' | 'diskSpeed'> {
  const sectionWithDisks = sections.find(({ disks }) => disks.length > 0);
  const disks = sectionWithDisks?.disks ?? [];
  if (sections.every(({ diskSpeed }) => diskSpeed === undefined)) return { disks };
  const speedOf = (disk?: PlannedDisk) => {
    const speeds = sections.flatMap((host) => [host === sectionWithDisks ? disk : undefined, host.diskSpeed]);
    const firstStated = (key: keyof StatedDiskSpeed) => speeds.find((one) => one?.[key])?.[key];
    return present<StatedDiskSpeed>({
      iops: firstStated('iops'),
      bytesPerSecond: firstStated('bytesPerSecond'),
    });
  };
  return { disks: disks.map((disk) => ({ ...disk, ...speedOf(disk) })), diskSpeed: speedOf() };
}

/**
 * Returns a server's labels with those of its machine. The first label of a key says where the server is. A label that
 * all servers share cannot say that as well as the plan's entry for one machine does.
 */
function labelsWith({ labels }: Instance, host: PlannedHost): readonly Label[] {
  const ownLike = ({ key }: Label) => labels.find((own) => own.key.toLowerCase() === key.toLowerCase());
  const outranksOwn = (planned: Label) => {
    const own = ownLike(planned);
    return own?.where === 'server-configs' && own.value.toLowerCase() !== planned.value.toLowerCase();
  };
  return [
    ...host.labels.filter(outranksOwn),
    ...labels,
    ...host.labels.filter((planned) => !ownLike(planned)),
  ];
}

/**
 * Returns an instance's resources. Each is the smaller of two values: the machine's hardware in the plan, and the
 * process's limit in the topology or manifest (`resource_control`, a Pod's limits or a store's capacity).
 */
function resourcesOf(instance: Instance, host: PlannedHost, stores: readonly Instance[]): Resources {
  const { cpuCores, memoryBytes, numaNodes } = host;
  const disk = diskOf(instance, host, stores);
  // If the plan lists no disk, the stores of a machine are assumed to share one disk.
  const speed = disk ?? dividedSpeed(host.diskSpeed, isStore(instance) ? stores.length : 1);
  const limits = instance.resources;
  const diskBytes = smaller(smaller(limits.diskBytes, disk?.cappedBytes), disk?.usableBytes);
  return present<Resources>({
    machineType: host.machineType,
    unknownType: host.unknownType,
    cpuCores: smaller(limits.cpuCores, cpuCores),
    memoryBytes: smaller(limits.memoryBytes, memoryBytes),
    throttles: limits.throttles,
    dirCapacities: limits.dirCapacities,
    requestedCores: limits.requestedCores,
    requestedMemoryBytes: limits.requestedMemoryBytes,
    machineCores: cpuCores,
    machineMemoryBytes: memoryBytes,
    machineDiskBytes: disk?.wholeBytes,
    diskBytes,
    // A small first disk can cap TiFlash's usable space (see `diskOf`). That is irrelevant if the process's own limit
    // is even lower.
    smallFirstDisk: diskBytes === disk?.usableBytes ? disk?.smallFirstDisk : undefined,
    diskIops: speed.iops,
    diskBytesPerSecond: speed.bytesPerSecond,
    sharedDisk: disk?.sharedDiskId,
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

/**
 * An instance's share of its disks. `wholeBytes` is the size of the undivided disk. `sharedDiskId` is set only if several
 * stores use the disk.
 */
interface DiskPart extends StatedDiskSpeed, Pick<Resources, 'smallFirstDisk'> {
  readonly usableBytes: Sourced<number>;
  /** What the capacities of TiFlash's directories leave of its disks. */
  readonly cappedBytes?: Sourced<number>;
  readonly wholeBytes?: number;
  readonly sharedDiskId?: string;
}

/** Returns an instance's share of the disks that hold its data. Stores on the same disk get equal shares. */
function diskOf(instance: Instance, host: PlannedHost, stores: readonly Instance[]): DiskPart | undefined {
  const [firstDisk, ...furtherDisks] = mountsOf(instance, host);
  if (firstDisk === undefined) return undefined;
  const storeCountOn = (disk: PlannedDisk) =>
    isStore(instance) ? stores.filter((store) => mountsOf(store, host).includes(disk)).length : 1;
  const storeCount = storeCountOn(firstDisk);
  const firstPart = divided(firstDisk.sizeBytes, storeCount);
  const partOf = (disk: PlannedDisk) => divided(disk.sizeBytes, storeCountOn(disk)).value;
  const totalBytes = firstPart.value + sum(furtherDisks.map((disk) => Math.floor(partOf(disk))));
  const capacities = instance.resources.dirCapacities;
  const cappedPartOf = (disk: PlannedDisk) => {
    const onDisk = [...(capacities?.byDir ?? [])].filter(([dir]) => mountOf(dir, host.disks) === disk);
    return Math.min(partOf(disk), sum(onDisk.map(([, bytes]) => bytes)) || Number.POSITIVE_INFINITY);
  };
  return {
    ...(capacities && {
      cappedBytes: fromFile(sum([firstDisk, ...furtherDisks].map(cappedPartOf)), capacities.at),
    }),
    // TiFlash keeps a tenth of its data on the first of several disks, so it can use at most ten times that disk.
    usableBytes: { ...firstPart, value: Math.min(totalBytes, 10 * firstPart.value) },
    ...((instance.role !== 'tiflash' || host.disks.length === 1) && {
      wholeBytes: firstDisk.sizeBytes.value,
    }),
    ...(totalBytes > 10 * firstPart.value && {
      smallFirstDisk: { path: firstDisk.path ?? '', sizeBytes: firstPart.value, allBytes: totalBytes },
    }),
    ...dividedSpeed(firstDisk, storeCount),
    ...(storeCount <= 1 ? {} : { sharedDiskId: `${instance.host?.value ?? ''} ${firstDisk.path ?? ''}` }),
  };
}

function divided(whole: Sourced<number>, storeCount: number): Sourced<number> {
  return storeCount <= 1 ? whole : { ...whole, value: Math.floor(whole.value / storeCount) };
}

function dividedSpeed({ iops, bytesPerSecond }: StatedDiskSpeed = {}, storeCount = 1): StatedDiskSpeed {
  return {
    ...(iops && { iops: divided(iops, storeCount) }),
    ...(bytesPerSecond && { bytesPerSecond: divided(bytesPerSecond, storeCount) }),
  };
}

/** Returns the disks that hold an instance's data. Only TiFlash can have several; its `storageDirs` replace `data_dir`. */
function mountsOf(instance: Instance, host: PlannedHost): PlannedDisk[] {
  const { role, storageDirs } = instance;
  const written = storageDirs ?? dataDirOf(instance) ?? '';
  const directories = role === 'tiflash' ? written.split(',') : [written];
  return [...new Set(directories.flatMap((directory) => mountOf(directory.trim(), host.disks) ?? []))];
}

/**
 * Returns the disk that a directory is on: the one with the longest matching mount path. Falls back to the first disk.
 */
export function mountOf<Disk extends Pick<PlannedDisk, 'path'>>(
  directory: string,
  disks: readonly Disk[],
): Disk | undefined {
  const containing = disks.filter(({ path }) => path !== undefined && isUnder(directory, path));
  const longest = containing.sort((a, b) => (b.path ?? '').length - (a.path ?? '').length)[0];
  return longest ?? disks[0];
}

export function isUnder(directory: string, mount: string): boolean {
  const root = mount.endsWith('/') ? mount : `${mount}/`;
  return directory === mount || directory.startsWith(root);
}
