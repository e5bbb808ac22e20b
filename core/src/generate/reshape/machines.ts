/** Adds and removes the machines of an edit. */

import { growingSteps } from '../../answers/size/choice/resizing';
import { machineMaker, type NewMachine } from '../../answers/size/new-machines';
import type { NodeSet } from '../../answers/size/node-sets';
import { cached, groupBy } from '../../base/collections/maps';
import { tr } from '../../base/messages/message';
import { type Result, refused } from '../../base/result';
import { addMachines } from '../../edits/add-nodes';
import type { Instance } from '../../input/cluster/cluster';
import { isAssumedDomain } from '../../model/capacity/assumed-domains';
import { asLikely } from '../../model/description/failures/failed-domain';
import { resolveFailure } from '../../model/description/failures/failure-domain';
import type { Node } from '../../model/description/nodes';
import type { Component } from '../../model/results/resource';
import { componentNames, componentOf, instancesOf, machineOf } from '../../model/sizing/components';
import type { Proposal } from '../../workspace/proposal/proposal';
import { descriptionOf } from '../../workspace/proposal/proposal';
import { removeNodes, withLocations } from '../what-if/nodes';
import { type EditLocation, isIn, locationPicker, nodesIn } from './locations';
import { changed, type EditStep, unusualStyle } from './steps';

const lastNode = tr('A cluster needs at least one {name}. Add another one first.');

const overlap = tr(
  '“{one}” and “{other}” have nodes in common. Name only one of them, or join the labels of one location with a slash, as in `zone=z1/rack=r2`.',
);

/** The refusal of a zone for Pods that are not bound to one. */
export const podZoneRefusal: Result<never> = refused(
  tr('Kubernetes chooses the zones of these Pods. Leave out the zone.'),
);

/** A machine to add in a place. It copies the processes `like`, or else a present machine of its component. */
export interface WantedMachine {
  readonly component: Component;
  readonly place: EditLocation;
  /** True if `place` is all that is known of the location, so that no zone or rack is chosen. */
  readonly isPlaced?: boolean;
  readonly like?: readonly Instance[];
}

/** Returns the step that adds machines. They get stand-ins. */
export function adding(wanted: readonly WantedMachine[]): EditStep {
  return (proposal) => {
    const described = descriptionOf(proposal);
    const newMachine = machineMaker(described, proposal);
    const pickers = new Map<Component, ReturnType<typeof locationPicker>>();
    const templates = new Map<string, readonly (Instance | undefined)[]>();
    const machines = wanted.map(({ component, place, isPlaced, like }): NewMachine => {
      const peers = () => described.nodes.filter((node) => componentOf(node) === component);
      const location = isPlaced
        ? place
        : cached(pickers, component, () => locationPicker(described, peers()))(place);
      const typical = () =>
        cached(templates, JSON.stringify([component, location]), () =>
          typicalProcesses(proposal, component, location),
        );
      return newMachine(component, like ?? typical(), location);
    });
    const edits = machines.length === 0 ? [] : addMachines(described, machines);
    if (edits === undefined) return unusualStyle;
    return changed(proposal, machines.length === 0 ? {} : withLocations(proposal, edits, machines));
  };
}

/** Returns `count` more machines, of the kinds and in the locations that `size` would order. They stay within `place`. */
export function chosenMachines(
  proposal: Proposal,
  count: number,
  component: Component,
  place: EditLocation = {},
): WantedMachine[] {
  if (count <= 0) return [];
  const described = descriptionOf(proposal);
  const ids = new Set(nodesIn(described, place).map(({ id }) => id));
  const isInPlace = ({ groups }: NodeSet) =>
    Object.keys(place).length === 0 || groups.some(({ machines }) => ids.has(machines[0]?.[0]?.id ?? ''));
  const counts = growingSteps(described, component, count, isInPlace).at(-1)?.counts ?? [];
  const spelled = (key: string) => described.levels.find((level) => level.toLowerCase() === key) ?? key;
  return [...counts].flatMap(([{ added, present, model, groups }, wanted]) => {
    const ofKind = [model, ...groups.filter(({ kind }) => kind === model.kind)];
    const templates = new Set(ofKind.flatMap(({ machines }) => machines.flat().map(({ id }) => id)));
    return added(wanted - present).flatMap((group) => {
      const labels = [...group.location].filter(([, value]) => !isAssumedDomain(value));
      const chosen = Object.fromEntries(labels.map(([key, value]) => [spelled(key), value]));
      const location = isIn(chosen, place) ? chosen : place;
      const like = typicalProcesses(proposal, component, location, templates).filter(
        (one) => one !== undefined,
      );
      return times(group.count, component, location).map((one) => (like.length > 0 ? { ...one, like } : one));
    });
  });
}

/** Returns `count` machines of a component that are wanted in a place. */
export function times(count: number, component: Component, place: EditLocation = {}): WantedMachine[] {
  return Array.from({ length: Math.max(0, count) }, () => ({ component, place }));
}

/**
 * Returns the component's processes on the machine that a new one copies. That is the last machine in the same location,
 * or else in the cluster. Machines whose hardware the plan states separately come last. `among` has the ids to choose from.
 */
function typicalProcesses(
  proposal: Proposal,
  component: Component,
  location: EditLocation,
  among?: ReadonlySet<string>,
): readonly (Instance | undefined)[] {
  const near = new Set(nodesIn(descriptionOf(proposal), location).map(({ id }) => id));
  const rankOf = ([first]: readonly [Instance, ...Instance[]]) => {
    const own = proposal.plan?.hosts.get(machineOf(first));
    return 2 * Number((own?.cpu ?? own?.memory ?? own?.disks[0]) === undefined) + Number(near.has(first.id));
  };
  const instances = instancesOf(proposal.cluster, component).filter(({ id }) => among?.has(id) ?? true);
  const machines = [...groupBy(instances, machineOf).values()];
  return machines.sort((a, b) => rankOf(a) - rankOf(b)).at(-1) ?? [undefined];
}

/** Returns machines in a place that are copies of those of `nodes`. Each copy runs only those nodes. */
export function copiesOf(
  { cluster }: Proposal,
  nodes: readonly Node[],
  place: EditLocation,
): WantedMachine[] {
  const ids = new Set(nodes.map(({ id }) => id));
  const machines = groupBy(
    cluster.instances.filter(({ id }) => ids.has(id)),
    machineOf,
  );
  return [...machines.values()].map((like) => {
    const main =
      like.find(({ role }) => role === 'tikv') ?? like.find(({ role }) => role === 'tiflash') ?? like[0];
    return { component: componentOf(main) ?? 'monitoring', place, like };
  });
}

/** Returns the step that removes nodes. It refuses to remove the last TiKV, PD or TiDB. */
export function removing(nodes: readonly Node[]): EditStep {
  return (proposal) => {
    const ids = new Set(nodes.map(({ id }) => id));
    if (ids.size === 0) return changed(proposal, {});
    const last = (['pd', 'tikv', 'tidb'] as const).find((component) => {
      const instances = instancesOf(proposal.cluster, component);
      return instances.length > 0 && instances.every(({ id }) => ids.has(id));
    });
    if (last !== undefined) return refused(lastNode, { name: componentNames[last] });
    const edits = removeNodes(proposal, ids);
    const after = edits && changed(proposal, { edits });
    // Whole entries are removed, so the files can only break if others refer to an anchor in them.
    return after?.ok ? after : unusualStyle;
  };
}

/** Returns the nodes of a failure domain. As in the drawing, they include the machines that only their subnet puts there. */
export function nodesOfDomain(proposal: Proposal, domain: string): Result<Node[]> {
  const domains = resolveFailure(descriptionOf(proposal), domain);
  if (!domains.ok) return domains;
  return nodesOfList(
    proposal,
    domains.result.map((one) => [one.path, asLikely(one).nodes]),
  );
}

/**
 * Returns the nodes of all items of a list, in the order of the file. Refuses items that overlap, because whoever names a
 * zone and a rack in it means that rack, and the edit would take the whole zone.
 */
export function nodesOfList(
  proposal: Proposal,
  items: readonly (readonly [name: string, nodes: readonly Node[]])[],
): Result<Node[]> {
  const itemsById = new Map<string, (typeof items)[number]>();
  for (const item of items) {
    const [name, nodes] = item;
    const earlier = nodes.map(({ id }) => itemsById.get(id));
    const other = earlier.find((one) => one !== undefined);
    const isRepeated = other?.[1].length === nodes.length && earlier.every((one) => one === other);
    if (other !== undefined && !isRepeated) return refused(overlap, { one: other[0], other: name });
    for (const { id } of nodes) itemsById.set(id, item);
  }
  return { ok: true, result: descriptionOf(proposal).nodes.filter(({ id }) => itemsById.has(id)) };
}
