/** Words the node pools of a cluster on Kubernetes, for its manifest and for the answers of `new` and `design`. */

import { formatIn, type Language, tr } from '../../../base/messages/message';
import { joinList, punctuation } from '../../../base/messages/punctuation';
import { stringText } from '../../../base/text/edit/render';
import { printHardwareBytes } from '../../../base/units/print';
import type { NodePool } from '../../../model/results/design-result';
import type { NextStep } from '../../../model/results/next-step';
import { wrapped } from '../../../model/results/width';
import { componentNames } from '../../../model/sizing/components';

const messages = {
  shared: tr('Before the first start, provide these Kubernetes Nodes'),
  labelled: tr('Before the first start, create node pools with these labels'),
  grown: tr('The Kubernetes Nodes of the roles that grow, including today’s'),
  added: tr('{added} for {role}'),
  growStep: tr('Before you apply the manifest, provide a Kubernetes Node for each new Pod: {nodes}.'),
  size: tr('{count} machines with {cores} cores and {memory}.'),
  sizeInZones: tr('{count} machines with {cores} cores and {memory} ({zones}).'),
  inZone: tr('{nodes} in {zone}'),
  requests: tr('Each Node needs {cores} cores and {memory} free for Pods.'),
  step: tr('Before you deploy, create a node pool for each role in the table, and label them {labels}.'),
};

const labelsOf = ({ labels }: NodePool) => Object.entries(labels).map((label) => label.join('='));

const grows = ({ added }: NodePool) => added !== undefined;

/** Names a pool of today's cluster by its role, because it may have no label of its own. */
function roleWithLabels(pool: NodePool, language: Language): string {
  const { comma, remark } = punctuation(language);
  const labels = labelsOf(pool).join(comma);
  return pool.components.map((one) => componentNames[one]).join(comma) + (labels && remark(labels));
}

/** Returns a heading, and an item for each pool with its label, its size and its zones. */
export function poolList(pools: readonly NodePool[], language: Language): { title: string; items: string[] } {
  const format = formatIn(language);
  const { colon, comma, sentence } = punctuation(language);
  const amounts = ({ cores, memoryBytes }: NodePool['node']) => ({
    cores,
    memory: printHardwareBytes(memoryBytes),
  });
  const items = pools.map((pool) => {
    const zones = Object.entries(pool.byZone)
      .map(([zone, nodes]) => format(messages.inZone, { nodes, zone: stringText(zone) }))
      .join(comma);
    const size = format(zones ? messages.sizeInZones : messages.size, {
      count: pool.count,
      zones,
      ...amounts(pool.node),
    });
    const names = grows(pool) ? [roleWithLabels(pool, language)] : labelsOf(pool);
    return [...names, size + sentence + format(messages.requests, amounts(pool.requests))].join(colon);
  });
  if (pools.some(grows)) return { title: format(messages.grown), items };
  return { title: format(pools.length > 1 ? messages.labelled : messages.shared), items };
}

/** Returns `poolList` as lines of at most `columns` columns, or none without pools. */
export function poolLines(pools: readonly NodePool[], language: Language, columns: number): string[] {
  if (pools.length === 0) return [];
  const { title, items } = poolList(pools, language);
  return [
    title + punctuation(language).colon.trim(),
    ...items.flatMap((item) =>
      wrapped(item, columns - 2).map((line, index) => `${index === 0 ? '-' : ' '} ${line}`),
    ),
  ];
}

/** Returns the step that names the labels. The table of the design has the sizes and the zones. */
export function poolStep(pools: readonly NodePool[], language: Language): NextStep {
  const format = formatIn(language);
  if (pools.some(grows)) {
    const nodes = pools.map((pool) =>
      format(messages.added, { added: pool.added ?? 0, role: roleWithLabels(pool, language) }),
    );
    return { title: format(messages.growStep, { nodes: joinList(nodes, language) }), commands: [] };
  }
  const labels = joinList(pools.flatMap(labelsOf), language);
  return { title: format(messages.step, { labels }), commands: [] };
}
