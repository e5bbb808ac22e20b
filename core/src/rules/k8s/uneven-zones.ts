import { tr } from '../../base/messages/message';
import { zonesInTurn } from '../../input/formats/operator/domains';
import { isZoneKey } from '../../input/formats/operator/scheduling';
import { listed } from '../messages';
import type { Rule } from '../rule';
import { podSetsOf } from './pod-sets';

export const unevenZones: Rule = {
  code: 'k8s/uneven-zones',
  severity: 'information',
  title: tr('Stores that do not divide among the zones'),
  check: function* (cluster, { tikv }) {
    const [set, ...others] = podSetsOf(cluster, 'tikv').filter(({ instances }) => instances.length > 0);
    const zones = set?.scheduling.zones;
    if (set === undefined || zones === undefined || others.length > 0 || !zones.even) return;
    const count = set.instances.length;
    const isWeighted = new Set(zones.values.map(({ weight }) => weight)).size > 1;
    if (isWeighted || count < zones.values.length || count % zones.values.length === 0) return;
    if (cluster.replication.maxReplicas.value < zones.values.length) return;
    const stated = tikv.map(({ labels }) => labels.find(({ key }) => isZoneKey(key))?.value);
    const placed = zonesInTurn(stated, zones).map((zone, index) => zone?.name ?? stated[index]);
    const counts = zones.values.map(
      ({ name }) => `${name}: ${placed.filter((zone) => zone === name).length}`,
    );
    const fewer = count - (count % zones.values.length);
    yield {
      at: set.countAt,
      template: tr(
        '{count} stores in {zones} zones ({counts}): the zones with fewer fill up first. Use {fewer} or {more}.',
      ),
      args: {
        ...{ count, zones: zones.values.length, counts: listed(counts) },
        ...{ fewer, more: fewer + zones.values.length },
      },
    };
  },
};
