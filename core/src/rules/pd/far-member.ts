import { tr } from '../../base/messages/message';
import type { Place } from '../../base/text/tree/node';
import { asMap, asScalar } from '../../base/text/tree/walk';
import { printWait } from '../../base/units/print';
import type { Cluster, Instance } from '../../input/cluster/cluster';
import { findPath } from '../../input/formats/keys';
import { describeCluster } from '../../model/description/describe';
import { possiblePdLeaders } from '../../model/network/pd-leader';
import { differsNoticeably, isServing, meanWaitsOf, writeWaitsByPdSite } from '../../model/network/waits';
import type { RuleContext } from '../context';
import { topPlacementLevel } from '../labels/levels';
import { domainName, type StoreDomain } from '../locations';
import { related } from '../messages';
import type { Rule, Violation } from '../rule';

/** Reports a PD member at a remote site that leads, or that may become the leader. */
export const farMember: Rule = {
  code: 'pd/far-member',
  severity: 'information',
  title: tr('A PD at the remote site may become leader'),
  check: function* (cluster, context) {
    const report = farLeader(cluster, context) ?? memberBesideRemoteStores(cluster, context);
    if (report !== undefined) yield report;
  },
};

/** Reports the known leader, if a member at another site would shorten the application's writes noticeably. */
function farLeader(cluster: Cluster, context: RuleContext): Violation | undefined {
  if ((cluster.running?.state.leader ?? cluster.shown?.pdLeader) === undefined) return undefined;
  const { network } = describeCluster(cluster, context.plan);
  const member = context.ofRole('pd').find(({ id }) => id === network.facts.pdLeader);
  const [place, otherPlace] = network.pdLeader.places;
  if (!member || !place || otherPlace || network.pdLeader.standing !== 'known' || !isServing(network))
    return undefined;
  const { writeMs } = meanWaitsOf(network);
  const [best] = writeWaitsByPdSite(network);
  if (best === undefined || !differsNoticeably(best.ms, writeMs)) return undefined;
  return {
    at: member.head,
    template: tr(
      'PD’s leader {member} is in {place}, so a write waits {far} on the network. With the leader in {near}, it would wait {time}. Give a member there a higher priority: pd-ctl member leader_priority <name> 5',
    ),
    args: {
      member: member.id,
      place: place.site.name,
      far: printWait(writeMs),
      near: best.site.name,
      time: printWait(best.ms),
    },
  };
}

/**
 * Reports a member in a remote failure domain. Users usually keep Raft leaders away from a remote site by raising its
 * election timeout. So a domain counts as remote if all its stores have a raised timeout and no other store does.
 */
function memberBesideRemoteStores(cluster: Cluster, context: RuleContext): Violation | undefined {
  const domains = topPlacementLevel(cluster, context)?.domains ?? [];
  const [domain, otherDomain] = domains.filter(({ stores }) =>
    stores.some(({ instance }) => raisedTimeoutPlace(instance)),
  );
  if (domain === undefined || otherDomain !== undefined || !hasRaisedTimeouts(domain)) return undefined;
  const { facts } = describeCluster(cluster, context.plan).network;
  const preferred = possiblePdLeaders({ ...facts, pdLeader: undefined }, context.ofRole('pd'));
  const member = memberIn(context, preferred, domain);
  return (
    member && {
      at: member.head,
      template: tr(
        '{member} is in {place}, whose stores are set to avoid Region leaders, but it may become PD’s leader itself. Then every timestamp comes from there. Give the near members a higher priority: pd-ctl member leader_priority <name> 5',
      ),
      args: { member: member.id, place: domainName(context.locations, domain) },
      related: [
        related(raisedTimeoutPlace(domain.stores[0].instance), tr('The election timeout is raised here.')),
      ],
    }
  );
}

function hasRaisedTimeouts({ stores }: StoreDomain): boolean {
  return stores.every(({ instance }) => raisedTimeoutPlace(instance) !== undefined);
}

/** Returns the place of a store's minimum election timeout if it exceeds the default of 10 ticks. */
export function raisedTimeoutPlace({ config }: Instance): Place | undefined {
  const ticks = asScalar(findPath(asMap(config), 'raftstore.raft-min-election-timeout-ticks')?.value);
  return ticks !== undefined && Number(ticks.text) > 10 ? ticks : undefined;
}

function memberIn(
  context: RuleContext,
  members: readonly Instance[],
  { stores, level }: StoreDomain,
): Instance | undefined {
  // A domain's key is its label values in lower case, one on each line.
  const domainKey = stores[0].domainKeys[level];
  return members.find((member) => {
    const location = context.locationOf(member).location.slice(0, level + 1);
    return location.join('\n').toLowerCase() === domainKey;
  });
}
