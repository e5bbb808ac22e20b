import { repairAfter } from '../../answers/judge/after-loss';
import { modelsToJudge, wantedLosses } from '../../answers/judge/losses';
import { tr } from '../../base/messages/message';
import { printShare } from '../../base/units/print';
import { partName } from '../../model/results/names';
import { componentNames } from '../../model/sizing/components';
import type { Rule } from '../rule';
import { sectionKey } from '../settings';
import { dataRelated, fits, sizedOf } from './sized';

const messages = {
  'no-room': tr(
    'If {failure} is lost, PD cannot rebuild all of its copies: the other {name} disks would pass {ratio}. Add nodes or disks. For planned work, raise `max-store-down-time`.',
  ),
  'fills-disk': tr(
    'If {failure} is lost, the repair fills a {name} disk to PD’s limit of {ratio}. PD rebuilds a copy where it is furthest from the others, so a few stores get most copies. Add nodes or disks.',
  ),
};

export const noRoomAfterLoss: Rule = {
  code: 'resources/no-room-after-loss',
  severity: 'warning',
  title: tr('The others have no room for what one machine holds'),
  check: function* (cluster, context) {
    const sized = sizedOf(cluster, context);
    // If the data does not fit even without a loss, another rule reports that.
    if (sized === undefined || !fits(sized)) return;
    const { described } = sized;
    const [model] = modelsToJudge(described, 'formulas') ?? [];
    const blocked = wantedLosses(described, 'formulas')
      .toReversed()
      .flatMap(({ losses }) => losses)
      .filter(({ domains: [{ stores, tiflash }] }) => stores.length + tiflash.length > 0)
      .flatMap(({ domains: [domain], after: { repair } }) =>
        repair === undefined || repair.cause === 'repair-off'
          ? []
          : { domain, cause: repair.cause, component: repair.component },
      );
    const worst = blocked.find(({ cause }) => cause === 'no-room') ?? blocked[0];
    if (model === undefined || worst === undefined) return;
    const { domain, cause, component } = worst;
    const kind = component === 'tikv' ? 'stores' : component;
    const node = model.where[kind][domain[kind][0] ?? -1];
    // The finding is uncertain if better compression, or other table sizes, would leave enough room.
    const isSure =
      !(described.areSharesAssumed && cluster.placement !== undefined) &&
      repairAfter(model, [domain], { month: 0, end: 'low' }) !== undefined;
    yield {
      at: cluster.instances.find(({ id }) => id === node?.id)?.head ?? sectionKey(cluster, component),
      severity: isSure ? 'warning' : 'information',
      template: messages[cause],
      args: {
        failure: partName(domain.path, { withLevel: true }),
        name: componentNames[component],
        ratio: printShare(described.view.config.schedule.lowSpaceRatio),
      },
      related: [dataRelated(sized)],
    };
  },
};
