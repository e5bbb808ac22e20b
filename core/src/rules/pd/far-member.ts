import { tr } from '../../base/messages/message';
import type { Place } from '../../base/text/tree/node';
import { asMap, asScalar } from '../../base/text/tree/walk';
import type { Instance } from '../../input/cluster/cluster';
import { findPath } from '../../input/formats/keys';
import type { RuleContext } from '../context';
import { placingLevel } from '../labels/levels';
import { type Domain, domainName } from '../locations';
import { related } from '../messages';
import type { Rule } from '../rule';

export const farMember: Rule = {
  code: 'pd/far-member',
  severity: 'information',
  title: tr('A PD at the remote site may become leader'),
  check: function* (cluster, context) {
    const top = placingLevel(cluster, context);
    if (top === undefined) return;
    const { domains } = top;
    const far = domains.filter(isRaised);
    const [domain] = far;
    const ticks = domain === undefined ? undefined : ticksOf(domain.stores[0].instance);
    if (domain === undefined || ticks === undefined || far.length > 1) return;
    if (domains.some((other) => other !== domain && other.stores.some((one) => ticksOf(one.instance))))
      return;
    const member = memberIn(context, domain);
    if (member === undefined) return;
    const place = domainName(context.locations, domain);
    yield {
      at: member.head,
      template: tr(
        '{member} is in {place}, whose stores are kept from leading, but it may become PD’s leader itself. Then every timestamp comes from there. Give the near members a higher priority: pd-ctl member leader_priority <name> 5',
      ),
      args: { member: member.id, place },
      related: [related(ticks, tr('Raised here.'))],
    };
  },
};

function isRaised({ stores }: Domain): boolean {
  return stores.every(({ instance }) => ticksOf(instance) !== undefined);
}

/** Returns the place of a store's minimum election timeout if it exceeds the default of 10 ticks. */
function ticksOf({ config }: Instance): Place | undefined {
  const ticks = asScalar(findPath(asMap(config), 'raftstore.raft-min-election-timeout-ticks')?.value);
  return ticks !== undefined && Number(ticks.text) > 10 ? ticks : undefined;
}

function memberIn(context: RuleContext, { stores, level }: Domain): Instance | undefined {
  const wanted = stores[0].domainKeys[level];
  return context.ofRole('pd').find((member) => {
    const location = context.standing(member).location.slice(0, level + 1);
    return location.join('\n').toLowerCase() === wanted;
  });
}
