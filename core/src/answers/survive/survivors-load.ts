/** The load on the nodes that a failure leaves. */

import { carriedBy, fillOf } from '../../model/description/carried';
import { copyBytesOn, tiflashCopiesOf } from '../../model/description/data';
import type { Description } from '../../model/description/describe';
import type { Members } from '../../model/description/levels';
import type { Node } from '../../model/description/nodes';
import type { DescribedStore } from '../../model/description/stores';
import type { Healing, Overload } from '../../model/results/results';
import { sum } from '../../model/sizing/intervals';
import type { SurvivalModel } from './model';

/** Every resource with a known load, however little. */
export function loadWithout({ cluster, where, down }: SurvivalModel, failed: readonly Members[]): Overload[] {
  const lost = new Set(failed.flatMap((domain) => domain.tiflash));
  const tiflash = where.tiflash.filter((_, at) => !lost.has(at));
  const columns = tiflashSpace(cluster, tiflash);
  if (cluster.load.length === 0) return columns;
  const stores = new Set([...down, ...failed.flatMap((domain) => domain.stores)]);
  const tidb = new Set(failed.flatMap((domain) => domain.tidb));
  const serving = [
    ...where.stores.filter((_, at) => !stores.has(at)),
    ...where.tidb.filter((_, at) => !tidb.has(at)),
    ...tiflash,
  ];
  const work = cluster.load.flatMap((load) => {
    const at = carriedBy(load, serving);
    return at === undefined ? [] : [{ scope: load.scope, resource: load.resource, at }];
  });
  return [...work, ...columns];
}

/** TiFlash's disks once its copies are made again. No node holds two copies of a Region. */
function tiflashSpace(cluster: Description, serving: readonly Node[]): Overload[] {
  if (serving.length === 0 || cluster.data.isAssumed) return [];
  const stores = cluster.stores.filter(({ node }) => node.role === 'tiflash');
  const left = stores.filter(({ node }) => serving.includes(node));
  const { data, classes, dumps } = cluster;
  const copies = tiflashCopiesOf(classes, stores.length);
  const planned = (data.regions * copies * copyBytesOn(data, 'tiflash')) / stores.length;
  const usedBytes = ({ store }: DescribedStore) => (dumps.includes('store') ? store.usedBytes : planned);
  const held = fillOf(left, usedBytes);
  if (held === undefined) return [];
  const bytes = (sum(stores.map(usedBytes)) * tiflashCopiesOf(classes, left.length)) / (copies || 1);
  return [filledTo(cluster, 'tiflash', held, fillOf(left, () => bytes / left.length) ?? held)];
}

/** Copies without room stay missing: a repair never fills a disk. */
function filledTo({ view }: Description, scope: 'tikv' | 'tiflash', held: number, wanted: number): Overload {
  const at = Math.max(held, Math.min(wanted, view.config.schedule.lowSpaceRatio));
  return { scope, resource: 'disk-space', at: Math.min(1, at) };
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
  const more = sum(moved.map(own)) / left.length;
  const wanted = fillOf(left, (one) => own(one) + more) ?? held;
  return [filledTo(cluster, 'tikv', held, wanted)];
}
