/** Reports the Pods for which the scheduler may find no Node, at the constraint or the request that refuses them. */

import { roleName } from '../../base/facts/roles';
import { type Message, message, tr } from '../../base/messages/message';
import { setPath } from '../../base/text/edit/edit';
import type { Place } from '../../base/text/tree/node';
import { find } from '../../base/text/tree/walk';
import { printHardwareBytes, printNumber } from '../../base/units/print';
import { eligibleNodes, nodeCount } from '../../engines/scheduler/bounds';
import { isByHost, refusalOfEmpty } from '../../engines/scheduler/filters';
import type { SchedulingRefusal } from '../../engines/scheduler/model';
import type { Cluster } from '../../input/cluster/cluster';
import type { PodSet } from '../../input/cluster/pod-set';
import { isZoneKey } from '../../input/formats/operator/scheduling';
import {
  type PendingDiscovery,
  pendingDiscoveryOf,
  pendingPodsOf,
} from '../../model/description/pods/pending';
import { levelWord } from '../../model/results/names';
import { choiceFix } from '../messages';
import type { Fix, Rule } from '../rule';
import { isOnePerZone } from './one-pod-per-zone';
import { podSetsOf } from './pod-sets';

const messages = {
  listed: tr(
    '{pending}: {why}. An autoscaler may add Nodes, and other workloads on the Nodes are not counted.',
  ),
  assumed: tr('{pending}, however many Nodes each zone has: {why}.'),
  discovery: tr('{pending}: {why}. It follows `spec` and `spec.discovery`, and not the keys of a component.'),
  tolerate: tr('Give the discovery Pod the tolerations of {name}'),
  ports: tr('each Node that is left already has a Pod with the same ports on the host'),
  usable: tr('that these Pods may use'),
  labelled: tr('with {labels}'),
  noNode: tr('{level} {domain} counts for this spread, but takes none of these Pods'),
  oneNode: tr('{level} {domain} has only one Node {which}'),
  fewNodes: tr('{level} {domain} has only {count} Nodes {which}'),
  fullNode: tr('this spread waits for the Node {domain}, which takes no more of them'),
};

/** The findings on a discovery Pod that may run all the same: since before a taint, or on a Node that is not listed. */
const excused = {
  started: tr(
    'A new discovery Pod would stay Pending: {why}. The cluster runs without one, but no new {role} can join it.',
  ),
  'other-nodes': tr(
    'The discovery Pod needs a Node that is not in the list: {why}. If there is no other Node, {role} cannot start.',
  ),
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
} satisfies Record<SchedulingRefusal['filter'], unknown>;

/** The reasons that differ for the single Pod of the discovery service. */
const discoveryReasons = {
  ...reasons,
  'node-selector': tr('no Node has the labels that it asks for'),
  closed: tr('its Nodes are cordoned or not ready'),
  taint: tr('it does not tolerate the taint {taint}'),
  'no-label': tr('its Nodes do not have the label {key}'),
};

export const podPending: Rule = {
  code: 'k8s/pod-pending',
  severity: 'warning',
  title: tr('Pods that can stay Pending'),
  facts: ['podSpec'],
  check: function* (cluster) {
    for (const pending of pendingDiscoveryOf(cluster)) {
      const { set, refusal, excuse, text } = pending;
      const { discovery = set } = set;
      const at = placeOf(refusal, discovery, [discovery]);
      // One finding is enough for a constraint that also refuses the set's own Pods.
      const own = pendingPodsOf(cluster).find((one) => one.set === set)?.outcome.refusal;
      if (own?.filter === refusal.filter && placeOf(own, set, [set]) === at) continue;
      yield {
        at: at ?? find(set.pods, 'tolerations')?.key ?? set.head,
        template: excuse ? excused[excuse] : messages.discovery,
        args: {
          pending: text,
          why: reasonOf(refusal, discovery, discoveryReasons),
          role: roleName(set.role),
        },
        fixes: tolerationFix(cluster, pending),
        ...(excuse && { severity: 'information' }),
      };
    }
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

/** Returns the fix that copies the set's tolerations, if the discovery Pod then fits. No other Pod restarts for it. */
function tolerationFix({ kubernetes }: Cluster, { set }: PendingDiscovery): Fix[] {
  const { tolerations } = set.constraints;
  const pod = set.discovery && { ...set.discovery.constraints, tolerations };
  if (!pod || !kubernetes?.nodes?.some((node) => !refusalOfEmpty(pod, node))) return [];
  const written = tolerations.map((one) =>
    Object.fromEntries(Object.entries(one).filter(([, text]) => text)),
  );
  return choiceFix(
    messages.tolerate,
    { name: set.name },
    setPath(set.spec, ['discovery', 'tolerations'], written),
  );
}

type Pods = Pick<PodSet, 'container' | 'constraints'>;

function placeOf(
  { filter, term }: SchedulingRefusal,
  { container, constraints }: Pods,
  sets: readonly Pods[],
): Place | undefined {
  if (filter === 'cpu' || filter === 'memory') return container.requests[filter] ?? container.limits[filter];
  const terms = sets.flatMap(({ constraints: { affinity, antiAffinity, spread } }) => [
    ...affinity,
    ...antiAffinity,
    ...spread,
  ]);
  return terms.find((one) => one === term)?.at ?? constraints.allowedNodesAt;
}

function reasonOf(
  { filter, term, taint, emptiest = [] }: SchedulingRefusal,
  { constraints }: Pods,
  templates = reasons,
): Message {
  if (term && 'isOfPorts' in term) return message(messages.ports);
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
    return message(templates[filter], {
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
