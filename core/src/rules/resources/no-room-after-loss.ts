import { tr } from '../../base/messages/message';
import { printNumber, printShare } from '../../base/units/print';
import { labelValue } from '../../engines/placement/store/label';
import { worstShortage } from '../../model/capacity/disk-fill';
import { withUnknownDisks } from '../../model/capacity/stated-disks';
import { toleranceOf } from '../../model/capacity/tolerance';
import type { Description } from '../../model/description/describe';
import type { Rule } from '../rule';
import { dataRelated, fits, sizedOf } from './sized';

const messages = {
  asked: tr(
    'If {machine} is lost, about {regions} Regions ({share}) cannot be repaired: the other disks would pass {ratio}. Add a machine or disks. For planned work, raise `max-store-down-time`.',
  ),
  unasked: tr(
    'If {machine} is lost, about {regions} Regions ({share}) cannot be repaired: the other disks would pass {ratio}. There is room for one store. To size the cluster for a whole machine, set `objectives.survive: host`.',
  ),
};

export const noRoomAfterLoss: Rule = {
  code: 'resources/no-room-after-loss',
  severity: 'warning',
  title: tr('The others have no room for what one machine holds'),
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
