/** Lists the failure domains that could fail during a change, and says which of them both its ends survive. */

import { cached, groupBy } from '../../../base/collections/maps';
import { once } from '../../../base/collections/remembered';
import { spareMembers } from '../../../base/facts/majority';
import type { Description } from '../../../model/description/describe';
import { levelKeys } from '../../../model/description/failures/levels';
import { nodesByRole } from '../../../model/description/failures/nodes-by-role';
import { domainOf, type Node } from '../../../model/description/nodes';
import { levelName, partName } from '../../../model/results/names';
import { expectedOutage } from '../../judge/outage';
import type { Runbook } from '../runbook';

export interface MidwayLevel {
  /** The level's name in a sentence, such as `zone`. */
  readonly name: string;
  /** Returns the path of the domain that has the node with this id, or undefined if that is unknown. */
  readonly placeOf: (id: string) => string | undefined;
  /** Returns the name of a domain, such as `zone z1`. */
  readonly nameOf: (path: string) => string;
  /** Returns true if the Regions and PD keep their majorities without this domain, before and after the change. */
  readonly isSurvivedAtEnds: (path: string, role: 'tikv' | 'pd') => boolean;
}

type Locate = (node: Node) => string | undefined;

/** Returns the levels of the wanted cluster, the widest first, and then the machines. */
export function levelsOfChange({ sides, described }: Runbook): MidwayLevel[] {
  const ends = once(() => [sides.today.described, sides.end()]);
  const wanted = sides.wanted.described;
  // A node that is relabelled stays where it is, so both ends use its wanted labels.
  const nodes = new Map([...described.nodes, ...wanted.nodes].map((node) => [node.id, node]));
  const levelOf = (name: string, locate: Locate): MidwayLevel => {
    const places = new Map([...nodes].map(([id, node]) => [id, locate(node)?.toLowerCase()]));
    const placeOf = (id: string) => places.get(id);
    const verdicts = new Map<string, boolean>();
    const isSurvivedAtEnds: MidwayLevel['isSurvivedAtEnds'] = (path, role) =>
      cached(verdicts, `${role} ${path}`, () => ends().every((end) => survives(end, placeOf, path, role)));
    const nameOf = (path: string) => {
      const among = [...nodes.values()];
      const node = among.find(({ id }) => placeOf(id) === path);
      const written =
        node && (name === 'machine' ? `machine=${node.kubernetesNode ?? node.machineName}` : locate(node));
      return partName(written ?? path, { withLevel: true, among });
    };
    return { name, placeOf, nameOf, isSurvivedAtEnds };
  };
  const byLabels =
    (keys: readonly string[]): Locate =>
    (node) =>
      keys.every((key) => domainOf(node, key) !== undefined)
        ? keys.map((key) => `${key}=${domainOf(node, key)}`).join('/')
        : undefined;
  return [
    ...levelKeys(wanted.levels, nodesByRole(wanted.nodes)).map((keys) =>
      levelOf(levelName(keys.at(-1) ?? ''), byLabels(keys)),
    ),
    levelOf('machine', ({ machine }) => machine),
  ];
}

/** Returns the domain without which these voters or members have no majority, and how many of them it has. */
export function crowdedPlace(
  ids: readonly string[],
  placeOf: MidwayLevel['placeOf'],
): { readonly path: string; readonly count: number } | undefined {
  for (const [path, { length: count }] of groupBy(ids, placeOf))
    if (path !== undefined && count > spareMembers(ids.length)) return { path, count };
  return undefined;
}

/**
 * Returns true if a cluster survives the loss of a domain. If it has no node of `role` there, it must survive the loss
 * of each domain that has one. Otherwise a single store would count as safe from the loss of a new zone.
 */
function survives(
  described: Description,
  placeOf: MidwayLevel['placeOf'],
  path: string,
  role: Node['role'],
): boolean {
  const places = new Set(described.nodes.flatMap((node) => (node.role === role && placeOf(node.id)) || []));
  const members = described.nodes.filter((node) => node.role === 'pd');
  return (places.has(path) ? [path] : [...places]).every((lost) => {
    const isLost = ({ id }: Node) => placeOf(id) === lost;
    const stores = described.nodes.filter((node) => node.role === 'tikv' && isLost(node));
    return (
      members.filter((member) => member.isDown || isLost(member)).length <= spareMembers(members.length) &&
      expectedOutage(described, stores).unavailable === 0
    );
  });
}
