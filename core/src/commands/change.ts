/** Implements `change`: compares today's files with the wanted files, and plans the steps between them. */

import { type ChangeRequest, planning } from '../answers/change/plan';
import type { Phase, RefusalKind } from '../answers/change/runbook';
import { withDriftedNodes, withoutDrift } from '../answers/change/running/drift';
import { withUnfinishedUpgrade } from '../answers/change/running/store-versions';
import type { Side, Sides } from '../answers/change/sides';
import { atLeast, newestLts, parseVersion } from '../base/facts/versions';
import { firstSyntaxError } from '../base/findings/broken-text';
import { withoutSecrets } from '../base/findings/without-secrets';
import { type Language, type Message, message, render, tr } from '../base/messages/message';
import type { Result } from '../base/result';
import { refused } from '../base/result';
import { toEnd } from '../base/steps';
import { LineIndex } from '../base/text/tree/lines';
import type { ParsedFile, Place } from '../base/text/tree/node';
import { absolute } from '../base/text/tree/place';
import { errorsFirst } from '../check/errors-first';
import type { Cluster } from '../input/cluster/cluster';
import { filesOf } from '../input/cluster/described-in';
import { withPodsKept } from '../input/formats/operator/domains';
import { withMonitors } from '../input/formats/operator/monitors';
import type { Plan } from '../input/formats/plan/plan';
import { describeCluster } from '../model/description/describe';
import type { ChangeResult } from '../model/results/change-result';
import { catalogue } from '../rules/catalogue';
import { runRulesOn } from '../rules/run';
import type { InputFile } from '../workspace/files';
import { plannedBy } from '../workspace/plans';
import { unreadParts } from '../workspace/unread';
import type { Workspace } from '../workspace/workspace';
import type { AnswerOptions } from './answer';
import { type Opened, openCluster } from './answer';
import { checkerOf } from './change-checker';

const messages = {
  broken: tr('{path}, line {line}: {problem} No plan is made from half a file.'),
  others: tr(
    '{from} and {to} describe different clusters: they share no node, or differ in name, namespace or deployer. Compare two versions of one cluster. If every machine is replaced, give its name with --cluster-name.',
  ),
  namesakes: tr(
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

const invalid: RefusalKind = {
  reason: tr('{problem}'),
  instead: tr('Correct the new file first. `regionwise check` shows the place.'),
};

/** The families whose new errors are only risks, because the planner judges survival and capacity itself. */
const judgedByPlan = /^(?:labels|pd|replicas|resources|plan|k8s|state|tidb|tikv)\//;

/** The families whose new warnings are risks, because a step may not have the intended effect. */
const aboutSettings = /^(?:config|tikv|policies|placement-rules)\//;

export interface ChangeFiles {
  /** The files of each side, with their plans and dumps. Dumps describe today's cluster, whichever side has them. */
  readonly today: readonly InputFile[];
  readonly wanted: readonly InputFile[];
  /** True if `today` is the wanted files plus dumps. The change then makes the running cluster match the files. */
  readonly isFromDumps?: boolean;
}

interface Both {
  readonly today: Opened;
  readonly wanted: Opened;
  readonly sides: Sides;
}

/**
 * Plans a change. A refused change is still a result; only unusable input is a problem. `options.clusterVersion` is
 * the version that runs today.
 */
export function change(files: ChangeFiles, options: AnswerOptions): Result<ChangeResult> {
  return toEnd(changing(files, options), options.onStep);
}

/** Runs `change` as a generator that yields every few milliseconds. */
export function* changing(
  files: ChangeFiles,
  options: AnswerOptions,
): Generator<unknown, Result<ChangeResult>> {
  const both = openBoth(files, options);
  if (!both.ok) return both;
  const { today, wanted, sides } = both.result;
  const { language } = options;
  const planned = yield* planning(sides, {
    ...runbookRequest(both.result, language),
    lineOf: linesOf(wanted.workspace),
  });
  if (!planned.ok) return planned;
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
      ...planned.result,
      outcome: planned.result.ok
        ? errorsFirst(planned.result.outcome, wanted.cluster, wanted.workspace, language)
        : planned.result.outcome,
      ...(warnings.length === 0 ? {} : { warnings }),
    },
  };
}

/** Returns the request for `writingRunbook`, with the checks that need the readers and the rules. */
export function runbookRequest(
  { today, wanted, sides }: Both,
  language: Language,
): Omit<ChangeRequest, 'lineOf'> {
  return { language, check: newErrors(today, wanted, sides), checker: checkerOf(sides) };
}

/** Opens both sides without planning. Fails if they are not two comparable states of one cluster. */
export function openBoth(files: ChangeFiles, options: AnswerOptions): Result<Both> {
  const isDump = ({ state }: InputFile) => state === true;
  const { clusterVersion: _, ...ofWanted } = options;
  const today = open(
    [...files.today, ...(files.today.some(isDump) ? [] : files.wanted.filter(isDump))],
    options,
  );
  if (!today.ok) return today;
  const wanted = open(
    files.wanted.filter((file) => !isDump(file)),
    ofWanted,
  );
  if (!wanted.ok) return wanted;
  const sides = sidesOf(today.result, wanted.result, files.isFromDumps === true);
  const problem = mismatch(sides.today.cluster, sides.wanted.cluster);
  return problem === undefined
    ? { ok: true, result: { today: today.result, wanted: wanted.result, sides } }
    : { ok: false, problem };
}

function open(files: readonly InputFile[], options: AnswerOptions): Result<Opened> {
  const opened = openCluster(files, options);
  if (!opened.ok) return opened;
  const { workspace, cluster } = opened.result;
  const error = firstSyntaxError(
    workspace.files.filter(({ path, read }) => filesOf(cluster).includes(path) || read.kind === 'pd-json'),
  );
  return error === undefined ? opened : refused(messages.broken, error);
}

function linesOf({ files }: Workspace) {
  const indexes = new Map<string, LineIndex>();
  return (place: Place) => {
    const { path } = place.block;
    const file = files.find((one) => one.path === path);
    if (file === undefined) return undefined;
    const index = indexes.get(path) ?? new LineIndex(file.parsed.text);
    indexes.set(path, index);
    return { path, line: index.position(absolute(place).from).line };
  };
}

/**
 * Describes both sides. A side without a plan uses the other's. The wanted plan gives both sides their objectives and
 * workload, but today's side keeps its own tables.
 */
function sidesOf(today: Opened, wanted: Opened, isFromDumps: boolean): Sides {
  const side = (own: Opened, cluster: Cluster, plan: Plan | undefined, running = cluster): Side => ({
    ...{ cluster: withMonitors(cluster, filesBeside(own)), plan, hasOwnPlan: own.plan !== undefined },
    description: describeCluster(running, plan),
  });
  const planned = ({ cluster, plan }: Opened, other: Opened) =>
    plan !== undefined || other.plan === undefined || cluster.running !== undefined
      ? cluster
      : {
          ...plannedBy(cluster, other.plan),
          ...(cluster.version.origin === 'default' ? {} : { version: cluster.version }),
        };
  const [old, now] = [today.plan ?? wanted.plan, wanted.plan ?? today.plan];
  const current = old &&
    now && {
      ...old,
      objectives: now.objectives,
      observed: { ...old.observed, ...now.observed },
      workload: { ...old.workload, ...now.workload, tables: old.workload.tables },
    };
  const dumped = withUnfinishedUpgrade(planned(today, wanted));
  const before = isFromDumps ? withoutDrift(dumped) : dumped;
  const written = withPodsKept(planned(wanted, today), before, now?.sites ?? []);
  const after =
    wanted.cluster.version.origin === 'default' ? { ...written, version: before.version } : written;
  return {
    today: side(today, before, current),
    wanted: side(wanted, after, now, withDriftedNodes(after, before)),
  };
}

/** Returns the cluster's own files and the files that describe no cluster, such as manifests of monitors. */
function filesBeside({ workspace, cluster }: Opened): ParsedFile[] {
  return workspace.files
    .filter(({ path, read }) => read.clusters.length === 0 || filesOf(cluster).includes(path))
    .map(({ parsed }) => parsed);
}

function nameOf({ kubernetes, path, name }: Cluster): string {
  return kubernetes === undefined
    ? path
    : `${path} (${kubernetes.namespace ? `${kubernetes.namespace}/` : ''}${name})`;
}

function mismatch(before: Cluster, after: Cluster): Message | undefined {
  const paths = { from: before.path, to: after.path };
  const ids = new Set(before.instances.map(({ id }) => id));
  const namespaces = new Set([before, after].flatMap(({ kubernetes }) => kubernetes?.namespace || []));
  const isSame =
    (before.kubernetes ?? after.kubernetes) === undefined
      ? after.instances.some(({ id }) => ids.has(id)) ||
        (before.tiupName !== undefined && before.tiupName === after.tiupName)
      : before.kind === after.kind && before.name === after.name && namespaces.size <= 1;
  if (!isSame) return message(messages.others, { from: nameOf(before), to: nameOf(after) });
  const pod = renamedPod(before, after) ?? renamedPod(after, before);
  if (pod !== undefined) return message(messages.namesakes, { ...paths, pod });
  const versions = [before.version.value, after.version.value];
  if (before.version.origin === 'default' && after.version.origin !== 'default')
    return message(messages.noVersion, { ...paths, version: after.version.value });
  const version =
    versions[0] === versions[1]
      ? undefined
      : versions.find(
          (one) =>
            parseVersion(one) === undefined || !atLeast(newestLts, one.replace(/^(v?\d+\.\d+).*/, '$1.0')),
        );
  return version === undefined ? undefined : message(messages.unknownVersion, { version, newest: newestLts });
}

/**
 * Returns the id of a Pod that has a namespace suffix only in `other`. An id gains the suffix if another namespace
 * has a Pod of the same name, and the planner would mistake the Pod for a new one.
 */
function renamedPod({ instances, kubernetes }: Cluster, other: Cluster): string | undefined {
  if (kubernetes === undefined) return undefined;
  const ids = new Set(other.instances.map(({ id }) => id));
  return instances.find(({ id, namespace = kubernetes.namespace }) => ids.has(`${id}.${namespace}`))?.id;
}

/** Returns a phase that turns each new error in the wanted files into a refusal or a risk. Drift becomes a risk. */
function newErrors(today: Opened, wanted: Opened, sides: Sides): Phase {
  // The rules run without the plan, because its observations are about today's nodes.
  const errorsOf = ({ workspace }: Opened, { cluster }: Side) =>
    [
      ...workspace.files
        .filter(({ path, read }) => filesOf(cluster).includes(path) || (read.sql ?? read.rules) !== undefined)
        .flatMap(({ read }) => read.findings),
      ...runRulesOn(cluster, { clusters: [cluster], plan: undefined }),
    ]
      .filter(
        ({ severity, code }) => severity === 'error' || (severity === 'warning' && aboutSettings.test(code)),
      )
      .map((finding) => workspace.files.reduce((one, { parsed }) => withoutSecrets(one, parsed), finding));
  return (book) => {
    const drifts = runRulesOn(
      today.cluster,
      { clusters: [] },
      catalogue.filter(({ code }) => /^state\/drift-(?:setting|labels)$/.test(code)),
    );
    book.risks.push(...drifts.map(({ message: what }) => message(messages.drift, { what })));
    const errors = book.refusals.length === 0 ? errorsOf(wanted, sides.wanted) : [];
    const known = errors.length === 0 ? [] : errorsOf(today, sides.today);
    const count = (all: typeof errors, code: string) => all.filter((one) => one.code === code).length;
    for (const { code, severity, message: problem, at } of errors.filter(
      (one) => count(errors, one.code) > count(known, one.code),
    )) {
      if (severity === 'warning' || judgedByPlan.test(code)) book.risks.push(problem);
      else book.refuse(invalid, code, { problem }, at);
    }
  };
}
