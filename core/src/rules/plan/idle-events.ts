/** Finds the events of a plan that change no answer. They get no fix, because an event without its keys is invalid. */

import { tr } from '../../base/messages/message';
import { find } from '../../base/text/tree/walk';
import type { Cluster } from '../../input/cluster/cluster';
import { meetsNeed } from '../../input/formats/plan/key-facts';
import type { Plan } from '../../input/formats/plan/plan';
import type { Violation } from '../rule';

const messages = {
  passed: tr('This event began before `asOf`, so it counts as a part of the figures, and can be removed.'),
  noQps: tr('This QPS changes no answer without workload.qps. Add that key, or write a factor such as `2x`.'),
};

export function idleEvents(cluster: Cluster, plan: Plan): Violation[] {
  return (plan.workload.events ?? []).flatMap(({ place, from, addedQps }): Violation | [] => {
    const keyOf = (name: string) => find(place, name)?.key ?? place;
    if (plan.asOf && from < plan.asOf.value)
      return { at: keyOf('from'), severity: 'hint', template: messages.passed };
    // The user counts on this load, so the finding is a warning.
    return addedQps && !meetsNeed(cluster, plan, 'workload.qps')
      ? { at: keyOf('qps'), severity: 'warning', template: messages.noQps }
      : [];
  });
}
