/** Lays out the machines of a new cluster: their zones, their addresses and the components on each. */
import { newestLts } from '../../base/facts/versions';
import type { TiFlashMode } from '../../input/cluster/cluster';
import type { CatalogueMachine } from '../../input/formats/plan/plan';
import { replicas, type Wishes } from './wishes';

export interface Machine {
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

export interface Layout {
  /** The machines, ordered by zone. */
  readonly machines: readonly Machine[];
  readonly zones: readonly string[];
  /**
   * True if the copies are spread over the zones, which all have the same number of stores. With fewer than three
   * zones, one zone always holds a majority of the copies, so zone labels would promise a safety that does not exist.
   */
  readonly hasZones: boolean;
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
  /** The TiKV machine and its number of stores. Set only if each such machine runs several stores. */
  readonly split?: (Omit<CatalogueMachine, 'name'> & { readonly stores: number }) | undefined;
  /** The memory limit of a TiDB server on a machine that also runs PD. */
  readonly tidbMemoryBytes?: number | undefined;
  /** The disk size of each TiFlash node. */
  readonly tiflashDiskBytes?: number | undefined;
}

/** TiDB's `graceful-wait-before-shutdown` behind TiProxy. Source: TiDB documentation, tiproxy-overview. */
export const gracefulSeconds = 15;

/** One in this many machines serves SQL, and the others hold data. */
const machinesPerTidb = 4;

/** Lays out one or more machines. There must not be more zones than machines. */
export function layOut({
  platform,
  machines,
  zones,
}: Pick<Wishes, 'platform' | 'machines' | 'zones'>): Layout {
  const names = zones.given ?? Array.from({ length: zones.count }, (_, at) => exampleZone(platform, at));
  const hasZones = names.length >= replicas;
  const sizes = names.map((_, at) => share(machines.count, names.length, at));
  const least = Math.min(...sizes);
  const places = sizes.flatMap((size, zone) => Array.from({ length: size }, (_, at) => ({ zone, at })));
  // PD and TiDB run on machines without data, as long as enough machines remain for the copies.
  const isShared = hasZones ? least < 2 : machines.count < 2 * replicas;
  const apart = hasZones
    ? Math.max(1, Math.floor(least / machinesPerTidb))
    : Math.max(replicas, Math.floor(machines.count / machinesPerTidb));
  const isTrial = machines.count < replicas;
  const roles = places.map(({ zone, at }, index) => {
    const position = hasZones ? at : index;
    const isFirst = hasZones ? at === 0 : index < replicas;
    // The extra machines of a larger zone hold no data, because the smaller zones would fill up first anyway.
    const isSurplus = hasZones && at >= least;
    if (isTrial) return { pd: index === 0, tidb: index === 0, tikv: index === machines.count - 1 };
    return {
      pd: isFirst && (!hasZones || zone < replicas),
      tidb: isSurplus || (isShared ? isFirst : position < apart),
      tikv: !isSurplus && (isShared || position >= apart),
    };
  });
  const watcher = roles.findLastIndex(({ tidb, tikv, pd }) => tidb && !tikv && !pd);
  const monitoring = watcher >= 0 ? watcher : roles.findLastIndex(({ tidb }) => tidb);
  return {
    machines: places.map(({ zone, at }, index) => ({
      address: machines.given?.[index] ?? exampleAddress(zone, at),
      zone: names[zone] ?? '',
      ...(roles[index] ?? { pd: false, tidb: false, tikv: false }),
      monitoring: index === monitoring,
    })),
    zones: names,
    hasZones,
    isShared,
    stores: roles.filter(({ tikv }) => tikv).length,
    copies: replicas,
    isolation: 'host',
    version: newestLts,
  };
}

/** Returns an example address for machine `at` of a zone. Both indexes start at 0. */
export function exampleAddress(zone: number, at: number): string {
  return `10.${Math.floor(at / 254)}.${zone + 1}.${(at % 254) + 1}`;
}

/** Returns an example name for the zone with index `at`. */
export function exampleZone(platform: Wishes['platform'], at: number): string {
  return platform === 'tiup' ? `z${at + 1}` : `zone-${'abcdefghi'.charAt(at)}`;
}

/** Returns the size of part `at` if `total` is divided into `parts` as evenly as possible, with the larger parts first. */
export function share(total: number, parts: number, at: number): number {
  return Math.floor(total / parts) + (at < total % parts ? 1 : 0);
}
