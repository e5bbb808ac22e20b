/** Finds the layers that a file passes, and all files that they read. */

import { remembered } from '../../base/collections/remembered';
import type { ParsedFile } from '../../base/text/tree/node';
import { deliveriesIn, isArgoOverride } from '../../input/formats/gitops';
import { kustomizationIn, kustomizationNames, referencesOf } from '../kustomize/build/kustomization';
import type { Layer } from '../kustomize/build/types';
import { foldersOf, foldersOfDelivery } from '../kustomize/layers';
import { clusterWords } from '../kustomize/overlays';
import { isKustomizeInput, isLayerFile } from '../kustomize/patches';
import { isPlacementName, isPlanName, mayBelong, namesToSearch } from '../neighbours';
import { folderOf, nameOf, relativePath, sameFolder } from '../paths';
import type { FileView, Located } from './file-view';
import { isSearchedFolder } from './subfolders';

export interface LayerFiles<F> {
  /** The layers that were looked into, because they might include the file. */
  readonly searched: readonly F[];
  /** The files of the layers that the file passes or defines. */
  readonly layers: readonly F[];
  /** All that those layers read. It is empty unless one of these files is about a cluster. */
  readonly sources: readonly F[];
  /** What the layers list, as long as it is not known to lead to a cluster. */
  readonly tried: readonly F[];
  /** The listed files beyond the limit. */
  readonly unread: readonly F[];
}

/** The most folders that are searched for overlays, and the most files that are read for them. */
const maxFolders = 500;
const maxSources = 2000;

/** How many folders above a file may have a kustomization that lists it. */
const maxLevelsUp = 3;

const levelsUp = Array.from({ length: maxLevelsUp + 1 }, (_, up) => '../'.repeat(up));

const none = { searched: [], layers: [], sources: [], tried: [], unread: [] };

const mentionsCluster = remembered(({ text }: { readonly text: string }) => clusterWords.test(text));

const mentionsComponent = ({ text }: { readonly text: string }) => /^kind: *["']?Component/m.test(text);

/** Returns what has been found so far. One file names the next, so ask again after loading them. */
export function layerFilesOf<F extends Located>(main: F, view: FileView<F>): LayerFiles<F> {
  // A scenario runs on what the overlay of its topology renders.
  const topology = view.referencesOf(main)?.scenario?.topology?.value;
  const named = topology === undefined ? undefined : view.locate(main, topology);
  if (named && !view.referencesOf(named)?.scenario) return layerFilesOf(named, view);
  const loaded = view.loaded(main);
  const hasKustomization = kustomizationsBeside(main, view).length > 0;
  const isConcerned =
    loaded !== undefined &&
    (isPlanName(main.path) || isPlacementName(main.path)
      ? hasKustomization || isKustomizeInput(main.path, loaded.text)
      : mentionsCluster(loaded) || isKustomizeInput(main.path, loaded.text));
  if (loaded === undefined || !isConcerned) return none;
  const isBeside = isPlanName(main.path) || isPlacementName(main.path);
  const near = [main, ...levelsUp.flatMap((folder) => kustomizationsIn(folder, main, view))];
  // Most kustomizations of a repository are those of other applications, and need no search for their overlays.
  const nearListings = new Listings(view, near);
  const isListing = (file: F) =>
    !isLayerFile(main.path, loaded.text) &&
    ((isBeside && sameFolder(file.path, main.path)) ||
      nearListings.of(file).some(({ path }) => path === main.path));
  const own = nearListings.closureOf([main, ...near.filter(isListing)]).sources;
  const leadsToCluster = (files: readonly F[], words = mentionsCluster) =>
    files.some((file) => [view.loaded(file)].some((text) => text !== undefined && words(text)));
  if (!leadsToCluster(own) && !leadsToCluster(own, mentionsComponent))
    return { ...none, searched: near, tried: own };
  const searched = [
    ...new Map([...near, ...layersAround(main, view)].map((file) => [file.path, file])).values(),
  ];
  const listings = new Listings(view, searched);
  // A layer includes the file if it lists the file, or a layer that does.
  const reached = new Set([main, ...near.filter(isListing)].map(({ path }) => path));
  for (let size = 0; size < reached.size; ) {
    size = reached.size;
    for (const file of searched)
      if (listings.of(file).some(({ path }) => reached.has(path))) reached.add(file.path);
  }
  const { sources, unread } = listings.closureOf(searched.filter(({ path }) => reached.has(path)));
  const layers = sources.filter((file) => listings.layersOf(file).length > 0);
  return leadsToCluster(sources)
    ? { searched, layers, sources, tried: [], unread }
    : { ...none, searched, tried: sources };
}

/** `folder` is relative to that of `from`, and is empty or ends with `/`. */
function kustomizationsIn<F extends Located>(folder: string, from: F, view: FileView<F>): F[] {
  const inside = view.locate(from, `${folder}kustomization.yaml`);
  return inside ? kustomizationsBeside(inside, view) : [];
}

function kustomizationsBeside<F extends Located>(file: F, view: FileView<F>): F[] {
  const names = view.namesBeside(file);
  return kustomizationNames.flatMap((name) => (names.includes(name) && view.locate(file, name)) || []);
}

/** Returns the objects of Flux and Argo CD beside a file, and the kustomizations below the parent of the nearest one. */
function layersAround<F extends Located>(main: F, view: FileView<F>): F[] {
  const inside = (folder: string) => view.locate(main, `${folder}kustomization.yaml`);
  const at = (folder: string) => kustomizationsIn(folder, main, view);
  const home = levelsUp.find((folder) => at(folder).length > 0);
  // Bases and components are often kept together, one level further down.
  const isGrouped = /^(?:bases?|components?)$/.test(
    nameOf(folderOf(folderOf(inside(home ?? '')?.path ?? ''))),
  );
  const folders = home === undefined ? [] : [`${home}../${isGrouped ? '../' : ''}`];
  // The loop also visits the folders that it adds.
  for (const folder of folders) {
    const file = inside(folder);
    const below = file ? subfoldersAmong(view.namesBeside(file)) : [];
    folders.push(...below.slice(0, maxFolders - folders.length).map((name) => folder + name));
  }
  const beside = [...namesToSearch(view.namesBeside(main)).filter(mayBelong), '../ks.yaml'];
  return [
    ...folders.flatMap(at),
    ...beside.flatMap((name) => view.locate(main, name) ?? []).filter((file) => hasDeliveries(file, view)),
    ...(view.deliveryFiles?.() ?? []),
  ];
}

/** The likeliest folders come first, so that the limit spares them. */
const subfoldersAmong = remembered((names: readonly string[]) => {
  const folders = names
    .filter((name) => /^[^.].*\/$/.test(name) && isSearchedFolder(name.slice(0, -1)))
    .sort();
  const isLikely = (name: string) => /overlay|env|prod|stag|cluster/i.test(name);
  return [...folders.filter(isLikely), ...folders.filter((name) => !isLikely(name) && name !== 'state/')];
});

function hasDeliveries<F extends Located>(file: F, view: FileView<F>): boolean {
  const loaded = view.loaded(file);
  const parsed = loaded && isKustomizeInput(file.path, loaded.text) ? view.analysed(file)?.parsed : undefined;
  return parsed !== undefined && deliveriesIn(parsed).length > 0;
}

const kustomizationOf = remembered((parsed: ParsedFile) =>
  kustomizationIn(folderOf(parsed.path), {
    paths: [parsed.path],
    fileAt: (path) => (path === parsed.path ? parsed : undefined),
  }),
);

/** Tells which files a layer lists. A listed folder stands for its kustomization. */
class Listings<F extends Located> {
  private readonly listed = new Map<string, readonly F[]>();

  constructor(
    private readonly view: FileView<F>,
    private readonly searched: readonly F[],
  ) {}

  layersOf(file: F): Layer[] {
    const loaded = this.view.loaded(file);
    const parsed =
      loaded && isKustomizeInput(file.path, loaded.text) ? this.view.analysed(file)?.parsed : undefined;
    if (parsed === undefined) return [];
    const deliveries = deliveriesIn(parsed).flatMap((delivery) =>
      this.foldersOf(file, delivery).map((folder) => ({
        path: file.path,
        root: delivery.root,
        folder,
        delivery,
      })),
    );
    return [kustomizationOf(parsed) ?? [], deliveries].flat();
  }

  of(file: F): readonly F[] {
    const known = this.listed.get(file.path);
    if (known) return known;
    const listed = this.layersOf(file).flatMap((layer) => [
      ...(layer.delivery ? this.inFolder(file, layer.folder, true) : this.argoSources(file)),
      ...referencesOf(layer).flatMap(({ path, kind }) => {
        const isFile = kind === 'patch' || /\.(?:ya?ml|json)$/i.test(path);
        const inFolder = isFile ? [] : this.inFolder(file, path, false);
        return inFolder.length > 0 ? inFolder : (this.view.locate(file, relativePath(file.path, path)) ?? []);
      }),
    ]);
    this.listed.set(file.path, listed);
    return listed;
  }

  /** Returns some files with all that they list, directly or not. */
  closureOf(files: readonly F[]): { sources: F[]; unread: F[] } {
    const sources = new Map(files.map((file) => [file.path, file]));
    const unread: F[] = [];
    // The loop also visits the files that it adds.
    for (const file of sources.values())
      for (const listed of this.of(file))
        if (sources.size < maxSources) sources.set(listed.path, listed);
        else if (!sources.has(listed.path)) unread.push(listed);
    return { sources: [...sources.values()], unread };
  }

  /** The root of the repository is not known, so each folder above the object is tried. */
  private foldersOf(file: F, delivery: NonNullable<Layer['delivery']>): string[] {
    const wanted = delivery.source.replace(/^[./]+|\/+$/g, '');
    const guesses = /^[^{$]+$/.test(wanted)
      ? file.path
          .split('/')
          .flatMap((_, up) => this.view.locate(file, `${'../'.repeat(up)}${wanted}/x`) ?? [])
      : [];
    const found = guesses.filter((guess) => this.view.namesBeside(guess).length > 0);
    return foldersOfDelivery(
      delivery,
      file.path,
      foldersOf([...found, ...this.searched].map(({ path }) => path)),
    );
  }

  private argoSources(file: F): F[] {
    const names = this.view.namesBeside(file).filter(isArgoOverride);
    return names.flatMap((name) => this.view.locate(file, name) ?? []);
  }

  /** Flux and Argo CD also deploy a folder without a kustomization. */
  private inFolder(from: F, folder: string, takesAll: boolean, depth = 0): F[] {
    const probe = this.view.locate(
      from,
      relativePath(from.path, `${folder && `${folder}/`}kustomization.yaml`),
    );
    if (probe === undefined) return [];
    const kustomizations = kustomizationsBeside(probe, this.view);
    if (kustomizations.length > 0 || !takesAll) return kustomizations;
    const names = this.view.namesBeside(probe);
    return [
      ...names
        .filter((name) => /\.ya?ml$/i.test(name))
        .flatMap((name) => this.view.locate(probe, name) ?? []),
      ...(depth < maxLevelsUp ? subfoldersAmong(names) : []).flatMap((name) =>
        this.inFolder(from, `${folder}/${name.slice(0, -1)}`, true, depth + 1),
      ),
    ];
  }
}
