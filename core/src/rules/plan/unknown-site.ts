/** Reports an end in `network.links` that names no site of the cluster. */

import { tr } from '../../base/messages/message';
import { describeCluster } from '../../model/description/describe';
import { intendedEnd, unknownEndMessage, unknownEnds } from '../../model/network/link-names';
import { valueFix } from '../messages';
import type { Rule } from '../rule';

export const unknownLinkSite: Rule = {
  code: 'plan/unknown-site',
  severity: 'warning',
  title: tr('A link to a site that the cluster does not have'),
  check: function* (cluster, { plan }) {
    if (!plan?.network.links.length) return;
    const { sites, links } = describeCluster(cluster, plan).network;
    for (const { entry, reason } of links.unused) {
      // An inherited entry is judged with the cluster whose plan file has it.
      if (reason !== 'unknown' || entry.at.block.path !== plan.path) continue;
      const ends = unknownEnds(sites.all, entry);
      // With one site, the message is the same for both ends.
      for (const end of sites.all.length > 1 ? ends : ends.slice(0, 1)) {
        const { value, at = entry.at } = end;
        const other = entry.between.find((one) => one !== end)?.value;
        const meant = intendedEnd(sites.all, value, other);
        yield { at, ...unknownEndMessage(sites.all, value, other), fixes: meant ? valueFix(at, meant) : [] };
      }
    }
  },
};
