/** Accounts for the files with kubectl's Pods and Nodes, and for what they leave open about a cluster. */

import { type Message, message, tr } from '../../base/messages/message';
import { abbreviatedList } from '../../base/messages/name-lists';
import { listOf, paragraph } from '../../base/messages/punctuation';
import { absentStores, shownStateOf } from '../../input/cluster/as-running';
import type { Cluster, Instance } from '../../input/cluster/cluster';
import type { KubectlSources } from '../../input/cluster/kubectl-sources';
import { isDownState } from '../../input/cluster/shown';
import { idsWithDumpedLabels } from '../../input/formats/operator/domains';
import { memberOf } from '../../input/formats/pd/match';
import { dumpCode } from '../../input/formats/pd/messages';
import type { Plan } from '../../input/formats/plan/plan';
import { rankOf } from '../kubectl/choose';
import { hasLists, hasPods } from '../kubectl/output';
import { nameOf } from '../paths';
import type { AnalysedFile } from '../workspace';
import { disagreement, type FileEntry, notUnderstood } from './entry';
import { messages as outputMessages } from './saved-output';

const messages = {
  broken: tr('{path} cannot be used. {reason} {advice}'),
  partial: tr('{path} leaves a part of the cluster’s state unknown. {reason} {advice}'),
  nothing: tr('It lists no Node and no Pod of a TiDB cluster.'),
  save: tr('Save the output of {commands}.'),
  either: tr('{one} or {other}'),
  disputed: tr(
    '{one} and {other} disagree about {names}. Delete the older file, or name only the one that counts.',
  ),
  missing: tr(
    '{path} does not list {names}, which may be down or not deployed yet. Save the whole list again with `kubectl get pods -o wide -n NAMESPACE`.',
  ),
  lacks: { ...tr('Cannot tell: {path} does not list {names}'), short: tr('Pods are not listed') },
  lacksSome: { ...tr('Cannot tell: the list of Pods is not complete'), short: tr('Pods are not listed') },
  lacksClause: tr('{path} does not list {names}'),
  stray: tr(
    '{path} has Pods on {nodes}, which the list of Nodes lacks. Their zones are unknown. Save all Nodes with `kubectl get nodes -o json`.',
  ),
  strayHeadline: { ...tr('Cannot tell: the list of Nodes lacks {nodes}'), short: tr('Nodes are not listed') },
  strayShort: { ...tr('Cannot tell: the list of Nodes is not complete'), short: tr('Nodes are not listed') },
  strayClause: tr('the list of Nodes lacks {nodes}'),
  namespace: tr('{path} shows the Pods in the namespace {names}, and not in that of the manifest.'),
  namespaces: tr(
    '{path} has such Pods in the namespaces {names}. List one with `kubectl get pods -o wide -n NAMESPACE`, or state it in the manifest.',
  ),
  whichNamespace: {
    ...tr('Cannot tell in which namespace the cluster runs'),
    short: tr('Unknown namespace'),
  },
  noLabels: tr(
    '{path} does not show the labels {keys} of the Nodes, so it cannot tell where Pods may run. Add `--show-labels` or `-o json`.',
  ),
  noNodes: tr('{path} shows the Node of no Pod, so their zones are only assumed. Add `-o wide`.'),
  noStates: tr('{path} does not show the states of the Pods, so they are assumed to run. Use `-o wide`.'),
};

const commands = { pods: '`kubectl get pods -o wide -n NAMESPACE`', nodes: '`kubectl get nodes -o json`' };

/** Returns the kind of list that the name of a file suggests. */
function kindByName(path: string) {
  const kinds = (['pods', 'nodes'] as const).filter((kind) =>
    new RegExp(`(?<![a-z])${kind}?(?![a-z])`).test(nameOf(path)),
  );
  return kinds.length === 1 ? kinds[0] : undefined;
}

/** Returns a sentence with the command that saves a list properly. */
function saveAdvice(path: string): Message {
  const kind = kindByName(path);
  const both = message(messages.either, { one: commands.nodes, other: commands.pods });
  return message(messages.save, { commands: kind ? commands[kind] : both });
}

/** Adds that command to the reason for an unread file, if its name or its rows suggest that kubectl wrote it. */
export function withSaveAdvice(reason: Message, path: string, text: string): Message {
  const isFromKubectl =
    kindByName(path) || /^(?:pod|node)\/|\s(?:Running|NotReady|Ready)\s/m.test(text.slice(0, 4096));
  return isFromKubectl ? paragraph([reason, saveAdvice(path)]) : reason;
}

/** Returns the entries of the files that concern a cluster. Files without an entry are simply used. */
export function kubectlFileEntries(files: readonly AnalysedFile[], sources: KubectlSources): FileEntry[] {
  const paths = { pods: sources.podPaths, nodes: sources.nodePaths };
  return files.flatMap((file): FileEntry[] => {
    const { path, kubectl: { parts = [] } = {}, companion } = file;
    const isList = parts.some(hasLists);
    const kind = isList ? (parts.some(hasPods) ? 'pods' : 'nodes') : kindByName(path);
    const better = files.find((one) => kind && paths[kind].includes(one.path) && rankOf(one) > rankOf(file));
    if (better !== undefined && !paths.nodes.includes(path)) {
      const reason = message(outputMessages.outranked, { path, other: better.path });
      return [{ path, use: 'outranked', reason, isQuiet: true }];
    }
    const unread = brokenList(file);
    if (unread !== undefined) return [unread];
    const gap = parts.find((part) => part.gap)?.gap;
    // Other output in the file, such as PD's stores, is accounted for as pasted output.
    const isUseless = !parts.some((part) => hasLists(part) || part.nodes || part.dumps?.length);
    if (gap === undefined && !isUseless) return formEntries(file, sources);
    const args = { path, reason: gap ?? message(messages.nothing), advice: saveAdvice(path) };
    return [
      notUnderstood(path, message(isUseless ? messages.broken : messages.partial, args), {
        ...(isUseless && !companion && { refuses: 'all' }),
        ...findingOf(file, dumpCode.empty, 'warning'),
      }),
    ];
  });
}

/** Returns the entry of kubectl's output that breaks off or cannot be read. */
export function brokenList(file: AnalysedFile): FileEntry | undefined {
  const { path, kubectl: { broken } = {}, unreadable } = file;
  if (broken === undefined && unreadable === undefined) return undefined;
  const args = {
    path: broken?.line ? `${path}:${broken.line}` : path,
    reason: broken?.problem ?? '',
    advice: saveAdvice(path),
  };
  const doubt = { refuses: 'all', ...findingOf(file, dumpCode.broken, 'error') } as const;
  return notUnderstood(path, unreadable ?? message(messages.broken, args), doubt);
}

/** A Git hook names every manifest and document, and only a list among them is surely saved output. */
function findingOf(
  { path, state, companion, kubectl, parsed }: AnalysedFile,
  code: string,
  severity: 'error' | 'warning',
) {
  const isReported =
    state || companion || !/\.(?:ya?ml|md)$/i.test(path) || (kubectl?.broken && /^items:/m.test(parsed.text));
  return isReported && { finding: { code, severity } };
}

/** Names what the form of a list lacks. */
function formEntries(
  { path, kubectl }: AnalysedFile,
  { podPaths, nodePaths, unshownKeys }: KubectlSources,
): FileEntry[] {
  const parts = kubectl?.parts ?? [];
  const pods = podPaths.join() === path ? parts.filter(hasPods).flatMap(({ nodes = [] }) => nodes) : [];
  const lacksLabels =
    unshownKeys.length > 0 &&
    nodePaths.includes(path) &&
    parts.some((part) => part.kubernetesNodes?.[0]?.shownKeys);
  const reasons = [
    lacksLabels && message(messages.noLabels, { path, keys: listOf(unshownKeys) }),
    pods.some(({ state }) => state === 'Running') &&
      !pods.some(({ machine }) => machine) &&
      message(messages.noNodes, { path }),
    pods.length > 0 && !pods.some(({ state }) => state) && message(messages.noStates, { path }),
  ];
  return reasons.flatMap((reason) => (reason ? { path, use: 'used', reason } : []));
}

/** Returns what the lists that count leave open: contradictions, and Pods or Nodes that they lack. */
export function openPoints(cluster: Cluster, plan: Plan | undefined, sources: KubectlSources): FileEntry[] {
  const [path = ''] = sources.podPaths;
  const disputes = sources.disputes.flatMap(({ paths: [one, other], names }) => {
    const reason = message(messages.disputed, { one, other, names: abbreviatedList(names, 3) });
    const finding = { code: dumpCode.listsDisagree, severity: 'warning' } as const;
    return [
      { path: one, use: 'used', reason, doubt: { ...disagreement(one, other), finding } },
      { path: other, use: 'used', reason, isQuiet: true },
    ] as const;
  });
  // A list that matches no store has an entry of its own.
  if (cluster.unmatchedOutput !== undefined) return disputes;
  return [
    ...disputes,
    ...missingPodsEntry(path, missingPods(cluster, plan, sources)),
    ...strayPodsEntry(path, cluster, sources),
    ...namespaceEntry(path, cluster, sources),
  ];
}

/** Returns the ids of the unlisted Pods whose state no other file gives. */
function missingPods(cluster: Cluster, plan: Plan | undefined, sources: KubectlSources): string[] {
  if (sources.missingPods.length === 0) return [];
  const { instances, running, kubernetes, shown } = cluster;
  const [ids, absent] = [new Set(sources.missingPods), absentStores(cluster)];
  const counts: Readonly<Record<string, { readonly value: number } | undefined>> = plan?.observed.nodes ?? {};
  const isMissing = (pod: Instance) => {
    const listed = instances.filter(({ id, role }) => role === pod.role && kubernetes?.listedPods?.has(id));
    const isShown =
      running?.storeOf.has(pod) ||
      memberOf(cluster, pod)?.isHealthy !== undefined ||
      shown?.seenRoles.has(pod.role);
    const isKnownDown =
      absent.has(pod) ||
      isDownState(shownStateOf(cluster, pod)) ||
      memberOf(cluster, pod)?.isHealthy === false;
    // As with saved stores, `observed.nodes` says that the others were added after the list was saved.
    return !isKnownDown && (listed.length > 0 ? counts[pod.role]?.value !== listed.length : !isShown);
  };
  return instances.flatMap((pod) => (ids.has(pod.id) && isMissing(pod) ? pod.id : []));
}

function missingPodsEntry(path: string, ids: readonly string[]): FileEntry[] {
  if (ids.length === 0) return [];
  const args = { path, names: abbreviatedList(ids) };
  const doubt = {
    headlines: [
      message(messages.lacks, args),
      message(messages.lacks, { path: nameOf(path), names: abbreviatedList(ids, 1) }),
      message(messages.lacksSome),
    ],
    clause: message(messages.lacksClause, args),
    // The user may just have raised `replicas`, which is no mistake.
    finding: { code: dumpCode.partialList, severity: 'information' },
    perhapsDown: ids,
  } as const;
  return [{ path, use: 'used', reason: message(messages.missing, args), doubt }];
}

function strayPodsEntry(path: string, cluster: Cluster, { strayPods }: KubectlSources): FileEntry[] {
  if (strayPods.length === 0) return [];
  const located = idsWithDumpedLabels(cluster);
  // A Pod that is down is lost in every failure, wherever it is.
  const pods = cluster.instances.filter(
    (pod) => strayPods.includes(pod.id) && !located.has(pod.id) && !isDownState(shownStateOf(cluster, pod)),
  );
  const names = [...new Set(pods.flatMap(({ id }) => cluster.kubernetes?.nodeOfPod?.get(id) ?? []))];
  if (names.length === 0) return [];
  const args = { path, nodes: abbreviatedList(names) };
  const doubt = {
    headlines: [message(messages.strayHeadline, args), message(messages.strayShort)],
    clause: message(messages.strayClause, args),
    finding: { code: dumpCode.partialList, severity: 'information' },
  } as const;
  return [{ path, use: 'used', reason: message(messages.stray, args), doubt }];
}

function namespaceEntry(
  path: string,
  { kubernetes }: Cluster,
  { otherNamespaces }: KubectlSources,
): FileEntry[] {
  const args = { path, names: abbreviatedList(otherNamespaces) };
  if (otherNamespaces.length > 1) {
    const doubt = { headlines: [message(messages.whichNamespace)] } as const;
    return [{ path, use: 'used', reason: message(messages.namespaces, args), doubt }];
  }
  return otherNamespaces.length > 0 && kubernetes?.namespace
    ? [{ path, use: 'used', reason: message(messages.namespace, args) }]
    : [];
}
