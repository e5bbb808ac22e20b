/** Defines the control for the number of nodes of a component. New nodes go where the `size` command would put them. */

import { growingSteps, nodesToRemove, shrinkingSteps } from '../../answers/size/choice/resizing';
import { type NewMachine, newMachinesOf, type Ordered } from '../../answers/size/new-machines';
import { newNodesOf } from '../../answers/size/new-nodes';
import { type Counts, nodeSetsOf } from '../../answers/size/node-sets';
import { maxTriedNodes, ordersOf } from '../../answers/size/verdict/accepted-orders';
import { groupBy } from '../../base/collections/maps';
import { once } from '../../base/collections/remembered';
import { message, tr, verbatim } from '../../base/messages/message';
import { refused } from '../../base/result';
import { removeEntries } from '../../base/text/edit/remove-entries';
import { flowText } from '../../base/text/edit/render';
import type { Edit } from '../../base/text/tree/node';
import { asMap, asSequence, find, resolve } from '../../base/text/tree/walk';
import { printShare } from '../../base/units/print';
import { addNodes, isStoreComponent, scalePodSet } from '../../edits/add-nodes';
import type { Instance } from '../../input/cluster/cluster';
import { placedFleetOf } from '../../model/capacity/assumed-domains';
import { describeCluster } from '../../model/description/describe';
import type { Component } from '../../model/results/size-result';
import { componentNames, instancesOf } from '../../model/sizing/components';
import { type Proposal, textIn } from '../../workspace/proposal/proposal';
import {
  acceptedEdits,
  type ControlDefinition,
  type ControlEdits,
  type nodeKeys,
} from './control-definition';
import { overriddenByDump, ownedByTiUP, placeInStoresDump } from './refusals';

const messages = {
  noCount: tr('Whole machines cannot make {count} {name}. Choose another number.'),
  notEditable: tr(
    'The nodes of {name} cannot be edited, because their section or the plan file’s hosts are an alias or in an unusual style. Edit the files by hand.',
  ),
  overloaded: tr(
    'The plan file gives a measured CPU usage of {share} for {name}. That load does not fit on {count} of these nodes.',
  ),
  scheduled: tr('The plan file’s computeNodes give the number for each hour of the day. Change them there.'),
};

/** Returns the control, or undefined if the cluster does not have the component. */
export function nodeControl(
  proposal: Proposal,
  component: (typeof nodeKeys)[number],
): ControlDefinition | undefined {
  const { cluster, plan } = proposal;
  const described = describeCluster(cluster, plan);
  const presentCount = instancesOf(described.demand.subject.cluster, component).length;
  if (presentCount === 0) return undefined;
  const name = componentNames[component];
  const isForTikv = component === 'tikv';
  const nodeSets = once(() => nodeSetsOf(placedFleetOf(described), component));
  const fewer = once(() =>
    shrinkingSteps(described, component).filter(({ nodeDelta, counts }) =>
      isForTikv ? [...counts.values()].every((count) => count > 0) : presentCount + nodeDelta > 0,
    ),
  );
  // The slider reaches three times the present count, and further if the order or a wanted count lies beyond that.
  const more = (
    wanted = ordersOf(described).find((order) => order.component === component)?.count.mid ?? 0,
  ) =>
    growingSteps(
      described,
      component,
      Math.max(2 * presentCount, 12 * nodeSets().length, Math.min(wanted - presentCount, maxTriedNodes)),
    );
  // Returns true if the slider should offer only counts that keep the node sets equal in size. If TiKV has no more zones
  // than replicas, every zone holds a full copy of the data. The smallest zone then limits the capacity, so uneven
  // growth gains nothing. Zones are counted per tier, which is a set of stores under the same placement rules.
  const needsEvenNodeSets = () =>
    isForTikv &&
    new Set(nodeSets().map(({ tier }) => tier)).size * Math.ceil(described.demand.subject.replicas) >=
      nodeSets().length;
  const isScheduled = component === 'tiflash-compute' && (plan?.computeNodes.length ?? 0) > 0;
  return {
    key: component,
    label: verbatim(name),
    present: presentCount,
    steps: () =>
      [...fewer(), ...more()].flatMap(({ nodeDelta, isEven }) =>
        isEven || !needsEvenNodeSets() ? presentCount + nodeDelta : [],
      ),
    print: (count) => message(verbatim(String(count))),
    refusal:
      ownedByTiUP(cluster) ??
      // A dump of the stores overrides the node count of each component that holds Regions, so an edit would have no
      // effect.
      overriddenByDump(
        component === 'tidb' || component === 'tiflash-compute' ? undefined : placeInStoresDump(cluster),
      ) ??
      (isScheduled ? message(messages.scheduled) : undefined),
    write: (count) => {
      const step = (count < presentCount ? fewer() : more(count)).find(
        ({ nodeDelta }) => presentCount + nodeDelta === count,
      );
      if (step === undefined) return refused(messages.noCount, { count, name });
      const role = component === 'tikv' || component === 'tidb' ? component : 'tiflash';
      const measuredCpuShare = plan?.observed[`${role}Cpu`]?.value.high ?? 0;
      const { count: measuredCount, cores: measuredCores } = described.demand.subject.measuredOn[role];
      const { cpuCores } = described.demand.subject.shapes[role];
      const busyNodes =
        measuredCpuShare * (measuredCores && cpuCores ? measuredCores / cpuCores : measuredCount);
      // Refuse if the measured load would exceed 100 % of the CPUs of the new number of nodes.
      if (count < presentCount && busyNodes > count && component !== 'tiflash-write')
        return refused(messages.overloaded, { share: printShare(measuredCpuShare), name, count });
      const changes =
        count > presentCount
          ? editsToAdd(proposal, component, step.counts)
          : editsToRemove(proposal, step.counts);
      return changes === undefined ? refused(messages.notEditable, { name }) : acceptedEdits(changes);
    },
  };
}

function editsToAdd(proposal: Proposal, component: Component, counts: Counts): ControlEdits | undefined {
  return orderEdits(proposal, [
    { component, add: newNodesOf(describeCluster(proposal.cluster, proposal.plan), counts, component) },
  ]);
}

/** Returns the changes that add the nodes of some orders, or undefined if the files cannot take them. */
export function orderEdits(proposal: Proposal, orders: Ordered): ControlEdits | undefined {
  const described = describeCluster(proposal.cluster, proposal.plan);
  const edits = addNodes(described, orders, proposal);
  return edits && withLocations(proposal, edits, newMachinesOf(described, orders, proposal));
}

/** Completes the edits that add machines with the locations that only a new plan can state. */
export function withLocations(
  { cluster, plan }: Proposal,
  edits: readonly Edit[],
  machines: readonly NewMachine[],
): ControlEdits {
  if (cluster.kubernetes !== undefined) return { edits };
  // Only a plan can state the location of a machine without a store, and `addNodes` does not create a plan.
  const machinesToLocate = machines.filter(
    ({ component }) => plan?.root === undefined && !isStoreComponent(component),
  );
  const entries = machinesToLocate.flatMap(({ address, processes: [first] }) =>
    first === undefined || Object.keys(first.labels).length === 0
      ? []
      : { path: ['hosts', address], yaml: flowText({ labels: first.labels }) },
  );
  return { edits, entries };
}

function editsToRemove(proposal: Proposal, counts: Counts): ControlEdits | undefined {
  const ids = nodesToRemove(describeCluster(proposal.cluster, proposal.plan), counts).map(({ id }) => id);
  const edits = removeNodes(proposal, new Set(ids));
  return edits && { edits };
}

/**
 * Returns the edits that remove the nodes `ids`, or undefined if the files do not list each node separately.
 */
export function removeNodes(proposal: Proposal, ids: ReadonlySet<string>): Edit[] | undefined {
  const { cluster } = proposal;
  const removedInstances = cluster.instances.filter(({ id }) => ids.has(id));
  const edits =
    cluster.kubernetes === undefined ? removeServers(proposal, removedInstances) : removePods(proposal, ids);
  if (edits.length === 0) return undefined;
  return [...edits, ...removeHosts(proposal, ids)];
}

function removeServers({ cluster, files }: Proposal, removedInstances: readonly Instance[]): Edit[] {
  const editLists = [...groupBy(removedInstances, ({ section }) => section ?? '')].map(
    ([section, instances]) => {
      const list = asSequence(find(asMap(cluster.root), section)?.value);
      const nodes = new Set(instances.map(({ node }) => resolve(node)));
      const items = list?.items.filter((item) => nodes.has(resolve(item))) ?? [];
      if (list === undefined || items.length !== instances.length) return [];
      return removeEntries(textIn(files, list.block.path), list, new Set(items));
    },
  );
  return editLists.some((edits) => edits.length === 0) ? [] : editLists.flat();
}

function removePods({ cluster }: Proposal, ids: ReadonlySet<string>): Edit[] {
  return (cluster.kubernetes?.podSets ?? []).flatMap((podSet) => {
    const removedCount = podSet.instances.filter((id) => ids.has(id)).length;
    return removedCount === 0 ? [] : scalePodSet(cluster, podSet, -removedCount);
  });
}

/** Removes the machines that become empty from the plan's `hosts`, because a host without an instance is an error. */
function removeHosts({ cluster, plan, files }: Proposal, ids: ReadonlySet<string>): Edit[] {
  const hosts = asMap(find(plan?.root, 'hosts')?.value);
  if (hosts === undefined) return [];
  const machines = groupBy(cluster.instances, ({ host }) => host?.value);
  const empty = hosts.pairs.filter(({ key }) => machines.get(key.text)?.every(({ id }) => ids.has(id)));
  return removeEntries(textIn(files, hosts.block.path), hosts, new Set(empty));
}
