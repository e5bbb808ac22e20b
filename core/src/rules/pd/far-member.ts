import { tr } from '../../base/messages/message';
import type { Place } from '../../base/text/tree/node';
import { asMap, asScalar } from '../../base/text/tree/walk';
import type { Instance } from '../../input/cluster/cluster';
import { findPath } from '../../input/formats/keys';
import type { RuleContext } from '../context';
import { topPlacementLevel } from '../labels/levels';
import { type Domain, domainName } from '../locations';
import { related } from '../messages';
import type { Rule } from '../rule';

/**
 * Reports a PD member in a remote failure domain. Users usually keep Raft leaders away from a remote site by raising
 * its election timeout. So a domain counts as remote if all its stores have a raised timeout and no other store does.
 */
export const farMember: Rule = {
  code: 'pd/far-member',
  severity: 'information',
  title: tr('A PD at the remote site may become leader'),
  check: function* (cluster, context) {
    const top = topPlacementLevel(cluster, context);
    if (top === undefined) return;
    const { domains } = top;
    const remoteDomains = domains.filter(hasRaisedTimeouts);
    const [domain] = remoteDomains;
    const timeoutPlace = domain === undefined ? undefined : raisedTimeoutPlace(domain.stores[0].instance);
    if (domain === undefined || timeoutPlace === undefined || remoteDomains.length > 1) return;
    if (
      domains.some(
        (other) => other !== domain && other.stores.some((store) => raisedTimeoutPlace(store.instance)),
      )
    )
      return;
    const member = memberIn(context, domain);
    if (member === undefined) return;
    const remoteName = domainName(context.locations, domain);
    yield {
      at: member.head,
      template: tr(
        '{member} is in {place}, whose stores are set to avoid Region leaders, but it may become PD’s leader itself. Then every timestamp comes from there. Give the near members a higher priority: pd-ctl member leader_priority <name> 5',
      ),
      args: { member: member.id, place: remoteName },
      related: [related(timeoutPlace, tr('The election timeout is raised here.'))],
    };
  },
};

function hasRaisedTimeouts({ stores }: Domain): boolean {
  return stores.every(({ instance }) => raisedTimeoutPlace(instance) !== undefined);
}

/** Returns the place of a store's minimum election timeout if it exceeds the default of 10 ticks. */
export function raisedTimeoutPlace({ config }: Instance): Place | undefined {
  const ticks = asScalar(findPath(asMap(config), 'raftstore.raft-min-election-timeout-ticks')?.value);
  return ticks !== undefined && Number(ticks.text) > 10 ? ticks : undefined;
}

function memberIn(context: RuleContext, { stores, level }: Domain): Instance | undefined {
  // A domain's key is its label values in lower case, one on each line.
  const domainKey = stores[0].domainKeys[level];
  return context.ofRole('pd').find((member) => {
    const location = context.locationOf(member).location.slice(0, level + 1);
    return location.join('\n').toLowerCase() === domainKey;
  });
}
