import type { ReportTab } from './requests';
import type { RunCaption } from './run-caption';

/** Asks for the clusters of a file, which need not be open. A cluster of several files is listed with the first of them. */
export const clustersRequest = 'regionwise/clusters';

export interface ClustersParams {
  readonly uri: string;
  /** Also asks for the verdict and the parts of each cluster, which takes longer. */
  readonly withTrees?: boolean;
  readonly simulated?: readonly SimulatedDown[];
  /** As an earlier answer gave them, while no file has changed since. */
  readonly judged?: JudgedScenarios | undefined;
  /** With `withTrees`: also simulates the scenarios that `judged` lacks, which takes longest. */
  readonly judgesScenarios?: boolean;
}

/** By the path of the scenario. It passes as it does in the Test Explorer and by the exit code of `simulate`. */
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

/** What is down at the end of a simulation that the client shows. */
export interface SimulatedDown {
  /** As in `SimulateParams`. */
  readonly uri: string;
  readonly cluster?: string | undefined;
  /** As `OutcomeLine` has them. */
  readonly down: readonly string[];
  /** The parts that it takes down, as `--fail` takes them. Absent for a scenario, an operation, a partition and a bad disk. */
  readonly fail?: readonly string[] | undefined;
  readonly caption?: RunCaption | undefined;
}

export interface ClustersAnswer {
  readonly clusters: readonly WorkspaceCluster[];
  /** The URIs of the files that the answer rests on, by their paths. */
  readonly files: Readonly<Record<string, string>>;
  /** The verdicts on the scenarios that the trees show. */
  readonly judged?: JudgedScenarios;
  /** Some scenario in the trees has no verdict yet. */
  readonly hasUnjudged?: boolean;
}

export interface WorkspaceCluster {
  readonly uri: string;
  /** As `Run` takes it. Absent where the file has only one. */
  readonly cluster?: string;
  readonly name: string;
  /** The version, where a file gives it. */
  readonly detail: string;
  /** Of the file, as people read it. */
  readonly path: string;
  readonly tree?: TreeRow;
}

/** A cluster, one of its failure domains, or its scenarios. */
export interface TreeRow {
  readonly kind: 'cluster' | 'verdict' | 'domain' | 'machine' | 'pod' | 'group' | 'scenario';
  readonly label: string;
  readonly detail: string;
  /** The verdict of a cluster. A part has `failed` if all of it is down, and `warning` if some of it is. */
  readonly status?: 'ok' | 'warning' | 'failed' | 'unknown';
  /** The verdict in full, with its mark. A machine or a Pod has lines that say whether it can be taken down now. */
  readonly verdict?: string;
  /** The status comes from a simulation alone. */
  readonly isSimulated?: boolean;
  /** Of a `verdict`, which is that of survival or of capacity: the tab of the report that explains it. */
  readonly tab?: ReportTab;
  /** As `Run` takes it. Absent where the row cannot fail, or is down already. */
  readonly fail?: string;
  /** From 0, in one of the answer's `files`. */
  readonly at?: { readonly path: string; readonly line: number; readonly character: number };
  readonly children: readonly TreeRow[];
}
