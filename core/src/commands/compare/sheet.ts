/** Collects what a page draws of each option. */

import { groupBy } from '../../base/collections/maps';
import { roleName } from '../../base/facts/roles';
import { formatIn, type Language, tr } from '../../base/messages/message';
import { columnLevelOf, locationOf, machinesOf, nodesIn } from '../../generate/reshape/locations';
import { type Description, describeCluster } from '../../model/description/describe';
import type { OptionSheet } from '../../model/results/proposal/option-sheet';
import { pictureOf } from '../../present/picture/picture';
import { topologyOf } from '../../present/picture/topology';
import type { OpenedCluster } from '../../workspace/proposal/proposal';

const messages = {
  zone: tr('{zone}, with {count} machines'),
  zoneOfOne: tr('{zone}, with 1 machine'),
  nodes: tr('{count} {name}'),
  nodesIn: tr('{count} {name} in {place}'),
};

/** Returns the drawing of a cluster. If it is a proposal for `today`, its new and removed parts are marked. */
export function sheetOf(
  opened: OpenedCluster,
  today: OpenedCluster | undefined,
  language: Language,
): OptionSheet {
  const described = describeCluster(opened.cluster, opened.plan);
  const before = today ? describeCluster(today.cluster, today.plan) : described;
  const oldIds = new Set(before.nodes.map(({ id }) => id));
  return {
    picture: pictureOf(topologyOf(opened.cluster, new Map(), described), described, language),
    addedIds: new Set(described.nodes.flatMap(({ id }) => (oldIds.has(id) ? [] : id))),
    removed: removedParts(before, described, language),
  };
}

/** Names the removed nodes: a zone that is gone as a whole, and the others by their role and zone. */
function removedParts(before: Description, after: Description, language: Language): string[] {
  const format = formatIn(language);
  const ids = new Set(after.nodes.map(({ id }) => id));
  const level = columnLevelOf(before) ?? '';
  const byZone = groupBy(
    before.nodes.filter(({ id }) => !ids.has(id)),
    (node) => locationOf(node, [level])[level],
  );
  return [...byZone].flatMap(([zone, nodes]) => {
    const count = machinesOf(nodes).length;
    if (zone !== undefined && nodesIn(after, { [level]: zone }).length === 0)
      return format(count === 1 ? messages.zoneOfOne : messages.zone, { zone, count });
    return [...groupBy(nodes, ({ role }) => role)].map(([role, { length }]) =>
      format(zone === undefined ? messages.nodes : messages.nodesIn, {
        count: length,
        name: roleName(role),
        place: zone ?? '',
      }),
    );
  });
}
