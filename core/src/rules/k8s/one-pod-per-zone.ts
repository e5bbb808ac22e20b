/** Reports Pods that cannot be scheduled, because a required anti-affinity allows only one of them in each zone. */

import { tr } from '../../base/messages/message';
import { unnamedZones } from '../../input/formats/operator/pod-outcomes';
import type { Rule } from '../rule';
import { podSetsOf } from './pod-sets';

const messages = {
  named: tr(
    'The required anti-affinity of {name} allows one Pod per zone, so at most {zones} of its {count} Pods can run. The others stay Pending. Spread the Pods over the zones with a spread constraint instead.',
  ),
  unnamed: tr(
    'The required anti-affinity of {name} allows one Pod per zone, so at most as many Pods as zones can run. With {zones} zones, {pending} of its {count} Pods would stay Pending. Spread the Pods over the zones with a spread constraint instead.',
  ),
};

export const onePodPerZone: Rule = {
  code: 'k8s/one-pod-per-zone',
  severity: 'warning',
  raisesToError: true,
  onFragments: true,
  title: tr('More Pods than their anti-affinity has zones for'),
  check: function* (cluster) {
    for (const { name, instances, scheduling } of podSetsOf(cluster)) {
      const { onePerZone, zones: named } = scheduling;
      const [count, zones] = [instances.length, (named?.values ?? unnamedZones).length];
      if (onePerZone === undefined || count <= zones) continue;
      yield {
        at: onePerZone.at,
        severity: named ? 'error' : 'warning',
        template: named ? messages.named : messages.unnamed,
        args: { name, zones, count, pending: count - zones },
      };
    }
  },
};
