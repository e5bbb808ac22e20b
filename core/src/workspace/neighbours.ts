/** Decides which files belong to a given file. The command line and the editor share it, and so read the same cluster. */

import type { Directive } from '../base/text/tree/node';
import type { Cluster } from '../input/cluster/cluster';
import { hasPrometheusOf } from '../input/formats/operator/monitors';
import type { Scenario } from '../input/formats/scenario/scenario';
import { isSettings } from '../input/formats/settings/read';
import { mayBeManifest, mayBeOurs } from '../input/formats/sniff';
import { baseDirective, type InputFile } from './files';
import type { ReadFile } from './join';
import { resolvePath, sameFolder, withSlashes } from './paths';
import { planPath } from './plans';
import { analyseFile } from './workspace';

/** A file that belongs to another one by its name. */
export interface Neighbour {
  /** The path, relative to the folder of the other file. */
  readonly name: string;
  /** True if the other file names it explicitly, so that its absence is reported. */
  readonly named: boolean;
}

/** The dumps that are read beside a topology. The dump of Regions is large, and is read only with `--state`. */
const dumps = [
  'store',
  'config',
  'replication',
  'schedule',
  'members',
  'health',
  'rules',
  'paused-schedulers',
  'evict-leader',
  'grant-leader',
].map((name) => `state/${name}.json`);

/** The most files in a folder that are searched for related files. A larger folder is read only if it is named itself. */
export const neighboursMost = 100;

/** A longer file is assumed to be generated, and is not read as a related file. */
const charactersMost = 1024 * 1024;

const planName = /\.plan\.ya?ml$/i;

export function isPlanName(path: string): boolean {
  return planName.test(path);
}

export function isScenarioName(path: string): boolean {
  return /\.scenario\.ya?ml$/i.test(path);
}

/** Returns true if the path is that of a pd-ctl dump in a `state` folder. */
export function isDumpName(path: string): boolean {
  return dumps.some((name) => path === name || path.endsWith(`/${name}`));
}

/**
 * Returns the files that belong to a file by name:
 * - for a topology: its plan, its scenario, and the dumps in the folder `state` beside it;
 * - for a file with `# regionwise: base=FILE`: that base and its plan;
 * - for a plan: its topology and those dumps;
 * - for rules and policies: their topology.
 */
export function neighboursOf(path: string, directives: readonly Directive[]): readonly Neighbour[] {
  const own = path.slice(path.lastIndexOf('/') + 1);
  const unnamed = (names: readonly string[]) => names.map((name) => ({ name, named: false }));
  if (isPlanName(own))
    return unnamed([...['.yaml', '.yml'].map((end) => own.replace(planName, end)), ...dumps]);
  const named = basesOf(directives);
  const bases = [...named.map((name) => ({ name, named: true })), ...unnamed(named.map(planPath))];
  const namesBase = directives.some(({ name }) => name === 'base');
  if (isPlacementName(own)) return namesBase ? bases : unnamed(['topology.yaml', 'topology.yml']);
  const stem = own.replace(/\.ya?ml$/i, '');
  return [...unnamed([planPath(own), `${stem}.scenario.yaml`]), ...(namesBase ? bases : unnamed(dumps))];
}

/** Returns the topologies that a scenario names. Their related files belong to the scenario too. */
export function topologiesOf({ topology, events }: Scenario): readonly string[] {
  const named = [topology, ...events.map((event) => (event.kind === 'do' ? event.topology : undefined))];
  return [...new Set(named.flatMap((name) => name?.value ?? []).map(withSlashes))].filter(isLocalYaml);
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

function isPlacementName(name: string): boolean {
  return /\.(?:json|sql)$/i.test(name);
}

/** Returns true if a file in the same folder may be related, judging only by its name. */
export function mayBelong(name: string): boolean {
  if (isPlacementName(name)) return true;
  return /\.ya?ml$/i.test(name) && !isScenarioName(name) && !isSettings(name);
}

/** Returns true if a file's text may be a plan, a topology, a scale-out file, a manifest, rules or policies. */
export function isWorthReading(name: string, text: string): boolean {
  if (text.length > charactersMost) return false;
  if (isPlacementName(name)) return mayBeOurs(name, text);
  return isPlanName(name) || mayBeManifest(text) || /\b[a-z]+_servers["']?[ \t]*:/.test(text);
}

/**
 * Returns the other files of the folder that concern the cluster of `own`: its other manifests, its TidbMonitor, the
 * base of a scale-out file, rules and policies, their plans, and the scale-out files that add machines from those
 * plans.
 */
export function belonging<F extends ReadFile>(own: ReadFile, others: readonly F[]): readonly F[] {
  const beside = others.filter(({ parsed }) => sameFolder(parsed.path, own.parsed.path));
  const clusters = clustersFor(own, beside);
  const placement = placementFor(own, beside, clusters);
  const plans = new Set(clusters.map(planOf));
  const additions = additionsFor([own, ...clusters], beside);
  return beside.filter(
    (file) =>
      [clusters, placement, additions].some((files) => files.includes(file)) ||
      plans.has(file.parsed.path.toLowerCase()),
  );
}

/** Returns the scale-out files that add a machine that is in the plans of `joined`, but not in their topologies. */
function additionsFor<F extends ReadFile>(joined: readonly ReadFile[], beside: readonly F[]): readonly F[] {
  const additions = beside.filter(({ read }) => read.kind === 'tiup-scale-out');
  if (additions.length === 0) return [];
  const plans = new Set(joined.map(planOf));
  const present = new Set(joined.flatMap(hostsOf));
  const planned = [...joined, ...beside].flatMap(({ parsed, read: { plan } }) =>
    plan !== undefined && plans.has(parsed.path.toLowerCase()) ? [...plan.hosts.keys()] : [],
  );
  const awaited = new Set(planned.filter((host) => !present.has(host)));
  return additions.filter((file) => hostsOf(file).some((host) => awaited.has(host)));
}

function hostsOf({ read }: ReadFile): string[] {
  return read.clusters.flatMap(({ instances }) => instances.flatMap(({ host }) => host?.value ?? []));
}

/** Returns the files that describe the same cluster as `own` or, if it has none, the cluster that it refers to. */
function clustersFor<F extends ReadFile>(own: ReadFile, beside: readonly F[]): readonly F[] {
  const { kind, clusters } = own.read;
  if (baseDirective(own.parsed) !== undefined) return [];
  if (kind === 'tiup-scale-out' || isPlacement(own)) return beside.filter(describesCluster);
  const seeds =
    kind === 'plan' ? beside.filter((file) => planOf(file) === own.parsed.path.toLowerCase()) : [];
  const watched = beside
    .flatMap(({ read }) => read.clusters)
    .filter((one) => hasPrometheusOf(one, own.parsed));
  const about = [...clusters, ...watched, ...seeds.flatMap(({ read }) => read.clusters)];
  const names = clusterNames(about);
  return beside.filter(
    (file) =>
      seeds.includes(file) ||
      [...clusterNames(file.read.clusters)].some((name) => names.has(name)) ||
      about.some((cluster) => hasPrometheusOf(cluster, file.parsed)),
  );
}

/** Returns the rule and policy files of a cluster: those that name it as their base, or have no base if it is alone. */
function placementFor<F extends ReadFile>(
  own: ReadFile,
  beside: readonly F[],
  joined: readonly F[],
): readonly F[] {
  const isAlone = beside.every((file) => joined.includes(file) || !describesCluster(file));
  const about = new Set([own, ...joined].map(({ parsed }) => parsed.path));
  return beside.filter((file) => {
    if (!isPlacement(file)) return false;
    const base = baseDirective(file.parsed);
    return base === undefined
      ? isAlone || isPlacement(own)
      : about.has(resolvePath(file.parsed.path, base.value));
  });
}

/** Returns true if a file describes all or part of a cluster. A scale-out file does not count. */
function describesCluster({ read }: ReadFile): boolean {
  return read.clusters.length > 0 && read.kind !== 'tiup-scale-out';
}

function isPlacement({ read }: ReadFile): boolean {
  return read.rules !== undefined || read.sql !== undefined;
}

function planOf({ parsed }: ReadFile): string {
  return planPath(parsed.path).toLowerCase();
}

/** Returns the files of a folder to read with `path`. In a large folder, those are only the file itself and its plan. */
export function toReadWith<F extends { readonly path: string }>(path: string, folder: readonly F[]): F[] {
  const fitting = folder.filter((file) => file.path === path || mayBelong(file.path));
  return fitting.filter(
    (file) => fitting.length <= neighboursMost || [path, planPath(path)].includes(file.path),
  );
}

/**
 * Returns the names that join a file's Kubernetes clusters with those of other files: their own, and that of a
 * TidbCluster whose PD they share. Files with no name in common are unrelated.
 */
function clusterNames(clusters: readonly Cluster[]): ReadonlySet<string> {
  return new Set(
    clusters.flatMap(({ kind, name, kubernetes }) => {
      if (kubernetes === undefined) return [];
      const { namespace, joins } = kubernetes;
      const own = `${kind} ${namespace}/${name}`;
      return joins === undefined ? [own] : [own, `${kind} ${joins.namespace}/${joins.name.value}`];
    }),
  );
}

/** Returns the file at `path` and the files of the folder that belong to it. Empty if the folder lacks that file. */
export function withNeighbours(path: string, folder: readonly InputFile[]): InputFile[] {
  const file = folder.find((one) => one.path === path);
  if (file === undefined) return [];
  const own = analyseFile(path, file.text);
  const others = folder.filter((one) => one !== file && isWorthReading(one.path, one.text));
  const paths = new Set([
    ...neighboursOf(path, own.parsed.directives).map(({ name }) => resolvePath(path, name)),
    ...belonging(
      own,
      others.map((one) => analyseFile(one.path, one.text)),
    ).map((one) => one.path),
  ]);
  return [
    file,
    ...others.flatMap((one) => (paths.has(one.path) ? [{ ...one, companion: true as const }] : [])),
  ];
}
