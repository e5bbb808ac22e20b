import { tr } from '../../base/messages/message';
import { assignZonesRoundRobin } from '../../input/formats/operator/domains';
import { isZoneKey } from '../../input/formats/operator/scheduling';
import { listed } from '../messages';
import type { Rule } from '../rule';
import { podSetsOf } from './pod-sets';

export const unevenZones: Rule = {
  code: 'k8s/uneven-zones',
  severity: 'information',
  title: tr('Stores that do not divide among the zones'),
  check: function* (cluster, { tikv }) {
    // The rule applies only if there is one set of TiKV Pods, and it must be spread evenly over its zones.
    const [set, ...otherSets] = podSetsOf(cluster, 'tikv').filter(({ instances }) => instances.length > 0);
    const zones = set?.scheduling.zones;
    if (set === undefined || zones === undefined || otherSets.length > 0 || !zones.even) return;
    const count = set.instances.length;
    const isWeighted = new Set(zones.values.map(({ weight }) => weight)).size > 1;
    if (isWeighted || count < zones.values.length || count % zones.values.length === 0) return;
    // Report nothing if there are fewer copies than zones, because PD can then give the smaller zones less data.
    if (cluster.replication.maxReplicas.value < zones.values.length) return;
    // A store's label may differ from the real zone of its Node.
    const labelledZones = tikv.map(({ labels, plannedDomains = [] }) => {
      const label = labels.find(({ key }) => isZoneKey(key));
      const isRenamed =
        label?.where === 'scheduling' && !zones.values.some(({ name }) => name === label.value);
      return isRenamed
        ? undefined
        : (plannedDomains.find(({ key }) => key === label?.key)?.standardName ?? label?.value);
    });
    // Stores without a zone label are assigned to the zones in turn, as happens when their Pods are scheduled.
    const zoneOfEachStore = assignZonesRoundRobin(labelledZones, zones).map(
      (zone, index) => zone?.name ?? labelledZones[index],
    );
    const counts = zones.values.map(
      ({ name }) => `${name}: ${zoneOfEachStore.filter((zone) => zone === name).length}`,
    );
    const lowerMultiple = count - (count % zones.values.length);
    yield {
      at: set.countAt,
      template: tr(
        '{count} stores in {zones} zones ({counts}): the zones with fewer fill up first. Use {fewer} or {more}.',
      ),
      args: {
        ...{ count, zones: zones.values.length, counts: listed(counts) },
        ...{ fewer: lowerMultiple, more: lowerMultiple + zones.values.length },
      },
    };
  },
};
