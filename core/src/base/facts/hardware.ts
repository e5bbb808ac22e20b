/**
 * Lists the hardware that TiDB's documentation recommends. It is the fallback if neither the plan nor the topology
 * states the hardware. Sizes are decimal, as in the documentation.
 */
import { type Template, tr } from '../messages/message';

/** The components that run the queries and hold the data. */
export const databaseRoles = ['tidb', 'tikv', 'pd', 'tiflash'] as const;

/** The supporting components. The database also works without them. */
export const companionRoles = ['tiproxy', 'ticdc', 'monitoring'] as const;

export type CompanionRole = (typeof companionRoles)[number];

/** The components that sizing counts. */
export type SizedRole = (typeof databaseRoles)[number] | CompanionRole;

export const sizedRoles: readonly SizedRole[] = [...databaseRoles, ...companionRoles];

export function isCompanion(role: string): role is CompanionRole {
  return companionRoles.some((one) => one === role);
}

/** The hardware of one node. */
export interface NodeShape {
  readonly cpuCores: number;
  readonly memoryBytes: number;
  /**
   * The size of the data disk. It is 0 for a component that stores no data. For TiKV, sizing computes the size from
   * the amount of data.
   */
  readonly diskBytes: number;
}

const gb = 1e9;

/**
 * The companions' hardware for production. Source: TiDB documentation (v8.5), hardware-and-software-requirements. The
 * disk size for monitoring is from tiproxy-deployment-topology.
 */
const companionShapes: Readonly<Record<CompanionRole, NodeShape>> = {
  tiproxy: { cpuCores: 8, memoryBytes: 16 * gb, diskBytes: 0 },
  ticdc: { cpuCores: 16, memoryBytes: 64 * gb, diskBytes: 500 * gb },
  monitoring: { cpuCores: 8, memoryBytes: 16 * gb, diskBytes: 500 * gb },
};

/**
 * The hardware of the worked example in TiDB's capacity-planning text. That text gives a range for TiFlash, of which
 * this is the low end.
 */
const textbook: Readonly<Record<SizedRole, NodeShape>> = {
  tidb: { cpuCores: 16, memoryBytes: 32 * gb, diskBytes: 0 },
  tikv: { cpuCores: 16, memoryBytes: 64 * gb, diskBytes: 1500 * gb },
  pd: { cpuCores: 4, memoryBytes: 16 * gb, diskBytes: 100 * gb },
  tiflash: { cpuCores: 16, memoryBytes: 64 * gb, diskBytes: 1000 * gb },
  ...companionShapes,
};

/**
 * The hardware for physical machines in production. Source: TiDB documentation, hardware-and-software-requirements
 * (v8.5).
 */
const physical: Readonly<Record<SizedRole, NodeShape>> = {
  tidb: { cpuCores: 16, memoryBytes: 48 * gb, diskBytes: 0 },
  tikv: { cpuCores: 16, memoryBytes: 64 * gb, diskBytes: 1500 * gb },
  pd: { cpuCores: 8, memoryBytes: 16 * gb, diskBytes: 100 * gb },
  tiflash: { cpuCores: 48, memoryBytes: 128 * gb, diskBytes: 2000 * gb },
  ...companionShapes,
};

/** The hardware for development and tests. Source: TiDB documentation, hardware-and-software-requirements (v8.5). */
export const testShapes: Readonly<Record<SizedRole, Omit<NodeShape, 'diskBytes'>>> = {
  tidb: { cpuCores: 8, memoryBytes: 16 * gb },
  tikv: { cpuCores: 8, memoryBytes: 32 * gb },
  pd: { cpuCores: 4, memoryBytes: 8 * gb },
  tiflash: { cpuCores: 32, memoryBytes: 64 * gb },
  tiproxy: { cpuCores: 4, memoryBytes: 8 * gb },
  ticdc: { cpuCores: 8, memoryBytes: 16 * gb },
  // That page does not list monitoring. Source: book.tidb.io, hardware-selection.
  monitoring: { cpuCores: 2, memoryBytes: 4 * gb },
};

/** The speed of a disk, in bytes per second and operations per second. */
export interface DiskSpeed {
  readonly bandwidth: number;
  readonly iops: number;
}

/**
 * The speed of a typical SSD. The bandwidth is what "Deploy TiDB on AWS EKS" advises for TiKV, and is about that of a
 * SATA SSD. The IOPS are those of a large AWS gp3 volume.
 */
export const ordinarySsd: DiskSpeed = { bandwidth: 400 * 1024 ** 2, iops: 16_000 };

/** The speed of an AWS gp3 volume for which no extra IOPS or bandwidth is bought. */
export const slowestSsd: DiskSpeed = { bandwidth: 125 * 1024 ** 2, iops: 3000 };

/** The largest recommended size of a store. The documentation says 4 TB; a disk of 4 TiB is accepted too. */
export const advisedStoreBytes = 4 * 1024 ** 4;

/** The smallest recommended disk for PD. It must hold PD's data, write-ahead log and log files. */
export const advisedPdBytes = 20 * gb;

/** The two sets of recommended hardware. */
export const advisedShapes = { textbook, physical } as const;

/**
 * Returns the recommended hardware of a role. `isOnS3` says that TiFlash has Write and Compute Nodes, which are smaller.
 * Source: TiDB documentation, hardware-and-software-requirements.
 */
export function advisedShapeOf(
  role: SizedRole,
  isOnS3: boolean,
  profile: keyof typeof advisedShapes = 'physical',
): NodeShape {
  const shape = advisedShapes[profile][role];
  return isOnS3 && shape === physical.tiflash ? { ...shape, cpuCores: 32, memoryBytes: 64 * gb } : shape;
}

/** The name of the source of each set, for reports. */
export const shapeSource: Readonly<Record<keyof typeof advisedShapes, Template>> = {
  textbook: tr('TiDB capacity-planning text'),
  physical: tr('TiDB documentation: hardware-and-software-requirements'),
};

/** Returns true if a measured capacity can be that of a disk of the written size. A file system takes up to a tenth. */
export function isFileSystemOf(measuredBytes: number, writtenBytes: number): boolean {
  return Math.abs(measuredBytes / writtenBytes - 1) <= 0.1;
}
