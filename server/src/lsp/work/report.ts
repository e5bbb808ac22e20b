/** This module has the background job that builds the report page, optionally with finished simulations or a maintenance in it. */

import { firstSyntaxError, type Language, remembered, render, syntaxRefusal, translate } from '#core/base';
import type { Analysis } from '#core/check';
import { addingOverview, pendingProposal, reporting, report as wholeReport } from '#core/commands';
import { judgedClusters } from '#core/editor';
import { clusterId, writtenPath } from '#core/input';
import type { ClusterReport, ReportData, SimulateResult } from '#core/model';
import { filesAbout, overlaySources, planPath, proposalOf } from '#core/workspace';
import type { BrokenFile } from '../../protocol/report-page';
import type { ReportTab, ShownSimulations } from '../../protocol/requests';
import { failsParts } from '../../protocol/run-name';
import type { ProposedReport } from '../../report/compare/version';
import { reportPage } from '../../report/page';
import { version } from '../../version';
import { messages } from '../messages';
import { type DeployedFiles, deployedVersionOf } from './change';
import { isNamedBy } from './document-clusters';
import { chosenFailure } from './down-parts';
import type { JobParams } from './job-params';
import { LruCache } from './lru-cache';
import { openTried, type Tried } from './proposal/tried';
import { type RunInFiles, runInFiles } from './simulation/in-files';
import { chosenStop, planMaintenance } from './simulation/maintenance';
import { type WavesInFiles, wavesInFiles } from './simulation/waves-in-files';

export interface ReportJobParams extends JobParams {
  /** The result of the simulation to show in the report, as the JSON text of a `SimulateResult`. */
  readonly played?: string;
  /** The id of the simulated cluster. */
  readonly simulatedIn?: string;
  /** A second simulation to show for comparison, in the same form as `played`. */
  readonly compared?: string;
  /** The parameters with which these simulations were requested. The job plans a maintenance itself. */
  readonly shown?: ShownSimulations;
  readonly tab?: ReportTab | undefined;
  /** The names of the open folds, if the other costly ones are to stay empty. */
  readonly folds?: readonly string[] | undefined;
  /** The proposal that the report shows. The simulations are then those of the proposal. */
  readonly tried?: Tried | undefined;
  /** The version whose machines have been bought. */
  readonly bought?: DeployedFiles | undefined;
  /** The URI of each linked file by path, for a standalone page. */
  readonly links?: Readonly<Record<string, string>>;
}

/** A finished report page. With a simulation, `failure` has the outcome for each instance. */
export interface BuiltReport {
  readonly title: string;
  readonly html: string;
  /** The paths of the files of the page's clusters. */
  readonly paths: readonly string[];
  /** The first of these files that has a syntax error, if any. */
  readonly broken: BrokenFile | undefined;
  readonly failure?: {
    readonly sentence: string;
    readonly ok: boolean;
    /** Absent for a proposal. */
    readonly inFiles?: RunInFiles;
  };
  /** Set if a maintenance was requested. With a problem, `html` is empty. */
  readonly maintenance?: WavesInFiles | { readonly problem: string };
}

/**
 * Returns the cache of an analysis's report data. The data does not depend on any simulation. The cache key is the
 * report's title, which differs by language.
 */
const reportCacheOf = remembered((_: Analysis) => new LruCache<ReportData>(1));

/** Builds the report of a document's clusters as one page. */
export function* report(
  analysis: Analysis,
  {
    path,
    language,
    played: resultJson,
    simulatedIn: simulatedClusterId,
    compared: comparedJson,
    shown: requestedRuns,
    tab,
    folds,
    links,
    bought,
    tried,
  }: ReportJobParams,
): Generator<unknown, BuiltReport> {
  const title = `${translate(messages.report, language)} · ${titleOf(path, analysis)}`;
  const dataOf = (one: Analysis) =>
    reportCacheOf(one).getOrCompute(title, function* () {
      const data = yield* reporting({ ...one, language }, { title, madeBy: { version } });
      // The overview always shows today's clusters.
      return one === analysis ? yield* addingOverview(data, { ...one, language }) : data;
    });
  const ofFiles = yield* dataOf(analysis);
  const opened = tried && (yield* openTried(analysis, tried, language));
  const proposal = opened?.ok ? opened.result : undefined;
  const section =
    proposal && (yield* dataOf(proposal.analysis)).clusters.find(({ id }) => id === tried?.cluster);
  const proposed: ProposedReport | undefined =
    tried && opened?.ok === false
      ? { id: tried.cluster, problem: render(opened.problem, language) }
      : tried &&
        section && { id: section.id, cluster: section, titles: proposal.titles, wanted: tried.wanted };
  const simulated = proposal?.analysis ?? analysis;
  const isPending = ({ id, path: clusterPath, size }: ClusterReport) => {
    const cluster = judgedClusters(analysis).find(
      (one) => clusterId(one) === id && isNamedBy(one, clusterPath),
    );
    // A standalone page cannot ask for the order later.
    if (cluster === undefined || size === undefined || links !== undefined) return false;
    return (
      pendingProposal(proposalOf(analysis, cluster), bought && deployedVersionOf(clusterPath, bought)) !==
      undefined
    );
  };
  const data = {
    ...ofFiles,
    clusters: ofFiles.clusters.map((one) => ({ ...one, hasPendingOrder: isPending(one) })),
  };
  const options = { tab, folds, proposed, ...(links && { hrefOf: (file: string) => links[file] }) };
  const shownClusters = judgedClusters(analysis).filter((one) =>
    data.clusters.some(({ id, path }) => id === clusterId(one) && isNamedBy(one, path)),
  );
  // Add the plan's path explicitly, because `filesAbout` omits a plan that could not be read at all.
  const paths = [
    ...new Set(
      shownClusters.flatMap((one) => [
        ...filesAbout(one, analysis).map(writtenPath),
        ...overlaySources(one, analysis),
        planPath(one.path),
      ]),
    ),
  ];
  const pageInfo = { title, paths, broken: brokenFile(analysis, [path, ...paths], language) };
  if (requestedRuns?.operation === 'maintenance') {
    const planned = yield* planMaintenance(analysis, { ...requestedRuns, path, language });
    if ('problem' in planned) return { ...pageInfo, html: '', maintenance: planned };
    const { cluster, result } = planned;
    const report = data.clusters.find((one) => one.id === clusterId(cluster) && isNamedBy(cluster, one.path));
    const maintenance = report && { report, result, chosen: chosenStop(cluster, requestedRuns, language) };
    return {
      ...pageInfo,
      html: reportPage(data, { ...options, maintenance }, requestedRuns),
      maintenance: wavesInFiles(analysis, planned, language),
    };
  }
  if (resultJson === undefined) return { ...pageInfo, html: reportPage(data, options) };
  const result: SimulateResult = JSON.parse(resultJson);
  const cluster = judgedClusters(simulated).find(
    (one) => clusterId(one) === simulatedClusterId && isNamedBy(one, result.path),
  );
  if (cluster === undefined) return { ...pageInfo, html: reportPage(data, options) };
  const comparedResult =
    comparedJson === undefined ? undefined : (JSON.parse(comparedJson) as SimulateResult);
  const withRuns = (one: ClusterReport) =>
    one.id === simulatedClusterId && isNamedBy(cluster, one.path)
      ? { ...one, simulations: [result], ...(comparedResult && { compared: comparedResult }) }
      : one;
  const { sentence, ok } = result.verdict;
  const down =
    requestedRuns && failsParts(requestedRuns)
      ? chosenFailure(cluster, simulated.plans.get(cluster), requestedRuns)
      : undefined;
  // The lines of a proposal are in no file, and its run must not be restored on today's cluster.
  if (proposed?.cluster)
    return {
      ...pageInfo,
      html: reportPage(data, {
        ...options,
        down,
        tab: 'failures',
        proposed: { ...proposed, cluster: withRuns(proposed.cluster) },
      }),
      failure: { sentence, ok },
    };
  return {
    ...pageInfo,
    html: reportPage({ ...data, clusters: data.clusters.map(withRuns) }, { ...options, down }, requestedRuns),
    failure: {
      sentence,
      ok,
      inFiles: runInFiles(
        analysis,
        cluster,
        result,
        result.scenario === undefined ? path : writtenPath(cluster.path),
        language,
      ),
    },
  };
}

/** Builds the report as a page to save. It has the remedies, and no links to files, because it may be saved anywhere. */
export function* savedReport(analysis: Analysis, { path, language }: JobParams): Generator<unknown, string> {
  const title = `${translate(messages.report, language)} · ${titleOf(path, analysis)}`;
  yield;
  return reportPage(wholeReport({ ...analysis, language }, { title, madeBy: { version } }), {
    hrefOf: () => undefined,
  });
}

/** The files of all overlays tend to have the same names, so their folder is added. */
function titleOf(path: string, analysis: Analysis): string {
  const isOverlay = analysis.clusters.some(
    ({ overlay }) => overlay?.ownFiles.includes(path) && !overlay.bases.includes(path),
  );
  return path
    .split('/')
    .slice(isOverlay ? -2 : -1)
    .join('/');
}

function brokenFile(
  { files }: Analysis,
  paths: readonly string[],
  language: Language,
): BrokenFile | undefined {
  const clusterFiles = files.filter(({ path }) => paths.includes(path));
  const [error, refusal] = [firstSyntaxError(clusterFiles), syntaxRefusal(clusterFiles)];
  return error && refusal && { sentence: render(refusal, language), path: error.path, line: error.line - 1 };
}
