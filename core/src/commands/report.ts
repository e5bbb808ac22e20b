/** Collects the data of a report: the findings of the files, and the answers of the commands for each cluster. */

import { noSpareStore } from '../answers/size/listed';
import { provenOf } from '../answers/size/schedule/expected';
import { withFields } from '../base/collections/lazy-fields';
import { render } from '../base/messages/message';
import { rendered } from '../base/messages/rendered';
import { mapProgress, type OnStep, type Steps, toEnd } from '../base/steps';
import { writtenPath } from '../base/text/rendered-path';
import { type Analysis, withFindingsOf } from '../check/analyse';
import { checkedFilesOf } from '../check/check';
import { withErrors } from '../check/errors-first';
import { findingOutageMistake } from '../check/outage-mistake';
import { runnableScenario } from '../check/scenarios';
import { basisChips } from '../generate/plan/basis';
import { chipsOf } from '../generate/plan/chips';
import type { Cluster } from '../input/cluster/cluster';
import { clusterId } from '../input/cluster/cluster-id';
import { filesOf } from '../input/cluster/described-in';
import { describeCluster } from '../model/description/describe';
import { seenNodes } from '../model/disks/seen-nodes';
import type { CheckedFile } from '../model/results/check-result';
import type { OverviewResult } from '../model/results/overview/overview-result';
import { type ClusterReport, isReportOf, type MadeBy, type ReportData } from '../model/results/report';
import type { OutageMistake } from '../model/results/simulation/lasting';
import { pictureOf } from '../present/picture/picture';
import { topologyOf } from '../present/picture/topology';
import { settingPlaces } from '../present/setting-places';
import { filesAbout, overlaySources } from '../workspace/files-about';
import { withoutLaterStates, withScenarioInstances } from '../workspace/joining';
import { withoutBases } from '../workspace/kustomize/lineage';
import { proposalOf } from '../workspace/proposal/proposal';
import { agedTo } from '../workspace/workspace';
import { orderFix } from './order-fix';
import { answering } from './overview/answers';
import { clustersIn } from './overview/list';
import { overviewOf, workingOutRows } from './overview/overview';
import { savedPlanOf } from './purchase-plan';

export interface ReportOptions {
  readonly title: string;
  readonly madeBy: MadeBy;
  /**
   * The path of a cluster that must be shown. By default, the report omits a later state of a cluster, such as the
   * topology to which a scenario changes it.
   */
  readonly about?: string;
  /** An overview that has been worked out, for the first page of a report that chooses its clusters itself. */
  readonly firstPage?: OverviewResult | undefined;
}

/** Returns the data of a saved report: the findings of the files, and the answers and remedies for each cluster. */
export function report(
  checked: Analysis,
  { firstPage, ...options }: ReportOptions,
  onStep?: OnStep,
): ReportData {
  const analysis = agedTo(checked, checked.today);
  const sections = toEnd(reporting(analysis, options), onStep);
  const data =
    firstPage && sections.clusters.length > 1
      ? { ...sections, overview: firstPage }
      : toEnd(addingOverview(sections, analysis));
  return { ...data, clusters: data.clusters.map((section) => withPurchasePlan(section, analysis)) };
}

/** Gives a section the plan of its purchases, because a saved page cannot ask for it later. */
export function withPurchasePlan(section: ClusterReport, analysis: Analysis): ClusterReport {
  const { language, today } = analysis;
  const cluster = analysis.clusters.find(
    (one) => clusterId(one) === section.id && filesOf(one).includes(section.path),
  );
  const purchasePlan =
    cluster && section.size && savedPlanOf(proposalOf(analysis, cluster), { language, today });
  if (!purchasePlan) return section;
  const size = withFields(withErrors(purchasePlan.size, cluster, analysis, language), {
    saving: section.size?.saving ?? null,
  });
  return { ...section, size, purchasePlan: withFields(purchasePlan, { size, deployed: size }) };
}

/** Gives a report of several clusters its first page, unless it has one. The plans must have been aged to today. */
export function* addingOverview(data: ReportData, analysis: Analysis): Steps<ReportData> {
  if (data.overview !== undefined || data.clusters.length < 2) return data;
  const listed = clustersIn(analysis).filter(
    (one) => one.cluster === undefined || data.clusters.some((section) => isReportOf(one, section)),
  );
  return listed.length === 0
    ? data
    : { ...data, overview: overviewOf(yield* workingOutRows(listed), analysis) };
}

/** Runs `report` as a generator that yields every few milliseconds. An editor asks for the slow remedies later. */
export function* reporting(
  checked: Analysis,
  { about, ...options }: Omit<ReportOptions, 'firstPage'>,
): Generator<unknown, ReportData> {
  // The findings stay those of the figures, while the answers use the amounts that are expected today.
  const analysis = agedTo(checked, checked.today);
  const { language } = analysis;
  // `companion` flags a file that the user did not request, and that is read only for the sake of another.
  const requestedFiles = analysis.files.filter(({ companion }) => !companion);
  const judged = analysis.clusters.filter(({ path }) => !analysis.layering?.parts.has(path));
  const requestedClusters = judged.filter(({ path }) => requestedFiles.some((file) => file.path === path));
  // A later state of another cluster is left out, unless `about` names it.
  const initialStates = new Set(withoutLaterStates(withoutBases(requestedClusters), analysis));
  const reportedClusters = judged.flatMap((cluster): ReportedCluster[] => {
    if (requestedClusters.includes(cluster) && !initialStates.has(cluster) && cluster.path !== about)
      return [];
    const requestedPath = filesOf(cluster).find((path) => requestedFiles.some((file) => file.path === path));
    const path =
      requestedPath ?? requestedFiles.find((file) => isTargetOfScenario(cluster, file.path, analysis))?.path;
    // A cluster without a requested file was read only because another file builds on it, so it is left out.
    return path === undefined ? [] : [{ cluster, path, paths: filesAbout(cluster, analysis) }];
  });
  const shownPaths = reportedClusters.flatMap(({ path, paths }) => [writtenPath(path), ...paths]);
  const files = checkedFilesOf(withFindingsOf(new Set(shownPaths), analysis));
  const clusters: ClusterReport[] = [];
  for (const reported of reportedClusters) {
    const count = reportedClusters.length;
    const steps = reportingCluster(reported, files, analysis);
    const section = yield* count > 1 ? mapProgress(steps, () => clusters.length / count) : steps;
    if (section !== undefined) clusters.push(section);
  }
  const coveredPaths = new Set(
    clusters.flatMap(({ file, otherFiles }) => [file, ...otherFiles].map(({ path }) => path)),
  );
  const otherFiles = files.filter(({ path, findings }) => !coveredPaths.has(path) && findings.length > 0);
  return { language, ...options, clusters, otherFiles };
}

/** A cluster of a report, with the requested file under which it is shown (`path`) and all files about it (`paths`). */
export interface ReportedCluster {
  readonly cluster: Cluster;
  readonly path: string;
  readonly paths: readonly string[];
}

/** Returns the section on a cluster, if its file is among `files`. The plans must have been aged to today. */
export function* reportingCluster(
  { cluster, path, paths }: ReportedCluster,
  files: readonly CheckedFile[],
  analysis: Analysis,
): Steps<ClusterReport | undefined> {
  const file = files.find((checked) => checked.path === writtenPath(path));
  if (file === undefined) return undefined;
  const scenarios = analysis.files.flatMap(({ read, companion }) => (companion ? [] : (read.scenario ?? [])));
  // For each scenario that adds nodes, the picture that includes these nodes.
  const scaledOutPictures = scenarios.flatMap((scenario) => {
    const scaledOutCluster = withScenarioInstances(cluster, scenario, analysis);
    if (scaledOutCluster.instances.length <= cluster.instances.length) return [];
    const described = describeCluster(scaledOutCluster, analysis.plans.get(cluster));
    const topology = topologyOf(scaledOutCluster, analysis.lines, described);
    return [[scenario.path, pictureOf(topology, described, analysis.language)] as const];
  });
  const ownPaths = [...paths, ...overlaySources(cluster, analysis)];
  const otherFiles = files.filter(
    (other) => other !== file && ownPaths.includes(other.path) && other.findings.length > 0,
  );
  return {
    ...(yield* clusterReport(cluster, file, analysis)),
    otherFiles,
    ...(scaledOutPictures.length > 0 && { scaledOut: Object.fromEntries(scaledOutPictures) }),
  };
}

function isTargetOfScenario(cluster: Cluster, scenarioPath: string, analysis: Analysis): boolean {
  const runnable = runnableScenario(analysis, scenarioPath);
  return runnable.ok && runnable.result.cluster === cluster;
}

/** Returns the report's section on one cluster. A cluster that cannot be modelled gets only its topology and findings. */
function* clusterReport(
  cluster: Cluster,
  file: CheckedFile,
  analysis: Analysis,
): Generator<unknown, Omit<ClusterReport, 'otherFiles'>> {
  const { language, lines, plans } = analysis;
  const answers = yield* answering(cluster, analysis, 'page');
  const { survive, size: sized } = answers;
  const described = survive && describeCluster(cluster, plans.get(cluster));
  const sharesFile = analysis.clusters.some(
    (other) => other !== cluster && writtenPath(other.path) === writtenPath(cluster.path),
  );
  // Do not offer to add nodes while an error stops the deployment, or while something cannot be read.
  const isBlocked =
    sized?.unread || (sized?.outcome.decidedBy === 'files' && sized.outcome.status !== 'warning');
  const order =
    sized && !isBlocked && (sized.recommended ?? 'nodes') === 'nodes'
      ? orderFix(cluster, analysis, sized.needs)?.fix
      : undefined;
  const topology = topologyOf(cluster, lines, described, analysis.files);
  const noSpareWarning = described && noSpareStore(described);
  const plan = described && provenOf(described).source.plan;
  const [worstLoss] = (survive?.alone ?? []).toSorted((a, b) => b.unavailable - a.unavailable);
  const mistake =
    worstLoss && survive?.outcome.status === 'failed' && survive.outcome.decidedBy === 'quorums'
      ? yield* findingOutageMistake(worstLoss.domains.join(','), cluster, analysis)
      : undefined;
  return {
    id: clusterId(cluster),
    // The arguments that select this cluster on the command line.
    input: [writtenPath(cluster.path), ...(sharesFile ? ['--cluster', clusterId(cluster)] : [])],
    name: cluster.name,
    path: writtenPath(filesOf(cluster).includes(file.path) ? file.path : cluster.path),
    kind: cluster.kind,
    version: cluster.version.value,
    ...(cluster.version.origin === 'default' && { isVersionAssumed: true }),
    topology,
    picture: pictureOf(topology, described, language),
    settings: settingPlaces(cluster, analysis),
    ...(described && { seen: seenNodes(cluster, described) }),
    ...answers,
    ...(described && { chips: chipsOf({ cluster, plan: plans.get(cluster) }, language) }),
    ...(described && { basis: basisChips({ cluster, plan }, language) }),
    ...(order && { order }),
    ...(noSpareWarning && { noSpare: render(noSpareWarning, language) }),
    ...(mistake && { mistake: rendered<OutageMistake>(mistake, language) }),
    file,
  };
}
