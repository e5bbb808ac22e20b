import { tr } from '../../base/messages/message';
import { isZoneKey } from '../../input/formats/operator/scheduling';
import { related } from '../messages';
import type { Rule } from '../rule';
import { zoneSpreadFix } from './no-spread';
import { podSetsOf } from './pod-sets';

export const zoneNotSpread: Rule = {
  code: 'k8s/zone-not-spread',
  severity: 'information',
  title: tr('PD isolates by zone, but the Pods are not spread over zones'),
  needs: ['pd', 'tikv'],
  facts: ['podSpec'],
  check: function* (cluster) {
    const { locationLabels } = cluster.replication;
    const zoneLevel = locationLabels.value.find(isZoneKey);
    const [set, ...others] = podSetsOf(cluster, 'tikv');
    // Check only a cluster with a single set of TiKV Pods. Several sets may each be pinned to a zone in ways that the
    // manifest does not show.
    if (zoneLevel === undefined || set === undefined || others.length > 0 || set.instances.length < 2) return;
    // `spread` lists the topology spread constraints. `apart` is true if anti-affinity or tidb-scheduler separates
    // the Pods.
    const { spread, apart: isKeptApart, zones } = set.scheduling;
    const [firstConstraint] = spread;
    // Skip the set if its zones are named. If its Pods are not separated in any way, `k8s/no-spread` reports that.
    if (zones !== undefined || (firstConstraint === undefined && !isKeptApart)) return;
    if (set.scheduling.onePerZone || set.constraints.spread.some(({ topologyKey }) => isZoneKey(topologyKey)))
      return;
    yield {
      at: set.countAt,
      template: tr(
        'PD has to keep replicas in different zones ({level}), but nothing spreads the {count} stores over zones: all may run in one. Spread them over the same key.',
      ),
      args: { level: zoneLevel, count: set.instances.length },
      related: [related(firstConstraint?.at, tr('The constraint.'))],
      fixes: zoneSpreadFix(cluster, set, zoneLevel),
    };
  },
};
