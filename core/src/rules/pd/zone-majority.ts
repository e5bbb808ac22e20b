import { majorityGroup, survivesAnyOneDomain } from '../../answers/judge/by-counts';
import { majority } from '../../base/facts/majority';
import { tr } from '../../base/messages/message';
import type { Cluster, Instance } from '../../input/cluster/cluster';
import { isZoneLevel } from '../../input/cluster/level-names';
import type { RuleContext } from '../context';
import { podSetsOf } from '../k8s/pod-sets';
import { placedByLabels } from '../labels/levels';
import { listed, related, relatedForFirstFew } from '../messages';
import type { Rule, Violation } from '../rule';
import { onKubernetes } from '../settings';

export const zoneMajority: Rule = {
  code: 'pd/zone-majority',
  severity: 'error',
  title: tr('A majority of PD in one zone'),
  needs: ['pd'],
  check: function* (cluster, context) {
    const found = onKubernetes(cluster)
      ? checkOnKubernetes(cluster, context)
      : checkByLabels(cluster, context);
    if (found !== undefined) yield found;
  },
};

const messages = {
  majority: tr(
    '{count} of {members} PD members are in {domain}. If it fails, PD has fewer than the {quorum} that it needs, and the whole cluster stops although every Region keeps its quorum. Spread them so that no location holds a majority.',
  ),
  member: tr('{member} in {domain}, too.'),
  label: tr('Its location comes from a store on the same machine.'),
};

/** Reports the coarsest level at which the data survives the loss of a domain but PD does not. */
function checkByLabels(cluster: Cluster, context: RuleContext): Violation | undefined {
  if (!placedByLabels(cluster, context)) return undefined;
  const members = context.ofRole('pd');
  // Skip a PD of fewer than three members, because no placement can protect it. Also skip a majority on one machine,
  // which `pd/machine-majority` reports.
  if (members.length < 3 || majorityGroup(members, (member) => member.host?.value)) return undefined;
  const { levels, domains } = context.locations;
  for (const index of levels.keys()) {
    const domainCount = domains(index).length;
    if (domainCount < 2 || !survivesAnyOneDomain(domains(index), cluster.replication.maxReplicas.value))
      continue;
    const domainKeyOf = (member: Instance) => {
      const path = context.locationOf(member).location.slice(0, index + 1);
      return path.length > index && !path.includes(undefined) ? path.join('\n').toLowerCase() : undefined;
    };
    const group = majorityGroup(members, domainKeyOf);
    if (group !== undefined) return violation(context, members, group, index);
  }
  return undefined;
}

function violation(
  context: RuleContext,
  members: readonly Instance[],
  group: readonly [Instance, Instance, ...Instance[]],
  levelIndex: number,
): Violation {
  const [first, second, ...rest] = group;
  const { levels, stores } = context.locations;
  const location = context.locationOf(second).location;
  const domain = location
    .slice(0, levelIndex + 1)
    .map((value, index) => `${levels[index]?.name ?? ''}=${value ?? ''}`)
    .join('/');
  const storeOnSameMachine = stores.find(({ instance }) => instance.host?.value === second.host?.value);
  const label = storeOnSameMachine?.labels[levelIndex];
  return {
    at: second.head,
    template: messages.majority,
    args: {
      count: group.length,
      members: members.length,
      domain,
      quorum: majority(members.length),
    },
    related: [
      ...relatedForFirstFew([first, ...rest], ({ head, id }) =>
        related(head, messages.member, { member: id, domain }),
      ),
      related(label?.valueAt, messages.label),
    ],
    topic: 'pd/zone-majority',
  };
}

/** Reports a majority that kubectl shows in one zone, or a manifest that restricts PD's Pods to one or two zones. */
function checkOnKubernetes(cluster: Cluster, context: RuleContext): Violation | undefined {
  const memberCount = context.ofRole('pd').length;
  const zoneOf = ({ plannedDomains }: Instance) =>
    plannedDomains?.find(({ key, where }) => where === 'kubectl' && isZoneLevel(key))?.value;
  const group = memberCount < 3 ? undefined : majorityGroup(context.ofRole('pd'), zoneOf);
  if (group !== undefined)
    return {
      at: group[0].head,
      severity: 'warning',
      template: tr(
        '{count} of {members} PD run in the zone {zone}: {pods}. If it fails, PD has no majority and the whole cluster stops.',
      ),
      args: {
        count: group.length,
        members: memberCount,
        zone: zoneOf(group[0]) ?? '',
        pods: listed(group.map(({ id }) => id)),
      },
      topic: 'pd/zone-majority',
    };
  const sets = podSetsOf(cluster, 'pd');
  const zones = sets.length === 1 ? sets[0]?.scheduling.zones : undefined;
  if (memberCount < 3 || zones === undefined || zones.values.length > 2) return undefined;
  return {
    at: zones.at,
    severity: 'warning',
    template: tr(
      'All {members} PD may run in {zones} only: losing one zone can take the majority, and then the whole cluster stops. Let them run in three zones.',
    ),
    args: { members: memberCount, zones: listed(zones.values.map(({ name }) => name)) },
    topic: 'pd/zone-majority',
  };
}
