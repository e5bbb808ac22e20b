/** The load on the nodes that a failure leaves. */

import { sum } from '../../base/collections/sum';
import {
  byScope,
  isHardLimit,
  overfullDisks,
  servingLoad,
  usualLoad,
} from '../../model/capacity/serving-load';
import type { Usage } from '../../model/capacity/usage';
import type { Description } from '../../model/description/describe';
import type { Members } from '../../model/description/failures/levels';
import { kinds } from '../../model/description/failures/levels';
import { fillOf } from '../../model/description/fill';
import { storeDisks } from '../../model/description/store-disks';
import type { DescribedStore } from '../../model/description/stores';
import type { Overload } from '../../model/results/overload';
import type { Healing } from '../../model/results/results';
import type { SurvivalModel } from './model';

/** Every resource with a known load, however little. TiKV's disks are left to `diskSpaceWithout`, unless they are too small anyway. */
export function loadWithout({ cluster, where, down }: SurvivalModel, failed: readonly Members[]): Overload[] {
  const isJudged = (usage: Usage) => isHardLimit(usage) || usage.component === 'tiflash';
  const overfull = overfullDisks(cluster).flatMap(byScope);
  if (!usualLoad(cluster).some(isJudged)) return overfull;
  const lost = new Set([
    ...[...down].map((at) => where.stores[at]),
    ...kinds.flatMap((kind) => failed.flatMap((domain) => domain[kind].map((at) => where[kind][at]))),
  ]);
  const after = servingLoad(
    cluster,
    cluster.nodes.filter((node) => !lost.has(node)),
  );
  const isColumns = (usage: Usage) => isJudged(usage) && !isHardLimit(usage);
  const [held, wanted] = [usualLoad(cluster).find(isColumns), after.find(isColumns)];
  const columns =
    held && wanted && held.use <= 1 ? [filledTo(cluster, 'tiflash', held.mean, wanted.mean)] : [];
  return [...overfull, ...after.filter(isHardLimit).flatMap(byScope), ...columns];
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
  if (cluster.data.isAssumed || overfullDisks(cluster).some(({ component }) => component === 'tikv'))
    return [];
  const stores = cluster.stores.filter(({ node }) => node.role === 'tikv');
  const left = stores.filter((_, at) => !failed.has(at));
  const own = ({ store }: DescribedStore) => played?.get(store.id) ?? store.usedBytes;
  const taken = (one: DescribedStore) => own(one) + (storeDisks(cluster).get(one.node.id)?.otherBytes ?? 0);
  const held = fillOf(left, taken);
  if (held === undefined) return [];
  // A store whose copies were rebuilt long ago still shows its last size.
  const moved = rebuilt.includes(outcome)
    ? stores.filter(({ store }, at) => failed.has(at) && store.regionCount > 0)
    : [];
  const more = sum(moved.map(own)) / left.length;
  const wanted = fillOf(left, (one) => taken(one) + more) ?? held;
  return [filledTo(cluster, 'tikv', held, wanted)];
}
