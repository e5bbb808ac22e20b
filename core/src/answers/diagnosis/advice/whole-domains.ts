/** Makes the advice name a lost zone or rack instead of listing its nodes. */

import { message, tr } from '../../../base/messages/message';
import { listOf } from '../../../base/messages/punctuation';
import { isStore } from '../../../input/cluster/cluster';
import { isMachineLevel } from '../../../input/cluster/level-names';
import { asLikely, type FailedDomain } from '../../../model/description/failures/failed-domain';
import { builtInDomainKinds } from '../../../model/description/failures/failure-domain';
import { partName } from '../../../model/results/names';
import { bringBack, idsOf } from '../../actions/processes';
import type { Advice } from './advice';
import { restartOrRecover } from './cases/bring-back';
import { type ClusterTrouble, forgottenStores } from './trouble';

const messages = {
  start: tr('Bring back {domains}.'),
  forQuorum: tr('Bring back {domains} to restore the quorum.'),
  forPd: tr('Bring back {domains} to restore PD’s majority.'),
  others: tr('Do not stop or remove another node before that.'),
  changeNoNode: tr('Do not stop, add or remove a node before that.'),
  store: tr('the store of {domains}'),
  stores: tr('the {count} stores of {domains}'),
};

/** Returns the domains that are wider than a machine, such as zones and racks. */
export function wideDomains(domains: readonly FailedDomain[]): FailedDomain[] {
  return domains.filter(({ path }) => {
    // The level is the last key of the path: `rack` in `zone=z1/rack=r1`.
    const level = /([^/=]+)=[^=]*$/.exec(path)?.[1]?.toLowerCase();
    return (
      level !== undefined && !isMachineLevel(level) && !builtInDomainKinds.some((kind) => kind === level)
    );
  });
}

/**
 * Finds the failed wide domains that contain the nodes `ids`, and returns their names and all their nodes. Returns
 * undefined if any of `ids` is outside those domains.
 */
function enclosingDomains({ wideDomains: failedDomains = [] }: ClusterTrouble, ids: readonly string[]) {
  const containingDomains = failedDomains.filter(({ nodes }) => nodes.some(({ id }) => ids.includes(id)));
  const nodes = containingDomains.flatMap((domain) => domain.nodes);
  const containedIds = new Set(idsOf(nodes));
  if (containingDomains.length === 0 || !ids.every((id) => containedIds.has(id))) return undefined;
  const names = containingDomains.map(({ path }) => partName(path, { withLevel: true }));
  return { nodes, failed: containingDomains, domains: listOf(names) };
}

/**
 * Returns a phrase such as "the 3 stores of zone z1". Returns undefined unless `ids` has several nodes or a guessed
 * Pod, and they are exactly the stores of some failed domains.
 */
export function namedByDomain(trouble: ClusterTrouble, ids: readonly string[]) {
  const enclosing =
    ids.length < 2 && !ids.some((id) => trouble.podVariables?.has(id))
      ? undefined
      : enclosingDomains(trouble, ids);
  if (enclosing === undefined) return undefined;
  const stores = idsOf(enclosing.nodes.filter(isStore));
  const isAllStores = stores.length === ids.length && stores.every((id) => ids.includes(id));
  return isAllStores
    ? message(ids.length === 1 ? messages.store : messages.stores, {
        count: ids.length,
        domains: enclosing.domains,
      })
    : undefined;
}

/**
 * Returns the servers without a known location that TiUP starts with these domains: those that the subnets put there,
 * and each PD that may be there while its majority is in doubt. No store starts without PD, and TiUP's `start` leaves a
 * running server alone.
 */
function unplacedServers(domains: readonly FailedDomain[], { platform, pd }: ClusterTrouble): string[] {
  if (platform !== 'tiup') return [];
  return domains.flatMap((domain) => {
    const { nodes, possibleNodes } = asLikely(domain);
    return idsOf([
      ...nodes.filter((node) => !isStore(node) && !domain.nodes.includes(node)),
      ...possibleNodes.filter(({ role }) => role === 'pd' && pd !== 'quorum'),
    ]);
  });
}

/**
 * Replaces the separate steps that restart PD, the stores and TiDB of failed domains with a single step. One step is
 * enough, because TiUP starts the nodes in the right order.
 */
export function withDomainRestartsMerged(
  advice: readonly Advice[],
  trouble: ClusterTrouble,
): readonly Advice[] {
  const stepsToMerge = advice.filter(
    ({ bringsBack = [] }) => enclosingDomains(trouble, bringsBack) !== undefined,
  );
  const idsToStart = stepsToMerge.flatMap(({ bringsBack = [] }) => bringsBack);
  const enclosing = enclosingDomains(trouble, idsToStart);
  if (enclosing === undefined) return advice;
  const dead = new Set(idsOf(trouble.deadNodes));
  // The dead nodes of these domains that are not stores, such as PD and TiDB, are started too.
  const servers = idsOf(enclosing.nodes.filter((node) => !isStore(node) && dead.has(node.id)));
  // `notForQuorum` lists the unreachable stores that are not needed to restore the quorums.
  const isForQuorum =
    trouble.noQuorumShare > 0 &&
    enclosing.nodes.some(
      ({ id, role }) => role === 'tikv' && idsToStart.includes(id) && !trouble.notForQuorum?.includes(id),
    );
  const title = trouble.pd === 'lost' ? messages.forPd : isForQuorum ? messages.forQuorum : messages.start;
  const nodes = [...new Set([...idsToStart, ...servers, ...unplacedServers(enclosing.failed, trouble)])];
  const mergedStep: Advice = {
    title:
      title === messages.forQuorum && trouble.hasLostDisks
        ? message(restartOrRecover, { stores: enclosing.domains })
        : message(title, { domains: enclosing.domains }),
    // The forgotten stores are those that TiUP has removed by force and that PD still lists.
    commands: [bringBack(nodes, forgottenStores(trouble))],
    nodes,
    // The warning that is shown with the step.
    unless: message(title === messages.start ? messages.others : messages.changeNoNode),
  };
  return advice.flatMap((step) =>
    step === stepsToMerge[0] ? mergedStep : stepsToMerge.includes(step) ? [] : step,
  );
}
