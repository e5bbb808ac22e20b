/** Builds the edits that add ordered nodes to a topology and its plan. */

import { groupBy } from '../../base/collections/maps';
import { copyInFlow, copyLines, type Replace } from '../../base/text/edit/copy-yaml';
import { appendYaml, setPath } from '../../base/text/edit/edit';
import { flowText, stringText } from '../../base/text/edit/render';
import type { Edit, MapNode } from '../../base/text/tree/node';
import { asMap, entries, find } from '../../base/text/tree/walk';
import { isTombstone } from '../../input/cluster/as-running';
import type { Cluster, Instance } from '../../input/cluster/cluster';
import type { PodSet } from '../../input/cluster/pod-set';
import type { Description } from '../../model/description/describe';
import type { Component } from '../../model/results/size-result';
import { instancesOf, roleOf } from '../../model/sizing/components';
import { type NewMachine, type NewProcess, newMachinesOf, type Ordered } from './new-machines';
import { rescaleObserved } from './observed';

/**
 * Returns edits to several files; `edit.at.block.path` names the file of each. Returns undefined if the files cannot
 * take the nodes, as with TiUP's own `meta.yaml` or a manifest without Pods of the component. `usedAddresses` are the
 * addresses of other clusters.
 */
export function addNodes(
  description: Description,
  orders: Ordered,
  usedAddresses: readonly string[] = [],
): Edit[] | undefined {
  const { cluster, plan } = description.demand.subject;
  if (cluster.kind !== 'tiup' && cluster.kubernetes === undefined) return undefined;
  // The order is for the running cluster. Stores that are in the file but not in PD may already fulfil it.
  const waiting = [...(cluster.running?.absent ?? [])].filter((store) => !isTombstone(cluster, store));
  if (waiting.some(({ role }) => orders.some(({ component }) => roleOf(component) === role)))
    return undefined;
  const machines = newMachinesOf(description, orders, usedAddresses);
  const parts =
    cluster.kubernetes === undefined
      ? [...addServers(cluster, machines), ...addHosts(plan?.root, machines)]
      : addReplicas(cluster, machines);
  if (parts.some((edits) => edits.length === 0)) return undefined;
  const models = machines.map(({ processes }) => processes.flatMap(({ like }) => like ?? []));
  return [...parts.flat(), ...rescaleObserved(description, models, 1)];
}

/** One list of edits for each thing to change. An empty list means that the thing cannot be changed. */
type Parts = (readonly Edit[])[];

function addServers({ root }: Cluster, machines: readonly NewMachine[]): Parts {
  const top = asMap(root);
  const sections = [
    ...groupBy(machines, ({ component }) => `${component === 'ticdc' ? 'cdc' : roleOf(component)}_servers`),
  ];
  // New sections come last, so that they are inserted after the items that are appended to the last section.
  sections.sort(([a], [b]) => Number(find(top, a) === undefined) - Number(find(top, b) === undefined));
  return sections.map(([section, own]) => {
    const list = find(top, section)?.value;
    if (top === undefined || list?.kind === 'alias') return [];
    if (list?.kind !== 'sequence' || list.items.length === 0)
      return setPath(top, [section], own.map(firstServer));
    return appendYaml(
      list,
      own.flatMap((machine) =>
        machine.processes.map((server) => {
          const node = server.like?.node;
          if (node === undefined) return [flowText(firstServer(machine))];
          const replace = replacer(machine.address, server);
          return list.flow ? [copyInFlow(node, replace)] : copyLines(node, replace);
        }),
      ),
    );
  });
}

function firstServer({ component, address, processes }: NewMachine) {
  const labels = processes[0]?.labels ?? {};
  const home = component === 'tikv' ? 'config' : 'learner_config';
  const hasLabels = isStore(component) && Object.keys(labels).length > 0;
  return { host: address, ...(hasLabels ? { [home]: { 'server.labels': labels } } : {}) };
}

function isStore(component: Component): boolean {
  return component === 'tikv' || roleOf(component) === 'tiflash';
}

function replacer(address: string, { like, labels, name }: NewProcess): Replace {
  return (path, text) => {
    if (path === 'host' || path === 'manage_host') return address;
    if (path === 'name') return name;
    if (path === 'listen_host') return text === '0.0.0.0' || text === '::' ? undefined : address;
    if (path.startsWith('advertise_'))
      return text.replace(/^(\w+:\/\/)?.*?(:\d+)?$/, (_, scheme = '', port = '') => scheme + address + port);
    const key = /\.labels\.(.+)$/.exec(path)?.[1]?.toLowerCase();
    const label = Object.entries(labels).find(([own]) => own.toLowerCase() === key)?.[1];
    return label ?? (text === like?.host?.value ? address : undefined);
  };
}

/** Returns the edits to the plan's `hosts`, which alone holds a machine's hardware and a storeless machine's zone. */
function addHosts(root: MapNode | undefined, machines: readonly NewMachine[]): Parts {
  const pair = find(root, 'hosts');
  const hosts = asMap(pair?.value);
  const lines = machines.flatMap(({ component, address, processes: [first] }) => {
    const model = asMap(find(hosts, first?.like?.host?.value ?? '')?.value);
    const fields = (model === undefined ? [] : entries(model))
      .filter(({ key }) => key.text !== 'labels')
      .map(({ key, value }) => `${key.text}: ${copyInFlow(value)}`);
    const labels = first?.labels ?? {};
    if (!isStore(component) && Object.keys(labels).length > 0) fields.push(`labels: ${flowText(labels)}`);
    return fields.length === 0 ? [] : [`${stringText(address)}: { ${fields.join(', ')} }`];
  });
  if (root === undefined || lines.length === 0) return [];
  if (hosts !== undefined)
    return [
      appendYaml(
        hosts,
        lines.map((line) => [line]),
      ),
    ];
  const inFlow = `hosts: { ${lines.join(', ')} }`;
  if (pair !== undefined) return [[{ at: pair, newText: inFlow }]];
  return [appendYaml(root, [root.flow ? [inFlow] : ['hosts:', ...lines.map((line) => `  ${line}`)]])];
}

/** Returns the edits that raise `replicas`. A new Pod joins a set with matching labels, preferably its model's set. */
function addReplicas(cluster: Cluster, machines: readonly NewMachine[]): Parts {
  const sets = groupBy(machines, ({ component, processes: [first] }) => {
    const matches = ({ labels }: Instance) =>
      labels.filter(({ key, value }) => first?.labels[key] === value).length;
    const model =
      first?.like &&
      instancesOf(cluster, component).reduce((a, b) => (matches(b) > matches(a) ? b : a), first.like);
    return cluster.kubernetes?.podSets.find(({ instances }) => instances.includes(model?.id ?? ''));
  });
  return [...sets].map(([set, own]) => (set === undefined ? [] : morePods(cluster, set, own.length)));
}

/** Returns the edits that change `replicas` of a set of Pods by `more`, which may be negative. */
export function morePods({ kind }: Cluster, set: PodSet, more: number): readonly Edit[] {
  return setPath(kind === 'operator-v2' ? set.spec : set.pods, ['replicas'], set.instances.length + more);
}
