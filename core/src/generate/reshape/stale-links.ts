/** Keeps `network.links` true after an edit that removes or moves sites. */

import { message, tr } from '../../base/messages/message';
import { abbreviatedList } from '../../base/messages/name-lists';
import { printQuantity } from '../../base/units/print';
import { usualRoundTripMs } from '../../model/facts/round-trips';
import { linkNamed } from '../../model/network/link-names';
import { linkName } from '../../model/network/links';
import type { Proposal } from '../../workspace/proposal/proposal';
import { descriptionOf } from '../../workspace/proposal/proposal';
import { withCaveat } from './caveats';
import { pathOfEntry } from './link';
import { changed, type EditStep } from './steps';

const messages = {
  removed: tr('The cluster no longer has these links, so they are removed from the plan file: {links}.'),
  farther: tr(
    'The link {link} now joins two regions, but the plan file still gives it a round trip of {time}.<cli> If that is no longer true, add the edit `link {link} roundTrip=…`.</cli>',
  ),
};

/**
 * Returns the step that removes the entries which counted in `before`, and have lost an end since. A later site of the
 * same name would otherwise inherit their figures. The step also questions a round trip that is too short for a link which now joins two regions.
 */
export function withoutStaleLinks(before: Proposal): EditStep {
  return (proposal) => {
    if (!before.plan?.network.links.length) return changed(proposal, {});
    const [was, now] = [descriptionOf(before).network, descriptionOf(proposal).network];
    const stated = was.links.all().filter(({ entry }) => entry);
    const stale = now.links.unused.flatMap(({ entry, reason }) => {
      const link = linkNamed(was, entry.between.map(({ value }) => value).join(':'));
      return link.ok && reason !== 'repeated' && reason !== 'not-two-ends'
        ? { entry, link: link.result }
        : [];
    });
    const doubts = stated.flatMap((old) => {
      const link = linkNamed(now, linkName(old));
      const roundTrip = link.ok && link.result.level === 'region' && link.result.entry?.roundTrip;
      return roundTrip && old.level !== 'region' && roundTrip.value.mid < usualRoundTripMs.region.low
        ? message(messages.farther, { link: linkName(old), time: printQuantity(roundTrip.value) })
        : [];
    });
    return changed(doubts.reduce(withCaveat, proposal), {
      // The last entry goes first, so that the others keep their indexes.
      entries: stale.map(({ entry }) => ({ path: pathOfEntry(proposal, entry), yaml: '' })).reverse(),
      notes:
        stale.length > 0
          ? [message(messages.removed, { links: abbreviatedList(stale.map(({ link }) => linkName(link))) })]
          : [],
    });
  };
}
