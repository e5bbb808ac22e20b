import { tr } from '../../base/messages/message';
import { isZoneKey } from '../../input/formats/operator/scheduling';
import { related } from '../messages';
import type { Rule } from '../rule';
import { podSetsOf } from './pod-sets';

export const zoneNotSpread: Rule = {
  code: 'k8s/zone-not-spread',
  severity: 'information',
  title: tr('Zones that PD counts on and the Pods ignore'),
  needs: ['pd', 'tikv'],
  facts: ['podSpec'],
  check: function* (cluster) {
    const { locationLabels } = cluster.replication;
    const level = locationLabels.value.find(isZoneKey);
    const [set, ...others] = podSetsOf(cluster, 'tikv');
    // Several sets may each be pinned to a zone in ways that the manifest does not show.
    if (level === undefined || set === undefined || others.length > 0 || set.instances.length < 2) return;
    const { spread, apart, zones } = set.scheduling;
    const [first] = spread;
    if (zones !== undefined || (first === undefined && !apart)) return;
    if (spread.some(({ topologyKey }) => isZoneKey(topologyKey))) return;
    yield {
      at: set.countAt,
      template: tr(
        'PD has to keep copies in different zones ({level}), but nothing spreads the {count} stores over zones: all may run in one. Spread them over the same key.',
      ),
      args: { level, count: set.instances.length },
      related: [related(first?.at, tr('The constraint.'))],
    };
  },
};
