/**
 * Reports a failure that must be survived, but after which the other stores lack the disk space to rebuild the lost
 * copies.
 */

import { guessNoteOf } from '../../answers/conditions/guesses';
import { repairAfter } from '../../answers/judge/after-loss';
import { modelsToJudge, wantedLosses } from '../../answers/judge/losses';
import { message, tr } from '../../base/messages/message';
import { zoneLevelOf } from '../../model/description/failures/zones';
import { diskLimitsOf, printLowSpace } from '../../model/disks/account/limits';
import { tooFullDisk } from '../../model/disks/fills';
import { levelName, partName } from '../../model/results/names';
import { componentNames } from '../../model/sizing/components';
import type { Rule } from '../rule';
import { sectionKey } from '../settings';
import { clusterSizingOf, relatedPlannedData } from './sized';

const messages = {
  'no-room': tr(
    'If {failure} is lost, PD cannot rebuild all of its replicas: the other {name} disks would pass {ratio}. {advice} For planned work, raise `max-store-down-time`.',
  ),
  'fills-disk': tr(
    'If {failure} is lost, the repair fills a {name} disk to {ratio}, where PD stops filling it. PD rebuilds a replica where it is furthest from the others, so a few stores get most of them. {advice}',
  ),
  add: tr('Add nodes or disks.'),
  addToEach: tr('Add nodes to each {level}, or enlarge the disks.'),
};

export const noRoomAfterLoss: Rule = {
  code: 'resources/no-room-after-loss',
  severity: 'warning',
  title: tr('No room to rebuild the replicas of a lost machine'),
  usesSample: true,
  judgesLoad: true,
  check: function* (cluster, context) {
    const sizing = clusterSizingOf(cluster, context);
    // If the data does not fit even without a loss, another rule reports that.
    if (sizing === undefined || tooFullDisk(sizing.described, 'tikv')) return;
    const { described } = sizing;
    const [model] = modelsToJudge(described, 'formulas') ?? [];
    // Collect the losses of stores after which PD's repair lacks disk space. The smallest failure domains come first.
    // `repair` says what blocks the repair, and is undefined if nothing does.
    const blockedRepairs = wantedLosses(described, 'formulas')
      .toReversed()
      .flatMap(({ losses }) => losses)
      .filter(({ domains: [{ stores, tiflash }] }) => stores.length + tiflash.length > 0)
      .flatMap(({ domains: [domain], after: { repair } }) =>
        repair === undefined || repair.cause === 'repair-off' || repair.cause === 'unknown-room'
          ? []
          : { domain, cause: repair.cause, component: repair.component, guess: repair.guess },
      );
    const worst = blockedRepairs.find(({ cause }) => cause === 'no-room') ?? blockedRepairs[0];
    if (model === undefined || worst === undefined) return;
    const { domain, cause, component, guess } = worst;
    const roleKey = component === 'tikv' ? 'stores' : component;
    // The finding points to the first store of the lost domain. A domain lists indexes into the model's nodes.
    const firstLostNode = model.byRole[roleKey][domain[roleKey][0] ?? -1];
    // The finding is certain only if the repair is also blocked at the low estimate of the data, and if no placement
    // rule depends on assumed table sizes.
    const isCertain =
      !(described.areSharesAssumed && cluster.placement !== undefined) &&
      repairAfter([model], [domain], { month: 0, end: 'low' }) !== undefined;
    const level = component === 'tikv' ? zoneLevelOf(described) : undefined;
    yield {
      at:
        cluster.instances.find(({ id }) => id === firstLostNode?.id)?.head ?? sectionKey(cluster, component),
      severity: isCertain ? 'warning' : 'information',
      guess: guess && guessNoteOf(described, guess),
      template: messages[cause],
      args: {
        failure: partName(domain.path, { withLevel: true }),
        advice:
          level === undefined
            ? message(messages.add)
            : message(messages.addToEach, { level: levelName(level) }),
        name: componentNames[component],
        ratio: printLowSpace(diskLimitsOf(described, 0, component)),
      },
      related: [relatedPlannedData(sizing)],
    };
  },
};
