/** Parses and reads the files of a run, and joins them into clusters. */

import { groupBy } from '../base/collections/maps';
import type { Finding } from '../base/findings/finding';
import type { Message } from '../base/messages/message';
import { parseFile } from '../base/text/parse';
import type { ParsedFile, YamlNode } from '../base/text/tree/node';
import type { Cluster } from '../input/cluster/cluster';
import { isWorse, stateOfWord } from '../input/cluster/shown';
import { withPrometheus } from '../input/formats/operator/monitors';
import { type Dump, readDump } from '../input/formats/pd/dump';
import { instanceFinder } from '../input/formats/pd/match';
import { detectRules } from '../input/formats/pd/rules/detect';
import { type ReadRules, readRules } from '../input/formats/pd/rules/read';
import { replacedRuleDumps } from '../input/formats/pd/state';
import type { Plan } from '../input/formats/plan/plan';
import { type ReadResult, readParsed } from '../input/formats/read';
import type { Governed, InputFile } from './files';
import { joinClusters } from './join';
import { kubernetesUpdates } from './kubernetes-updates';
import { folderOf } from './paths';
import { applyPlacement } from './placement';
import { applyPlans } from './plans';
import { type SettingsByPath, settled } from './settings';
import { applyState } from './state';
import { Stopwatch } from './stopwatch';
import { withTenants } from './tenants';

/** The analysis of a single file: its contents, and the errors in its syntax and structure. */
export interface AnalysedFile {
  readonly path: string;
  readonly parsed: ParsedFile;
  readonly read: ReadResult;
  readonly companion: boolean;
  readonly governed: readonly Governed[];
  /** The encoding of the file, if it is not UTF-8. */
  readonly encoding: string | undefined;
  /** Why the caller could not read the file. Its text is empty then. */
  readonly unreadable?: Message | undefined;
  /** The dump. Only files of `--state` have one. */
  readonly dump?: Dump;
}

export interface Workspace {
  readonly files: readonly AnalysedFile[];
  /** The clusters after joining, such as a scale-out file with its base, or TidbClusters that share a PD. */
  readonly clusters: readonly Cluster[];
  /** The plan of each cluster that has one beside it. */
  readonly plans: ReadonlyMap<Cluster, Plan>;
  readonly settings: SettingsByPath;
  /** The findings on how the files refer to one another. */
  readonly findings: readonly Finding[];
}

/** A version and a name that override the files, and a fallback version for files that state none. */
export interface VersionOptions {
  /** `--cluster-version`. */
  readonly clusterVersion?: string;
  /** `--cluster-name`. */
  readonly clusterName?: string | undefined;
  /** The fallback version, from the workspace's settings. */
  readonly defaultVersion?: string;
}

/**
 * Parses and reads one file. Pass the last result for the same path as `previous` to reuse the nodes and the readings
 * of unchanged blocks.
 */
export function analyseFile(path: string, text: string, previous?: AnalysedFile): AnalysedFile {
  if (previous !== undefined && previous.dump === undefined && previous.parsed.text === text)
    return { ...previous, companion: false, governed: [], encoding: undefined };
  const parsed = parseFile(path, text, previous?.parsed);
  return { path, parsed, read: readParsed(parsed), companion: false, governed: [], encoding: undefined };
}

/** Returns the placement rules of a dump, or undefined if it does not contain rules. */
function readRuleDump(path: string, root: YamlNode): ReadRules | undefined {
  const shape = detectRules(root);
  return shape === undefined ? undefined : readRules(path, root, shape);
}

/** Reads a file of `--state`. It bypasses the readers of topologies, because it may have gigabytes. */
function analyseDump({ path, text, whole }: InputFile, previous?: AnalysedFile): AnalysedFile {
  if (previous?.dump !== undefined && previous.parsed.text === text && whole === undefined) return previous;
  const parts = { documents: [], problems: [], directives: [] };
  const parsed: ParsedFile = { path, text, ...(whole === undefined ? {} : { whole }), ...parts };
  const dump = readDump(path, text, whole);
  const isOurs = dump.contents !== undefined || dump.findings.length > 0;
  const { contents } = dump;
  const rules = contents?.kind === 'rules' ? readRuleDump(path, contents.root) : undefined;
  const read: ReadResult = {
    kind: isOurs ? 'pd-json' : 'none',
    clusters: [],
    findings: [...dump.findings, ...(rules?.findings ?? [])],
    ...(rules === undefined ? {} : { rules: { ...rules.file, isDump: true as const } }),
  };
  return { path, parsed, read, companion: false, governed: [], encoding: undefined, dump };
}

function readInput(file: InputFile, previous?: AnalysedFile): AnalysedFile {
  return file.state === true ? analyseDump(file, previous) : analyseFile(file.path, file.text, previous);
}

/** Reads all files and groups their clusters. The order of the files is kept. */
export function openWorkspace(
  files: readonly InputFile[],
  options: VersionOptions = {},
  previous?: Workspace,
  watch = new Stopwatch(),
): Workspace {
  const before = new Map(previous?.files.map((file) => [file.path, file]));
  const analysed = files.map((file) => {
    const read = watch.time(file.path, () => readInput(file, before.get(file.path)));
    return {
      ...read,
      companion: file.companion === true,
      governed: file.governed ?? [],
      encoding: file.encoding,
      unreadable: file.unreadable,
    };
  });
  const joined = joinClusters(analysed);
  const atHand = analysed.flatMap(({ path, read }) =>
    read.plan === undefined ? [] : [{ path, plan: read.plan }],
  );
  const settings = new Map(
    analysed.flatMap(({ path, read }) =>
      read.settings === undefined ? [] : [[path, read.settings] as const],
    ),
  );
  const governed = new Map(analysed.map((file) => [file.path, file.governed]));
  const texts = analysed.map(({ parsed }) => parsed);
  const watched = joined.clusters.map((cluster) => withPrometheus(cluster, texts));
  const versioned = watched.map((cluster) => {
    const own = settled(governed.get(cluster.path) ?? [], settings, (set) => set.clusterVersion);
    return withVersion(
      withShownStates(
        options.clusterName === undefined ? cluster : { ...cluster, tiupName: options.clusterName },
        files,
      ),
      own === undefined ? options : { ...options, defaultVersion: own },
    );
  });
  const dumps = analysed.flatMap(({ dump }) => (dump === undefined ? [] : [dump]));
  const replaced = new Set(
    [...groupBy(dumps, ({ path }) => folderOf(path)).values()].flatMap(replacedRuleDumps),
  );
  const scenarios = analysed.flatMap(({ read }) => read.scenario ?? []);
  const placed = applyPlacement(
    versioned,
    analysed.filter(({ dump }) => dump === undefined || !replaced.has(dump)),
  );
  const { clusters, plans, findings } = applyState(
    withTenants(applyPlans(placed.clusters, atHand, scenarios)),
    dumps,
  );
  return {
    files: analysed,
    clusters,
    plans,
    settings,
    findings: [...joined.findings, ...placed.findings, ...kubernetesUpdates(analysed), ...findings],
  };
}

function withVersion(cluster: Cluster, options: VersionOptions): Cluster {
  const { clusterVersion, defaultVersion } = options;
  if (clusterVersion !== undefined) {
    return { ...cluster, version: { value: clusterVersion, origin: 'setting' } };
  }
  if (defaultVersion !== undefined && cluster.version.origin === 'default') {
    return { ...cluster, version: { value: defaultVersion, origin: 'setting' } };
  }
  return cluster;
}

/** Returns the cluster with the worst state that any file reports for each of its nodes. Ignores unknown nodes. */
function withShownStates(cluster: Cluster, files: readonly InputFile[]): Cluster {
  const outputs = files.filter(({ nodes }) => nodes !== undefined);
  if (outputs.length === 0) return cluster;
  const states = new Map(cluster.shown?.states);
  const seen = new Set<string>();
  let pdLeader = cluster.shown?.pdLeader;
  for (const { path, text, nodes = [] } of outputs) {
    const find = instanceFinder(
      cluster,
      nodes.filter(({ state }) => state !== undefined),
    );
    for (const node of nodes) {
      const { address, state: word = '' } = node;
      const [id, state] = [find(node)?.id, stateOfWord(word)];
      if (id === undefined || state === undefined || state === 'Tombstone') continue;
      seen.add(id);
      if (node.isLeader) pdLeader = id;
      if (!isWorse(state, states.get(id)?.state ?? 'Up')) continue;
      const from = text.indexOf(address);
      const at = {
        block: { path, text, start: 0 },
        from: Math.max(0, from),
        to: from < 0 ? 0 : from + address.length,
      };
      states.set(id, { state, word, at });
    }
  }
  if (seen.size === 0) return cluster;
  const roles = [...groupBy(cluster.instances, ({ role }) => role)].flatMap(([role, own]) =>
    own.every(({ id }) => seen.has(id)) ? role : [],
  );
  const { unseen = new Set([]), seenRoles = [] } = cluster.shown ?? {};
  return { ...cluster, shown: { unseen, seenRoles: new Set([...seenRoles, ...roles]), states, pdLeader } };
}
