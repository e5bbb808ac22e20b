/** The edit `remove N ROLE [zone=Z]`: a component leaves N machines, and the places keep their shares. */

import { nodesToRemove, shrinkingSteps } from '../../answers/size/choice/resizing';
import { groupBy } from '../../base/collections/maps';
import { sum } from '../../base/collections/sum';
import { message, tr } from '../../base/messages/message';
import { paragraph } from '../../base/messages/punctuation';
import { type Result, refused } from '../../base/result';
import { type Fleet, type FleetGroup, fleetOf, groupsWith, storesMatching } from '../../model/capacity/fleet';
import type { Description } from '../../model/description/describe';
import type { Node } from '../../model/description/nodes';
import type { Component } from '../../model/results/resource';
import { componentNames, componentOf } from '../../model/sizing/components';
import type { Proposal } from '../../workspace/proposal/proposal';
import { descriptionOf } from '../../workspace/proposal/proposal';
import { type EditLocation, machinesOf, nodesIn, readPlace } from './locations';
import { podZoneRefusal, removing } from './machines';

const messages = {
  none: tr('The cluster has no {name}.'),
  noneIn: tr(
    'No {name} is known to be in {place}.<cli> Leave out the zone, or state it with the edit `place`.</cli>',
  ),
  tooMany: tr('There are not that many {name} to spare. The most is `{edit}`.'),
  copies: tr('Each replica of the data needs a {name} of its own. The most is `{edit}`.'),
  noSpare: tr(
    'Each replica of the data needs a {name} of its own, so none can be removed. Use `{edit}` first.',
  ),
  setting: tr('PD’s `max-replicas` is {count}.'),
};

export function removeCount(
  proposal: Proposal,
  count: number,
  component: Component,
  placeText: string | undefined,
): Result<Proposal> {
  const described = descriptionOf(proposal);
  const name = componentNames[component];
  const ofComponent = (nodes: readonly Node[]) => nodes.filter((node) => componentOf(node) === component);
  const all = ofComponent(described.nodes);
  if (all.length === 0) return refused(messages.none, { name });
  const place: Result<EditLocation> =
    placeText === undefined ? { ok: true, result: {} } : readPlace(described, placeText);
  if (!place.ok) return described.isKubernetes ? podZoneRefusal : place;
  const among = nodesIn(described, place.result);
  const candidates = ofComponent(among);
  if (candidates.length === 0)
    return described.isKubernetes
      ? podZoneRefusal
      : refused(messages.noneIn, { name, place: placeText ?? '' });
  const machines = machinesOf(candidates);
  const steps = shrinkingSteps(described, component, among);
  // A component that carries no load, such as monitoring, has no steps.
  const nodesOf = (machineCount: number) => {
    const step = steps[machineCount - 1];
    return step ? nodesToRemove(described, step.counts) : machines.slice(-machineCount).flat();
  };
  const keepsOne = (component === 'pd' || component === 'tidb') && candidates.length === all.length;
  // If only one is left, `removing` refuses.
  if (keepsOne && machines.length === 1) return removing(all)(proposal);
  const available = Math.min(count, machines.length - Number(keepsOne));
  let most = available;
  while (most > 0 && leavesTooFewStores(described, nodesOf(most))) most--;
  if (most < count) {
    const edit = most === 0 ? `add ${component}` : `remove ${most} ${component} ${placeText ?? ''}`.trim();
    const template = most === 0 ? messages.noSpare : most < available ? messages.copies : messages.tooMany;
    const { maxReplicas } = described.view.config.replication;
    const isBySetting =
      component === 'tikv' && most < available && all.length - nodesOf(most + 1).length < maxReplicas;
    const setting = isBySetting ? [message(messages.setting, { count: maxReplicas })] : [];
    return { ok: false, problem: paragraph([...setting, message(template, { name, edit })]) };
  }
  const removed = nodesOf(count);
  // Pods leave a chosen zone only if their whole set is there.
  const isAmong = (id: string) => candidates.some((node) => node.id === id);
  const isUpToKubernetes = proposal.cluster.kubernetes?.podSets.some(
    ({ instances }) => removed.some(({ id }) => instances.includes(id)) && !instances.every(isAmong),
  );
  return isUpToKubernetes ? podZoneRefusal : removing(removed)(proposal);
}

/** Returns true if a placement rule, or all rules of some data together, would lose a store that a copy needs. */
function leavesTooFewStores(described: Description, removed: readonly Node[]): boolean {
  const { groups, rules } = fleetOf(described);
  const leaving = groupsWith(groups, removed);
  const storeCount = (some: readonly FleetGroup[], ruleSet: Fleet['rules']) =>
    sum(some.map((group) => group.count * storesMatching(group, ruleSet, rules)));
  const known = rules.filter(({ merged }) => merged.length > 0);
  const byData = groupBy(known, ({ component, dataClass }) => `${component} ${dataClass}`);
  return [...known.map((rule) => [rule]), ...byData.values()].some((ruleSet) => {
    const lost = storeCount(leaving, ruleSet);
    return lost > 0 && storeCount(groups, ruleSet) - lost < sum(ruleSet.map(({ count }) => count));
  });
}
