/**
 * Finds the files that are analysed together with a file. This is the only such search: the command line, the editor
 * and a revision in git differ only in how they reach the files.
 */

import { groupBy } from '../../base/collections/maps';
import { remembered } from '../../base/collections/remembered';
import { isToml } from '../../base/text/toml/toml-file';
import { earlierListsFolder } from '../../input/import/history/history';
import { isKubectlName } from '../../input/import/kubectl/file-names';
import { isFoundList } from '../../input/import/kubectl/found';
import { baseDirective, type InputFile, type ReadFile } from '../files';
import { isKustomization } from '../kustomize/build/kustomization';
import {
  baseInOtherFolder,
  clusterFilesFor,
  describesCluster,
  earlierListsAmong,
  hasOtherCluster,
  isDumpName,
  isEarlierListName,
  isPlacement,
  isPlacementName,
  isPlanName,
  isScenarioName,
  isUnassignedPlacement,
  maxRelatedFiles,
  mayBelong,
  namesToSearch,
  neighboursOf,
  relatedByContent,
  topologiesOf,
} from '../neighbours';
import { commonFolder, isSameName, resolvePath, sameFolder } from '../paths';
import { planPath } from '../plans';
import type { CandidateFile, FileView, Located, NeighbourFile } from './file-view';
import { foundFiles, mayBeRead } from './found-files';
import { mayMatter } from './harmless-names';
import { type LayerFiles, layerFilesOf } from './layer-files';
import { memoryView } from './memory-view';
import { roleInState } from './saved-state';
import { filesBelow, namesAmong } from './subfolders';

/** Returns the topologies that a scenario names, or a base in another folder. Their neighbours are needed too. */
export function namedTopologies<F extends Located>(main: F, view: FileView<F>): F[] {
  const { directives = [], scenario } = view.referencesOf(main) ?? {};
  const names = scenario === undefined ? baseInOtherFolder(main.path, directives) : topologiesOf(scenario);
  return names.flatMap((name) => view.locate(main, name) ?? []);
}

/** Returns the files to load for `main`. One file may name the next, so ask again after loading them. */
export function candidatesFor<F extends Located>(main: F, view: FileView<F>): CandidateFile<F>[] {
  const own = folderCandidates(main, view);
  const layered = layerFilesOf(main, view);
  if (layered.searched.length === 0) return own;
  return distinct(main, [
    ...[...layered.sources, ...layered.tried].map((file) => ({ file, link: 'layered' }) as const),
    ...own,
    ...anchorsOf(main, layered, view).flatMap((anchor) => folderCandidates(anchor, view)),
    ...layered.searched.map((file) => ({ file, link: 'listed' }) as const),
  ]);
}

/** Keeps the first of the candidates with one path. */
function distinct<C extends CandidateFile<Located>>(main: Located, candidates: readonly C[]): C[] {
  const byPath = groupBy(candidates, ({ file }) => file.path);
  return [...byPath].flatMap(([path, [first]]) => (path === main.path ? [] : first));
}

/** Returns the manifests and the layers of an overlay. Each may have a plan file, policies and saved state beside it. */
function anchorsOf<F extends Located>(main: F, { sources, layers }: LayerFiles<F>, view: FileView<F>): F[] {
  const manifests = sources.filter((file) => view.analysed(file)?.read.clusters.length);
  const [first] = manifests;
  // In a large tree, most kustomizations are those of other applications.
  const hasOwnFiles = (layer: F) =>
    view
      .namesBeside(layer)
      .some((name) => name === 'state/' || /plan|\.(?:sql|json)$/i.test(name) || isKubectlName(name));
  return [...manifests, ...(first ? layers.filter(hasOwnFiles) : [])].filter(
    ({ path }) => path !== main.path,
  );
}

/** Returns the candidates that do not depend on Kustomize. */
function folderCandidates<F extends Located>(main: F, view: FileView<F>): CandidateFile<F>[] {
  const topologies = namedTopologies(main, view);
  const byPath = new Map<string, CandidateFile<F>>();
  const add = (file: F | undefined, link: CandidateFile<F>['link']) => {
    if (file && file.path !== main.path && !byPath.has(file.path)) byPath.set(file.path, { file, link });
  };
  for (const topology of topologies) add(topology, 'named');
  for (const from of [main, ...topologies]) {
    const listing = [...fileNamesIn(view.namesBeside(from)), ...(view.openBeside?.(from) ?? [])];
    for (const { name, named } of neighboursOf(from.path, view.referencesOf(from)?.directives ?? [], listing))
      add(view.locate(from, named ? name : asListed(name, listing)), named ? 'named' : 'implied');
  }
  for (const { file: dump } of [...byPath.values()].filter(({ file }) => isStoreDump(file))) {
    const listing = view.namesBeside(dump);
    for (const name of listing.slice(0, maxRelatedFiles)) {
      const role = roleInState(name, listing);
      if (role !== undefined)
        add(view.locate(dump, name.replace(/\/$/, '')), role === 'output' ? 'other' : 'implied');
    }
    const folder = `${earlierListsFolder}/`;
    for (const name of listing.includes(folder) ? earlierListsAmong(namesIn(folder, dump, view)) : [])
      add(view.locate(dump, folder + name), 'implied');
  }
  for (const from of [main, ...topologies]) {
    const listing = view.namesBeside(from);
    for (const name of [...namesToSearch(listing), ...(view.openBeside?.(from) ?? [])])
      add(view.locate(from, name), 'listed');
    if (isToml(from.path)) continue;
    for (const name of otherNames(listing)) add(view.locate(from, name), 'other');
    if (view.isInNamedFolder?.(from)) continue;
    const below = filesBelow((folder) => namesIn(folder, from, view));
    for (const file of candidatesBelow(from, below, view)) add(file, 'listed');
    const unsearched = firstUnsearched(listing) ?? below.unsearched;
    if (unsearched !== undefined) add(view.locate(from, unsearched), 'unsearched');
  }
  const { searched, owner } = clusterAbove(main, view);
  for (const file of searched) add(file, 'listed');
  for (const { file, link } of owner ? forPlacement(folderCandidates(owner, view)) : []) add(file, link);
  return [...byPath.values()];
}

const fileNamesIn = remembered((names: readonly string[]) => names.filter((name) => !name.endsWith('/')));

/** Returns the names of a folder that no reader takes, and that are not known to be harmless. */
const otherNames = remembered((listing: readonly string[]) =>
  listing
    .filter((name) => !mayBeRead(name) && !isScenarioName(name) && mayMatter(name, listing))
    .slice(0, maxRelatedFiles),
);

const firstUnsearched = remembered(
  (listing: readonly string[]) => listing.filter(mayBelong).sort()[maxRelatedFiles],
);

function isStoreDump({ path }: Located): boolean {
  return /(?:^|\/)state\/store\.json$/.test(path);
}

/** Returns the names in a folder whose path is relative to `from`, and ends with `/`. */
function namesIn<F extends Located>(folder: string, from: F, view: FileView<F>): readonly string[] {
  const inside = folder === '' ? from : view.locate(from, `${folder}topology.yaml`);
  return inside === undefined ? [] : view.namesBeside(inside);
}

/** Returns what may be rules or policies in the subfolders. Only if there are some, it matters whose they are. */
function candidatesBelow<F extends Located>(
  from: F,
  { placement, topologies }: ReturnType<typeof filesBelow>,
  view: FileView<F>,
): F[] {
  const locate = (name: string) => view.locate(from, name) ?? [];
  const files = placement.flatMap(locate);
  return analysedAmong(files, view).some(isPlacement) ? [...files, ...topologies.flatMap(locate)] : files;
}

function analysedAmong<F extends Located>(files: readonly F[], view: FileView<F>): ReadFile[] {
  return files.flatMap((file) => view.analysed(file) ?? []);
}

/**
 * Searches the folders above rules or policies that have neither a base nor a cluster beside them. `owner` describes the
 * nearest cluster. The search never leaves the working folder, to which the paths are relative.
 */
function clusterAbove<F extends Located>(main: F, view: FileView<F>): { searched: F[]; owner?: F } {
  const searched: F[] = [];
  const isInside = isPlacementName(main.path) && !/^(?:\.\.\/|\/|\w+:)/.test(main.path);
  const file = isInside && !isDumpName(main.path) ? view.analysed(main) : undefined;
  if (file === undefined || !isUnassignedPlacement(file)) return { searched };
  for (let up = 0; up < main.path.split('/').length; up++) {
    const folder = '../'.repeat(up);
    const files = namesToSearch(namesIn(folder, main, view))
      .filter((name) => mayBelong(name) && !isPlacementName(name))
      .flatMap((name) => view.locate(main, folder + name) ?? []);
    searched.push(...files);
    const owner = files.find((one) => analysedAmong([one], view).some(describesCluster));
    if (owner !== undefined) return up === 0 ? { searched } : { searched, owner };
  }
  return { searched };
}

/** Returns those of a cluster's files that its rules and policies need. They get no findings of their own. */
function forPlacement<F extends Located>(candidates: readonly CandidateFile<F>[]): CandidateFile<F>[] {
  return candidates.flatMap((candidate): CandidateFile<F>[] => {
    const { path } = candidate.file;
    if (isDumpName(path) || isEarlierListName(path)) return [candidate];
    return mayBelong(path) && candidate.link !== 'unsearched' ? [{ ...candidate, link: 'listed' }] : [];
  });
}

/** Spells a guessed name as its folder does. On a disk that ignores case, two spellings would read one file twice. */
function asListed(name: string, listing: readonly string[]): string {
  if (name.includes('/') || listing.includes(name)) return name;
  return listing.find((listed) => isSameName(listed, name)) ?? name;
}

/** Returns the candidates that belong to `main`, and those that may belong to it. */
export function neighbourhoodOf<F extends Located>(main: F, view: FileView<F>): NeighbourFile<F>[] {
  const layered = layerFilesOf(main, view);
  if (layered.sources.length === 0) return folderNeighbours(main, view, []);
  const sources = layered.sources.map((file) => ({ file, link: 'layered', flags: {} }) as const);
  const neighboursOfAnchor = (anchor: F) =>
    folderNeighbours(anchor, view, layered.layers.includes(anchor) ? sources : []);
  return distinct<NeighbourFile<F>>(main, [
    ...sources,
    ...layered.unread.map(
      (file) => ({ file, link: 'unsearched', flags: { foundAs: 'unsearched' } }) as const,
    ),
    ...neighboursOfAnchor(main),
    // These belong to other manifests, so they get no findings of their own.
    ...anchorsOf(main, layered, view)
      .flatMap(neighboursOfAnchor)
      .map((one) =>
        one.link === 'implied' && !sameFolder(one.file.path, main.path)
          ? { ...one, link: 'listed' as const }
          : one,
      ),
  ]);
}

/** Returns the neighbours that do not depend on Kustomize. For a layer, `sources` are the files that it renders. */
function folderNeighbours<F extends Located>(
  main: F,
  view: FileView<F>,
  sources: readonly NeighbourFile<F>[],
): NeighbourFile<F>[] {
  const candidates = folderCandidates(main, view);
  const own = [
    ...ownFiles(main, candidates, view),
    ...sources,
    ...(sources.length > 0 ? ofOverlay(main, candidates, view) : []),
  ];
  const ownPaths = new Set(own.map(({ file }) => file.path));
  const others = candidates.filter(({ file }) => !ownPaths.has(file.path));
  return [...own, ...foundFiles(main, own, others, view)];
}

/** Returns the plan files, rules, policies and lists of kubectl in an overlay's folder, and its policies below that. */
function ofOverlay<F extends Located>(
  main: F,
  candidates: readonly CandidateFile<F>[],
  view: FileView<F>,
): NeighbourFile<F>[] {
  return candidates.flatMap(({ file, link }): NeighbourFile<F>[] => {
    const analysed = link === 'listed' ? view.analysed(file) : undefined;
    const isBeside = sameFolder(file.path, main.path);
    if (analysed && isBeside && isPlanName(file.path)) return [{ file, link: 'implied', flags: {} }];
    return analysed && (isPlacement(analysed) || (isBeside && isList(analysed.parsed)))
      ? [{ file, link, flags: {} }]
      : [];
  });
}

/** Returns the candidates that a reader takes. One that is only listed must concern the same cluster. */
function ownFiles<F extends Located>(
  main: F,
  all: readonly CandidateFile<F>[],
  view: FileView<F>,
): NeighbourFile<F>[] {
  const flagged = (candidate: CandidateFile<F>): NeighbourFile<F> => ({
    ...candidate,
    flags: candidate.link === 'implied' && isDumpName(candidate.file.path) ? { state: true } : {},
  });
  const candidates = all.filter(({ link }) => link !== 'other' && link !== 'unsearched');
  const linked = candidates.filter(({ link }) => link !== 'listed');
  if (!candidates.some(({ file, link }) => link === 'listed' && view.analysed(file)))
    return linked.map(flagged);
  const { owner } = clusterAbove(main, view);
  const ofOwner = owner
    ? forPlacement([{ file: owner, link: 'listed' }, ...ownFiles(owner, folderCandidates(owner, view), view)])
    : [];
  if (ofOwner.some(({ file }) => file.path === main.path))
    return ofOwner.filter(({ file }) => file.path !== main.path).map((one) => ({ ...flagged(one), ...one }));
  const files = candidates.map(({ file }) => file);
  const related = [main, ...namedTopologies(main, view)].flatMap((from) =>
    relatedTo(from, files, view).map(({ parsed }) => parsed.path),
  );
  return candidates.flatMap((candidate): NeighbourFile<F>[] => {
    if (candidate.link !== 'listed' || related.includes(candidate.file.path)) return [flagged(candidate)];
    const isBesideCluster =
      view.analysed(main)?.read.clusters.length && !isBelow(candidate.file.path, main.path);
    const file = isBesideCluster ? view.analysed(candidate.file) : undefined;
    // In a folder with several clusters, rules and policies are read only to be accounted for.
    return file && isUnassignedPlacement(file) ? [{ ...candidate, flags: { isAmbiguous: true } }] : [];
  });
}

const isList = remembered(({ path, text }: ReadFile['parsed']) => isFoundList(path, text));

/** Returns true if a file lies in a subfolder of the folder of `other`. */
function isBelow(path: string, other: string): boolean {
  return !sameFolder(path, other) && commonFolder([path, other]) === commonFolder([other]);
}

/**
 * Returns the candidates that concern the cluster of `from` by their content. Nothing tells whose the lists of kubectl
 * and the policies in subfolders are, so they need a folder with only one cluster.
 */
function relatedTo<F extends Located>(from: F, candidates: readonly F[], view: FileView<F>): ReadFile[] {
  const anchor = view.analysed(from);
  if (anchor === undefined) return [];
  const filesWhere = (isWanted: (path: string, other: string) => boolean) =>
    analysedAmong(
      candidates.filter(({ path }) => path !== from.path && isWanted(path, from.path)),
      view,
    );
  const siblings = filesWhere(sameFolder);
  const related = relatedByContent(anchor, siblings);
  const described = [anchor, ...related].filter(describesCluster);
  const first = described.find(({ parsed }) => !baseDirective(parsed)) ?? described[0];
  if (first === undefined) return [...related];
  const own = [first, ...clusterFilesFor(first, [anchor, ...siblings])];
  const isAlone = !hasOtherCluster(own, [anchor, ...siblings]);
  const readsLists =
    first.read.clusters.some(({ kubernetes }) => kubernetes) && (isAlone || view.isInNamedFolder?.(from));
  const below = filesWhere((path, other) => isBelow(path, other) && !isDumpName(path));
  const ownsTree = isAlone && !hasOtherCluster(own, below);
  const isOwn = ({ parsed }: ReadFile) => {
    const base = baseDirective(parsed);
    if (base) return own.some((file) => file.parsed.path === resolvePath(parsed.path, base.value));
    // Another version of the cluster may lie nearer to the file, and then owns it.
    const isNearer = (file: ReadFile) =>
      commonFolder([file.parsed.path, parsed.path]) !== commonFolder([from.path]);
    return ownsTree && !below.filter(describesCluster).some(isNearer);
  };
  return [
    ...related,
    ...(readsLists ? siblings.filter(({ parsed }) => isList(parsed)) : []),
    ...below.filter((file) => isPlacement(file) && isOwn(file)),
  ];
}

/**
 * Returns the file at `path` and the files of the folder that belong to it. The latter get the flag `companion`,
 * which here means that the user did not request them. Returns no files if the folder has no file at `path`.
 */
export function withNeighbours(path: string, folder: readonly InputFile[]): InputFile[] {
  const main = folder.find((file) => file.path === path);
  if (main === undefined) return [];
  const byPath = new Map(folder.map((file) => [file.path, file]));
  const view = memoryView(path, [...byPath.keys()], byPath);
  return [
    main,
    ...neighbourhoodOf<Located>(main, view).flatMap(({ file, link, flags: { isAmbiguous, foundAs } }) => {
      const found =
        link === 'layered' || (!foundAs && view.analysed(file)) ? byPath.get(file.path) : undefined;
      return found ? { ...found, companion: true as const, ...(isAmbiguous && { isAmbiguous }) } : [];
    }),
  ];
}

/** Returns a function that lists the files to load for the layer at `path`. Call it again after adding them to `loaded`. */
export function layeredCandidates(
  path: string,
  paths: readonly string[],
  loaded: ReadonlyMap<string, InputFile>,
): () => string[] {
  const view = memoryView(path, paths, loaded);
  return () =>
    candidatesFor<Located>({ path }, view).flatMap(({ file, link }) =>
      link === 'layered' ||
      isKustomization(file.path) ||
      (mayBelong(file.path) && !isDumpName(file.path) && !isEarlierListName(file.path))
        ? file.path
        : [],
    );
}

/** Returns the files of a tree that the search may read with `path`, judging only by their names. */
export function toReadWith<F extends Located>(path: string, tree: readonly F[]): F[] {
  const [folder, paths] = [commonFolder([path]), tree.map((file) => file.path)];
  const { placement, topologies } = filesBelow((below) => namesAmong(paths, folder + below));
  const names = [
    ...namesToSearch(namesAmong(paths, folder)).filter(mayBelong),
    ...(placement.length > 0 ? [...placement, ...topologies] : []),
  ];
  const wanted = new Set([path, planPath(path), ...names.map((name) => folder + name)]);
  return tree.filter((file) => wanted.has(file.path));
}
