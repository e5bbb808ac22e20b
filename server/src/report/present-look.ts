/** This module computes the appearance of a cluster's drawing in its real state, before any failure is simulated. */

import { formatIn, type Language, printShare, tr, trAs } from '#core/base';
import { type ClusterReport, instancesIn, type SeenNode, type TopologyInstance } from '#core/model';
import { deadLinksIn, zoneRemarkWithout } from '#core/present';
import {
  type DrawingAppearance,
  idsOfScope,
  type NodeAppearance,
  nodeStates,
  stateOfFill,
} from './picture/appearance';

const messages = {
  down: trAs('failed', 'down'),
  leaving: tr('leaving'),
  gone: trAs('drawing', 'removed'),
  fill: tr('disk {share} full'),
};

/** The state in the drawing for each state of a real node. */
const drawnStates = { down: 'failed', leaving: 'impaired', gone: 'outside' } as const;

function stateOf({ state, isLowOnSpace }: SeenNode): NodeAppearance | undefined {
  return state === undefined ? isLowOnSpace && 'low' : drawnStates[state];
}

/**
 * Returns the appearance of the drawing. It shows the measured disk use if any node has one, and otherwise the estimates
 * of `size`. The two are never mixed, because the estimates would then look measured too.
 */
export function realStateAppearance(cluster: ClusterReport, language: Language): DrawingAppearance {
  const { seen: observedNodes = [], size, picture } = cluster;
  const format = formatIn(language);
  const byId = new Map(observedNodes.map((node) => [node.id, node]));
  const isMeasured = observedNodes.some(({ fill }) => fill !== undefined);
  const diskUseOf = ({ id }: TopologyInstance) => (isMeasured ? byId.get(id)?.fill : picture.fills[id]);
  // A second use is that of a TiDB that is busier than the others, which then have no common figure.
  const [cpu, uneven] =
    size?.uses.filter(({ resource, component }) => resource === 'cpu' && component === 'tidb') ?? [];
  const downIds = new Set(observedNodes.flatMap(({ id, state }) => (state === 'down' ? id : [])));
  const isProvedShort = (name: string) =>
    size?.needs.some(({ component, short }) => component === name && short && !short.guess);
  const overloadedIds = new Set(
    size?.uses.flatMap((one) =>
      one.resource === 'cpu' && one.use > 1 && isProvedShort(one.component)
        ? idsOfScope(one, picture.topology)
        : [],
    ),
  );
  const drawnStateOf = (instance: TopologyInstance) =>
    stateOf(byId.get(instance.id) ?? { id: instance.id }) ??
    (overloadedIds.has(instance.id) ? 'overloaded' : undefined) ??
    (isMeasured ? undefined : stateOfFill(diskUseOf(instance), picture));
  const states = new Set(instancesIn(picture.topology).map(drawnStateOf));
  return {
    showsRealState: true,
    states: nodeStates.filter((state) => states.has(state)),
    stateOf: drawnStateOf,
    fillOf: diskUseOf,
    deadLinks: deadLinksIn(picture, downIds),
    cpu: cpu?.scope === 'tidb' && !(uneven && uneven.use > cpu.use + 0.01) ? cpu.use : undefined,
    remarkOf: (zone) => zoneRemarkWithout(zone, downIds, language),
    notesOf: ({ id }) => {
      const { state, fill } = byId.get(id) ?? {};
      return [
        ...(state === undefined ? [] : [format(messages[state])]),
        ...(fill === undefined ? [] : [format(messages.fill, { share: printShare(fill) })]),
      ];
    },
  };
}
