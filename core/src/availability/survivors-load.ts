/** The load on the nodes that a failure leaves. */
import { carriedBy, fillOf } from '../description/carried';
import type { DescribedStore } from '../description/stores';
import type { Healing, Overload } from '../report/results';
import type { Members } from './levels';
import type { SurvivalModel } from './model';

/** Every resource with a known load, however little. */
export function loadWithout({ cluster, where, down }: SurvivalModel, failed: readonly Members[]): Overload[] {
  if (cluster.load.length === 0) return [];
  const stores = new Set([...down, ...failed.flatMap((domain) => domain.stores)]);
  const tidb = new Set(failed.flatMap((domain) => domain.tidb));
  const serving = [
    ...where.stores.filter((_, at) => !stores.has(at)),
    ...where.tidb.filter((_, at) => !tidb.has(at)),
  ];
  return cluster.load.flatMap((load) => {
    const at = carriedBy(load, serving);
    return at === undefined ? [] : [{ scope: load.scope, resource: load.resource, at }];
  });
}

const rebuilt: readonly Healing['outcome'][] = ['full', 'isolation-lowered', 'same-machine'];

/** TiKV's disks once PD is done. `played`: bytes by the store's id, where PD ran out of room on the way. */
export function diskSpaceWithout(
  { cluster }: SurvivalModel,
  failed: ReadonlySet<number>,
  { outcome }: Healing,
  played: ReadonlyMap<number, number> | undefined,
): Overload[] {
  if (cluster.data.isAssumed) return [];
  const stores = cluster.stores.filter(({ node }) => node.role === 'tikv');
  const left = stores.filter((_, at) => !failed.has(at));
  const own = ({ store }: DescribedStore) => played?.get(store.id) ?? store.usedBytes;
  const held = fillOf(left, own);
  if (held === undefined) return [];
  // A store whose copies were rebuilt long ago still shows its last size.
  const moved = rebuilt.includes(outcome)
    ? stores.filter(({ store }, at) => failed.has(at) && store.regionCount > 0)
    : [];
  const more = moved.reduce((sum, one) => sum + own(one), 0) / left.length;
  const wanted = fillOf(left, (one) => own(one) + more) ?? held;
  // Copies without room stay missing: a repair never fills a disk.
  const at = Math.max(held, Math.min(wanted, cluster.view.config.schedule.lowSpaceRatio));
  return [{ scope: 'tikv', resource: 'disk-space', at: Math.min(1, at) }];
}
