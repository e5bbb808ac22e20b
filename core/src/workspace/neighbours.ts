/**
 * Decides which files belong to a given file, by their names or by their content. `neighbourhood.ts` searches by
 * these rules.
 *
 * A file may build on another file, its *base*, as a scale-out file builds on a topology. It can name the base in a
 * *directive*, the comment `# regionwise: base=FILE`.
 */

import { remembered } from '../base/collections/remembered';
import { isToml } from '../base/text/toml/toml-file';
import type { Directive } from '../base/text/tree/node';
import type { Cluster } from '../input/cluster/cluster';
import { deliveriesIn } from '../input/formats/gitops';
import { hasPrometheusOf } from '../input/formats/operator/monitors';
import { budgetFileOf, namesBudget } from '../input/formats/operator/pod/budgets';
import { setsConfiguredBy } from '../input/formats/operator/tidb-cluster';
import { storageClassesIn } from '../input/formats/operator/volume-kind';
import type { Scenario } from '../input/formats/scenario/scenario';
import { isSettings } from '../input/formats/settings/read';
import { hasOurKeys, mayBeOurs, serverOfFile } from '../input/formats/sniff';
import { earlierListsFolder, historyPath } from '../input/import/history/history';
import { isKubectlName, kubectlFileNames } from '../input/import/kubectl/file-names';
import { isFoundList } from '../input/import/kubectl/found';
import type { ReadFile } from './files';
import { baseDirective } from './files';
import { isLayerFile } from './kustomize/patches';
import { folderOf, isInState, nameOf, resolvePath, sameFolder, withSlashes } from './paths';
import { planPath } from './plans';
import { areVersions, isPart } from './proposal/whole-or-part';
import { roleInState } from './tree/saved-state';

/** A file that belongs to another one by its name. */
export interface Neighbour {
  /** The path, relative to the folder of the other file. */
  readonly name: string;
  /** True if the other file names it explicitly, so that its absence is reported. */
  readonly named: boolean;
}

/** The usual names of the dumps. They are tried even if the folder `state` cannot be listed. */
const dumpNames = [
  'store',
  'config',
  'replication',
  'schedule',
  'members',
  'health',
  'rules',
  'region',
  'scheduler-show',
  'paused-schedulers',
  'evict-leader',
  'grant-leader',
  'describe-balance-leader',
  'describe-balance-region',
  'pdb',
]
  .map((name) => `${name}.json`)
  .concat(kubectlFileNames)
  .map((name) => `state/${name}`);

const stateNames = [...dumpNames, historyPath];

/** The most files of a folder that are searched for neighbours by their content. */
export const maxRelatedFiles = 1000;

const planName = /\.plan\.ya?ml$/i;

export function isPlanName(path: string): boolean {
  return planName.test(path);
}

export function isScenarioName(path: string): boolean {
  return /\.scenario\.ya?ml$/i.test(path);
}

/** Returns true if the path is that of saved output of pd-ctl or kubectl in a `state` folder. */
export function isDumpName(path: string): boolean {
  return isInState(path) && roleInState(nameOf(path)) === 'dump';
}

/** Returns true if the path is that of the history which `import` keeps in a `state` folder. */
export function isHistoryName(path: string): boolean {
  return `/${path}`.endsWith(`/${historyPath}`);
}

/** Returns true if the path is that of a file in `state/history`, where the earlier lists of stores are kept. */
export function isEarlierListName(path: string): boolean {
  return nameOf(folderOf(path)) === earlierListsFolder && isInState(folderOf(path));
}

/** Returns the names in such a folder that may be lists. Of too many, the last ones count, because ours end in their day. */
export function earlierListsAmong(listing: readonly string[]): string[] {
  return listing
    .filter((name) => !/^\.|\/$|^readme|\.md$/i.test(name))
    .sort()
    .slice(-maxRelatedFiles);
}

/**
 * Returns the files that belong to a file by name:
 * - to a plan: its topology, and the dumps and the history in the folder `state`;
 * - to a topology: its plan, its scenario, its named base, and that folder beside the base or else beside itself;
 * - to a file of rules or policies: its named base, or else `topology.yaml` and `topology.yml`.
 *
 * A base always comes with its plan. `listing` has the names in the file's folder.
 */
export function neighboursOf(
  path: string,
  directives: readonly Directive[],
  listing: readonly string[] = [],
): readonly Neighbour[] {
  const fileName = nameOf(path);
  const implied = (names: readonly string[]) => names.map((name) => ({ name, named: false }));
  if (isPlanName(fileName))
    return implied([...['.yaml', '.yml'].map((end) => fileName.replace(planName, end)), ...stateNames]);
  // PD's file says which labels a store needs.
  if (isToml(fileName))
    return serverOfFile(fileName) === 'tikv'
      ? implied(['pd.toml', ...listing.filter((name) => serverOfFile(name) === 'pd')])
      : [];
  const baseNames = basesOf(directives);
  const bases = [...baseNames.map((name) => ({ name, named: true })), ...implied(baseNames.map(planPath))];
  const hasBaseDirective = directives.some(({ name }) => name === 'base');
  if (isPlacementName(fileName)) return hasBaseDirective ? bases : implied(['topology.yaml', 'topology.yml']);
  const stem = fileName.replace(/\.ya?ml$/i, '');
  const dumpFolders = hasBaseDirective
    ? baseNames.slice(0, 1).map((name) => name.replace(/[^/]*$/, ''))
    : [''];
  return [
    ...implied([planPath(fileName), `${stem}.scenario.yaml`]),
    ...bases,
    // A common layout of Flux has the manifests in `app`, and their Kustomization beside that folder.
    ...implied(/(?:^|\/)app\/[^/]+$/.test(path) ? ['../ks.yaml'] : []),
    ...implied(dumpFolders.flatMap((folder) => stateNames.map((name) => folder + name))),
  ];
}

/** Returns the topologies named in a scenario, including its `do` events. Their related files belong to it too. */
export function topologiesOf({ topology, events }: Scenario): readonly string[] {
  const named = [topology, ...events.map((event) => (event.kind === 'do' ? event.topology : undefined))];
  return [...new Set(named.flatMap((name) => name?.value ?? []).map(withSlashes))].filter(isLocalYaml);
}

/** Returns the base of a topology if it is in another folder. The rules and policies of that folder are then needed too. */
export function baseInOtherFolder(path: string, directives: readonly Directive[]): readonly string[] {
  return isPlacementName(path)
    ? []
    : basesOf(directives).filter((name) => !sameFolder(resolvePath(path, name), path));
}

function basesOf(directives: readonly Directive[]): string[] {
  return directives
    .flatMap(({ name, value }) => (name === 'base' ? [withSlashes(value)] : []))
    .filter(isLocalYaml);
}

/** Returns true for a YAML path on the same drive. An untrusted file must not make us read other files or remote shares. */
export function isLocalYaml(name: string): boolean {
  return /^(?!\/\/)[^:]+\.ya?ml$/i.test(withSlashes(name));
}

/** Returns true if a file may hold placement rules, which are JSON, or placement policies, which are SQL. */
export function isPlacementName(name: string): boolean {
  return /\.(?:json|sql)$/i.test(name);
}

/** Returns true if a file in the same folder may be related, judging only by its name. */
export function mayBelong(name: string): boolean {
  if (isPlacementName(name)) return true;
  return /\.ya?ml$/i.test(name) && !isScenarioName(name) && !isSettings(name);
}

/** Returns true if a file's text may be a plan, a topology, a scale-out file, a manifest, rules, policies or a list of kubectl. */
export function isWorthReading(name: string, text: string): boolean {
  return mayConcernCluster(name, text) || isFoundList(name, text);
}

/** Returns false for a file that has nothing to do with TiDB, without parsing it. */
export function mayConcernCluster(path: string, text: string): boolean {
  if (namesBudget(text)) return true;
  if (isPlacementName(path)) return mayBeOurs(path, text);
  const mayConfigureServer = text.includes('config-file') && /-(?:pd|tikv|tidb)\b/.test(text);
  return (
    isLayerFile(path, text) ||
    hasOurKeys(path, text) ||
    mayConfigureServer ||
    /\bkind["']?:\s*["']?StorageClass\b/.test(text)
  );
}

/**
 * Returns the other files of the folder that concern the cluster of `mainFile`, judging by their content:
 * - the cluster's other manifests, its TidbMonitor and ConfigMaps, and the base of a scale-out file;
 * - the plans of those files, StorageClasses, PodDisruptionBudgets, and the objects of Flux and Argo CD;
 * - the cluster's rules and policies;
 * - the scale-out files for machines that those plans list, or all of them if `mainFile` has rules or policies.
 */
export function relatedByContent<F extends ReadFile>(mainFile: ReadFile, others: readonly F[]): readonly F[] {
  const siblings = others.filter(({ parsed }) => sameFolder(parsed.path, mainFile.parsed.path));
  const clusterFiles = clusterFilesFor(mainFile, siblings);
  const placementFiles = placementFor(mainFile, siblings, clusterFiles);
  const planPaths = new Set(clusterFiles.map(lowerCasePlanPath));
  const scaleOutFiles = isPlacement(mainFile)
    ? siblings.filter(isScaleOut)
    : scaleOutFilesFor([mainFile, ...clusterFiles], siblings);
  return siblings.filter(
    (file) =>
      [clusterFiles, placementFiles, scaleOutFiles].some((files) => files.includes(file)) ||
      planPaths.has(file.parsed.path.toLowerCase()) ||
      ((deliveriesIn(file.parsed).length > 0 ||
        storageClassesIn(file.parsed).length > 0 ||
        budgetFileOf(file.parsed)) &&
        mainFile.read.clusters.some(({ kubernetes }) => kubernetes)),
  );
}

/** Returns true for rules or policies without a base, which may belong to any cluster of their folder. */
export function isUnassignedPlacement(file: ReadFile): boolean {
  return isPlacement(file) && baseDirective(file.parsed) === undefined;
}

/**
 * Returns the scale-out files that add a planned machine: one that is in the plans of `clusterFiles`, but not yet in
 * their topologies.
 */
function scaleOutFilesFor<F extends ReadFile>(
  clusterFiles: readonly ReadFile[],
  siblings: readonly F[],
): readonly F[] {
  const scaleOutFiles = siblings.filter(isScaleOut);
  if (scaleOutFiles.length === 0) return [];
  const planPaths = new Set(clusterFiles.map(lowerCasePlanPath));
  const presentHosts = new Set(clusterFiles.flatMap(hostsOf));
  const plannedHosts = [...clusterFiles, ...siblings].flatMap(({ parsed, read: { plan } }) =>
    plan !== undefined && planPaths.has(parsed.path.toLowerCase()) ? [...plan.hosts.keys()] : [],
  );
  const hostsToAdd = new Set(plannedHosts.filter((host) => !presentHosts.has(host)));
  return scaleOutFiles.filter((file) => hostsOf(file).some((host) => hostsToAdd.has(host)));
}

function hostsOf({ read }: ReadFile): string[] {
  return read.clusters.flatMap(({ instances }) => instances.flatMap(({ host }) => host?.value ?? []));
}

/**
 * Returns the files that describe the same cluster as `mainFile`. If `mainFile` describes no cluster, returns the
 * files of the cluster that it refers to. If `mainFile` names a base, returns only that.
 */
export function clusterFilesFor<F extends ReadFile>(
  mainFile: ReadFile,
  siblings: readonly F[],
): readonly F[] {
  const { kind, clusters } = mainFile.read;
  const base = baseDirective(mainFile.parsed);
  if (base !== undefined)
    return siblings.filter(({ parsed }) => parsed.path === resolvePath(mainFile.parsed.path, base.value));
  if (isScaleOut(mainFile) || isPlacement(mainFile)) return siblings.filter(describesCluster);
  const topologiesOfPlan =
    kind === 'plan'
      ? siblings.filter((file) => lowerCasePlanPath(file) === mainFile.parsed.path.toLowerCase())
      : [];
  // If the main file has a TidbMonitor, it refers to the clusters that the monitor watches.
  const watched = siblings
    .flatMap(({ read }) => read.clusters)
    .filter((one) => hasPrometheusOf(one, mainFile.parsed));
  const ownClusters = [...clusters, ...watched, ...topologiesOfPlan.flatMap(({ read }) => read.clusters)];
  const names = clusterNames(ownClusters);
  return siblings.filter(
    (file) =>
      topologiesOfPlan.includes(file) ||
      [...clusterNames(file.read.clusters)].some((name) => names.has(name)) ||
      ownClusters.some(
        (cluster) =>
          hasPrometheusOf(cluster, file.parsed) || setsConfiguredBy(cluster, file.parsed).length > 0,
      ),
  );
}

/**
 * Returns the rule and policy files of a cluster. A file with a base must name one of the cluster's files. A file
 * without a base counts if the folder has no other cluster, or if `mainFile` itself has rules or policies.
 */
function placementFor<F extends ReadFile>(
  mainFile: ReadFile,
  siblings: readonly F[],
  clusterFiles: readonly F[],
): readonly F[] {
  const isOnlyCluster = !hasOtherCluster([mainFile, ...clusterFiles], siblings);
  const clusterPaths = new Set([mainFile, ...clusterFiles].map(({ parsed }) => parsed.path));
  return siblings.filter((file) => {
    if (!isPlacement(file)) return false;
    const base = baseDirective(file.parsed);
    return base === undefined
      ? isOnlyCluster || isPlacement(mainFile)
      : clusterPaths.has(resolvePath(file.parsed.path, base.value));
  });
}

/** Returns true if one of `files` describes a cluster that is neither that of `ownFiles` nor another version of it. */
export function hasOtherCluster(ownFiles: readonly ReadFile[], files: readonly ReadFile[]): boolean {
  const ownClusters = ownFiles.flatMap(({ read }) => read.clusters);
  const isVersion = ({ read }: ReadFile) =>
    read.clusters.every((cluster) => ownClusters.some((own) => areVersions(own, cluster)));
  return files.some((file) => !ownFiles.includes(file) && describesCluster(file) && !isVersion(file));
}

/** Returns true if a file describes all or part of a cluster. A scale-out file does not count. */
export function describesCluster(file: ReadFile): boolean {
  return file.read.clusters.length > 0 && !isScaleOut(file);
}

function isScaleOut({ read, parsed }: ReadFile): boolean {
  return read.kind === 'tiup-scale-out' || read.clusters.some((cluster) => isPart(cluster, parsed));
}

export function isPlacement({ read }: ReadFile): boolean {
  return read.rules !== undefined || read.sql !== undefined;
}

function lowerCasePlanPath({ parsed }: ReadFile): string {
  return planPath(parsed.path).toLowerCase();
}

/** Returns the names of a folder whose files are searched by their content. */
export const namesToSearch = remembered((listing: readonly string[]): readonly string[] => [
  ...new Set([
    ...listing.filter(mayBelong).sort().slice(0, maxRelatedFiles),
    ...listing.filter(isKubectlName).sort().slice(0, maxRelatedFiles),
  ]),
]);

/**
 * Returns the names by which Kubernetes clusters are matched across files: each cluster's own name, and the name of
 * the TidbCluster whose PD it joins. Files with no name in common are unrelated.
 */
function clusterNames(clusters: readonly Cluster[]): ReadonlySet<string> {
  return new Set(
    clusters.flatMap(({ kind, name, kubernetes }) => {
      if (kubernetes === undefined) return [];
      const { namespace, joins } = kubernetes;
      const ownName = `${kind} ${namespace}/${name}`;
      return joins === undefined ? [ownName] : [ownName, `${kind} ${joins.namespace}/${joins.name.value}`];
    }),
  );
}
