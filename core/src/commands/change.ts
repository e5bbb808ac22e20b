/**
 * Implements the `change` command. It compares two sides, today's files and the wanted files, and has the planner
 * write a runbook: the steps between them. A refusal stops the change, and a risk is only reported. Drift is a
 * difference between today's files and the dumps of the running cluster.
 */

import { findingsBeside } from '../answers/change/judge/files';
import { type ChangeRequest, planningChange } from '../answers/change/plan';
import type { Phase, RefusalKind } from '../answers/change/runbook';
import type { ChangeSide, Sides } from '../answers/change/sides';
import { figureDaysOf } from '../answers/conditions/figure-days';
import { withIgnored } from '../answers/conditions/ignored';
import { withUnread } from '../answers/conditions/unread';
import { groupBy } from '../base/collections/maps';
import { atLeast, newestLts, parseVersion } from '../base/facts/versions';
import { withoutSecrets } from '../base/findings/without-secrets';
import { type Language, type Message, message, render, tr } from '../base/messages/message';
import { abbreviatedList } from '../base/messages/name-lists';
import { rendered } from '../base/messages/rendered';
import type { Result } from '../base/result';
import { toEnd } from '../base/steps';
import type { FileChange } from '../base/text/edit/checked-edits';
import { offsetBefore, splicesOf } from '../base/text/edit/splice';
import { writtenPath } from '../base/text/rendered-path';
import { LineIndex } from '../base/text/tree/lines';
import type { ParsedFile, Place } from '../base/text/tree/node';
import { absolute } from '../base/text/tree/place';
import { errorsFirst } from '../check/errors-first';
import { abandonedStores } from '../input/cluster/as-running';
import type { Cluster } from '../input/cluster/cluster';
import { filesOf } from '../input/cluster/described-in';
import { standInsOf } from '../input/cluster/stand-ins';
import { withMonitors } from '../input/formats/operator/monitors';
import { planPath } from '../input/formats/plan/edit';
import { describeCluster } from '../model/description/describe';
import type { AnswerOutcome } from '../model/results/outcome';
import type { ChangeResult } from '../model/results/proposal/change-result';
import { catalogue } from '../rules/catalogue';
import { runRulesOn } from '../rules/run';
import { unusedRaftdbPath } from '../rules/tikv/unused-raftdb-path';
import { standIn } from '../rules/tiup/stand-in';
import { writtenPlaces } from '../workspace/kustomize/rendered-files';
import { withDriftedNodes } from '../workspace/proposal/drifted-nodes';
import { droppedValueCode } from '../workspace/proposal/dropped-values';
import { todayUnder } from '../workspace/proposal/inherit';
import { type OtherPorts, withOtherPorts } from '../workspace/proposal/other-ports';
import type { OpenedCluster, Proposal } from '../workspace/proposal/proposal';
import { ignoredValuesOf } from '../workspace/record/plan-values';
import { unreadFiles } from '../workspace/record/record';
import { unreadParts } from '../workspace/unread';
import type { Workspace } from '../workspace/workspace';
import type { AnswerOptions } from './answer';
import { provingFailure } from './by-estimate';
import { checkerOf } from './change-checker';
import { type ChangeFiles, openProposal } from './open-proposal';

const messages = {
  ambiguousPod: tr(
    'Two namespaces have a Pod {pod} in only one of {from} and {to}. Regionwise cannot plan how TidbClusters of one name gain or lose such Pods. Scale them by hand, then plan the rest.',
  ),
  noVersion: tr(
    '{to} is for {version}, and nothing says which version runs today. Give it with a comment `# regionwise: version=…` in {from}.<cli> You can also use --cluster-version.</cli>',
  ),
  sameVersion: tr(
    '`show-config` prints no version, so {from} is assumed to run {version}, and no upgrade is planned.<cli> Give today’s version with --cluster-version.</cli>',
  ),
  unknownVersion: tr(
    'The version {version} is not known, so an upgrade cannot be planned. Regionwise knows releases up to {newest}.',
  ),
  otherPorts: tr(
    'TiUP cannot change a data_dir, so new stores replace {names}, and get `{fields}`. Write that into your file, and open the ports in any firewall.',
  ),
  inTurn: tr(
    'The stores leave and join again one by one, which copies their data twice. New stores cannot run beside them: {why}',
  ),
  standIns: tr(
    'The new machines still have placeholder addresses: {names}. Replace each with the real address, and plan the change again before you run a command.',
  ),
  drift: tr('Drift, which this change plan does not correct unless the new file asks for it: {what}'),
};

const invalidWantedFile: RefusalKind = {
  reason: tr('{problem}'),
  instead: tr('Correct the new file first.<cli> `regionwise check` shows the line.</cli>'),
};

/**
 * Matches the codes of the rules about survival and capacity. The planner judges both itself, so a new error from these
 * rules is a risk, not a refusal.
 */
const codesJudgedByPlanner =
  /^(?:labels|pd|replicas|resources|plan|k8s|state|tidb|tikv)\/|^tiflash\/tidb-switch$/;

/**
 * Matches the codes of the rules about settings. A new node repeats the other warnings of its neighbours, which says
 * nothing new. One more warning about a setting does.
 */
const settingCodes = /^(?:config|tikv|policies|placement-rules)\//;

export interface ChangeCommandOptions extends AnswerOptions {
  /** The time in which all steps must end. */
  readonly withinMs?: number | undefined;
}

/** What a caller asks of a change plan. `risks` are those that it knows of. */
type Asked = Pick<ChangeRequest, 'language' | 'risks' | 'withinMs'>;

/**
 * Plans a change. Fails only on unusable input: a refused change is a normal result. `options.clusterVersion` is the
 * version that runs today.
 */
export function change(files: ChangeFiles, options: ChangeCommandOptions): Result<ChangeResult> {
  return toEnd(changing(files, options), options.onStep);
}

/** Runs `change` as a generator that yields every few milliseconds. */
export function* changing(
  files: ChangeFiles,
  options: ChangeCommandOptions,
): Generator<unknown, Result<ChangeResult>> {
  const proposal = openProposal(files, options);
  if (!proposal.ok) return proposal;
  // Stand-ins only keep the commands from running. So they are no risk for `compare`, which prints none.
  const standIns = standInsOf(proposal.result.cluster);
  const risks =
    standIns.length === 0 ? [] : [message(messages.standIns, { names: abbreviatedList(standIns) })];
  const { today } = proposal.result;
  return yield* provingFailure(
    today,
    options.language,
    function* (one) {
      const wanted = one === today ? proposal : openProposal(files, { ...options, today: undefined });
      return wanted.ok ? yield* changingTo(wanted.result, options.language, risks, options.withinMs) : wanted;
    },
    ({ ok }) => !ok,
  );
}

/**
 * Plans the change from today's cluster to the `wanted` one. There are two ways to give a TiKV another `data_dir`, and
 * each is tried if the other is refused. New stores on other ports copy the data once. A store that leaves and joins
 * again copies it twice, but keeps its ports, so a single store tries that first.
 */
export function* changingTo(
  wanted: Proposal,
  language: Language,
  risks: readonly Message[] = [],
  withinMs?: number,
): Generator<unknown, Result<ChangeResult>> {
  const asked = (...more: Message[]): Asked => ({ language, withinMs, risks: [...risks, ...more] });
  const moved = withOtherPorts(wanted);
  if (moved === undefined) return yield* planning(wanted, asked());
  const isPlan = (answer: Result<ChangeResult>) => answer.ok && answer.result.ok;
  const single = moved.stores.length === 1 ? yield* planning(wanted, asked()) : undefined;
  if (single !== undefined && isPlan(single)) return single;
  const beside = yield* planning(
    moved.proposal,
    asked(...portRisks(moved)),
    lineFinder(wanted.workspace, moved.changes),
  );
  const [refusal] = beside.ok ? beside.result.refused : [];
  if (refusal === undefined) return beside;
  const inTurn =
    single ?? (yield* planning(wanted, asked(message(messages.inTurn, { why: refusal.reason }))));
  return isPlan(inTurn) ? inTurn : beside;
}

/** Returns the risks that name the fields in which the cluster will differ from the wanted file. */
function portRisks({ stores }: OtherPorts): Message[] {
  const byFields = groupBy(stores, ({ fields }) => [...fields].map((field) => field.join(': ')).join(', '));
  return [...byFields].map(([fields, group]) =>
    message(messages.otherPorts, { fields, names: abbreviatedList(group.map(({ id }) => id)) }),
  );
}

/** Plans the change to exactly these files, and adds `risks` to the plan. */
function* planning(
  wanted: Proposal,
  { language, withinMs, risks = [] }: Asked,
  lineOf = lineFinder(wanted.workspace),
): Generator<unknown, Result<ChangeResult>> {
  const { today } = wanted;
  const { version } = today.cluster;
  const path = writtenPath(today.cluster.path);
  const sides = sidesOf(wanted);
  if (!sides.ok) return sides;
  const runbook = yield* planningChange(sides.result, {
    ...runbookRequest(wanted, sides.result, language),
    lineOf,
    withinMs,
    risks:
      version.origin === 'derived'
        ? [...risks, message(messages.sameVersion, { from: path, version: version.value })]
        : risks,
  });
  if (!runbook.ok) return runbook;
  // The data that the change moves is that of today's plan, so an unread value there counts too.
  const outcome = rendered<AnswerOutcome>(withUnread(runbook.result.outcome, today.plan), language);
  // Only today's side has the dumps.
  const unread = [wanted, today].flatMap(({ cluster, workspace }) => unreadFiles(cluster, workspace));
  const ignored = ignoredValuesOf([wanted, today]);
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
      ...figureDaysOf(today.cluster, today.plan),
      outcome: runbook.result.ok
        ? errorsFirst(outcome, wanted.cluster, wanted.workspace, language, { unread, ignored })
        : rendered<AnswerOutcome>(withIgnored(runbook.result.outcome, ignored), language),
      ...(warnings.length === 0 ? {} : { warnings }),
    },
  };
}

/**
 * Builds the planner's request. The planner cannot import the rules, so it gets two callbacks that run them: `check`
 * for the wanted files, and `checker` for the intermediate states.
 */
export function runbookRequest(
  wanted: Proposal,
  sides: Sides,
  language: Language,
): Omit<ChangeRequest, 'lineOf'> {
  return { language, check: newErrorReporter(wanted.today, wanted, sides), checker: checkerOf(sides) };
}

/** Returns a function that converts a place in the workspace's files to a path and a line. The place is from after `changes`. */
function lineFinder({ files }: Workspace, changes: readonly FileChange[] = []) {
  const lineIndexCache = new Map<string, LineIndex>();
  const splices = new Map(changes.map(({ path, edits }) => [path, splicesOf(edits)]));
  return (rendered: Place) => {
    const [place] = writtenPlaces(rendered, files);
    const { path } = place.block;
    const file = files.find((candidate) => candidate.path === path);
    if (file === undefined) return undefined;
    const index = lineIndexCache.get(path) ?? new LineIndex(file.parsed.text);
    lineIndexCache.set(path, index);
    return { path, line: index.position(offsetBefore(splices.get(path) ?? [], absolute(place).from)).line };
  };
}

/** Builds the two sides for the planner. Both have the load and the objectives of the proposal. */
export function sidesOf(proposal: Proposal): Result<Sides> {
  const { today, cluster, plan } = proposal;
  const before = todayUnder(today, plan);
  const after = cluster.proposed?.written ?? cluster;
  const problem = comparisonProblem(before.cluster, after);
  if (problem !== undefined) return { ok: false, problem };
  const sides: Sides = {
    today: {
      cluster: withMonitors(before.cluster, filesBeside(today)),
      plan: before.plan,
      described: describeCluster(before.cluster, before.plan),
    },
    wanted: {
      cluster: withMonitors(after, filesBeside(proposal)),
      plan,
      described: describeCluster(withDriftedNodes(after, before.cluster), plan),
    },
    hasNewPlan: plan?.root !== today.plan?.root && plan?.path !== (cluster.base && planPath(cluster.base)),
    end: () => describeCluster(cluster, plan),
  };
  return { ok: true, result: sides };
}

/** Returns the cluster's own files and the files that describe no cluster, such as manifests of monitors. */
function filesBeside({ workspace, cluster }: OpenedCluster): ParsedFile[] {
  return workspace.files
    .filter(({ path, read }) => read.clusters.length === 0 || filesOf(cluster).includes(path))
    .map(({ parsed }) => parsed);
}

/** Returns why no change can be planned between two versions of a cluster, or undefined if one can. */
function comparisonProblem(before: Cluster, after: Cluster): Message | undefined {
  const paths = { from: writtenPath(before.path), to: writtenPath(after.path) };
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
 * Returns a function that adds each new error or warning of the wanted files to the runbook, as a refusal or a risk. It also
 * adds drift in settings and labels as a risk.
 */
function newErrorReporter(today: OpenedCluster, wanted: OpenedCluster, sides: Sides): Phase {
  // The rules run without the plan file, because its `observed` values apply only to today's nodes.
  const seriousFindingsOf = ({ workspace }: OpenedCluster, { cluster }: ChangeSide) =>
    [
      ...workspace.files
        .filter(({ path, read }) => filesOf(cluster).includes(path) || (read.sql ?? read.rules) !== undefined)
        .flatMap(({ read }) => read.findings),
      ...workspace.findings.filter(
        ({ code, at }) => code === droppedValueCode && at.block.path === cluster.path,
      ),
      ...findingsBeside(abandonedStores(sides.today.cluster), cluster, (one) =>
        runRulesOn(one, { clusters: [one], plan: undefined }),
      ),
    ]
      .filter(
        ({ severity, code }) => severity === 'error' || (severity === 'warning' && code !== standIn.code),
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
    const isNew = ({ code, severity }: (typeof wantedFindings)[number]) => {
      // The upgrade has its own risk, which says how to prevent this.
      if (code === unusedRaftdbPath.code && today.cluster.version.value !== wanted.cluster.version.value)
        return false;
      const mayRepeat =
        severity === 'warning' && !settingCodes.test(code) && runbook.difference.added.length > 0;
      return mayRepeat
        ? countOf(todaysFindings, code) === 0
        : countOf(wantedFindings, code) > countOf(todaysFindings, code);
    };
    for (const { code, severity, message: problem, at } of wantedFindings.filter(isNew)) {
      if (severity === 'warning' || codesJudgedByPlanner.test(code)) runbook.risks.push(problem);
      else runbook.refuse(invalidWantedFile, code, { problem }, at);
    }
  };
}
