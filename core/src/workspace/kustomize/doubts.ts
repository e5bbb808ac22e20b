/** Says why an answer is not the whole truth about what is deployed: it is for a base, or an overlay is not fully applied. */

import { rememberedPair } from '../../base/collections/remembered';
import type { Finding } from '../../base/findings/finding';
import { type Message, message, tr } from '../../base/messages/message';
import type { Place } from '../../base/text/tree/node';
import { mapAt, scalarsWhere } from '../../base/text/tree/walk';
import type { Cluster } from '../../input/cluster/cluster';
import { filesOf, manifestsOf } from '../../input/cluster/described-in';
import { renderCommand } from '../../input/formats/gitops';
import { folderOf, sameFolder } from '../paths';
import type { Workspace } from '../workspace';
import { build } from './build/build';
import { isKustomization, kustomizationIn } from './build/kustomization';
import type { Layer } from './build/types';
import { commandOf } from './layers';
import { renderedFrom } from './lineage';
import { type BuiltOverlay, errorsOf, fileOf, isDelivered } from './overlays';
import { isSameObject } from './patches';
import { keepsContent, renderingAt, writtenLine } from './rendered-files';

const messages = {
  patch: tr(
    '{path} is a patch of {name} that no kustomization lists, so this answer leaves it out. To include it, list it under `patches`.',
  ),
  gaps: tr(
    'Regionwise does not apply {gaps}, which may change {name}.<cli> For a full answer, pipe in the rendered manifests, as in `{command} | regionwise survive -`.</cli>',
  ),
  unplaced: tr(
    'The patches in {place} may change {name}, but it is not known which folder they are for.<cli> For a full answer, pipe in the rendered manifests, as in `{command} | regionwise survive -`.</cli>',
  ),
  base: tr(
    'This answer describes the base of {name}. Its overlays are {overlays}.<cli> For what is deployed, name one of them, as in `regionwise survive {first}`.</cli>',
  ),
  baseOfOne: tr(
    'This answer describes the base of {name}. Its overlay is {first}.<cli> For what is deployed, run `regionwise survive {first}`.</cli>',
  ),
  unseen: tr(
    'This answer describes the base of {name}, and no overlay of it was found.<cli> For what is deployed, name the folder of an overlay.</cli>',
  ),
  fails: tr('{place}: {problem}'),
  notRendered: tr(
    '{path} gets its manifests from {gaps}, which Regionwise does not fetch or render.<cli> Pipe in the rendered manifests, as in `{command} | regionwise survive -`.</cli>',
  ),
};

/** Something that may change a cluster, and that the answer leaves out. */
export interface LeftOut {
  readonly path: string;
  readonly reason: Message;
  /** The program that applies it. */
  readonly tool: string;
}

const kustomize = 'kubectl kustomize';

/** The most keys or overlays that a message lists. */
const maxListed = 5;

/** The most characters of a key or a URL in a headline. */
const maxKeyLength = 24;

/** Returns the keys of its overlay that are not applied, and the patches that may be meant for a cluster. */
export const leftOutOf = rememberedPair((cluster: Cluster, workspace: Workspace): LeftOut[] => {
  if (cluster.kubernetes === undefined) return [];
  const { files, clusters, layering } = workspace;
  const { name } = cluster;
  const overlay = renderingAt(cluster.path, files)?.overlay;
  const gaps = overlay?.built.gaps.length ? [overlay] : [];
  const objects = manifestsOf(cluster);
  const words = cluster.kind === 'tidbcluster' ? /TidbCluster/ : /(?:PD|Ti\w+)Group|core\.pingcap\.com/;
  const unplaced = (objects.every(isDelivered) ? [] : (layering?.unplaced ?? [])).flatMap((delivery) => {
    const [mention] = delivery.edits.flatMap((map) => scalarsWhere(map, ({ text }) => words.test(text)));
    if (mention === undefined) return [];
    const args = { name, place: lineOf(mention, workspace), command: renderCommand(delivery) };
    return { path: mention.block.path, reason: message(messages.unplaced, args), tool: delivery.tool };
  });
  const isListed = (path: string) =>
    layering?.layers.some((layer) => build(layer, layering.tree).sources.includes(path));
  const strays = clusters.filter(
    (part) =>
      part !== cluster &&
      part.kind === 'tidbcluster' &&
      part.fragment &&
      !part.overlay &&
      (overlay
        ? sameFolder(part.path, cluster.path) && cluster.name.includes(part.name)
        : isSameObject(part, cluster)) &&
      !isListed(part.path),
  );
  return [
    ...gaps.map((one) => ({
      path: one.layer.path,
      reason: message(messages.gaps, { name, ...gapArgs(one, workspace) }),
      tool: one.layer.delivery?.tool ?? kustomize,
    })),
    ...unplaced,
    ...strays.map(({ path }) => ({ path, reason: message(messages.patch, { path, name }), tool: kustomize })),
  ];
});

/** Returns the first key of a cluster's overlay that is not applied. */
export function unappliedKey({ path }: Cluster, { files }: Workspace): string | undefined {
  const name = renderingAt(path, files)?.overlay.built.gaps[0]?.name;
  return name && `\`${name.length > maxKeyLength ? `${name.slice(0, maxKeyLength)}…` : name}\``;
}

function gapArgs({ layer, built }: BuiltOverlay, workspace: Workspace) {
  const gaps = built.gaps.map(({ at, name }) => `\`${name}\` (${lineOf(at, workspace)})`);
  return { gaps: listed(gaps), command: commandOf(layer) };
}

/** Lists the folders of some overlays. */
export function overlayNames(clusters: readonly Cluster[]): string {
  return listed(clusters.flatMap(({ overlay }) => overlay?.folder ?? []));
}

function listed(items: readonly string[]): string {
  const distinct = [...new Set(items)];
  const more = distinct.length - maxListed;
  return distinct.slice(0, maxListed).join(', ') + (more > 0 ? `, … (+${more})` : '');
}

function lineOf(at: Place, { files }: Workspace): string {
  const { path, line } = writtenLine(at, files);
  return `${path}:${line}`;
}

/** Returns what a command takes to answer for an overlay's cluster. */
export function operandOf({ overlay, path }: Cluster, { files }: Workspace): string {
  const layer = renderingAt(path, files)?.overlay.layer;
  return layer?.delivery ? layer.path : (overlay?.folder ?? path);
}

/** Returns true for a base that is not deployed as it is, or that lies in a folder named so. */
export function isOnlyBase(cluster: Cluster, { layering }: Workspace): boolean {
  if (cluster.isBase) return true;
  if (!/(?:^|\/)bases?\/(?:[^/]+\/)?[^/]+$/.test(cluster.path) || cluster.running) return false;
  const paths = [cluster.path, ...(cluster.overlay?.bases ?? [])];
  const [only, second] = layersAbove(paths, layering);
  return only !== undefined && second === undefined && sameFolder(only.path, cluster.path);
}

function layersAbove(paths: readonly string[], layering: Workspace['layering']): Layer[] {
  return (layering?.layers ?? []).filter(
    (layer) => layering && build(layer, layering.tree).objects.some((one) => paths.includes(fileOf(one))),
  );
}

/**
 * Returns the overlays of a base for which its answer may not hold. With `needsNames`, the answer has commands, so another
 * name or namespace counts too.
 */
export function differingOverlays(base: Cluster, workspace: Workspace, needsNames = false): Cluster[] {
  if (!base.isBase) return [];
  const { files, clusters, plans } = workspace;
  const own = filesOf(base).flatMap((path) => renderingAt(path, files) ?? []);
  return renderedFrom(base, clusters).filter((cluster) => {
    const renderings = filesOf(cluster).flatMap((path) => renderingAt(path, files) ?? []);
    const isRenamed =
      cluster.name !== base.name || cluster.kubernetes?.namespace !== base.kubernetes?.namespace;
    return (
      (needsNames && isRenamed) ||
      manifestsOf(cluster).length !== manifestsOf(base).length ||
      plans.get(cluster)?.path !== plans.get(base)?.path ||
      [
        cluster.running,
        cluster.shown,
        cluster.placement?.policies.length !== base.placement?.policies.length,
      ].some(Boolean) ||
      renderings.some(({ overlay: { built } }) => built.gaps.length + errorsOf(built).length > 0) ||
      !renderings.every((one) => keepsContent(one, own))
    );
  });
}

/** Returns the warnings that an answer is for a base, or leaves something out. */
export function overlayNotes(cluster: Cluster, workspace: Workspace): Message[] {
  const notes = leftOutOf(cluster, workspace).map(({ reason }) => reason);
  if (!isOnlyBase(cluster, workspace)) return notes;
  const { name } = cluster;
  const overlays = renderedFrom(cluster, workspace.clusters);
  const [first] = overlays;
  const isOnly = overlays.every(({ overlay }) => overlay?.folder === first?.overlay?.folder);
  if (first === undefined) return [message(messages.unseen, { name }), ...notes];
  const args = {
    name,
    first: operandOf(first, workspace),
    overlays: overlayNames(overlays),
  };
  return [message(isOnly ? messages.baseOfOne : messages.base, args), ...notes];
}

/** Returns why an overlay gives no answer: Kustomize would fail, or all its manifests come from elsewhere. */
function overlayProblem(overlay: BuiltOverlay | undefined, workspace: Workspace): Message | undefined {
  if (overlay === undefined) return undefined;
  const [error] = errorsOf(overlay.built);
  if (error) return failureAt(error, workspace);
  return overlay.manifests.size === 0 && overlay.built.gaps.length > 0
    ? message(messages.notRendered, { path: overlay.layer.path, ...gapArgs(overlay, workspace) })
    : undefined;
}

/** Works like `overlayProblem` for the overlay of a cluster. */
export function overlayProblemOf({ path }: Cluster, workspace: Workspace): Message | undefined {
  return overlayProblem(renderingAt(path, workspace.files)?.overlay, workspace);
}

/** Returns the requested overlays that should give a cluster, and give none. */
export function failedOverlays(workspace: Workspace): { path: string; problem: Message }[] {
  const { files, clusters, layering } = workspace;
  return (layering?.overlays ?? []).flatMap((overlay) => {
    const { path } = overlay.layer;
    const isRequested = files.some((file) => !file.companion && overlay.ownFiles.includes(file.path));
    const hasCluster = clusters.some((cluster) => cluster.overlay?.path === path);
    const problem = isRequested && !hasCluster ? overlayProblem(overlay, workspace) : undefined;
    return problem ? { path, problem } : [];
  });
}

/** Returns why a kustomization that the user has named cannot be built. Nothing else tells that it is meant for a cluster. */
export function namedBuildProblem(workspace: Workspace): Message | undefined {
  const { files, layering } = workspace;
  const [error] = files.flatMap(({ path, companion, inSubfolder }) => {
    const isNamed = layering && !companion && !inSubfolder && isKustomization(path);
    const layer = isNamed ? kustomizationIn(folderOf(path), layering.tree) : undefined;
    return layer && layering ? errorsOf(build(layer, layering.tree)) : [];
  });
  return error && failureAt(error, workspace);
}

function failureAt({ at, message: problem }: Finding, workspace: Workspace): Message {
  return message(messages.fails, { place: lineOf(at, workspace), problem });
}

/** Returns a warning for each requested overlay whose manifests come from elsewhere. */
export function unrenderedNotes(workspace: Workspace): Message[] {
  return failedOverlays(workspace).flatMap(({ problem }) =>
    problem.template === messages.notRendered ? problem : [],
  );
}

/** Returns whether Kustomize would fail on an overlay in the file at `path`, or undefined if that has none. */
export function failsToBuild(path: string, { layering }: Workspace): boolean | undefined {
  const overlays = layering?.overlays.filter(({ layer }) => layer.path === path);
  return overlays?.length ? overlays.some(({ built }) => errorsOf(built).length > 0) : undefined;
}

/** Returns the Kustomization of Flux that fills in the variables of a cluster's manifests. */
export function substitutingLayer(cluster: Cluster, { layering }: Workspace): Layer | undefined {
  return layersAbove([...filesOf(cluster), ...(cluster.overlay?.bases ?? [])], layering).find(
    ({ delivery }) => mapAt(delivery?.root, 'spec', 'postBuild'),
  );
}
