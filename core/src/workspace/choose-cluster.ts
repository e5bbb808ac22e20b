/** Chooses the cluster that a command is about, or explains why there is none. */

import { emptyRefusal, syntaxRefusal } from '../base/findings/broken-text';
import { type Message, message, tr } from '../base/messages/message';
import type { Result } from '../base/result';
import { refused } from '../base/result';
import { writtenPath } from '../base/text/rendered-path';
import { asDeployed } from '../input/cluster/as-running';
import type { Cluster } from '../input/cluster/cluster';
import { clusterId } from '../input/cluster/cluster-id';
import { baseOf, filesOf } from '../input/cluster/described-in';
import { adviceForUnreadableFile } from '../input/import/instead';
import { withoutLaterStates } from './joining';
import { failedOverlays, namedBuildProblem } from './kustomize/doubts';
import { nameWithFolder, withoutBases } from './kustomize/lineage';
import { isKustomizeInput } from './kustomize/patches';
import { hasNode } from './proposal/drifted-nodes';
import { isFoundTemplate } from './tree/scopes';
import { unanswerable } from './unanswerable';
import { unreadTopologyProblem } from './unread';
import type { Workspace } from './workspace';

const messages = {
  serverConfig: tr(
    '{path} has the settings of one server, and lists no nodes.<cli> Only `regionwise check` reads such a file.</cli> Give the topology or the manifests here.',
  ),
  none: tr('None of the files describes a TiDB cluster.'),
  fragment: tr(
    '{path} describes only a part of a cluster ({missing} is missing). Add the file of the whole cluster.',
  ),
  part: tr('{path} does not describe a whole cluster.<cli> `regionwise check` shows why.</cli>'),
  patch: tr(
    '{path} is a Kustomize patch, but no overlay was found that applies it to a cluster. Name the overlay’s folder.',
  ),
  scaleOut: tr(
    '{path} is named as a scale-out file. Put its topology beside it, or rename it if it is the whole cluster.',
  ),
  several: tr(
    'The files describe several clusters. Choose one with --cluster NAME (or its path): {names}.<cli> `regionwise overview` shows them all.</cli>',
  ),
  unknown: tr('There is no cluster “{name}”. Available: {names}.'),
} as const;

/** The most cluster names that a message lists. */
const maxListedNames = 20;

/** Returns the requested clusters that are not fragments. */
export function wholeClusters(workspace: Workspace): readonly Cluster[] {
  return requestedClusters(workspace).filter(({ fragment }) => !fragment);
}

/**
 * Returns the only cluster, or the one with the given name or path. If several match, the problem lists them. If the files
 * have a cluster and a proposal for it, `state` says which of the two is meant.
 */
export function chooseCluster(
  workspace: Workspace,
  name: string | undefined,
  state: 'today' | 'proposed',
): Result<Cluster> {
  const clusters = wholeClusters(workspace);
  const [firstFragment] = requestedClusters(workspace);
  // The base of a broken overlay must not answer in its place.
  const [failed] = failedOverlays(workspace);
  if (failed && (name === undefined || clusters.length === 0)) return { ok: false, problem: failed.problem };
  const isUnrequested = ({ path }: Cluster) =>
    workspace.files.some((file) => file.companion && file.path === path);
  const unbuilt = clusters.every(isUnrequested) ? namedBuildProblem(workspace) : undefined;
  if (unbuilt && clusters.length > 0) return { ok: false, problem: unbuilt };
  if (clusters.length === 0 && firstFragment !== undefined)
    return { ok: false, problem: fragmentProblem(firstFragment, workspace) };
  if (clusters.length === 0) {
    // `adviceForUnreadableFile` recognises Helm values, and says what to pass instead.
    const [wrongFileAdvice] = workspace.files.flatMap(
      ({ path, parsed }) => adviceForUnreadableFile(path, parsed.text) ?? [],
    );
    // A `companion` file was not requested by the user. It was read only because another file needs it.
    const requestedFiles = workspace.files.filter(
      ({ companion, inFolder, path, parsed }) =>
        !companion && !(inFolder && isKustomizeInput(path, parsed.text)),
    );
    const problem =
      unreadTopologyProblem(workspace) ??
      wrongFileAdvice ??
      unbuilt ??
      requestedFiles.flatMap(({ path, read }) =>
        read.server ? message(messages.serverConfig, { path }) : [],
      )[0] ??
      syntaxRefusal(requestedFiles) ??
      emptyRefusal(requestedFiles);
    return problem === undefined ? refused(messages.none) : { ok: false, problem };
  }
  const matching = oneStateOfEach(
    withoutLaterStates(
      withoutBases(clusters.filter((cluster) => name === undefined || isCalled(cluster, name))),
      workspace,
    ),
    state,
  );
  const [first, second] = matching;
  if (first === undefined) return { ok: false, problem: unknownCluster(name ?? '', withoutBases(clusters)) };
  if (second !== undefined) return refused(messages.several, { names: nameList(matching) });
  const problem = unanswerable(first, workspace);
  if (problem !== undefined) return { ok: false, problem };
  return { ok: true, result: state === 'today' ? asDeployed(first) : first };
}

/** Returns true if `--cluster` selects a cluster with this value. */
export function isCalled(cluster: Cluster, name: string): boolean {
  const { path, overlay } = cluster;
  return [
    cluster.name,
    path,
    writtenPath(path),
    clusterId(cluster),
    nameWithFolder(cluster),
    overlay?.folder,
    overlay?.path,
  ].includes(name);
}

/** Says why a part of a cluster gets no answer. */
export function fragmentProblem(fragment: Cluster, workspace: Workspace): Message {
  const args = { path: writtenPath(fragment.path), missing: fragment.missing.join(', ') };
  const files = workspace.files.filter(({ path }) => path === fragment.path);
  const isOnlyNamed = fragment.kind === 'tiup-scale-out' && args.missing === '';
  const ofPart = args.missing === '' ? messages.part : messages.fragment;
  const template = fragment.isPatch ? messages.patch : isOnlyNamed ? messages.scaleOut : ofPart;
  return unanswerable(fragment, workspace) ?? syntaxRefusal(files) ?? message(template, args);
}

/**
 * Drops the proposals, or else the clusters that they change. A scale-out file whose nodes are all in its base has been
 * carried out, and is no proposal any more.
 */
export function oneStateOfEach(
  clusters: readonly Cluster[],
  state: 'today' | 'proposed',
): readonly Cluster[] {
  const dropped = clusters.flatMap((cluster) => {
    const base = baseOf(cluster, clusters);
    if (base === undefined) return [];
    const isCarriedOut =
      cluster.kind === 'tiup-scale-out' &&
      (cluster.proposed?.written ?? cluster).instances.every((node) =>
        hasNode(asDeployed(base).running?.written ?? base, node),
      );
    return state === 'today' || isCarriedOut ? cluster : base;
  });
  const kept = clusters.filter((cluster) => !dropped.includes(cluster));
  // Files that name each other as their base leave nothing.
  return kept.length > 0 ? kept : clusters;
}

/**
 * Returns the clusters of the requested files. If those have none, as with a plan alone, returns the clusters of the
 * files that were read with them, or of the templates in their folders.
 */
export function requestedClusters({ files, clusters: all, plans, layering }: Workspace): readonly Cluster[] {
  const clusters = all.filter(({ path }) => !layering?.parts.has(path));
  const unrequestedPaths = new Set(
    files.filter((file) => file.companion || isFoundTemplate(file)).map(({ path }) => path),
  );
  const isRequested = (path: string | undefined) => path !== undefined && !unrequestedPaths.has(path);
  const requested = clusters.filter(({ path }) => isRequested(path));
  if (requested.length > 0 || layering === undefined) return requested.length > 0 ? requested : clusters;
  // A kustomization brings all its clusters along, although the user has named the plan or a group of only one.
  const meant = clusters.filter((one) => [...filesOf(one), plans.get(one)?.path].some(isRequested));
  return meant.length > 0 ? meant : clusters;
}

type Named = Pick<Cluster, 'name' | 'path' | 'overlay'>;

/** Says that no cluster has this name, and lists the names that exist. */
export function unknownCluster(name: string, clusters: readonly Named[]): Message {
  return message(messages.unknown, { name, names: nameList(clusters) });
}

/** Lists the clusters' names, with the path if a name is ambiguous. */
function nameList(clusters: readonly Named[]): string {
  const names = clusters.map((cluster) => {
    const { name, path, overlay } = cluster;
    const isAmbiguous = clusters.filter((other) => other.name === name).length > 1;
    if (!isAmbiguous) return name;
    return overlay ? nameWithFolder(cluster) : `${name} (${path})`;
  });
  const uniqueNames = [...new Set(names)];
  const omittedCount = uniqueNames.length - maxListedNames;
  return uniqueNames.slice(0, maxListedNames).join(', ') + (omittedCount > 0 ? `, … (+${omittedCount})` : '');
}
