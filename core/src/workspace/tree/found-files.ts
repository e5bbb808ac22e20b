/** Picks the files of a cluster's folder that no reader takes, but that show its state or may be its own. */

import { remembered } from '../../base/collections/remembered';
import { kindByName } from '../../input/formats/pd/kind';
import { isKubectlName } from '../../input/import/kubectl/file-names';
import type { InputFile } from '../files';
import { isPlanName, isWorthReading, mayBelong } from '../neighbours';
import { folderOf, isInState, isSameName, nameOf } from '../paths';
import { planPath } from '../plans';
import type { CandidateFile, FileView, LoadedFile, Located, NeighbourFile } from './file-view';
import { isOutput, listsStoresOf } from './saved-state';
import { strayKindOf } from './stray-kinds';

/** Returns false if the text of a candidate that is `listed` or `other` shows that it cannot matter. */
export function mayBeNeighbour(file: LoadedFile): boolean {
  const { isRead, isStray, isOutput } = glanceAt(file);
  return isRead || isStray || isOutput;
}

/** An editor searches at every keystroke, so each text is looked into only once. */
const glanceAt = remembered((file: LoadedFile) => ({
  isRead: mayBeRead(file.path) && isWorthReading(file.path, file.text),
  isStray: strayKindOf(file) !== undefined,
  isOutput: isOutput(file.path, file.text),
}));

/** Returns true if a reader takes a file of this name. */
export function mayBeRead(path: string): boolean {
  return mayBelong(nameOf(path)) || isKubectlName(nameOf(path));
}

/** Returns those of the `others` that show the state of the cluster, or that the record must account for. */
export function foundFiles<F extends Located>(
  main: F,
  own: readonly CandidateFile<F>[],
  others: readonly CandidateFile<F>[],
  view: FileView<F>,
): NeighbourFile<F>[] {
  const suspects = others.flatMap((candidate) => {
    const loaded = candidate.link === 'unsearched' ? undefined : view.loaded(candidate.file);
    return candidate.link === 'unsearched' || (loaded && mayBeNeighbour(loaded))
      ? { ...candidate, loaded }
      : [];
  });
  if (suspects.length === 0) return [];
  const clusters = [
    main,
    ...own.map(({ file }) => file).filter(({ path }) => /\.ya?ml$/i.test(path)),
  ].flatMap((file) => view.analysed(file)?.read.clusters ?? []);
  const folders = new Set([main, ...clusters].map(({ path }) => folderOf(path)));
  const outputs = suspects.flatMap(({ loaded }) => (loaded && glanceAt(loaded).isOutput ? loaded : []));
  const lists = outputs.filter(({ text }) => clusters.some((cluster) => listsStoresOf(cluster, text)));
  // Other output of pd-ctl has no addresses, so it counts beside a list that has the cluster's.
  const isOwnOutput = (output: (typeof outputs)[number]) =>
    isInState(output.path) ||
    lists.includes(output) ||
    (lists.length > 0 && !['stores', undefined].includes(kindByName(output.path)));
  return suspects.flatMap(({ file, link, loaded }): NeighbourFile<F>[] => {
    const foundAs = (as: NonNullable<InputFile['foundAs']>) => [{ file, link, flags: { foundAs: as } }];
    if (loaded === undefined) return clusters.length > 0 ? foundAs('unsearched') : [];
    if (!folders.has(folderOf(isInState(file.path) ? folderOf(file.path) : file.path))) return [];
    if (outputs.includes(loaded) && clusters.length > 0 && isOwnOutput(loaded)) return foundAs('output');
    const listing = view.namesBeside(file);
    // A plan file and the topology that it is named after are another cluster.
    const name = nameOf(file.path);
    const isPaired = listing.some(
      (other) =>
        other !== name && (planPath(name) === other || (isPlanName(name) && isNamedAfter(name, other))),
    );
    const analysed = glanceAt(loaded).isRead ? view.analysed(file) : undefined;
    const mayBeManifest = ['none', 'tidbcluster', 'operator-v2'].includes(analysed?.read.kind ?? '');
    const isBroken =
      mayBeManifest && analysed?.read.clusters.length === 0 && analysed.parsed.problems.length > 0;
    const isStray =
      isBroken || (glanceAt(loaded).isStray && ['none', 'plan'].includes(analysed?.read.kind ?? 'none'));
    const isOwnPlan = clusters.some(({ path }) => isNamedAfter(name, nameOf(path)));
    // Without a cluster, only a topology under a wrong name is worth knowing of.
    if (clusters.length === 0) return strayKindOf(loaded) === '.yaml' ? foundAs('stray') : [];
    return isStray && (!isPaired || isOwnPlan) ? foundAs('stray') : [];
  });
}

function isNamedAfter(plan: string, topology: string): boolean {
  return /\.ya?ml$/i.test(topology) && isSameName(planPath(topology), plan.replace(/yml$/i, 'yaml'));
}
