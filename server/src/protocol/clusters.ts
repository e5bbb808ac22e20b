import type { ReportTab } from './requests';
import type { RunCaption } from './run-caption';

/** Requests the clusters of a file, which need not be open. A cluster in several files is listed with its first file. */
export const clustersRequest = 'regionwise/clusters';

export interface ClustersParams {
  readonly uri: string;
  /** True to also request the verdict and the parts of each cluster, which takes longer. */
  readonly withTrees?: boolean;
  readonly simulated?: readonly SimulatedDown[];
  /** The scenario verdicts of an earlier answer. Pass them only if no file has changed since. */
  readonly judged?: JudgedScenarios | undefined;
  /** True to also simulate the scenarios that `judged` lacks, which is slowest. It requires `withTrees`. */
  readonly judgesScenarios?: boolean;
}

/** The verdict on each scenario, by path. `passes` agrees with the Test Explorer and with the exit code of `simulate`. */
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
  /** The document and the cluster, as in `SimulateParams`. */
  readonly uri: string;
  readonly cluster?: string | undefined;
  /** The ids of the instances that are down, as in `OutcomeLine`. */
  readonly down: readonly string[];
  /** The failed parts, in the syntax of `--fail`. Absent for a scenario, an operation, a partition or a disk fault. */
  readonly fail?: readonly string[] | undefined;
  readonly caption?: RunCaption | undefined;
}

export interface ClustersAnswer {
  readonly clusters: readonly WorkspaceCluster[];
  /** The URIs of the files that the answer depends on, by path. */
  readonly files: Readonly<Record<string, string>>;
  /** The verdicts on the scenarios that the trees show. */
  readonly judged?: JudgedScenarios;
  /** True if a scenario in the trees has no verdict yet. */
  readonly hasUnjudged?: boolean;
}

export interface WorkspaceCluster {
  readonly uri: string;
  /** The value for `Run.cluster`. Absent if the file has only one cluster. */
  readonly cluster?: string;
  readonly name: string;
  /** The cluster's version, or an empty string if no file gives it. */
  readonly detail: string;
  /** The display path of the file. */
  readonly path: string;
  readonly tree?: TreeRow;
}

/** A row of the side bar: a cluster, a verdict, a failure domain, a group or a scenario. */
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
  /** For a `verdict` row (survival or capacity), the tab of the report that explains it. */
  readonly tab?: ReportTab;
  /** The value for `Run.fail`. Absent if the row cannot fail or is already down. */
  readonly fail?: string;
  /** The row's position in one of the answer's `files`. Lines and characters are counted from 0. */
  readonly at?: { readonly path: string; readonly line: number; readonly character: number };
  readonly children: readonly TreeRow[];
}
