import { tr } from '../../base/messages/message';
import { scalarAt } from '../../base/text/tree/walk';
import { unnamedZones } from '../../input/formats/operator/pod-outcomes';
import { isZoneSpread } from '../../input/formats/operator/scheduling';
import { volumeKindOf } from '../../input/formats/operator/volume-kind';
import { podsInOutage } from '../../model/description/failures/pods-in-outage';
import { maxFailoverCountOf } from '../../model/description/settings/failover';
import { related, settingFix } from '../messages';
import type { Rule } from '../rule';

const messages = {
  pending: tr(
    'When a zone is down, the constraint on {key} leaves failover Pods of {name} Pending. maxFailoverCount: 0 turns failover off, also for the loss of a single Node.',
  ),
  members: tr(
    'Failover can leave too many PD in one zone after a lost zone returns. Until then, the constraint on {key} leaves its Pods Pending. maxFailoverCount: 0 turns failover off, also for the loss of a single Node.',
  ),
  stores: tr(
    'Failover Pods of {name} can keep an original store from starting after a lost zone returns. Until then, the constraint on {key} leaves them Pending. maxFailoverCount: 0 turns failover off, also for the loss of a single Node.',
  ),
};

/** Reports failover Pods that a constraint on zones leaves Pending while a zone is down, however many Nodes are free. */
export const failoverCannotSchedule: Rule = {
  code: 'k8s/failover-cannot-schedule',
  severity: 'information',
  title: tr('Failover Pods that cannot be scheduled'),
  check: function* (cluster) {
    const { kubernetes } = cluster;
    if (kubernetes === undefined) return;
    for (const set of kubernetes.podSets) {
      const { role, constraints, scheduling } = set;
      const term = [...constraints.spread, ...constraints.antiAffinity].find(isZoneSpread);
      const written = scalarAt(set.pods, 'maxFailoverCount');
      const most = written?.template ? 0 : maxFailoverCountOf(cluster, set);
      // The default is reported only for the components whose failover can cost a quorum.
      if (!term || most === 0 || (!written && role !== 'tikv' && role !== 'pd')) continue;
      const sites = scheduling.zones?.values.map(({ name }) => name) ?? unnamedZones;
      if (sites.length < 2) continue;
      const onAssumedNodes = { ...kubernetes, nodes: undefined, nodeOfPod: undefined, sites };
      const pods = podsInOutage(onAssumedNodes, { zones: sites.slice(0, 1), pods: new Set() })(set);
      const count = Math.min(most, pods?.lost ?? 0);
      if (!pods || pods.room(count) === count) continue;
      yield {
        at: written ?? set.countAt,
        template:
          role === 'pd' && pods.mayReturnElsewhere(count)
            ? messages.members
            : (role === 'tikv' || role === 'tiflash') && pods.blocksReturn(count, volumeKindOf(set, cluster))
              ? messages.stores
              : messages.pending,
        args: { name: set.name, key: term.topologyKey },
        fixes: settingFix(set.pods, ['maxFailoverCount'], 0),
        related: [related(term.at, tr('The constraint.'))],
        topic: 'k8s/failover-cannot-schedule',
      };
    }
  },
};
