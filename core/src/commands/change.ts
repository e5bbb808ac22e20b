/**
 * Implements the `change` command. It compares two sides, today's files and the wanted files, and has the planner
 * write a runbook: the steps between them. A refusal stops the change, and a risk is only reported. Drift is a
 * difference between today's files and the dumps of the running cluster.
 */

import { type ChangeRequest, planningChange } from '../answers/change/plan';
import type { Phase, RefusalKind } from '../answers/change/runbook';
import { withDriftedNodes, withoutDrift } from '../answers/change/running/drift';
import { withUnfinishedUpgrade } from '../answers/change/running/store-versions';
import type { Side, Sides } from '../answers/change/sides';
import { withUnread } from '../answers/conditions/unread';
import { atLeast, newestLts, parseVersion } from '../base/facts/versions';
import { firstSyntaxError } from '../base/findings/broken-text';
import { withoutSecrets } from '../base/findings/without-secrets';
import { type Language, type Message, message, render, tr } from '../base/messages/message';
import { rendered } from '../base/messages/rendered';
import type { Result } from '../base/result';
import { refused } from '../base/result';
import { toEnd } from '../base/steps';
import { LineIndex } from '../base/text/tree/lines';
import type { ParsedFile, Place } from '../base/text/tree/node';
import { absolute } from '../base/text/tree/place';
import { errorsFirst } from '../check/errors-first';
import type { Cluster } from '../input/cluster/cluster';
import { filesOf } from '../input/cluster/described-in';
import { withTodaysPodLocations } from '../input/formats/operator/domains';
import { withMonitors } from '../input/formats/operator/monitors';
import type { Plan } from '../input/formats/plan/plan';
import { describeCluster } from '../model/description/describe';
import type { ChangeResult } from '../model/results/change-result';
import type { AnswerOutcome } from '../model/results/outcome';
import { catalogue } from '../rules/catalogue';
import { runRulesOn } from '../rules/run';
import type { InputFile } from '../workspace/files';
import { withPlanApplied } from '../workspace/plans';
import { unreadParts } from '../workspace/unread';
import { unreadFiles } from '../workspace/unread-files';
import type { Workspace } from '../workspace/workspace';
import type { AnswerOptions } from './answer';
import { type OpenedCluster, openCluster } from './answer';
import { checkerOf } from './change-checker';

const messages = {
  syntaxError: tr('{path}, line {line}: {problem} No plan is made from half a file.'),
  differentClusters: tr(
    '{from} and {to} describe different clusters: they share no node, or differ in name, namespace or deployer. Compare two versions of one cluster. If every machine is replaced, give its name with --cluster-name.',
  ),
  ambiguousPod: tr(
    'Two namespaces have a Pod {pod} in only one of {from} and {to}. Regionwise cannot plan how TidbClusters of one name gain or lose such Pods. Scale them by hand, then plan the rest.',
  ),
  noVersion: tr(
    '{to} is for {version}, and nothing says which version runs today. Give it with a comment `# regionwise: version=…` in {from}. You can also use --cluster-version.',
  ),
  unknownVersion: tr(
    'The version {version} is not known, so an upgrade cannot be planned. Regionwise knows releases up to {newest}.',
  ),
  drift: tr('Drift, which this plan does not correct unless the new file asks for it: {what}'),
};

const invalidWantedFile: RefusalKind = {
  reason: tr('{problem}'),
  instead: tr('Correct the new file first. `regionwise check` shows the place.'),
};

/**
 * Matches the codes of the rules about survival and capacity. The planner judges both itself, so a new error from these
 * rules is a risk, not a refusal.
 */
const codesJudgedByPlanner = /^(?:labels|pd|replicas|resources|plan|k8s|state|tidb|tikv)\//;

/**
 * Matches the codes of the rules about settings. A new warning from these rules is a risk, because a step may not have
 * the intended effect.
 */
const settingCodes = /^(?:config|tikv|policies|placement-rules)\//;

export interface ChangeFiles {
  /** The files of each side, with their plans and dumps. Dumps describe today's cluster, whichever side has them. */
  readonly today: readonly InputFile[];
  readonly wanted: readonly InputFile[];
  /** True if `today` is the wanted files plus dumps. The change then makes the running cluster match the files. */
  readonly isFromDumps?: boolean;
}

/** Both sides in two forms: as read from the files (`today`, `wanted`), and as prepared for the planner (`sides`). */
interface OpenedSides {
  readonly today: OpenedCluster;
  readonly wanted: OpenedCluster;
  readonly sides: Sides;
}

/**
 * Plans a change. Fails only on unusable input: a refused change is a normal result. `options.clusterVersion` is the
 * version that runs today.
 */
export function change(files: ChangeFiles, options: AnswerOptions): Result<ChangeResult> {
  return toEnd(changing(files, options), options.onStep);
}

/** Runs `change` as a generator that yields every few milliseconds. */
export function* changing(
  files: ChangeFiles,
  options: AnswerOptions,
): Generator<unknown, Result<ChangeResult>> {
  const both = openBothSides(files, options);
  if (!both.ok) return both;
  const { today, wanted, sides } = both.result;
  const { language } = options;
  const runbook = yield* planningChange(sides, {
    ...runbookRequest(both.result, language),
    lineOf: lineFinder(wanted.workspace),
  });
  if (!runbook.ok) return runbook;
  // The data that the change moves is that of today's plan, so an unread value there counts too.
  const outcome = rendered<AnswerOutcome>(withUnread(runbook.result.outcome, today.plan), language);
  // Only today's side has the dumps.
  const unread = [wanted, today].flatMap(({ cluster, workspace }) => unreadFiles(cluster, workspace));
  const warnings = [
    ...new Set(
      [today, wanted]
        .flatMap(({ cluster, workspace }) => unreadParts(cluster, workspace))
        .map((part) => render(part, language)),
    ),
  ];
  return {
    ok: true,
    result: {
      ...runbook.result,
      outcome: runbook.result.ok
        ? errorsFirst(outcome, wanted.cluster, wanted.workspace, language, unread)
        : runbook.result.outcome,
      ...(warnings.length === 0 ? {} : { warnings }),
    },
  };
}

/**
 * Builds the planner's request. The planner cannot import the rules, so it gets two callbacks that run them: `check`
 * for the wanted files, and `checker` for the intermediate states.
 */
export function runbookRequest(
  { today, wanted, sides }: OpenedSides,
  language: Language,
): Omit<ChangeRequest, 'lineOf'> {
  return { language, check: newErrorReporter(today, wanted, sides), checker: checkerOf(sides) };
}

/** Opens both sides without planning. Fails if they are not two comparable states of one cluster. */
export function openBothSides(files: ChangeFiles, options: AnswerOptions): Result<OpenedSides> {
  const isDump = ({ state }: InputFile) => state === true;
  // `clusterVersion` is today's version, so it must not apply to the wanted side.
  const { clusterVersion: _, ...wantedOptions } = options;
  const today = openSide(
    [...files.today, ...(files.today.some(isDump) ? [] : files.wanted.filter(isDump))],
    options,
  );
  if (!today.ok) return today;
  const wanted = openSide(
    files.wanted.filter((file) => !isDump(file)),
    wantedOptions,
  );
  if (!wanted.ok) return wanted;
  const sides = sidesOf(today.result, wanted.result, files.isFromDumps === true);
  const problem = comparisonProblem(sides.today.cluster, sides.wanted.cluster);
  return problem === undefined
    ? { ok: true, result: { today: today.result, wanted: wanted.result, sides } }
    : { ok: false, problem };
}

/** Opens one side. Fails if a file of the cluster or a dump has a syntax error. */
function openSide(files: readonly InputFile[], options: AnswerOptions): Result<OpenedCluster> {
  const opened = openCluster(files, options);
  if (!opened.ok) return opened;
  const { workspace, cluster } = opened.result;
  const error = firstSyntaxError(
    workspace.files.filter(({ path, read }) => filesOf(cluster).includes(path) || read.kind === 'pd-json'),
  );
  return error === undefined ? opened : refused(messages.syntaxError, error);
}

/** Returns a function that converts a place in the workspace's files to a path and a line. */
function lineFinder({ files }: Workspace) {
  const lineIndexCache = new Map<string, LineIndex>();
  return (place: Place) => {
    const { path } = place.block;
    const file = files.find((candidate) => candidate.path === path);
    if (file === undefined) return undefined;
    const index = lineIndexCache.get(path) ?? new LineIndex(file.parsed.text);
    lineIndexCache.set(path, index);
    return { path, line: index.position(absolute(place).from).line };
  };
}

/**
 * Builds the two sides for the planner. A side without a plan file borrows the other side's. Both sides use the wanted
 * objectives and workload, except that today's side keeps its own `workload.tables`.
 */
function sidesOf(today: OpenedCluster, wanted: OpenedCluster, isFromDumps: boolean): Sides {
  const toSide = (
    opened: OpenedCluster,
    cluster: Cluster,
    plan: Plan | undefined,
    clusterToDescribe = cluster,
  ): Side => ({
    ...{ cluster: withMonitors(cluster, filesBeside(opened)), plan, hasOwnPlan: opened.plan !== undefined },
    description: describeCluster(clusterToDescribe, plan),
  });
  // Returns a side's cluster. If it has neither a plan nor dumps, the other side's plan is applied to it.
  const withBorrowedPlan = ({ cluster, plan }: OpenedCluster, other: OpenedCluster) =>
    plan !== undefined || other.plan === undefined || cluster.running !== undefined
      ? cluster
      : {
          ...withPlanApplied(cluster, other.plan),
          ...(cluster.version.origin === 'default' ? {} : { version: cluster.version }),
        };
  const [oldPlan, wantedPlan] = [today.plan ?? wanted.plan, wanted.plan ?? today.plan];
  const todaysPlan = oldPlan &&
    wantedPlan && {
      ...oldPlan,
      objectives: wantedPlan.objectives,
      observed: { ...oldPlan.observed, ...wantedPlan.observed },
      workload: { ...oldPlan.workload, ...wantedPlan.workload, tables: oldPlan.workload.tables },
    };
  const runningCluster = withUnfinishedUpgrade(withBorrowedPlan(today, wanted));
  const before = isFromDumps ? withoutDrift(runningCluster) : runningCluster;
  // Each Pod stays in today's location, unless the wanted plan moves it.
  const wantedCluster = withTodaysPodLocations(
    withBorrowedPlan(wanted, today),
    before,
    wantedPlan?.sites ?? [],
  );
  // Wanted files that state no version keep today's.
  const after =
    wanted.cluster.version.origin === 'default'
      ? { ...wantedCluster, version: before.version }
      : wantedCluster;
  return {
    today: toSide(today, before, todaysPlan),
    wanted: toSide(wanted, after, wantedPlan, withDriftedNodes(after, before)),
  };
}

/** Returns the cluster's own files and the files that describe no cluster, such as manifests of monitors. */
function filesBeside({ workspace, cluster }: OpenedCluster): ParsedFile[] {
  return workspace.files
    .filter(({ path, read }) => read.clusters.length === 0 || filesOf(cluster).includes(path))
    .map(({ parsed }) => parsed);
}

function nameOf({ kubernetes, path, name }: Cluster): string {
  return kubernetes === undefined
    ? path
    : `${path} (${kubernetes.namespace ? `${kubernetes.namespace}/` : ''}${name})`;
}

/** Returns why no change can be planned between two clusters, or undefined if one can. */
function comparisonProblem(before: Cluster, after: Cluster): Message | undefined {
  const paths = { from: before.path, to: after.path };
  const ids = new Set(before.instances.map(({ id }) => id));
  const namespaces = new Set([before, after].flatMap(({ kubernetes }) => kubernetes?.namespace || []));
  // Two TiUP topologies are the same cluster if they share an instance or have the same name. On Kubernetes, the
  // kind, the name and any stated namespace must match.
  const isSameCluster =
    (before.kubernetes ?? after.kubernetes) === undefined
      ? after.instances.some(({ id }) => ids.has(id)) ||
        (before.tiupName !== undefined && before.tiupName === after.tiupName)
      : before.kind === after.kind && before.name === after.name && namespaces.size <= 1;
  if (!isSameCluster) return message(messages.differentClusters, { from: nameOf(before), to: nameOf(after) });
  const pod = renamedPod(before, after) ?? renamedPod(after, before);
  if (pod !== undefined) return message(messages.ambiguousPod, { ...paths, pod });
  const versions = [before.version.value, after.version.value];
  if (before.version.origin === 'default' && after.version.origin !== 'default')
    return message(messages.noVersion, { ...paths, version: after.version.value });
  // An upgrade needs two known versions. Any patch release of a known minor version counts as known.
  const unknownVersion =
    versions[0] === versions[1]
      ? undefined
      : versions.find(
          (version) =>
            parseVersion(version) === undefined ||
            !atLeast(newestLts, version.replace(/^(v?\d+\.\d+).*/, '$1.0')),
        );
  return unknownVersion === undefined
    ? undefined
    : message(messages.unknownVersion, { version: unknownVersion, newest: newestLts });
}

/**
 * Finds a Pod whose id is `name` in the first cluster but `name.namespace` in `other`. The planner would mistake it for
 * a new Pod. An id gains that suffix if another namespace has a Pod of the same name.
 */
function renamedPod({ instances, kubernetes }: Cluster, other: Cluster): string | undefined {
  if (kubernetes === undefined) return undefined;
  const ids = new Set(other.instances.map(({ id }) => id));
  return instances.find(({ id, namespace = kubernetes.namespace }) => ids.has(`${id}.${namespace}`))?.id;
}

/**
 * Returns a function that adds each new error of the wanted files to the runbook, as a refusal or a risk. It also
 * adds drift in settings and labels as a risk.
 */
function newErrorReporter(today: OpenedCluster, wanted: OpenedCluster, sides: Sides): Phase {
  // The rules run without the plan file, because its `observed` values apply only to today's nodes.
  const seriousFindingsOf = ({ workspace }: OpenedCluster, { cluster }: Side) =>
    [
      ...workspace.files
        .filter(({ path, read }) => filesOf(cluster).includes(path) || (read.sql ?? read.rules) !== undefined)
        .flatMap(({ read }) => read.findings),
      ...runRulesOn(cluster, { clusters: [cluster], plan: undefined }),
    ]
      .filter(
        ({ severity, code }) => severity === 'error' || (severity === 'warning' && settingCodes.test(code)),
      )
      .map((finding) =>
        workspace.files.reduce((masked, { parsed }) => withoutSecrets(masked, parsed), finding),
      );
  return (runbook) => {
    const drifts = runRulesOn(
      today.cluster,
      { clusters: [] },
      catalogue.filter(({ code }) => /^state\/drift-(?:setting|labels)$/.test(code)),
    );
    runbook.risks.push(...drifts.map(({ message: what }) => message(messages.drift, { what })));
    const wantedFindings = runbook.refusals.length === 0 ? seriousFindingsOf(wanted, sides.wanted) : [];
    const todaysFindings = wantedFindings.length === 0 ? [] : seriousFindingsOf(today, sides.today);
    const countOf = (findings: typeof wantedFindings, code: string) =>
      findings.filter((finding) => finding.code === code).length;
    // A finding counts as new if the wanted files have more findings of its code than today's files.
    for (const { code, severity, message: problem, at } of wantedFindings.filter(
      (finding) => countOf(wantedFindings, finding.code) > countOf(todaysFindings, finding.code),
    )) {
      if (severity === 'warning' || codesJudgedByPlanner.test(code)) runbook.risks.push(problem);
      else runbook.refuse(invalidWantedFile, code, { problem }, at);
    }
  };
}
