/** Lays out the machines of a new cluster: their zones, their addresses and the components on each. */
import { newestLts } from '../../base/facts/versions';
import type { TiFlashMode } from '../../input/cluster/cluster';
import type { CatalogueMachine } from '../../input/formats/plan/plan';
import { pdHas } from '../../model/facts/pd-versions';
import type { NamedLayout } from './named-layouts';
import { defaultCopies, type StarterRequirements } from './wishes';

export interface StarterMachine {
  readonly address: string;
  readonly zone: string;
  /** Set only if the machines are in several regions. */
  readonly region?: string | undefined;
  /** Set only if the copies are spread over the racks of one zone. */
  readonly rack?: string | undefined;
  readonly pd: boolean;
  readonly tidb: boolean;
  readonly tikv: boolean;
  readonly tiflash?: TiFlashMode | undefined;
  readonly tiproxy?: boolean;
  readonly ticdc?: boolean;
  readonly monitoring: boolean;
}

export interface StarterLayout {
  /** The machines, ordered by zone. */
  readonly machines: readonly StarterMachine[];
  readonly zones: readonly string[];
  /**
   * True if the copies are spread over the zones. Each zone then has the same number of stores. False with fewer than
   * three zones: one zone would hold a majority of the copies, so zone labels would give a false sense of safety.
   */
  readonly hasZones: boolean;
  /** True if PD states its zone in the topology, because no plan file is written that could. */
  readonly labelsPd?: boolean;
  /** True if TiDB reads from the replica in its own zone. */
  readonly readsClose?: boolean;
  /** True if TiKV shares machines with TiDB. */
  readonly isShared: boolean;
  /** The number of machines with TiKV. */
  readonly stores: number;
  /** The number of copies of all data, if there are enough stores. */
  readonly copies: number;
  /** The level at which PD never puts two copies together. */
  readonly isolation: 'host' | 'rack' | 'zone' | 'region';
  readonly version: string;
  /** The zone in which placement rules keep the leaders. */
  readonly leaderZone?: string | undefined;
  /** The far one of two cities. */
  readonly farRegion?: string | undefined;
  /** The settings of all stores, from the table of layouts. */
  readonly tikvSettings?: NamedLayout['tikvSettings'];
  /** Set only if each TiKV machine runs several stores: the machine's hardware, and its number of stores. */
  readonly split?: (Omit<CatalogueMachine, 'name'> & { readonly stores: number }) | undefined;
  /** The most memory that a TiDB server may take on a machine that also runs PD. */
  readonly tidbMemoryBytes?: number | undefined;
  /** The memory of a machine that runs both TiKV and TiDB. Default: 64 GiB. */
  readonly sharedMemoryBytes?: number | undefined;
  /** The disk size of each TiFlash node. */
  readonly tiflashDiskBytes?: number | undefined;
}

/** TiDB's `graceful-wait-before-shutdown` behind TiProxy. Source: TiDB documentation, tiproxy-overview. */
export const gracefulSeconds = 15;

/** One in this many machines serves SQL, and the others hold data. */
const machinesPerTidb = 4;

/** Assigns a zone, an address and components to each machine. Requires at least one machine per zone. */
export function layOut({
  platform,
  machines,
  zones,
}: Pick<StarterRequirements, 'platform' | 'machines' | 'zones'>): StarterLayout {
  const zoneNames =
    zones.given ?? Array.from({ length: zones.count }, (_, zoneIndex) => exampleZone(platform, zoneIndex));
  const hasZones = zoneNames.length >= defaultCopies;
  const zoneSizes = zoneNames.map((_, zoneIndex) => evenShare(machines.count, zoneNames.length, zoneIndex));
  const smallestZoneSize = Math.min(...zoneSizes);
  const positions = zoneSizes.flatMap((size, zoneIndex) =>
    Array.from({ length: size }, (_, indexInZone) => ({ zone: zoneIndex, at: indexInZone })),
  );
  // PD and TiDB share machines with TiKV only if there are too few machines to keep them apart.
  const isShared = hasZones ? smallestZoneSize < 2 : machines.count < 2 * defaultCopies;
  // The number of machines without data: in each zone if the copies are spread over zones, else in the whole cluster.
  const tidbMachineCount = hasZones
    ? Math.max(1, Math.floor(smallestZoneSize / machinesPerTidb))
    : Math.max(defaultCopies, Math.floor(machines.count / machinesPerTidb));
  const hasOneCopy = machines.count < defaultCopies;
  const roles = positions.map(({ zone: zoneIndex, at: indexInZone }, index) => {
    const position = hasZones ? indexInZone : index;
    const isPdPosition = hasZones ? indexInZone === 0 : index < defaultCopies;
    // The extra machines of a larger zone hold no data, because the smaller zones would fill up first anyway.
    const isSurplus = hasZones && indexInZone >= smallestZoneSize;
    if (hasOneCopy) return { pd: index === 0, tidb: index === 0, tikv: index === machines.count - 1 };
    return {
      pd: isPdPosition && (!hasZones || zoneIndex < defaultCopies),
      tidb: isSurplus || (isShared ? isPdPosition : position < tidbMachineCount),
      tikv: !isSurplus && (isShared || position >= tidbMachineCount),
    };
  });
  // Monitoring prefers a machine that runs only TiDB.
  const tidbOnlyIndex = roles.findLastIndex(({ tidb, tikv, pd }) => tidb && !tikv && !pd);
  const monitoringIndex = tidbOnlyIndex >= 0 ? tidbOnlyIndex : roles.findLastIndex(({ tidb }) => tidb);
  return {
    machines: positions.map(({ zone: zoneIndex, at: indexInZone }, index) => ({
      address: machines.given?.[index] ?? exampleAddress(zoneIndex, indexInZone),
      zone: zoneNames[zoneIndex] ?? '',
      ...(roles[index] ?? { pd: false, tidb: false, tikv: false }),
      monitoring: index === monitoringIndex,
    })),
    zones: zoneNames,
    hasZones,
    isShared,
    stores: roles.filter(({ tikv }) => tikv).length,
    copies: defaultCopies,
    isolation: 'host',
    version: newestLts,
  };
}

/** Returns an example address for a machine of a zone. Both indexes start at 0. */
export function exampleAddress(zoneIndex: number, indexInZone: number): string {
  return `10.${Math.floor(indexInZone / 254)}.${zoneIndex + 1}.${(indexInZone % 254) + 1}`;
}

/** Returns true if the cluster gets rules for its leaders, and its version has placement rules off by default. */
export function mustEnableRules({ leaderZone, farRegion, version }: StarterLayout): boolean {
  return (leaderZone ?? farRegion) !== undefined && !pdHas('placementRules', version);
}

/** Returns an example name for the zone with this index. */
export function exampleZone(platform: StarterRequirements['platform'], index: number): string {
  return platform === 'tiup' ? `z${index + 1}` : `zone-${'abcdefghi'.charAt(index)}`;
}

/**
 * Divides `total` into `parts` as evenly as possible, and returns the part at `index`. Larger parts come first: 7 in 3
 * parts is 3, 2, 2.
 */
export function evenShare(total: number, parts: number, index: number): number {
  return Math.floor(total / parts) + (index < total % parts ? 1 : 0);
}
