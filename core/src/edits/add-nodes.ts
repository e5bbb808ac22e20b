/**
 * Builds the edits that add the nodes of an order to a topology and its plan. Each new process copies an existing
 * instance: its template, which is stored in the field `like`.
 */

import { type NewMachine, type NewProcess, newMachinesOf, type Ordered } from '../answers/size/new-machines';
import { groupBy } from '../base/collections/maps';
import { copyInFlow, copyLines, type Replace } from '../base/text/edit/copy-yaml';
import { appendYaml, setPath } from '../base/text/edit/edit';
import { flowText, stringText } from '../base/text/edit/render';
import type { Edit, MapNode, YamlNode } from '../base/text/tree/node';
import { asMap, entries, find } from '../base/text/tree/walk';
import { undeployedStores } from '../input/cluster/as-running';
import type { Cluster, Instance } from '../input/cluster/cluster';
import type { PodSet } from '../input/cluster/pod-set';
import { sectionOfRole } from '../input/schemas/tiup/topology';
import type { Description } from '../model/description/describe';
import { withoutPendingPods } from '../model/description/pods/pending';
import type { Component } from '../model/results/size-result';
import { instancesOf, roleOf } from '../model/sizing/components';
import type { Addressing } from '../workspace/proposal/proposal';
import { recordMeasuredOn } from './observed';

/**
 * Returns the edits, which may be in several files; `edit.at.block.path` names the file of each. Returns undefined if
 * the files cannot take the nodes, as with TiUP's own `meta.yaml` or a manifest without Pods of the component.
 */
export function addNodes(
  described: Description,
  orders: Ordered,
  addressing: Addressing = { usedAddresses: [] },
): Edit[] | undefined {
  const { cluster } = described.demand.subject;
  // Add nothing if the file already has undeployed stores of a role that is being ordered. The order was computed for
  // the running cluster, so these stores may already fulfil it.
  if (
    undeployedStores(cluster).some(({ role }) => orders.some(({ component }) => roleOf(component) === role))
  )
    return undefined;
  const machines = newMachinesOf(described, orders, addressing);
  const [written, started] = [described.source.cluster, withoutPendingPods(described.source.cluster)];
  if (written === started) return addMachines(described, machines);
  // An order counts the Pods that are Pending too. They need a Node, but the manifest has them already.
  const unwritten = [...groupBy(machines, ({ component }) => component)].flatMap(([component, own]) =>
    own.slice(instancesOf(written, component).length - instancesOf(started, component).length),
  );
  return unwritten.length === 0 ? undefined : addMachines(described, unwritten);
}

/** Works like `addNodes`, for machines that have been made already. */
export function addMachines(described: Description, machines: readonly NewMachine[]): Edit[] | undefined {
  const { cluster, plan } = described.demand.subject;
  if (cluster.kind !== 'tiup' && (cluster.scaleOutRoot ?? cluster.kubernetes) === undefined) return undefined;
  const editLists =
    cluster.kubernetes === undefined
      ? [...addServers(cluster, machines), ...addHosts(plan?.root, machines)]
      : addReplicas(cluster, machines);
  if (editLists.some((edits) => edits.length === 0)) return undefined;
  // These edits come first, because `hosts` may be appended to the plan at the same offset.
  return [...recordMeasuredOn(described), ...editLists.flat()];
}

/** One list of edits for each thing to change. An empty list means that the thing cannot be changed. */
type EditLists = (readonly Edit[])[];

/** Returns the edits that add the machines to the `*_servers` sections of a TiUP topology or its scale-out file. */
function addServers({ root, scaleOutRoot }: Cluster, machines: readonly NewMachine[]): EditLists {
  const top = asMap(scaleOutRoot ?? root);
  const sections = [
    ...groupBy(
      machines.flatMap((machine) => machine.processes.map((server) => ({ ...machine, processes: [server] }))),
      ({ component, processes: [server] }) =>
        sectionOfRole(server?.like?.role ?? roleOf(component))?.name ?? '',
    ),
  ];
  // Edit existing sections before creating new ones. Both edits may insert at the end of the file, where a new section
  // must follow the items added to the last existing section.
  sections.sort(([a], [b]) => Number(find(top, a) === undefined) - Number(find(top, b) === undefined));
  return sections.map(([section, sectionMachines]) => {
    const list = find(top, section)?.value;
    if (top === undefined || list?.kind === 'alias') return [];
    const copies = (isFlow: boolean) =>
      sectionMachines.flatMap((machine) =>
        machine.processes.map((server) => {
          const yamlNode = withoutOfflineMark(server.like?.node);
          if (yamlNode === undefined)
            return isFlow
              ? [flowText(firstServer(machine))]
              : Object.entries(firstServer(machine)).map(([key, value]) => `${key}: ${flowText(value)}`);
          const replace = replacer(machine.address, server);
          return isFlow ? [copyInFlow(yamlNode, replace)] : copyLines(yamlNode, replace);
        }),
      );
    if (list?.kind === 'sequence' && list.items.length > 0) return appendYaml(list, copies(list.flow));
    if (sectionMachines.every(({ processes }) => processes[0]?.like === undefined))
      return setPath(top, [section], sectionMachines.map(firstServer));
    // A scale-out file may lack a section whose entries in the base are the templates.
    const items = copies(true).flat();
    const inFlow = `${section}: [${items.join(', ')}]`;
    const entry = find(top, section);
    if (entry !== undefined) return [{ at: entry, newText: inFlow }];
    return appendYaml(top, [top.flow ? [inFlow] : [`${section}:`, ...items.map((item) => `  - ${item}`)]]);
  });
}

/** Returns an entry without TiUP's `offline`, so that the copy of a leaving store does not count as leaving. */
export function withoutOfflineMark(node: YamlNode | undefined): YamlNode | undefined {
  const map = asMap(node);
  return map === undefined || find(map, 'offline') === undefined
    ? node
    : { ...map, pairs: entries(map).filter(({ key }) => key.text !== 'offline') };
}

/** Returns the topology entry of a machine that has no template to copy. */
function firstServer({ component, address, processes }: NewMachine) {
  const labels = processes[0]?.labels ?? {};
  const configKey = component === 'tikv' ? 'config' : 'learner_config';
  const hasLabels = isStoreComponent(component) && Object.keys(labels).length > 0;
  return { host: address, ...(hasLabels ? { [configKey]: { 'server.labels': labels } } : {}) };
}

export function isStoreComponent(component: Component): boolean {
  return component === 'tikv' || roleOf(component) === 'tiflash';
}

/**
 * Returns the function that adapts each value of a copied entry to the new process. That function returns undefined
 * to keep a value.
 */
function replacer(address: string, { like, labels, name }: NewProcess): Replace {
  return (path, text) => {
    if (path === 'host' || path === 'manage_host') return address;
    if (path === 'name') return name;
    if (path === 'listen_host') return text === '0.0.0.0' || text === '::' ? undefined : address;
    // Replace the host in an advertised address, and keep its scheme and its port.
    if (path.startsWith('advertise_'))
      return text.replace(/^(\w+:\/\/)?.*?(:\d+)?$/, (_, scheme = '', port = '') => scheme + address + port);
    const key = /\.labels\.(.+)$/.exec(path)?.[1]?.toLowerCase();
    const label = Object.entries(labels).find(([labelKey]) => labelKey.toLowerCase() === key)?.[1];
    return label ?? (text === like?.host?.value ? address : undefined);
  };
}

/**
 * Returns the edits to the plan's `hosts`. Only the plan can state a machine's hardware, or the zone of a machine
 * without a store.
 */
function addHosts(root: MapNode | undefined, machines: readonly NewMachine[]): EditLists {
  const hostsEntry = find(root, 'hosts');
  const hosts = asMap(hostsEntry?.value);
  // A new machine gets the fields of its template's host, except the labels.
  const lines = machines.flatMap(({ component, address, processes: [first] }) => {
    const templateHost = asMap(find(hosts, first?.like?.host?.value ?? '')?.value);
    const fields = (templateHost === undefined ? [] : entries(templateHost))
      .filter(({ key }) => key.text !== 'labels')
      .map(({ key, value }) => `${key.text}: ${copyInFlow(value)}`);
    const labels = Object.fromEntries(
      Object.entries(first?.labels ?? {}).filter(
        ([key]) => !isStoreComponent(component) || isOnlyPlanned(first?.like, key),
      ),
    );
    if (Object.keys(labels).length > 0) fields.push(`labels: ${flowText(labels)}`);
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
  if (hostsEntry !== undefined) return [[{ at: hostsEntry, newText: inFlow }]];
  return [appendYaml(root, [root.flow ? [inFlow] : ['hosts:', ...lines.map((line) => `  ${line}`)]])];
}

/** Returns true if the plan locates a store on a level for which the store has no label. */
function isOnlyPlanned(store: Instance | undefined, key: string): boolean {
  const isKey = (label: { readonly key: string }) => label.key.toLowerCase() === key.toLowerCase();
  return store?.plannedDomains?.some(isKey) === true && !store.labels.some(isKey);
}

/**
 * Returns the edits that raise `replicas`. A new Pod joins the set whose labels match best, preferably its template's
 * set.
 */
function addReplicas(cluster: Cluster, machines: readonly NewMachine[]): EditLists {
  const sets = groupBy(machines, ({ component, processes: [first] }) => {
    const matchingLabelCount = ({ labels }: Instance) =>
      labels.filter(({ key, value }) => first?.labels[key] === value).length;
    const template =
      first?.like &&
      instancesOf(cluster, component).reduce(
        (a, b) => (matchingLabelCount(b) > matchingLabelCount(a) ? b : a),
        first.like,
      );
    return cluster.kubernetes?.podSets.find(({ instances }) => instances.includes(template?.id ?? ''));
  });
  return [...sets].map(([set, newPods]) =>
    set === undefined ? [] : scalePodSet(cluster, set, newPods.length),
  );
}

/** Returns the edits that change `replicas` of a set of Pods by `delta`, which may be negative. */
export function scalePodSet({ kind }: Cluster, set: PodSet, delta: number): readonly Edit[] {
  return setPath(kind === 'operator-v2' ? set.spec : set.pods, ['replicas'], set.instances.length + delta);
}
