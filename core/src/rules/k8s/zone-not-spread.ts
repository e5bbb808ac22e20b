import { tr } from '../../base/messages/message';
import { isZoneKey } from '../../input/formats/operator/scheduling';
import { related } from '../messages';
import type { Rule } from '../rule';
import { tidbCluster } from './example';
import { podSetsOf } from './pod-sets';

const over = (...keys: readonly string[]) =>
  ['topologySpreadConstraints:', ...keys.map((key) => `  - topologyKey: ${key}`)].join('\n');

export const zoneNotSpread: Rule = {
  code: 'k8s/zone-not-spread',
  severity: 'information',
  title: tr('Zones that PD counts on and the Pods ignore'),
  why: tr(
    '`location-labels` tell PD in which zone a store is; they do not put it there. If the Pods are kept apart only by Node, all may run in one zone, as far as the scheduler and the zones of the volumes allow. PD then has only one zone for all copies, and reports nothing.',
  ),
  sources: [
    'https://docs.pingcap.com/tidb-in-kubernetes/stable/configure-a-tidb-cluster',
    'https://kubernetes.io/docs/concepts/scheduling-eviction/topology-spread-constraints/',
  ],
  liveCheck: 'pd-ctl store',
  example: {
    bad: tidbCluster({ spread: over('kubernetes.io/hostname') }),
    good: tidbCluster({ spread: over('topology.kubernetes.io/zone', 'kubernetes.io/hostname') }),
  },
  needs: ['pd', 'tikv'],
  facts: ['podSpec'],
  check: function* (cluster) {
    const { locationLabels } = cluster.replication;
    const level = locationLabels.value.find(isZoneKey);
    const [set, ...others] = podSetsOf(cluster, 'tikv');
    // Several sets may stand for a zone each, in ways that the manifest does not say.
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
      related: first === undefined ? [] : [related(first.at, tr('The constraint.'))],
    };
  },
};
