/**
 * Finds the files that are analysed together with a file. This is the only such search: the command line, the editor
 * and a revision in git differ only in how they reach the files.
 */

import type { Directive } from '../../base/text/tree/node';
import type { Scenario } from '../../input/formats/scenario/scenario';
import { isKubectlName } from '../../input/import/kubectl/file-names';
import type { InputFile, ReadFile } from '../files';
import {
  baseInOtherFolder,
  isUnassignedPlacement,
  isWorthReading,
  namesToSearch,
  neighboursOf,
  relatedByContent,
  topologiesOf,
} from '../neighbours';
import { isSameName, nameOf, resolvePath, sameFolder } from '../paths';
import { analyseFile } from '../workspace';

interface Located {
  readonly path: string;
}

/** The parts of a file that name other files. */
export interface References {
  readonly directives: readonly Directive[];
  readonly scenario?: Scenario | undefined;
}

/** What the caller has loaded so far. `F` is its way to address a file, which need not exist. */
export interface FileView<F extends Located> {
  /** Returns the file that `from` calls `name`, or undefined if there can be none. */
  locate(from: F, name: string): F | undefined;
  /** Returns the names in the folder of a file. */
  namesBeside(file: F): readonly string[];
  /** Returns the names in that folder whose texts are at hand, and so are searched however large the folder is. */
  openBeside?(file: F): readonly string[];
  referencesOf(file: F): References | undefined;
  analysed(file: F): ReadFile | undefined;
}

export interface Candidate<F> {
  readonly file: F;
  /** A file is `named` in a text, has a name `implied` by convention, or is only `listed` in the same folder. */
  readonly link: 'named' | 'implied' | 'listed';
  /** True for listed rules or policies if the folder has several clusters. They are read only to be accounted for. */
  readonly isAmbiguous?: true;
}

/** Returns the topologies that a scenario names, or a base in another folder. Their neighbours are needed too. */
export function namedTopologies<F extends Located>(main: F, view: FileView<F>): F[] {
  const { directives = [], scenario } = view.referencesOf(main) ?? {};
  const names = scenario === undefined ? baseInOtherFolder(main.path, directives) : topologiesOf(scenario);
  return names.flatMap((name) => view.locate(main, name) ?? []);
}

/** Returns the files to load for `main`. One file may name the next, so ask again after loading them. */
export function candidatesFor<F extends Located>(main: F, view: FileView<F>): Candidate<F>[] {
  const topologies = namedTopologies(main, view);
  const byPath = new Map<string, Candidate<F>>();
  const add = (file: F | undefined, link: Candidate<F>['link']) => {
    if (file && file.path !== main.path && !byPath.has(file.path)) byPath.set(file.path, { file, link });
  };
  for (const topology of topologies) add(topology, 'named');
  for (const from of [main, ...topologies]) {
    const listing = [...view.namesBeside(from), ...(view.openBeside?.(from) ?? [])];
    for (const { name, named } of neighboursOf(from.path, view.referencesOf(from)?.directives ?? [], listing))
      add(view.locate(from, named ? name : asListed(name, listing)), named ? 'named' : 'implied');
  }
  // The lists of kubectl have no fixed names, so each folder of dumps is searched for more.
  for (const dump of dumpFoldersOf([...byPath.values()].map(({ file }) => file))) {
    for (const name of view.namesBeside(dump).filter(isKubectlName)) add(view.locate(dump, name), 'implied');
  }
  for (const from of [main, ...topologies]) {
    for (const name of [...namesToSearch(view.namesBeside(from)), ...(view.openBeside?.(from) ?? [])])
      add(view.locate(from, name), 'listed');
  }
  return [...byPath.values()];
}

/** Returns one file of each folder of dumps among the candidates. The names beside it are needed too. */
export function dumpFoldersOf<F extends Located>(candidates: readonly F[]): F[] {
  return candidates.filter(({ path }) => /(?:^|\/)state\/store\.json$/.test(path));
}

/** Spells a guessed name as its folder does. On a disk that ignores case, two spellings would read one file twice. */
function asListed(name: string, listing: readonly string[]): string {
  if (name.includes('/') || listing.includes(name)) return name;
  return listing.find((listed) => isSameName(listed, name)) ?? name;
}

/** Returns the candidates that belong to `main`. One that is only listed must concern the same cluster. */
export function neighbourhoodOf<F extends Located>(main: F, view: FileView<F>): Candidate<F>[] {
  const candidates = candidatesFor(main, view);
  const linked = candidates.filter(({ link }) => link !== 'listed');
  if (!candidates.some(({ file, link }) => link === 'listed' && view.analysed(file))) return linked;
  const related = [main, ...namedTopologies(main, view)].flatMap((from) => {
    const anchor = view.analysed(from);
    const siblings = candidates.flatMap(({ file }) =>
      file.path !== from.path && sameFolder(file.path, from.path) ? (view.analysed(file) ?? []) : [],
    );
    return anchor === undefined ? [] : relatedByContent(anchor, siblings).map(({ parsed }) => parsed.path);
  });
  return candidates.flatMap((candidate): Candidate<F>[] => {
    if (candidate.link !== 'listed' || related.includes(candidate.file.path)) return [candidate];
    const file = view.analysed(main)?.read.clusters.length ? view.analysed(candidate.file) : undefined;
    return file && isUnassignedPlacement(file) ? [{ ...candidate, isAmbiguous: true }] : [];
  });
}

/** Returns the references of a file that is parsed already. */
export function referencesIn(file: ReadFile | undefined): References | undefined {
  return file && { directives: file.parsed.directives, scenario: file.read.scenario };
}

/**
 * Returns the file at `path` and the files of the folder that belong to it. The latter get the flag `companion`,
 * which here means that the user did not request them. Returns no files if the folder has no file at `path`.
 */
export function withNeighbours(path: string, folder: readonly InputFile[]): InputFile[] {
  const main = folder.find((file) => file.path === path);
  if (main === undefined) return [];
  const files = folder.filter((file) => file === main || isWorthReading(file.path, file.text));
  const analyses = new Map(files.map((file) => [file, analyseFile(file.path, file.text)]));
  const neighbours = neighbourhoodOf(main, {
    locate: (from, name) => files.find((file) => file.path === resolvePath(from.path, name)),
    namesBeside: (from) =>
      files.flatMap((file) => (sameFolder(file.path, from.path) ? nameOf(file.path) : [])),
    referencesOf: (file) => referencesIn(analyses.get(file)),
    analysed: (file) => analyses.get(file),
  });
  return [
    main,
    ...neighbours.map(({ file, isAmbiguous }) => ({
      ...file,
      companion: true as const,
      ...(isAmbiguous && { isAmbiguous }),
    })),
  ];
}
