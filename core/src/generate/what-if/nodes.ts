/** Defines the control for the number of nodes of a component. New nodes are placed where `size` would order them. */

import { addNodes, morePods } from '../../answers/size/add-nodes';
import { newMachinesOf } from '../../answers/size/new-machines';
import { newNodesOf } from '../../answers/size/new-nodes';
import { rescaleObserved } from '../../answers/size/observed';
import { type Counts, sitesOf } from '../../answers/size/sites';
import { groupBy } from '../../base/collections/maps';
import { once } from '../../base/collections/remembered';
import { type Message, message, tr, verbatim } from '../../base/messages/message';
import { refused } from '../../base/result';
import { editsOverlap } from '../../base/text/edit/edit';
import { removeEntries } from '../../base/text/edit/remove-entries';
import { flowText } from '../../base/text/edit/render';
import type { Edit } from '../../base/text/tree/node';
import { asMap, asSequence, find, resolve } from '../../base/text/tree/walk';
import { printShare } from '../../base/units/print';
import type { Instance } from '../../input/cluster/cluster';
import { placedFleetOf } from '../../model/capacity/assumed-domains';
import { describeCluster } from '../../model/description/describe';
import type { Component } from '../../model/results/size-result';
import { componentNames, instancesOf } from '../../model/sizing/components';
import { type ControlDefinition, type nodeKeys, type Writing, written } from './control-definition';
import { type Draft, textIn } from './draft';
import { leaving, type NodeStep, nodeSteps } from './node-steps';
import { overriddenByDump, ownedByTiUP, storesDump } from './refusals';

const messages = {
  noCount: tr('Whole machines cannot make {count} {name}. Choose another number.'),
  blocked: tr(
    'The nodes of {name} cannot be edited, because their section or the plan’s hosts are an alias or in an unusual style. Edit the files by hand.',
  ),
  overloaded: tr(
    'The plan has measured {share} of the CPUs of {name}. That load does not fit on {count} of these nodes.',
  ),
  scheduled: tr('The plan’s computeNodes give the number for each hour of the day. Change them there.'),
  examples: tr('The new {name} get example addresses: {addresses}. Replace them with yours.'),
  leave: tr('These {name} are removed: {addresses}.'),
  more: tr('{names} and {count} more'),
  observed: tr('The measured use of each {name} in the plan is scaled to the new number.'),
};

/** Returns the control, or undefined if the cluster does not have the component. */
export function nodeControl(
  draft: Draft,
  component: (typeof nodeKeys)[number],
): ControlDefinition | undefined {
  const { cluster, plan } = draft;
  const described = describeCluster(cluster, plan);
  const present = instancesOf(described.demand.subject.cluster, component).length;
  if (present === 0) return undefined;
  const name = componentNames[component];
  const isTiKV = component === 'tikv';
  const sites = once(() => sitesOf(placedFleetOf(described), component));
  const steps = once((): NodeStep[] =>
    ([-1, 1] as const)
      .flatMap((sign) => nodeSteps(sites(), sign, Math.max(2 * present, 12 * sites().length), isTiKV))
      .filter(({ more }) => present + more > 0),
  );
  // With no more zones than replicas each zone has a copy of everything, so the smallest zone is the limit.
  const staysEven = () =>
    isTiKV &&
    new Set(sites().map(({ tier }) => tier)).size * Math.ceil(described.demand.subject.replicas) >=
      sites().length;
  const isScheduled = component === 'tiflash-compute' && (plan?.computeNodes.length ?? 0) > 0;
  return {
    key: component,
    label: verbatim(name),
    present,
    steps: () => steps().flatMap(({ more, isEven }) => (isEven || !staysEven() ? present + more : [])),
    print: (count) => message(verbatim(String(count))),
    refusal:
      ownedByTiUP(cluster) ??
      overriddenByDump(
        component === 'tidb' || component === 'tiflash-compute' ? undefined : storesDump(cluster),
      ) ??
      (isScheduled ? message(messages.scheduled) : undefined),
    write: (count) => {
      const step = steps().find(({ more }) => present + more === count);
      if (step === undefined) return refused(messages.noCount, { count, name });
      const use =
        plan?.observed[isTiKV ? 'tikvCpu' : component === 'tidb' ? 'tidbCpu' : 'tiflashCpu']?.value.high ?? 0;
      if (use * present > count && component !== 'tiflash-write')
        return refused(messages.overloaded, { share: printShare(use), name, count });
      const made = (count > present ? adding : removing)(draft, component, step.counts);
      if (made === undefined) return refused(messages.blocked, { name });
      const observed = find(plan?.root, 'observed');
      const isScaled =
        observed !== undefined &&
        made.edits?.some(
          (edit) => editsOverlap(edit, { at: observed, newText: '' }) && edit.at.block.path === plan?.path,
        );
      return written({
        ...made,
        notes: [...(made.notes ?? []), ...(isScaled ? [message(messages.observed, { name })] : [])],
      });
    },
  };
}

function adding(
  { cluster, plan, usedAddresses }: Draft,
  component: Component,
  counts: Counts,
): Writing | undefined {
  const described = describeCluster(cluster, plan);
  const orders = [{ component, add: newNodesOf(described, counts, component) }];
  const edits = addNodes(described, orders, usedAddresses);
  if (edits === undefined || cluster.kubernetes !== undefined) return edits && { edits };
  const machines = newMachinesOf(described, orders, usedAddresses);
  // Only a plan can locate a TiDB server, and `addNodes` does not create a plan.
  const placed = plan?.root === undefined && component === 'tidb' ? machines : [];
  const entries = placed.flatMap(({ address, processes: [first] }) =>
    first === undefined || Object.keys(first.labels).length === 0
      ? []
      : { path: ['hosts', address], yaml: flowText({ labels: first.labels }) },
  );
  const addresses = someOf(machines.map(({ address }) => address));
  return {
    edits,
    entries,
    notes: [message(messages.examples, { name: componentNames[component], addresses })],
  };
}

function removing(draft: Draft, component: Component, counts: Counts): Writing | undefined {
  const ids = [...counts].flatMap(([site, count]) => leaving(site, count).map(({ id }) => id));
  const edits = removeNodes(draft, new Set(ids));
  // Kubernetes chooses which Pods are removed.
  if (edits === undefined || draft.cluster.kubernetes !== undefined) return edits && { edits };
  return {
    edits,
    notes: [message(messages.leave, { name: componentNames[component], addresses: someOf(ids) })],
  };
}

const namedMost = 6;

function someOf(all: readonly string[]): Message | string {
  const names = all.slice(0, namedMost).join(', ');
  return all.length > namedMost ? message(messages.more, { names, count: all.length - namedMost }) : names;
}

/**
 * Returns the edits that remove the nodes `ids` of one component, or undefined if the files do not list each node
 * separately.
 */
function removeNodes(draft: Draft, ids: ReadonlySet<string>): Edit[] | undefined {
  const { cluster, plan } = draft;
  const gone = cluster.instances.filter(({ id }) => ids.has(id));
  const edits = cluster.kubernetes === undefined ? removeServers(draft, gone) : removePods(draft, ids);
  if (edits.length === 0) return undefined;
  return [
    ...edits,
    ...removeHosts(draft, ids),
    ...rescaleObserved(describeCluster(cluster, plan), [gone], -1),
  ];
}

function removeServers({ cluster, files }: Draft, gone: readonly Instance[]): Edit[] {
  const list = asSequence(find(asMap(cluster.root), gone[0]?.section ?? '')?.value);
  const nodes = new Set(gone.map(({ node }) => resolve(node)));
  const items = list?.items.filter((item) => nodes.has(resolve(item))) ?? [];
  if (list === undefined || items.length !== gone.length) return [];
  return removeEntries(textIn(files, list.block.path), list, new Set(items));
}

function removePods({ cluster }: Draft, ids: ReadonlySet<string>): Edit[] {
  return (cluster.kubernetes?.podSets ?? []).flatMap((set) => {
    const fewer = set.instances.filter((id) => ids.has(id)).length;
    return fewer === 0 ? [] : morePods(cluster, set, -fewer);
  });
}

/** Removes the plan's entries for machines that become empty, because such an entry is an error. */
function removeHosts({ cluster, plan, files }: Draft, ids: ReadonlySet<string>): Edit[] {
  const hosts = asMap(find(plan?.root, 'hosts')?.value);
  if (hosts === undefined) return [];
  const machines = groupBy(cluster.instances, ({ host }) => host?.value);
  const empty = hosts.pairs.filter(({ key }) => machines.get(key.text)?.every(({ id }) => ids.has(id)));
  return removeEntries(textIn(files, hosts.block.path), hosts, new Set(empty));
}
