/** This module computes the appearance of a cluster's drawing in its real state, before any failure is simulated. */

import { formatIn, type Language, printShare, tr, trAs, translate } from '#core/base';
import type { ClusterReport, SeenNode, TopologyInstance } from '#core/model';
import { sizeLines } from '#core/present';
import { fillStep, instancesIn, type Look, type NodeState, nodeStates } from './drawing';

const messages = {
  down: trAs('failed', 'down'),
  leaving: tr('leaving'),
  gone: trAs('drawing', 'removed'),
  fill: tr('disk {share} full'),
  unsized: tr('The amount of data is unknown'),
};

const drawnStates = { down: 'failed', leaving: 'impaired', gone: 'outside' } as const;

function stateOf({ state, isLowOnSpace }: SeenNode): NodeState | undefined {
  return state === undefined ? isLowOnSpace && 'low' : drawnStates[state];
}

/**
 * Returns the appearance. Measured disk usage replaces the average from `size`: mixing them would make both look
 * measured.
 */
export function presentLook(cluster: ClusterReport, language: Language): Look {
  const { seen = [], size } = cluster;
  const format = formatIn(language);
  const byId = new Map(seen.map((node) => [node.id, node]));
  const isMeasured = seen.some(({ fill }) => fill !== undefined);
  const hasDisks = size?.figures.some(({ name }) => name === 'storage.capacity');
  const disks = (hasDisks ? (size?.uses ?? []) : []).filter(
    ({ resource, scope, component }) => resource === 'disk-space' && scope === component,
  );
  const shareOf = ({ id, role, tiflashMode }: TopologyInstance) => {
    if (isMeasured) return byId.get(id)?.fill;
    // Write and Compute Nodes have their data in S3.
    return tiflashMode === undefined ? disks.find(({ component }) => component === role)?.use : undefined;
  };
  return {
    caption: isMeasured ? 'filled' : disks.length > 0 ? 'average' : 'squares',
    isPresent: true,
    bucket: bucketOf(cluster, language),
    states: nodeStates.filter((state) => seen.some((node) => stateOf(node) === state)),
    stateOf: ({ id }) => stateOf(byId.get(id) ?? { id }),
    fillOf: (instance) => {
      const share = shareOf(instance);
      return share === undefined ? undefined : fillStep(share);
    },
    notesOf: ({ id }) => {
      const { state, fill } = byId.get(id) ?? {};
      return [
        ...(state === undefined ? [] : [format(messages[state])]),
        ...(fill === undefined ? [] : [format(messages.fill, { share: printShare(fill) })]),
      ];
    },
  };
}

/** Returns the text of `size` for the data that TiFlash's Write Nodes keep in S3, or undefined without Write Nodes. */
export function bucketOf({ topology, size }: ClusterReport, language: Language): string | undefined {
  if (!instancesIn(topology).some(({ tiflashMode }) => tiflashMode === 'write')) return undefined;
  return (size && sizeLines(size, language).s3?.text) ?? translate(messages.unsized, language);
}
