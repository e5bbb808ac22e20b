/** Reports the Pods for which the scheduler may find no Node, at the constraint or the request that refuses them. */

import { type Message, message, tr } from '../../base/messages/message';
import type { Place } from '../../base/text/tree/node';
import { printHardwareBytes, printNumber } from '../../base/units/print';
import { eligibleNodes, nodeCount } from '../../engines/scheduler/bounds';
import { isByHost } from '../../engines/scheduler/filters';
import type { Refusal } from '../../engines/scheduler/model';
import type { PodSet } from '../../input/cluster/pod-set';
import { isZoneKey } from '../../input/formats/operator/scheduling';
import { pendingPodsOf } from '../../model/description/pods/pending';
import { levelWord } from '../../model/results/names';
import type { Rule } from '../rule';
import { isOnePerZone } from './one-pod-per-zone';
import { podSetsOf } from './pod-sets';

const messages = {
  listed: tr(
    '{pending}: {why}. An autoscaler may add Nodes, and other workloads on the Nodes are not counted.',
  ),
  assumed: tr('{pending}, however many Nodes each zone has: {why}.'),
  usable: tr('that these Pods may use'),
  labelled: tr('with {labels}'),
  noNode: tr('{level} {domain} counts for this spread, but takes none of these Pods'),
  oneNode: tr('{level} {domain} has only one Node {which}'),
  fewNodes: tr('{level} {domain} has only {count} Nodes {which}'),
  fullNode: tr('this spread waits for the Node {domain}, which takes no more of them'),
};

const reasons = {
  'node-selector': tr('no Node has the labels that they ask for'),
  volume: tr('no Node can reach their volumes'),
  closed: tr('their Nodes are cordoned or not ready'),
  taint: tr('they do not tolerate the taint {taint}'),
  'no-label': tr('their Nodes do not have the label {key}'),
  cpu: tr('no Node {which} has {cores} cores left'),
  memory: tr('no Node {which} has {memory} of memory left'),
  'anti-affinity': tr(
    'each {level} that is left already has a Pod from which this anti-affinity keeps them away',
  ),
  affinity: tr('no {level} that is left has a Pod that this affinity asks for'),
  spread: tr('the Nodes have fewer values of {key} than minDomains asks for'),
} satisfies Record<Refusal['filter'], unknown>;

export const podPending: Rule = {
  code: 'k8s/pod-pending',
  severity: 'warning',
  title: tr('Pods that can stay Pending'),
  facts: ['podSpec'],
  check: function* (cluster) {
    for (const pending of pendingPodsOf(cluster)) {
      const { set, outcome, text } = pending;
      if (outcome.refusal === undefined || isOnePerZone(pending)) continue;
      yield {
        at: placeOf(outcome.refusal, set, podSetsOf(cluster)) ?? set.countAt,
        template: cluster.kubernetes?.nodes ? messages.listed : messages.assumed,
        args: { pending: text, why: reasonOf(outcome.refusal, set) },
      };
    }
  },
};

function placeOf(
  { filter, term }: Refusal,
  { container, constraints }: PodSet,
  sets: readonly PodSet[],
): Place | undefined {
  if (filter === 'cpu' || filter === 'memory') return container.requests[filter] ?? container.limits[filter];
  const terms = sets.flatMap(({ constraints: { affinity, antiAffinity, spread } }) => [
    ...affinity,
    ...antiAffinity,
    ...spread,
  ]);
  return terms.find((one) => one === term)?.at ?? constraints.allowedNodesAt;
}

function reasonOf({ filter, term, taint, emptiest = [] }: Refusal, { constraints }: PodSet): Message {
  const [required = [], alternative] = constraints.allowedNodes;
  const labels = required.flatMap(({ key, operator, values }) =>
    operator === 'In' && !isZoneKey(key) && !alternative ? `${key}=${values.join('|')}` : [],
  );
  const key = term?.topologyKey ?? '';
  const level = term && isByHost(term) ? 'Node' : levelWord(key);
  const which =
    labels.length > 0 ? message(messages.labelled, { labels: labels.join(', ') }) : message(messages.usable);
  const domain = emptiest[0]?.node.labels.get(key);
  if (domain === undefined) {
    const [cores, memory] = [printNumber(constraints.cpuCores), printHardwareBytes(constraints.memoryBytes)];
    return message(reasons[filter], {
      key,
      level,
      which,
      cores,
      memory,
      taint: [taint?.key, taint?.value].filter(Boolean).join('='),
    });
  }
  const count = nodeCount(eligibleNodes(constraints, emptiest));
  const ofFew = level === 'Node' ? messages.fullNode : count === 1 ? messages.oneNode : messages.fewNodes;
  return message(count === 0 ? messages.noNode : ofFew, { level, domain, count, which });
}
