/** Judges whether some of the TiDB servers can carry the whole application. */

import { type Message, message, tr } from '../../base/messages/message';
import { listOf } from '../../base/messages/punctuation';
import { printShare } from '../../base/units/print';
import { loadAfter } from '../../model/capacity/serving-load';
import type { Description } from '../../model/description/describe';
import type { SiteShare } from '../../model/network/sites';
import type { Overload } from '../../model/results/overload';

const messages = {
  overloaded: tr('The TiDB in {sites} would need {share} of their CPU to serve the whole application.'),
};

/** Returns the overload of TiDB's CPU if only the servers with these ids get queries, or undefined if there is none. */
export function serverOverload(described: Description, used: ReadonlySet<string>): Overload | undefined {
  const unused = new Set(described.nodes.filter(({ role, id }) => role === 'tidb' && !used.has(id)));
  return loadAfter(described, unused, new Set()).busy.find(
    ({ scope, resource, at }) => scope === 'tidb' && resource === 'cpu' && at > 1,
  );
}

/** An overload that comes from using only the TiDB of some sites. */
export interface SitesOverload extends Overload {
  readonly sentence: Message;
}

/** Returns the overload if the application uses only the TiDB at these sites. `name` stands for them all. */
export function overloadAt(
  described: Description,
  places: readonly SiteShare[],
  name?: string,
): SitesOverload | undefined {
  const { facts, sites } = described.network;
  const servers = facts.nodes.filter(({ role }) => role === 'tidb');
  const names = places.map(({ site }) => site.name);
  const used = servers.filter((node) => sites.of(node).some((site) => names.includes(site.name)));
  const cpu =
    used.length < servers.length ? serverOverload(described, new Set(used.map(({ id }) => id))) : undefined;
  const args = cpu && { sites: name ?? listOf(names), share: printShare(cpu.at, 'rough') };
  return cpu && args && { ...cpu, sentence: message(messages.overloaded, args) };
}

/**
 * Returns the overload that the waits imply. Without `workload.zone`, they are those of the TiDB beside restricted
 * leaders, and that guess holds only if those servers can carry the load.
 */
export function besideOverload(described: Description): SitesOverload | undefined {
  const { standing, places } = described.network.application;
  const overload = standing === 'beside' ? overloadAt(described, places) : undefined;
  return overload?.guess === undefined ? overload : undefined;
}
