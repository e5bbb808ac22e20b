/** Parses and reads the files of a run, and joins them into clusters. */

import { groupBy } from '../base/collections/maps';
import type { Finding } from '../base/findings/finding';
import type { Message } from '../base/messages/message';
import { parseFile } from '../base/text/parse';
import type { ParsedFile, YamlNode } from '../base/text/tree/node';
import type { Day } from '../base/units/day';
import type { Cluster } from '../input/cluster/cluster';
import { withoutForeignLimits } from '../input/formats/operator/detect';
import { withPrometheus } from '../input/formats/operator/monitors';
import { isEmptyList, namesBudget } from '../input/formats/operator/pod/budgets';
import { storageClassesIn, withStorageClasses } from '../input/formats/operator/volume-kind';
import { type Dump, readDump } from '../input/formats/pd/dump';
import { detectRules } from '../input/formats/pd/rules/detect';
import { type ReadRules, readRules } from '../input/formats/pd/rules/read';
import { replacedDumps } from '../input/formats/pd/state';
import { planOn, statedPlanOf } from '../input/formats/plan/period';
import type { Plan } from '../input/formats/plan/plan';
import { type ReadResult, readParsed } from '../input/formats/read';
import { historyPath } from '../input/import/history/history';
import { isKubectlOutput } from '../input/import/kubectl/detect';
import { isBudgetName } from '../input/import/kubectl/file-names';
import type { Governed, InputFile, Pasted, ReadFile } from './files';
import { withSavedGrowth } from './growth/apply';
import { joinClusters } from './join';
import { withKubectlOutput } from './kubectl/apply';
import { withBudgets } from './kubectl/budgets';
import { kubectlFilesOf } from './kubectl/choose';
import { type KubectlOutput, kubectlOutputOf } from './kubectl/output';
import { kubernetesUpdates } from './kubernetes-updates';
import { type Layering, layeringOf } from './kustomize/overlays';
import { type Rendering, renderedTexts, withOverlayFacts } from './kustomize/rendered-files';
import { isEarlierListName, isHistoryName, mayBelong } from './neighbours';
import { folderOf, nameOf, sameFolder } from './paths';
import { applyPlacement } from './placement';
import { applyPlans, planPath } from './plans';
import { withProposals } from './proposal/inherit';
import { withScaleOutsJoined } from './proposal/scale-outs';
import { nearestSetting, type SettingsByPath } from './settings';
import { withShownStates } from './shown-states';
import { applyState } from './state';
import { Stopwatch } from './stopwatch';
import { withSuspectLabels } from './suspect-labels';
import { withTenants } from './tenants';
import { joinScopesOf } from './tree/scopes';

/** A single file with its syntax tree (`parsed`), and with the clusters, plan or rules that were read from it (`read`). */
export interface AnalysedFile extends ReadFile {
  readonly path: string;
  /** True if the user did not request the file, and it is read only because another file needs it. */
  readonly companion: boolean;
  /** The settings files that apply to this file, nearest first. */
  readonly governed: readonly Governed[];
  /** Why the caller could not read the file. Its text is empty then. */
  readonly unreadable?: Message | undefined;
  readonly pasted?: Pasted | undefined;
  /** The parsed dump. Only a file that was passed as a dump has one. */
  readonly dump?: Dump;
  /** The Pods and Nodes, if the file is output of kubectl. */
  readonly kubectl?: KubectlOutput | undefined;
  /**
   * Set for a history of the used space, which only the chart reads. `named` means that `--state` led to it. A `list` is
   * an earlier list of stores, which counts only for the growth.
   */
  readonly history?: 'named' | 'found' | 'list';
  /** Set for a file that an overlay renders. It exists only in memory. */
  readonly rendering?: Rendering | undefined;
}

export interface Workspace {
  readonly files: readonly AnalysedFile[];
  /** The clusters after joining, such as a scale-out file with its base, or TidbClusters that share a PD. */
  readonly clusters: readonly Cluster[];
  /** The plan of each cluster that has one beside it. */
  readonly plans: ReadonlyMap<Cluster, Plan>;
  /** The day to which the plans with `asOf` are aged. Without it, each is judged on the day of its figures. */
  readonly agedTo?: Day | undefined;
  readonly settings: SettingsByPath;
  /** Undefined if the files have no kustomization, and no object of Flux or Argo CD. */
  readonly layering?: Layering | undefined;
  /** The findings on how the files refer to one another. */
  readonly findings: readonly Finding[];
}

/** A cluster's version and name, when they come from outside its files. The two flags override the files. */
export interface VersionOptions {
  /** The value of `--cluster-version`. */
  readonly clusterVersion?: string;
  /** The value of `--cluster-name`. */
  readonly clusterName?: string | undefined;
  /** The version for files that state none. It comes from a settings file. */
  readonly defaultVersion?: string;
}

export interface WorkspaceOptions extends VersionOptions {
  /** Today's date, such as `2027-06-30`. The plans are aged to that day, unless `keepsFigures` is set. */
  readonly today?: string | undefined;
  readonly keepsFigures?: boolean | undefined;
  /** The path of the topology that a scale-out file extends if it finds no other. */
  readonly defaultBase?: string | undefined;
  /** The name or the path of the cluster that the user chose. */
  readonly cluster?: string | undefined;
  /** True to make a cluster of each scale-out file, as its findings need. An answer is for all of them together. */
  readonly keepsScaleOutsApart?: boolean;
  /** True to give each file only the neighbours that it has alone, as its findings need. An answer is for the whole tree. */
  readonly keepsFoldersApart?: boolean;
  /** True to assume that each pool of the listed Kubernetes Nodes gets as many and as large Nodes as its Pods need. */
  readonly growsPools?: boolean;
}

/** Parses and reads one file. Pass the last result for the same path as `previous` to reuse the work on unchanged blocks. */
export function analyseFile(path: string, text: string, previous?: AnalysedFile): AnalysedFile {
  if (previous !== undefined && previous.dump === undefined && previous.parsed.text === text)
    return { ...previous, companion: false, governed: [] };
  if (isKubectlOutput(path, text)) return unparsedFile(path, text);
  const parsed = withoutForeignLimits(parseFile(path, text, previous?.parsed));
  return { path, parsed, read: readParsed(parsed), companion: false, governed: [] };
}

/** Returns a file without a syntax tree, so that no finding can quote it. */
function unparsedFile(path: string, text: string): AnalysedFile {
  const parsed = { path, text, documents: [], problems: [], directives: [] };
  const read: ReadResult = { kind: 'none', clusters: [], findings: [] };
  return { path, parsed, read, companion: false, governed: [] };
}

/** Returns the placement rules of a dump, or undefined if it does not contain rules. */
function readRuleDump(path: string, root: YamlNode): ReadRules | undefined {
  const shape = detectRules(root);
  return shape === undefined ? undefined : readRules(path, root, shape);
}

/**
 * Reads a dump without the YAML parser, because a dump may be gigabytes long. For a long dump, `text` is only the
 * beginning, and `whole` gives the complete text.
 */
function analyseDump({ path, text, whole }: InputFile, previous?: AnalysedFile): AnalysedFile {
  if (previous?.dump !== undefined && previous.parsed.text === text && whole === undefined) return previous;
  const emptySyntax = { documents: [], problems: [], directives: [] };
  const parsed: ParsedFile = { path, text, ...(whole === undefined ? {} : { whole }), ...emptySyntax };
  const dump = readDump(path, text, whole);
  const isRecognised = dump.contents !== undefined || dump.findings.length > 0;
  const { contents } = dump;
  const rules = contents?.kind === 'rules' ? readRuleDump(path, contents.root) : undefined;
  const read: ReadResult = {
    kind: isRecognised ? 'pd-json' : 'none',
    clusters: [],
    findings: [...dump.findings, ...(rules?.findings ?? [])],
    ...(rules === undefined ? {} : { rules: { ...rules.file, isDump: true as const } }),
  };
  return { path, parsed, read, companion: false, governed: [], dump };
}

function readInput(file: InputFile, previous?: AnalysedFile): AnalysedFile {
  const isList = file.isKeptHistory
    ? nameOf(file.path) !== nameOf(historyPath)
    : isEarlierListName(file.path) && !file.state && !file.pasted;
  if (isList || file.isKeptHistory || isHistoryName(file.path)) {
    const unparsed = previous?.parsed.text === file.text ? previous : unparsedFile(file.path, file.text);
    return { ...unparsed, history: isList ? 'list' : file.isKeptHistory ? 'named' : 'found' };
  }
  if (file.foundAs === 'output' || (file.foundAs !== undefined && !mayBelong(file.path)))
    return previous?.parsed.text === file.text ? previous : unparsedFile(file.path, file.text);
  if (previous?.kubectl !== undefined && previous.parsed.text === file.text) return previous;
  // kubectl prints the same empty list for every kind, so only the name shows that it is no list of Pods.
  const isEmptyBudgetList = isBudgetName(nameOf(file.path)) && isEmptyList(file.text);
  const kubectl = isEmptyBudgetList ? undefined : kubectlOutputOf(file);
  if (kubectl?.isMixed) return { ...analyseFile(file.path, file.text, previous), kubectl };
  if (kubectl !== undefined) return { kubectl, ...unparsedFile(file.path, file.text) };
  // `state` is set for a dump.
  const isDump = file.state === true && !isEmptyBudgetList && !namesBudget(file.text);
  return isDump ? analyseDump(file, previous) : analyseFile(file.path, file.text, previous);
}

/**
 * Reads all files and builds their clusters. The order of the files is kept. `previous` is an earlier workspace,
 * whose unchanged files are reused.
 */
export function openWorkspace(
  files: readonly InputFile[],
  options: WorkspaceOptions = {},
  previous?: Pick<Workspace, 'files'>,
  stopwatch = new Stopwatch(),
): Workspace {
  const previousByPath = new Map(previous?.files.map((file) => [file.path, file]));
  const written = files.map((file): AnalysedFile => {
    const read = stopwatch.time(file.path, () => readInput(file, previousByPath.get(file.path)));
    return {
      ...read,
      companion: file.companion === true || read.history !== undefined,
      governed: file.governed ?? [],
      inFolder: file.inFolder,
      inSubfolder: file.inSubfolder,
      state: file.state,
      isAmbiguous: file.isAmbiguous,
      foundAs: file.foundAs,
      reachesTree: file.inFolder === true && !options.keepsFoldersApart,
      pasted: file.pasted,
      triesQps: file.triesQps,
      unreadable: file.unreadable,
    };
  });
  const layering = layeringOf(written);
  const analysed = layering ? [...written, ...renderedFiles(layering, written, previousByPath)] : written;
  const joinScopeOf = joinScopesOf(analysed, layering?.parts);
  const plainlyJoined = joinClusters(analysed, joinScopeOf, options.defaultBase);
  const joined = layering
    ? {
        ...plainlyJoined,
        clusters: plainlyJoined.clusters.map((cluster) => withOverlayFacts(cluster, layering, analysed)),
      }
    : plainlyJoined;
  const planFiles = analysed.flatMap(({ path, read, triesQps }) =>
    read.plan === undefined ? [] : [{ path, plan: triesQps ? { ...read.plan, triesQps } : read.plan }],
  );
  const settings = new Map(
    analysed.flatMap(({ path, read }) =>
      read.settings === undefined ? [] : [[path, read.settings] as const],
    ),
  );
  const parsedFiles = analysed.map(({ parsed }) => parsed);
  const classFiles = parsedFiles.filter((file) => storageClassesIn(file).length > 0);
  const classFilesBeside = (cluster: Cluster) =>
    [cluster.path, ...(cluster.overlay?.bases ?? [])]
      .map((own) => classFiles.filter(({ path }) => sameFolder(path, own) && !layering?.parts.has(path)))
      .find((beside) => beside.length > 0) ?? [];
  const filesByScope = groupBy(parsedFiles, ({ path }) => joinScopeOf(path));
  const described = options.keepsScaleOutsApart
    ? joined.clusters
    : withScaleOutsJoined(joined.clusters, analysed, options.cluster);
  const withMonitoring = described.map((cluster) =>
    withStorageClasses(
      withPrometheus(
        withBudgets(cluster, { files: analysed, clusters: described, layering }),
        filesByScope.get(joinScopeOf(cluster.path)) ?? [],
      ),
      classFilesBeside(cluster),
    ),
  );
  const hasKubectl = analysed.some(({ kubectl }) => kubectl);
  const withVersions = withMonitoring.map((cluster) => {
    const named = options.clusterName === undefined ? cluster : { ...cluster, tiupName: options.clusterName };
    const listed = withKubectlOutput(
      named,
      kubectlFilesOf(named, described, hasKubectl ? analysed : []),
      options.growsPools,
    );
    return versioned(
      withShownStates(listed.cluster, [...files, ...listed.podLists]),
      { files: analysed, settings },
      options,
    );
  });
  const dumps = analysed.flatMap(({ dump }) => (dump === undefined ? [] : [dump]));
  // A folder may have several dumps of the placement rules, of which only the best is used.
  const supersededDumps = new Set(
    [...groupBy(dumps, ({ path }) => folderOf(path)).values()].flatMap(replacedDumps).map(({ dump }) => dump),
  );
  const scenarios = analysed.flatMap(({ read }) => read.scenario ?? []);
  const withPlacement = applyPlacement(
    withVersions,
    analysed.filter(({ dump }) => dump === undefined || !supersededDumps.has(dump)),
  );
  // Apply the plans, then the load of other clusters on the same machines (tenants), and then the dumps.
  const running = applyState(
    withTenants(applyPlans(withPlacement.clusters, planFiles, scenarios)),
    dumps,
    analysed,
  );
  const { clusters, plans, findings } = withSuspectLabels(
    withProposals(withSavedGrowth(running, analysed)),
    analysed,
    settings,
    options.today,
  );
  const workspace = {
    files: analysed,
    clusters,
    plans,
    settings,
    layering,
    findings: [...joined.findings, ...withPlacement.findings, ...kubernetesUpdates(analysed), ...findings],
  };
  return options.keepsFigures ? workspace : agedTo(workspace, options.today);
}

/** Reads what the overlays render. Such a file counts as requested if one of the overlay's own files is, or its plan. */
function renderedFiles(
  layering: Layering,
  written: readonly AnalysedFile[],
  previous: ReadonlyMap<string, AnalysedFile>,
): AnalysedFile[] {
  const byPath = new Map(written.map((file) => [file.path, file]));
  return renderedTexts(layering).map(({ path, text, ...rendering }) => {
    const { ownFiles, manifests } = rendering.overlay;
    // Another manifest of the folder may be another cluster.
    const concerned = ownFiles.filter((one) => !manifests.has(one) || rendering.bases.includes(one));
    const own = [...concerned, planPath(path)].flatMap((one) => byPath.get(one) ?? []);
    const requested = own.find(({ companion }) => !companion);
    const { inFolder, inSubfolder } = requested ?? own[0] ?? {};
    return {
      ...analyseFile(path, text, previous.get(path)),
      companion: requested === undefined,
      governed: own.find(({ governed }) => governed.length > 0)?.governed ?? [],
      inFolder,
      inSubfolder,
      rendering,
    };
  });
}

/** Returns the workspace whose plans are judged on the day `today`, with the amounts that are expected then. */
export function agedTo<Opened extends Workspace>(workspace: Opened, today: Day | undefined): Opened {
  // The day is kept even if no plan has `asOf`, because an edit may add that key.
  if (today === undefined || workspace.agedTo === today) return workspace;
  const plans = new Map([...workspace.plans].map(([cluster, plan]) => [cluster, planOn(plan, today)]));
  return { ...workspace, plans, agedTo: today };
}

/** Undoes `agedTo`. */
export function withStatedFigures<Opened extends Workspace>(workspace: Opened): Opened {
  if (![...workspace.plans.values()].some(({ today }) => today)) return workspace;
  const plans = new Map([...workspace.plans].map(([cluster, plan]) => [cluster, statedPlanOf(plan)]));
  return { ...workspace, plans, agedTo: undefined };
}

/** Returns the cluster with the version that a flag or the nearest settings give it. */
export function versioned(
  cluster: Cluster,
  { files, settings }: Pick<Workspace, 'files' | 'settings'>,
  options: VersionOptions,
): Cluster {
  const { clusterVersion } = options;
  const governing = files.find(({ path }) => path === cluster.path)?.governed ?? [];
  const defaultVersion =
    nearestSetting(governing, settings, (one) => one.clusterVersion) ?? options.defaultVersion;
  if (clusterVersion !== undefined) {
    return { ...cluster, version: { value: clusterVersion, origin: 'setting' } };
  }
  if (defaultVersion !== undefined && cluster.version.origin === 'default') {
    return { ...cluster, version: { value: defaultVersion, origin: 'setting' } };
  }
  return cluster;
}
