/** Carries the plan's `network.links` into a design, which may use only some of the plan's sites. */

import { type Message, message, tr } from '../../../base/messages/message';
import { abbreviatedList } from '../../../base/messages/name-lists';
import { copyInFlow } from '../../../base/text/edit/copy-yaml';
import type { PlannedLink } from '../../../input/formats/plan/network';
import type { Plan } from '../../../input/formats/plan/plan';
import type { Description } from '../../../model/description/describe';
import { byName } from '../../../model/network/sites';
import type { StarterLayout } from '../../new/layout';

const messages = {
  leftOut: tr(
    'These entries of network.links join no two sites of this design, so they do not count: {links}.',
  ),
  order: tr(
    'The design takes its sites in the order of `sites`, and does not look for the shortest links. List the nearest sites first.',
  ),
};

/** Returns the change to the plan that keeps only the links between the sites of a layout. `check` warns of others. */
export function linksWithin(
  plan: Plan,
  { machines, hasZones }: StarterLayout,
): Record<string, string | undefined> {
  const { links } = plan.network;
  if (links.length === 0) return {};
  const names = [...new Set(hasZones ? machines.flatMap(({ zone, region }) => [zone, region]) : [])];
  const kept = links.filter(({ between }) =>
    between.every(({ value }) => names.some((name) => name !== undefined && byName(name, value) === 0)),
  );
  return {
    'network.links': kept.length > 0 ? `[${kept.map(({ at }) => copyInFlow(at)).join(', ')}]` : undefined,
  };
}

/** Names the links of the user's plan that a design leaves out, and says that they did not choose its sites. */
export function linkNotes(plan: Plan, { source, network }: Description): Message[] {
  const namesIn = (links: readonly PlannedLink[] = []) =>
    links.map(({ between }) => between.map(({ value }) => value).join('–'));
  const kept = namesIn(source.plan?.network.links);
  const leftOut = namesIn(plan.network.links).filter((name) => !kept.includes(name));
  if (leftOut.length === 0) return [];
  const siteCount = network.sites.all.length;
  return [
    message(messages.leftOut, { links: abbreviatedList(leftOut) }),
    ...(siteCount > 1 && plan.sites.length > siteCount ? [message(messages.order)] : []),
  ];
}
