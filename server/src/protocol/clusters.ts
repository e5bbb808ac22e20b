/**
 * This module defines the request that fills the editor's side bar. Each cluster there has a *tree* of rows. A *part*
 * is a row for something that can fail, such as a zone or a machine.
 */

import type { ReportPlace } from './report-place';
import type { RunCaption } from './run-caption';

/** Requests the clusters of a file, which need not be open. A cluster in several files is listed with its first file. */
export const clustersRequest = 'regionwise/clusters';

export interface ClustersParams {
  readonly uri: string;
  /** True to also request the tree of each cluster, which takes longer. */
  readonly withTrees?: boolean;
  /** The simulations that the client displays. The trees mark the nodes that are down in these simulations. */
  readonly simulated?: readonly SimulatedDown[];
  /** The scenario verdicts of an earlier answer. Pass them only if no file has changed since. */
  readonly judged?: JudgedScenarios | undefined;
  /**
   * True to also simulate the scenarios that `judged` lacks, which is the slowest part of the request. It requires
   * `withTrees`.
   */
  readonly judgesScenarios?: boolean;
}

/**
 * The verdict on each scenario, by path. `passes` is true if the `simulate` command would succeed. `verdict` is the
 * headline, and `files` has the files that the verdict depends on.
 */
export type JudgedScenarios = Readonly<
  Record<
    string,
    {
      readonly passes: boolean;
      readonly hasExpectations?: boolean;
      readonly verdict: string;
      readonly files: ClustersAnswer['files'];
    }
  >
>;

/** The nodes that are down at the end of a simulation that the client displays. */
export interface SimulatedDown {
  /** The URI of the simulated document. */
  readonly uri: string;
  /** The id or name of the simulated cluster, if the document has several. */
  readonly cluster?: string | undefined;
  /** The ids of the instances that are down. */
  readonly down: readonly string[];
  /** The ids of those that run, but are cut off from the majority. */
  readonly cutOff?: readonly string[];
  /**
   * The failed parts, in the syntax of `--fail`. Absent for a scenario, an operation, a network partition or a disk
   * fault.
   */
  readonly fail?: readonly string[] | undefined;
  /** The summary of the simulation, which replaces the cluster's verdict in the tree. */
  readonly caption?: RunCaption | undefined;
}

export interface ClustersAnswer {
  readonly clusters: readonly WorkspaceCluster[];
  /** The URIs of the files that the answer depends on, by path. */
  readonly files: Readonly<Record<string, string>>;
  /** The URIs of the overlays that the file is a part of. Each lists its own clusters, so a client asks for them too. */
  readonly overlays?: readonly string[];
  /** The verdicts on the scenarios that the trees show. */
  readonly judged?: JudgedScenarios;
  /** True if a scenario in the trees has no verdict yet. */
  readonly hasUnjudged?: boolean;
}

export interface WorkspaceCluster {
  readonly uri: string;
  /** The id by which a request for a simulation selects this cluster. Absent if the file has only one cluster. */
  readonly cluster?: string;
  readonly name: string;
  /** The cluster's version, or an empty string if no file gives it. */
  readonly detail: string;
  /** The display path of the file. */
  readonly path: string;
  /** Set if the file gives no complete cluster, so that no command can answer for it. It always has a `tree`. */
  readonly isUnread?: true;
  readonly tree?: TreeRow;
}

/** A row of the side bar. A `group` row is a heading for other rows. */
export interface TreeRow {
  readonly kind: 'cluster' | 'verdict' | 'domain' | 'machine' | 'pod' | 'group' | 'scenario';
  readonly label: string;
  readonly detail: string;
  /** For a cluster, its verdict. For a part, `failed` if all of it is down, and `warning` if some of it is. */
  readonly status?: 'ok' | 'warning' | 'failed' | 'unknown';
  /** The full verdict, with its mark. For a machine or a Pod, it says whether that part can be taken down now. */
  readonly verdict?: string;
  /** True if the status comes only from a simulation. */
  readonly isSimulated?: boolean;
  /** For a `verdict` row (survival or capacity), the tab or topic of the report that explains it. */
  readonly tab?: ReportPlace;
  /**
   * The value of `fail` in a request that simulates this part's failure. Absent if the row cannot fail or is already
   * down.
   */
  readonly fail?: string;
  /** The row's position in one of the answer's `files`. Lines and characters are counted from 0. */
  readonly at?: { readonly path: string; readonly line: number; readonly character: number };
  readonly children: readonly TreeRow[];
}

/** Requests the rows that the clusters of a file have in the overview. The file need not be open. */
export const overviewRowsRequest = 'regionwise/overviewRows';

export interface OverviewRowsParams {
  readonly uri: string;
}

export interface OverviewRowsAnswer extends Pick<ClustersAnswer, 'files' | 'overlays'> {
  /** The rows as JSON texts, which a client only passes on to `regionwise/overviewPage`. */
  readonly rows: readonly string[];
}

/** Requests the page of all clusters. It only draws the rows that are ready, so it is quick. */
export const overviewPageRequest = 'regionwise/overviewPage';

export interface OverviewPageParams {
  /** The name of the workspace. */
  readonly name?: string | undefined;
  /** The files that look like topologies. A file without `rows` has no answer yet. */
  readonly files: readonly { readonly uri: string; readonly rows?: readonly string[] | undefined }[];
}

export interface OverviewPage {
  readonly title: string;
  /** The links have the file's URI in `data-open`, the cluster's id in `data-cluster`, and a `ReportPlace` in `data-place`. */
  readonly html: string;
}
