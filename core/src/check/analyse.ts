import { groupBy } from '../base/collections/maps';
import { remembered, rememberedPair } from '../base/collections/remembered';
import type { Finding, Severity } from '../base/findings/finding';
import { encodingFinding, syntaxFindings } from '../base/findings/syntax';
import { withoutSecrets } from '../base/findings/without-secrets';
import type { Language } from '../base/messages/message';
import { LineIndex } from '../base/text/tree/lines';
import { absolute } from '../base/text/tree/place';
import type { Cluster } from '../input/cluster/cluster';
import { filesOf, holdsClusters } from '../input/cluster/described-in';
import { isLeftOut } from '../input/formats/operator/judge';
import { catalogue } from '../rules/catalogue';
import type { Trial } from '../rules/context';
import type { Rule } from '../rules/rule';
import { runRulesOn } from '../rules/run';
import { offlineNow } from '../rules/state/offline-now';
import type { InputFile } from '../workspace/files';
import { isSameObject } from '../workspace/overlays';
import { silencedBySettings } from '../workspace/settings';
import { type Clock, Stopwatch } from '../workspace/stopwatch';
import { readSuppressions } from '../workspace/suppress';
import { unreadFindings } from '../workspace/unread-files';
import {
  type AnalysedFile,
  openWorkspace,
  type VersionOptions,
  type Workspace,
} from '../workspace/workspace';
import { crossClusterFindings } from './cross-cluster';
import { withHabitsJoined } from './habits';
import { scenarioFindings } from './scenarios';
import { settingsFindings } from './settings-findings';
import { dependsOnTemplate } from './templates';
import { trialOf } from './trial';

export interface AnalysisOptions extends VersionOptions {
  readonly language: Language;
  /** The previous analysis. Files whose text has not changed are not parsed again. */
  readonly previous?: Analysis;
  /** Today's date, such as `2027-06-30`. Without it, no `ignore` entry of the settings expires. */
  readonly today?: string;
  /** Skips the rules, so that only the findings of the parser and the readers are reported. */
  readonly withoutRules?: true;
  /** A clock in milliseconds, to measure the time spent on each file. */
  readonly nowMs?: Clock;
}

/** The workspace of a set of files with its findings. Places and messages are not yet converted for output. */
export interface Analysis extends Workspace {
  readonly language: Language;
  readonly today: string | undefined;
  /** The reported findings by path, sorted by position and then by code. Companion files have no entry. */
  readonly byFile: ReadonlyMap<string, readonly Finding[]>;
  /** All findings in the order of discovery, including silenced ones and those of companion files. */
  readonly unsorted: readonly Finding[];
  /** The number of findings that comments and settings silence. */
  readonly silenced: number;
  /** The line index of each file by path, including companion files. */
  readonly lines: ReadonlyMap<string, LineIndex>;
  /** The milliseconds spent on reading each file and checking its clusters, by path. Zero without a clock. */
  readonly ms: ReadonlyMap<string, number>;
}

/** Parses, reads, groups and checks a set of files. Never throws: faults in the files become findings. */
export function analyse(files: readonly InputFile[], options: AnalysisOptions): Analysis {
  const watch = new Stopwatch(options.nowMs);
  const workspace = openWorkspace(files, options, options.previous, watch);
  const all: Finding[] = [...workspace.findings, ...settingsFindings(workspace.settings, options.today)];
  for (const file of workspace.files) {
    const { kind, findings } = file.read;
    if (kind === 'none' || file.unreadable !== undefined) continue;
    all.push(...syntaxFindings(file.parsed, holdsClusters(kind)), ...findings);
    if (!options.withoutRules && !file.companion) all.push(...scenarioFindings(file, workspace));
    if (file.encoding !== undefined) all.push(encodingFinding(file.parsed, file.encoding));
  }
  // Drop `previous`: a fix that referenced it would keep all earlier analyses in memory.
  const { previous: _, ...versions } = options;
  for (const cluster of options.withoutRules ? [] : workspace.clusters) {
    const tryEdits = trialOf(cluster, workspace, files, versions);
    all.push(...watch.time(cluster.path, () => clusterFindings(cluster, workspace, tryEdits)));
  }
  all.push(...crossClusterFindings(workspace.clusters));
  const lines = new Map(workspace.files.map((file) => [file.path, linesOf(file, options.previous)]));
  const sorted = reportedByFile(workspace, [...all, ...unreadFindings(workspace)], lines, options.today);
  return {
    ...workspace,
    language: options.language,
    today: options.today,
    ...sorted,
    unsorted: all,
    lines,
    ms: watch.spent,
  };
}

/** Returns the analysis with the companion files at `paths` treated as requested, so `byFile` has their findings. */
export function withFindingsOf(paths: ReadonlySet<string>, analysis: Analysis): Analysis {
  const { unsorted, lines, today } = analysis;
  const files = analysis.files.map((file) => (paths.has(file.path) ? { ...file, companion: false } : file));
  const asked = { ...analysis, files };
  return { ...asked, ...reportedByFile(asked, [...unsorted, ...unreadFindings(asked)], lines, today) };
}

/** Runs the rules on a cluster. For a scale-out file, findings in its base are dropped: the base reports them. */
function clusterFindings(cluster: Cluster, { clusters, plans }: Workspace, tryEdits: Trial): Finding[] {
  const found = runRulesOn(cluster, { clusters, plan: plans.get(cluster), tryEdits });
  const findings =
    cluster.running === undefined ? found : found.map((finding) => withFixesOf(finding, cluster));
  if (cluster.kind !== 'tiup-scale-out') return findings;
  return findings.filter((finding) => finding.at.block.path === cluster.path);
}

/**
 * Returns the finding without the fixes that do not suit a cluster with dumps. Dumps are never edited. If a dump
 * overrides the file's replication settings, fixes computed from them would be wrong, so only `state/` fixes stay.
 */
function withFixesOf(finding: Finding, { path, replication, running }: Cluster): Finding {
  const isOverruled = Object.values(replication).some(
    (setting) => 'origin' in setting && setting.origin === 'state',
  );
  const dumps = running?.state.place.block.path.replace(/[^/]*$/, '') ?? path;
  const fixes = finding.fixes.filter(
    (fix) =>
      (!isOverruled || finding.code.startsWith('state/')) &&
      (fix.isDeferred || fix.edits.every(({ at }) => !at.block.path.startsWith(dumps))),
  );
  return fixes.length === finding.fixes.length ? finding : { ...finding, fixes };
}

/** Returns a test for findings that only report a missing field in a patch whose whole manifest is also given. */
function leftToBase({ path }: AnalysedFile, { clusters }: Workspace): (finding: Finding) => boolean {
  const parts = clusters.filter((cluster) => cluster.path === path && cluster.kind === 'tidbcluster');
  const isPatch =
    parts.length > 0 &&
    parts.every(
      (part) => part.fragment && clusters.some((other) => !other.fragment && isSameObject(part, other)),
    );
  return isPatch ? isLeftOut : () => false;
}

function linesOf(file: AnalysedFile, previous: Analysis | undefined): LineIndex {
  const before = previous?.files.find(({ path }) => path === file.path);
  const kept = before?.parsed.text === file.parsed.text ? previous?.lines.get(file.path) : undefined;
  return kept ?? new LineIndex(file.parsed.text, file.parsed.whole);
}

/** Groups the findings by file, drops duplicates and silenced ones, joins repeated ones and masks secrets. */
function reportedByFile(
  workspace: Workspace,
  all: readonly Finding[],
  lines: ReadonlyMap<string, LineIndex>,
  today: string | undefined,
): Pick<Analysis, 'byFile' | 'silenced'> {
  const byPath = groupBy(all, (finding) => finding.at.block.path);
  const byFile = new Map<string, readonly Finding[]>();
  let silenced = 0;
  for (const file of workspace.files) {
    if (file.companion) continue;
    const index = lines.get(file.path);
    const unknown = dependsOnTemplate(file);
    const isElsewhere = leftToBase(file, workspace);
    const found = distinct(byPath.get(file.path) ?? []).filter(
      (finding) => !unknown(finding) && !isElsewhere(finding),
    );
    const byComment = index === undefined ? () => false : readSuppressions(file.parsed, index);
    const bySettings = silencedBySettings(file.governed, workspace.settings, today);
    const findings = found.filter((finding) => !byComment(finding) && !bySettings(finding));
    silenced += found.length - findings.length;
    byFile.set(file.path, withHabitsJoined(findings.map((finding) => withoutSecrets(finding, file.parsed))));
  }
  return { byFile, silenced };
}

const wordingOf = remembered(({ code, message }: Finding) => `${code} ${JSON.stringify(message.args)}`);

function distinct(findings: readonly Finding[]): Finding[] {
  const seen = new Set<string>();
  const kept: { readonly finding: Finding; readonly from: number; readonly to: number }[] = [];
  for (const finding of findings) {
    const { from, to } = absolute(finding.at);
    const identity = `${from} ${to} ${wordingOf(finding)}`;
    if (seen.has(identity)) continue;
    seen.add(identity);
    kept.push({ finding, from, to });
  }
  kept.sort((a, b) => a.from - b.from || a.to - b.to || compareText(a.finding.code, b.finding.code));
  return kept.map(({ finding }) => finding);
}

/** Compares by UTF-16 code units, because a locale's order differs between machines. */
function compareText(a: string, b: string): number {
  if (a === b) return 0;
  return a < b ? -1 : 1;
}

/** Returns true for the rules that report errors in the files. A current outage is not such an error. */
const isErrorRule = (rule: Rule) => rule.severity === 'error' && rule !== offlineNow;

/** Returns the findings of the error rules, cached for `clusterErrors` and `clusterErrorsAndWarnings`. */
const ofErrorRules = rememberedPair((cluster: Cluster, workspace: Workspace) =>
  ofRules(cluster, workspace, catalogue.filter(isErrorRule)),
);

/** Returns the errors that `check` reports in the files of one cluster and in its plan. */
export const clusterErrors = rememberedPair((cluster: Cluster, workspace: Workspace): readonly Finding[] =>
  findingsIn(cluster, workspace, ofErrorRules(cluster, workspace), ['error'], undefined),
);

/** Returns the errors and warnings in the files of one cluster and in its plan. Their fixes are not tried. */
export function clusterErrorsAndWarnings(
  cluster: Cluster,
  workspace: Workspace,
  today: string | undefined,
): Finding[] {
  const others = catalogue.filter((rule) => !isErrorRule(rule));
  const found = [...ofErrorRules(cluster, workspace), ...ofRules(cluster, workspace, others)];
  return findingsIn(cluster, workspace, found, ['error', 'warning'], today);
}

function ofRules(cluster: Cluster, { clusters, plans }: Workspace, rules: readonly Rule[]): Finding[] {
  return runRulesOn(cluster, { clusters, plan: plans.get(cluster) }, rules);
}

function findingsIn(
  cluster: Cluster,
  workspace: Workspace,
  byRules: readonly Finding[],
  severities: readonly Severity[],
  today: string | undefined,
): Finding[] {
  const plan = workspace.plans.get(cluster);
  const paths = [...filesOf(cluster), plan?.path];
  const files = workspace.files
    .filter(({ path }) => paths.includes(path))
    .map((file) => ({ ...file, companion: false }));
  const found = [
    ...workspace.findings,
    ...files.flatMap(({ parsed, read }) => [
      ...syntaxFindings(parsed, holdsClusters(read.kind)),
      ...read.findings,
    ]),
    ...byRules,
  ].filter(({ severity }) => severities.includes(severity));
  if (found.length === 0) return [];
  const lines = new Map(files.map((file) => [file.path, linesOf(file, undefined)]));
  return [...reportedByFile({ ...workspace, files }, found, lines, today).byFile.values()].flat();
}
