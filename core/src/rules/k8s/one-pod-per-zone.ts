/** Reports Pods that cannot be scheduled, because a required anti-affinity allows only one of them in each zone. */

import { tr } from '../../base/messages/message';
import { type PendingPods, pendingPodsOf } from '../../model/description/pods/pending';
import type { Rule } from '../rule';

const messages = {
  named: tr(
    'The required anti-affinity of {name} allows one Pod per zone, so at most {zones} of its {count} Pods can run. The others stay Pending. Spread the Pods over the zones with a spread constraint instead. Several of them then fail with one zone.',
  ),
  unnamed: tr(
    'The required anti-affinity of {name} allows one Pod per zone, so at most as many Pods as zones can run. With {zones} zones, {pending} of its {count} Pods would stay Pending. Spread the Pods over the zones with a spread constraint instead. Several of them then fail with one zone.',
  ),
};

/** Returns true if each zone runs one of the Pods, and their own anti-affinity refuses the others. */
export function isOnePerZone({ set, outcome: { zones, pending } }: PendingPods): boolean {
  return (
    set.scheduling.onePerZone !== undefined &&
    zones.size > 0 &&
    set.instances.length - pending.most === zones.size
  );
}

export const onePodPerZone: Rule = {
  code: 'k8s/one-pod-per-zone',
  severity: 'warning',
  raisesToError: true,
  onFragments: true,
  title: tr('More Pods than their anti-affinity has zones for'),
  check: function* (cluster) {
    for (const { set, outcome, isCertain: named } of pendingPodsOf(cluster).filter(isOnePerZone)) {
      const { name, instances, scheduling, countAt } = set;
      const [count, zones] = [instances.length, outcome.zones.size];
      yield {
        at: scheduling.onePerZone?.at ?? countAt,
        severity: named ? 'error' : 'warning',
        template: named ? messages.named : messages.unnamed,
        args: { name, zones, count, pending: count - zones },
      };
    }
  },
};
