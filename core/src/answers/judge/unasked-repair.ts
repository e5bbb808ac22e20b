/**
 * Says what a zone that stays down does to the disks, if the plan must survive its loss but keeps no room to rebuild it.
 * PD tries that repair whatever the plan says, and fills the other disks to its limit.
 */

import { type Message, message, tr } from '../../base/messages/message';
import { paragraph } from '../../base/messages/punctuation';
import { toEnd } from '../../base/steps';
import { printDuration } from '../../base/units/print';
import { keepsRepairRoom } from '../../input/formats/plan/plan';
import { placedFleetOf } from '../../model/capacity/assumed-domains';
import { lacksNodesForLoad } from '../../model/capacity/judge';
import { roomAfter } from '../../model/capacity/room-after';
import type { Description } from '../../model/description/describe';
import { diskLimitsOf, printLowSpace } from '../../model/disks/account/limits';
import { withoutGuessedDisks } from '../../model/disks/account/stated-disks';
import { tooFullDisk } from '../../model/disks/fills';
import { levelWord } from '../../model/results/names';
import type { Outlook } from '../../model/sizing/work';
import { levelOfPath } from '../conditions/placement';
import { isRoomAskedFor } from './asked-levels';
import { nodesLost } from './damage';
import { findingWantedExamples, modelsToJudge } from './losses';
import { repairStop } from './repair-problem';

const messages = {
  fills: tr(
    'If a {level} stays down for {time}, PD rebuilds its replicas and fills the other disks to {limit}.',
  ),
  raise: tr('To prevent that, raise max-store-down-time during such an outage.'),
  isolation: tr(
    'To prevent that, raise max-store-down-time during such an outage, or set isolation-level to {level}, which needs no more nodes.',
  ),
  room: tr('To keep room for a whole {level}, set objectives.rebuild to {level}.'),
};

const today: Outlook = { month: 0, end: 'mid' };

/**
 * Returns the note for the data of `outlook`, or undefined if each such repair fits. `until` is the outlook for which the
 * nodes must be enough with `isolation-level`.
 */
export function unaskedRepairOf(
  described: Description,
  outlook = today,
  until = outlook,
): Message | undefined {
  const { plan } = described.demand.subject;
  if (plan?.objectives.survive?.unit !== 'domain' || !keepsRepairRoom(plan)) return undefined;
  const [model] = modelsToJudge(described, 'sample') ?? [];
  // While a store is down, its return comes first. Disks that are at their limit already take no replicas.
  if (model === undefined || model.down.size > 0 || repairStop(described) || tooFullDisk(described, 'tikv'))
    return undefined;
  const filling = toEnd(findingWantedExamples(described)).find((domain) => {
    if (domain.stores.length === 0 || isRoomAskedFor(model, [domain])) return false;
    const state = roomAfter(model, nodesLost(model, [domain]).lost, 'tikv', outlook)?.state;
    return state === 'fills' || state === 'short';
  });
  if (filling === undefined) return undefined;
  const key = levelOfPath(filling.path);
  const args = {
    level: levelWord(key),
    time: printDuration(described.view.config.schedule.maxStoreDownMs),
    limit: printLowSpace(diskLimitsOf(described)),
  };
  const remedy = isEnoughIsolated(described, key, until) ? messages.isolation : messages.raise;
  return paragraph([messages.fills, remedy, messages.room].map((template) => message(template, args)));
}

/** Returns true if `isolation-level` would stop the repair of a whole domain of `level`. */
export function isStoppedByIsolation(described: Description, level: string): boolean {
  // With placement policies, the setting does not govern all data.
  if (described.demand.subject.cluster.placement !== undefined) return false;
  const domains = new Set(
    placedFleetOf(described).groups.flatMap(({ location, processes }) =>
      processes.some(({ component }) => component === 'tikv')
        ? (location.get(level.toLowerCase()) ?? '')
        : [],
    ),
  );
  return !domains.has('') && domains.size === described.demand.subject.replicas;
}

/** Returns true if `isolation-level` stops the repair of a domain of `level`, and the stores can repair every other loss. */
export function isEnoughIsolated(described: Description, level: string, outlook = today): boolean {
  if (!isStoppedByIsolation(described, level)) return false;
  const { groups, rules, tolerance } = placedFleetOf(described);
  const isolated = rules.map((rule) =>
    rule.component === 'tikv' ? { ...rule, isolationLevel: level.toLowerCase() } : rule,
  );
  const fleet = { groups, rules: isolated, tolerance };
  return !lacksNodesForLoad(fleet, withoutGuessedDisks(described.demand), outlook, ['tikv']);
}
