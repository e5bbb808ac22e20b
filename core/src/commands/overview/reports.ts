/** Works out the reports behind the rows of an overview, one row at a time. */

import type { Steps } from '../../base/steps';
import { writtenPath } from '../../base/text/rendered-path';
import { type Analysis, clusterFindings } from '../../check/analyse';
import { type PiecemealCheck, piecemealCheck } from '../../check/piecemeal';
import type { Cluster } from '../../input/cluster/cluster';
import { clusterId } from '../../input/cluster/cluster-id';
import type { CheckedFile } from '../../model/results/check-result';
import { type ClusterReport, isReportOf } from '../../model/results/report';
import { catalogue } from '../../rules/catalogue';
import { filesAbout, overlaySources } from '../../workspace/files-about';
import { agedTo, type VersionOptions, withStatedFigures } from '../../workspace/workspace';
import { type ReportedCluster, reportingCluster, withPurchasePlan } from '../report';
import type { ListedCluster } from './list';
import { type OwnCopy, withOwnCopy } from './row';

/** A report with its place among all reports of the page. */
export interface PlacedReport {
  readonly place: number;
  readonly report: ClusterReport;
}

interface Planned extends ReportedCluster {
  readonly row: ListedCluster;
  /** The paths of all files whose findings the report shows. */
  readonly ownPaths: readonly string[];
}

/** The reports of some listed clusters. No report stays in memory. */
export class OverviewReports {
  /** The findings stay those of the figures, while the answers use the amounts that are expected today. */
  private readonly stated: Analysis;
  private readonly planned: readonly Planned[];
  private readonly check: PiecemealCheck;

  constructor(
    private readonly listed: readonly ListedCluster[],
    analysis: Analysis,
    options: VersionOptions,
  ) {
    this.stated = withStatedFigures(analysis);
    this.planned = analysis.clusters.flatMap((cluster) => {
      const { path } = cluster;
      const named = { id: clusterId(cluster), input: [writtenPath(path)] };
      const row = listed.find((one) => isReportOf(one, named));
      if (row === undefined || analysis.layering?.parts.has(path)) return [];
      const paths = filesAbout(cluster, analysis);
      return {
        cluster,
        path,
        paths,
        row,
        ownPaths: [row.path, ...paths, ...overlaySources(cluster, analysis)],
      };
    });
    const shownPaths = this.planned.flatMap(({ row, paths }) => [row.path, ...paths]);
    this.check = piecemealCheck(this.stated, new Set(shownPaths), options);
  }

  /** True if the page has one report and no list of clusters. */
  get isOneReport(): boolean {
    return this.listed.length === 1 && this.planned.length === 1;
  }

  /** Returns the reports of a row, which usually has one. They use the models that the row has left on its `copy`. */
  *workingOut(row: ListedCluster, copy: OwnCopy): Steps<PlacedReport[]> {
    const reports: PlacedReport[] = [];
    for (const [place, planned] of this.planned.entries()) {
      if (planned.row !== row) continue;
      // The row of a proposal is about the deployed cluster.
      const isSame = planned.cluster === row.cluster && !row.cluster.proposed?.deployed;
      const own = isSame ? copy : withOwnCopy(planned.cluster, this.stated);
      const { cluster = planned.cluster } = own;
      const analysis = agedTo(own.analysis, own.analysis.today);
      const files = this.check(planned.ownPaths, (one) =>
        this.findingsOf(one, one === planned.cluster && own),
      );
      const report = yield* reportingCluster({ ...planned, cluster }, files, analysis);
      if (report !== undefined) reports.push({ place, report: withPurchasePlan(report, analysis) });
    }
    return reports;
  }

  /** Returns the files that are too damaged to give a cluster. Each has a row, and only its findings. */
  damagedFiles(): CheckedFile[] {
    const covered = new Set(this.planned.flatMap(({ ownPaths }) => ownPaths));
    const paths = this.listed.flatMap(({ path }) => (covered.has(path) ? [] : path));
    return this.check(paths, (one) => this.findingsOf(one)).filter(({ findings }) => findings.length > 0);
  }

  private findingsOf(original: Cluster, own: OwnCopy | false = false) {
    const { cluster = original, analysis } = own || withOwnCopy(original, this.stated);
    return clusterFindings(cluster, withStatedFigures(analysis), catalogue);
  }
}
