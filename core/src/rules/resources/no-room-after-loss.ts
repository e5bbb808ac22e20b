import type { Template } from '../../base/messages/message';
import { printNumber, printShare } from '../../base/units/print';
import { labelValue } from '../../engines/placement/store/label';
import { worstShortage } from '../../model/capacity/disk-fill';
import { withUnknownDisks } from '../../model/capacity/stated-disks';
import { toleranceOf } from '../../model/capacity/tolerance';
import type { Description } from '../../model/description/describe';
import type { Rule } from '../rule';
import { planned, storageSources, storesIn } from './example';
import { dataRelated, fits, sizedOf } from './sized';

const messages = {
  asked: {
    en: 'If {machine} is lost, about {regions} Regions ({share}) cannot be repaired: the other disks would pass \
{ratio}. Add a machine or disks. For planned work, raise `max-store-down-time`.',
    'zh-cn':
      '若失去 {machine}，其余机器放不下它的全部副本：PD 不会使磁盘使用率超过 {ratio}，约 {regions} 个 Region（{share}）会一直缺少\
一个副本。请增加机器或磁盘；计划内的维护可调大 `max-store-down-time`。',
  },
  unasked: {
    en: 'If {machine} is lost, about {regions} Regions ({share}) cannot be repaired: the other disks would pass \
{ratio}. There is room for one store. To size the cluster for a whole machine, set `objectives.survive: host`.',
    'zh-cn':
      '若失去整台机器 {machine}，其余磁盘的使用率将超过 {ratio}，约 {regions} 个 Region（{share}）会一直缺少一个副本。现有空间只够重建 \
1 个 store。如需按整机故障估算容量，请设置 `objectives.survive: host`。',
  },
} satisfies Record<string, Template>;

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
add disks, and the remaining disks are as full as PD allows.\n\nThe disks are filled as in the space budgets of \
`regionwise size`. The rule tries the loss that `size` keeps room for: one store, or one machine where `objectives.survive` names a machine or a \
domain. It is silent with `objectives.survive: none`. It is information where only a whole machine lacks room and the plan does not ask \
for that, and where the amount on the disks follows from an \
assumed compression, and a better one would leave room.',
    'zh-cn':
      '机器宕机超过 `max-store-down-time` 后，PD 会在剩余 store 上重建其副本，但不会使其超过 `low-space-ratio`。空间不够时，部分 \
Region 会一直缺少一个副本，直到扩容；而剩余磁盘已处于空间下限。\n\n磁盘占用的算法与 `regionwise size` 的空间预算相同。\
检查的故障与 `size` 相同：默认为 1 个 store，`objectives.survive` 为机器或故障域时为 1 台机器。\
设置 `objectives.survive: none` 后不检查。若只有整机故障时空间不足，而规划文件未作此要求，则为信息级别。若磁盘占用由假定的压缩率推算，且压缩更好时空间足够，也为信息级别。',
  },
  sources: storageSources,
  liveCheck: 'pd-ctl store; pd-ctl region check miss-peer',
  example: { bad: storesIn(2), good: storesIn(4), beside: planned('4.5 TB', '1.4 TB') },
  check: function* (cluster, context) {
    const sized = sizedOf(cluster, context);
    // Where the data do not even fit as it is, another finding says so.
    if (sized === undefined || !fits(sized)) return;
    const { described, fillMax } = sized;
    const { unit } = toleranceOf(described);
    if (unit === 'nothing' || !areKnown(described)) return;
    const asked = worstShortage(described, unit, fillMax, 'mid');
    const isCrowded =
      new Set(context.tikv.map(({ host, id }) => host?.value ?? id)).size < context.tikv.length;
    const isOneOfSeveral = unit === 'process' && isCrowded;
    const shortage =
      asked ?? (isOneOfSeveral ? worstShortage(described, 'machine', fillMax, 'mid') : undefined);
    const store = context.tikv.find(({ id }) => id === shortage?.store.id);
    if (shortage === undefined || store === undefined) return;
    const { share } = shortage;
    // By what is known of compression and of the tables' sizes there may be room.
    const isSure =
      asked !== undefined &&
      !(described.areSharesAssumed && cluster.placement !== undefined) &&
      worstShortage(described, unit, fillMax, 'low') !== undefined;
    yield {
      at: store.head,
      ...(isSure ? {} : { severity: 'information' as const }),
      template: asked ? messages.asked : messages.unasked,
      args: {
        machine: asked && isOneOfSeveral ? store.id : (store.host?.value ?? store.id),
        regions: printNumber(Number((share * described.data.regions).toPrecision(2))),
        share: printShare(Number(share.toPrecision(2))),
        ratio: printShare(cluster.replication.lowSpaceRatio.value),
      },
      related: dataRelated(sized),
    };
  },
};

/** Whether each TiKV has a known disk and place. On Kubernetes the Nodes have the labels, and no file tells which Pod runs where. */
function areKnown({ stores, levels, demand }: Description): boolean {
  return (
    !withUnknownDisks(demand.subject).includes('tikv') &&
    stores.every(
      ({ node, store }) =>
        node.role !== 'tikv' ||
        node.address !== undefined ||
        levels.every((level) => labelValue(store, level) !== ''),
    )
  );
}
