/** Makes the advice name a lost zone or rack instead of listing its nodes. */

import { message, tr } from '../../../base/messages/message';
import { listOf } from '../../../base/messages/punctuation';
import { isMachineLevel } from '../../../input/cluster/level-names';
import type { FailedDomain } from '../../../model/description/failures/failed-domain';
import { fixedKinds } from '../../../model/description/failures/failure-domain';
import { partName } from '../../../model/results/names';
import { bringBack, idsOf } from '../../actions/processes';
import type { Advice } from './advice';
import { forgottenStores, isStore, type Trouble } from './trouble';

const messages = {
  start: tr('Bring back {domains}.'),
  forQuorum: tr('Bring back {domains} to restore the quorum.'),
  forPd: tr('Bring back {domains}. Nothing else works without PD’s majority.'),
  others: tr('Do not stop or remove another node before that.'),
  keep: tr('Do not stop, add or remove a node before that.'),
  stores: tr('the {count} stores of {domains}'),
};

/** Returns the domains that are defined by a location label above the machine level. */
export function wideDomains(domains: readonly FailedDomain[]): FailedDomain[] {
  return domains.filter(({ path }) => {
    const level = /([^/=]+)=[^=]*$/.exec(path)?.[1]?.toLowerCase();
    return level !== undefined && !isMachineLevel(level) && !fixedKinds.some((kind) => kind === level);
  });
}

/** Returns the failed domains that contain these nodes, with all their nodes. Undefined if a node is in no such domain. */
function domainsOf({ wideDomains: all = [] }: Trouble, ids: readonly string[]) {
  const own = all.filter(({ nodes }) => nodes.some(({ id }) => ids.includes(id)));
  const nodes = own.flatMap((domain) => domain.nodes);
  const held = new Set(idsOf(nodes));
  if (own.length === 0 || !ids.every((id) => held.has(id))) return undefined;
  const names = own.map(({ path }) => partName(path, { withLevel: true }));
  return { nodes, domains: listOf(names) };
}

/** Returns a phrase for several nodes that are exactly the stores of failed domains, and otherwise undefined. */
export function namedByDomain(trouble: Trouble, ids: readonly string[]) {
  const found = ids.length < 2 ? undefined : domainsOf(trouble, ids);
  if (found === undefined) return undefined;
  const stores = idsOf(found.nodes.filter(isStore));
  const isAllStores = stores.length === ids.length && stores.every((id) => ids.includes(id));
  return isAllStores ? message(messages.stores, { count: ids.length, domains: found.domains }) : undefined;
}

/** Merges the steps that bring back PD, stores and TiDB of failed domains into one. TiUP starts them in the right order. */
export function withDomainsBack(advice: readonly Advice[], trouble: Trouble): readonly Advice[] {
  const parts = advice.filter(({ bringsBack = [] }) => domainsOf(trouble, bringsBack) !== undefined);
  const asked = parts.flatMap(({ bringsBack = [] }) => bringsBack);
  const found = domainsOf(trouble, asked);
  if (found === undefined) return advice;
  const dead = new Set(idsOf(trouble.deadNodes));
  const servers = idsOf(found.nodes.filter((node) => !isStore(node) && dead.has(node.id)));
  const isForQuorum =
    trouble.noQuorum > 0 &&
    found.nodes.some(
      ({ id, role }) => role === 'tikv' && asked.includes(id) && !trouble.notForQuorum?.includes(id),
    );
  const title = trouble.pd === 'lost' ? messages.forPd : isForQuorum ? messages.forQuorum : messages.start;
  const whole: Advice = {
    title: message(title, { domains: found.domains }),
    commands: [bringBack([...new Set([...asked, ...servers])], forgottenStores(trouble))],
    unless: message(title === messages.start ? messages.others : messages.keep),
  };
  return advice.flatMap((one) => (one === parts[0] ? whole : parts.includes(one) ? [] : one));
}
