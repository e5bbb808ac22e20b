import { judgingObjectives } from '../answers/objectives/objectives';
import { noSpareStore } from '../answers/size/listed';
import { surviving } from '../answers/survive/survive';
import { render } from '../base/messages/message';
import { toEnd } from '../base/steps';
import { type Analysis, withFindingsOf } from '../check/analyse';
import { toCheckResult } from '../check/check';
import { withErrors } from '../check/errors-first';
import { runnableScenario } from '../check/scenarios';
import { chipsOf } from '../generate/plan/chips';
import type { Cluster } from '../input/cluster/cluster';
import { clusterId } from '../input/cluster/cluster-id';
import { filesOf } from '../input/cluster/described-in';
import { describeCluster } from '../model/description/describe';
import { seenNodes } from '../model/description/seen-nodes';
import type { ClusterReport, MadeBy, ReportData } from '../model/results/report';
import type { CheckedFile, Warned } from '../model/results/results';
import { topologyOf } from '../model/results/topology';
import { filesAbout } from '../workspace/files-about';
import { withJoining, withoutLaterStates } from '../workspace/joining';
import { unanswerable } from '../workspace/unanswerable';
import { unreadFiles } from '../workspace/unread-files';
import { orderFix } from './order-fix';
import { capacityVerdict, objectiveVerdict, overallVerdict } from './overall';
import { sizeDescribed } from './size';

export interface ReportOptions {
  readonly title: string;
  readonly madeBy: MadeBy;
  /** The path of a cluster to show even if it is only a later state in a scenario. */
  readonly about?: string;
}

/** Returns the data of a report: the findings of the files, and the answers for each of their clusters. */
export function report(analysis: Analysis, options: ReportOptions): ReportData {
  return toEnd(reporting(analysis, options));
}

/** Runs `report` as a generator that yields every few milliseconds. */
export function* reporting(
  analysis: Analysis,
  { about, ...options }: ReportOptions,
): Generator<unknown, ReportData> {
  const { language } = analysis;
  const given = analysis.files.filter(({ companion }) => !companion);
  const asked = analysis.clusters.filter(({ path }) => given.some((file) => file.path === path));
  const kept = new Set(withoutLaterStates(asked, analysis));
  const subjects = analysis.clusters.flatMap((cluster) => {
    if (asked.includes(cluster) && !kept.has(cluster) && cluster.path !== about) return [];
    const own = filesOf(cluster).find((path) => given.some((file) => file.path === path));
    const path = own ?? given.find((file) => runsOn(cluster, file.path, analysis))?.path;
    // A cluster without a requested file was read only as the base of another file.
    return path === undefined ? [] : [{ cluster, path, paths: filesAbout(cluster, analysis) }];
  });
  const { files } = toCheckResult(withFindingsOf(new Set(subjects.flatMap(({ paths }) => paths)), analysis));
  const clusters: ClusterReport[] = [];
  const scenarios = given.flatMap(({ read }) => read.scenario ?? []);
  for (const { cluster, path, paths } of subjects) {
    const file = files.find((one) => one.path === path);
    if (file === undefined) continue;
    const grown = scenarios.flatMap((scenario) => {
      const whole = withJoining(cluster, scenario, analysis);
      return whole.instances.length > cluster.instances.length
        ? [[scenario.path, topologyOf(whole, analysis.lines)] as const]
        : [];
    });
    const otherFiles = files.filter(
      (one) => one !== file && paths.includes(one.path) && one.findings.length > 0,
    );
    const made = { ...(yield* clusterReport(cluster, file, analysis)), otherFiles };
    clusters.push(grown.length === 0 ? made : { ...made, scaledOut: Object.fromEntries(grown) });
  }
  const stated = new Set(
    clusters.flatMap(({ file, otherFiles }) => [file, ...otherFiles].map(({ path }) => path)),
  );
  const otherFiles = files.filter(({ path, findings }) => !stated.has(path) && findings.length > 0);
  return { language, ...options, clusters, otherFiles };
}

function runsOn(cluster: Cluster, scenario: string, analysis: Analysis): boolean {
  const found = runnableScenario(analysis, scenario);
  return found.ok && found.result.cluster === cluster;
}

function* clusterReport(
  cluster: Cluster,
  file: CheckedFile,
  analysis: Analysis,
): Generator<unknown, Omit<ClusterReport, 'otherFiles'>> {
  const { language, lines, plans, today } = analysis;
  const asked = { language, alone: true };
  const template = unanswerable(cluster, analysis);
  const isUnknown = cluster.fragment || template !== undefined;
  const size = isUnknown ? undefined : sizeDescribed(cluster, plans.get(cluster), language, { today });
  const described = isUnknown ? undefined : describeCluster(cluster, plans.get(cluster));
  const checked = <Result extends Warned>(result: Result) => withErrors(result, cluster, analysis, language);
  const sharesFile = analysis.clusters.some((other) => other !== cluster && other.path === cluster.path);
  const survival = described && (yield* surviving(described, asked));
  const survive = survival && checked(survival);
  const hasWholeFiles = survive?.errors === undefined && unreadFiles(cluster, analysis).length === 0;
  const judged = described && hasWholeFiles ? yield* judgingObjectives(described, 0) : [];
  const parts = described &&
    survival &&
    size && {
      survival: survival.outcome,
      capacity: capacityVerdict(described, size, language),
      objectives: judged.map((one) => objectiveVerdict(described, one, survival.outcome, language)),
    };
  // Offer the new nodes only if the headline still asks for them. Errors that stop a deployment replace it.
  const isOrdered = size?.ok && checked(size.result).outcome.headline.includes(size.result.outcome.headline);
  const order = isOrdered ? orderFix(cluster, analysis, size.result.needs)?.fix : undefined;
  const noSpare = described && noSpareStore(described);
  return {
    id: clusterId(cluster),
    input: [cluster.path, ...(sharesFile ? ['--cluster', clusterId(cluster)] : [])],
    name: cluster.name,
    path: filesOf(cluster).includes(file.path) ? file.path : cluster.path,
    kind: cluster.kind,
    version: cluster.version.value,
    ...(cluster.version.origin === 'default' && { isVersionAssumed: true }),
    topology: topologyOf(cluster, lines),
    ...(described && { seen: seenNodes(cluster, described) }),
    ...(template === undefined ? {} : { unfilled: render(template, language) }),
    ...(size?.ok === true ? { size: checked(size.result) } : {}),
    ...(described && { chips: chipsOf({ cluster, plan: plans.get(cluster) }, language) }),
    ...(order && { order }),
    ...(noSpare && { noSpare: render(noSpare, language) }),
    survive,
    ...(parts && { overall: overallVerdict(parts, cluster, analysis, language) }),
    ...(parts && judged.length > 0 && { objectives: parts.objectives }),
    file,
  };
}
