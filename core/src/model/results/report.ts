/** All that a report says, as plain data: whoever shows it needs no engine. */

import type { Language } from '../../base/messages/message';
import type { Words } from '../../base/messages/rendered';
import type { DocumentKind } from '../../input/cluster/cluster';
import type { AnswerOutcome, Headline } from './outcome';
import type { CheckedFile, FixResult, SimulateResult, SurviveResult } from './results';
import type { SizeResult } from './size-result';
import type { TopologyNode } from './topology';

export interface ReportData {
  readonly language: Language;
  readonly title: string;
  readonly madeBy: MadeBy;
  readonly clusters: readonly ClusterReport[];
  /** Files with findings that belong to no cluster above. */
  readonly otherFiles: readonly CheckedFile[];
}

/** How to get the same report again. */
export interface MadeBy {
  readonly version: string;
  /** The command line that writes this report; absent in an editor. */
  readonly command?: string;
}

/** What dumps and pasted output show of a node. */
export interface SeenNode {
  readonly id: string;
  /** Absent where it is up, or not known. */
  readonly state?: 'down' | 'leaving' | 'gone';
  /** The measured share of its disk that is in use. */
  readonly fill?: number;
  /** Its disk is beyond PD's `low-space-ratio`. */
  readonly isLowOnSpace?: true;
}

/** The worst news about a cluster. */
export interface OverallVerdict extends Headline {
  /** The answer that has the details. */
  readonly topic: 'failures' | 'capacity' | 'findings';
}

/** The verdict on one objective of the plan, under today's load. */
export interface ObjectiveVerdict extends OverallVerdict, AnswerOutcome {
  readonly key: string;
  /** What the headline says, however long. */
  readonly sentence: Words;
}

export interface ClusterReport {
  /** Unique among the clusters of a file. */
  readonly id: string;
  readonly name: string;
  readonly path: string;
  readonly kind: DocumentKind;
  /** As written, `v8.5.0`. */
  readonly version: string;
  /** No file gives the version: the newest LTS is taken. */
  readonly isVersionAssumed?: true;
  readonly topology: TopologyNode;
  /** The nodes that are known not to be up, and the stores whose fill was measured. */
  readonly seen?: readonly SeenNode[];
  /** Why nobody can say what it survives, where it is a template that is not filled in. */
  readonly unfilled?: string;
  /** Absent for a template and for a fragment, of which nobody can say what it survives. */
  readonly survive: SurviveResult | undefined;
  /** What it holds and needs; absent for the same. */
  readonly size?: SizeResult;
  /** Absent for the same. */
  readonly overall?: OverallVerdict;
  /** Absent where the files have errors. */
  readonly objectives?: readonly ObjectiveVerdict[];
  /** What the plan could settle. Absent for a template and for a fragment. */
  readonly chips?: readonly Chip[];
  /** Says that no store is spare to rebuild a lost one. */
  readonly noSpare?: string;
  /** Adds the nodes that `size` orders. */
  readonly order?: FixResult;
  /** The file that was checked: its own, or the scenario for which it was read. */
  readonly file: CheckedFile;
  /** Its plan, policies, dumps and the other files that describe it, where they have findings. */
  readonly otherFiles: readonly CheckedFile[];
  /** The paths and flags that name it to a command. */
  readonly input: readonly string[];
  /** The drawing with the nodes that a scenario adds, by the path of the scenario. */
  readonly scaledOut?: Readonly<Record<string, TopologyNode>>;
  /** Another run, which is shown side by side with the first of `simulations`. */
  readonly compared?: SimulateResult;
  /** Failures and scenarios that were played for this report. */
  readonly simulations?: readonly SimulateResult[];
}

/** The answers that a fact bears on. `writes` is a simulation with writes. */
export type ChipTopic = 'failures' | 'capacity' | 'writes';

/** An assumption that a key of the plan can settle. */
export interface Chip {
  /** The id of its question: `workload.reads`. */
  readonly key: string;
  /** The value that is in use, in a few words: `80 % reads`. */
  readonly label: string;
  readonly question: string;
  /** The `rests` of conditions and the measurements that its answer gives. */
  readonly settles: readonly string[];
  /** The answers that show it even if no condition rests on it. */
  readonly topics: readonly ChipTopic[];
  /** The chip of the zones by subnet. A click confirms them, and asks nothing. */
  readonly isGuess?: boolean;
}
