/** Which machine of a new cluster runs what. */
import { newestLts } from '../../base/facts/versions';
import type { TiFlashMode } from '../../input/cluster/cluster';
import type { CatalogueMachine } from '../../input/formats/plan/plan';
import { replicas, type Wishes } from './wishes';

export interface Machine {
  readonly address: string;
  readonly zone: string;
  /** Given only where the machines stand in several. */
  readonly region?: string | undefined;
  /** Given only where the copies are spread over the racks of one zone. */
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
  /** Zone by zone. */
  readonly machines: readonly Machine[];
  readonly zones: readonly string[];
  /**
   * The copies are spread over the zones, each of which has as many stores. With fewer than three zones one of them always
   * holds a majority of the copies, and labels for zones would promise what is not there.
   */
  readonly hasZones: boolean;
  /** TiDB reads from the replica in its own zone. */
  readonly readsClose?: boolean;
  /** TiKV shares machines with TiDB. */
  readonly isShared: boolean;
  /** Machines with TiKV. */
  readonly stores: number;
  /** Of all data, where there are enough stores. */
  readonly copies: number;
  /** The level at which PD never puts two copies together. */
  readonly isolation: 'host' | 'rack' | 'zone' | 'region';
  readonly version: string;
  /** Given where each machine of TiKV runs several stores. */
  readonly split?: (Omit<CatalogueMachine, 'name'> & { readonly stores: number }) | undefined;
  /** What a TiDB server may take of a machine that also runs PD. */
  readonly tidbMemoryBytes?: number | undefined;
  /** Of each TiFlash node. */
  readonly tiflashDiskBytes?: number | undefined;
}

/** Source: TiDB documentation, tiproxy-overview. */
export const gracefulSeconds = 15;

/** One machine in so many serves SQL, the others hold data. */
const machinesPerTidb = 4;

/** Lays out any number of machines from 1, over at most as many zones. */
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
  // Machines without data: they run PD and TiDB, as long as enough are left for the copies.
  const isShared = hasZones ? least < 2 : machines.count < 2 * replicas;
  const apart = hasZones
    ? Math.max(1, Math.floor(least / machinesPerTidb))
    : Math.max(replicas, Math.floor(machines.count / machinesPerTidb));
  const isTrial = machines.count < replicas;
  const roles = places.map(({ zone, at }, index) => {
    const position = hasZones ? at : index;
    const isFirst = hasZones ? at === 0 : index < replicas;
    // What a zone has more than the others holds no data: they would fill up first.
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

/** Of the machine `at` in a zone, both from 0. */
export function exampleAddress(zone: number, at: number): string {
  return `10.${Math.floor(at / 254)}.${zone + 1}.${(at % 254) + 1}`;
}

/** The name of a zone, from 0. */
export function exampleZone(platform: Wishes['platform'], at: number): string {
  return platform === 'tiup' ? `z${at + 1}` : `zone-${'abcdefghi'.charAt(at)}`;
}

/** Of `total` in `parts`, as even as can be, the larger ones first. */
export function share(total: number, parts: number, at: number): number {
  return Math.floor(total / parts) + (at < total % parts ? 1 : 0);
}
