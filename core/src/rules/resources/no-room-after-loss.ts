import { printNumber, printShare } from '../../base/units/print';
import { describeCluster } from '../../model/description/describe';
import { SureRoom } from '../../simulator/pd/sure-room';
import type { Rule } from '../rule';
import { planned, storageSources, storesIn } from './example';
import { shortageOf } from './shortage';
import { dataRelated, fits, sizedOf } from './sized';

export const noRoomAfterLoss: Rule = {
  code: 'resources/no-room-after-loss',
  severity: 'warning',
  title: {
    en: 'The others have no room for what one machine holds',
    'zh-cn': '一台机器故障后，其余机器没有空间重建副本',
  },
  why: {
    en: 'After `max-store-down-time` PD rebuilds the copies of a lost machine on the remaining stores, as \
long as they stay below `low-space-ratio`. If that is not enough, some Regions are missing a copy until you \
add disks, and the remaining disks are as full as PD allows.\n\nPD’s own checkers are simulated for it, as in \
`regionwise survive`, with up to 200 TiKV. It is information where the amount on the disks follows from an \
assumed compression, and a better one would leave room.',
    'zh-cn':
      '机器宕机超过 `max-store-down-time` 后，PD 会在剩余 store 上重建其副本，但不会使其超过 `low-space-ratio`。空间不够时，部分 \
Region 会一直缺少一个副本，直到扩容；而剩余磁盘已处于空间下限。\n\n结论来自对 PD checker 的模拟，与 `regionwise survive` 相同，\
最多支持 200 个 TiKV。若磁盘占用由假定的压缩率推算，且压缩更好时空间足够，则为信息级别。',
  },
  sources: storageSources,
  liveCheck: 'pd-ctl store; pd-ctl region check miss-peer',
  example: { bad: storesIn(2), good: storesIn(4), beside: planned('4.5 TB', '1.4 TB') },
  check: function* (cluster, context) {
    const sized = sizedOf(cluster, context);
    // Where the data do not even fit as it is, another finding says so.
    if (sized === undefined || !fits(sized)) return;
    const described = describeCluster(cluster, context.plan);
    const shortage = shortageOf(described);
    if (shortage === undefined) return;
    const { machine, share } = shortage;
    const ids = new Set(machine.storeIndexes.map((place) => described.stores[place]?.node.id));
    const store = context.tikv.find(({ id }) => ids.has(id));
    if (store === undefined) return;
    const used = sized.sheet.value('storage_per_store');
    const least = used === undefined ? 1 : used.low / used.mid;
    yield {
      at: store.head,
      // By what is known of compression there may be room.
      ...(least < 1 && new SureRoom(described, least).isLeftBy(machine.storeIndexes)
        ? { severity: 'information' as const }
        : {}),
      template: {
        en: 'If {machine} is lost, about {regions} Regions ({share}) cannot be repaired: the other disks would pass \
{ratio}. Add a machine or disks. For planned work, raise `max-store-down-time`.',
        'zh-cn':
          '若失去 {machine}，其余机器放不下它的全部副本：PD 不会使磁盘使用率超过 {ratio}，约 {regions} 个 Region（{share}）会一直缺少\
一个副本。请增加机器或磁盘；计划内的维护可调大 `max-store-down-time`。',
      },
      args: {
        machine: store.host?.value ?? store.id,
        regions: printNumber(Number((share * described.data.regions).toPrecision(2))),
        share: printShare(Number(share.toPrecision(2))),
        ratio: printShare(cluster.replication.lowSpaceRatio.value),
      },
      related: dataRelated(sized),
    };
  },
};
