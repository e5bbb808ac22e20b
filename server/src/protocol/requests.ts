/** The custom requests of the language server. The extension imports only this folder. Other clients rely on these shapes too. */

import type { RunCaption } from './run-caption';

/** A request that takes long may name a progress, as those of the protocol may: then it tells there how far it is. */
export interface WorkDone {
  readonly workDoneToken?: string | number;
}

/** Asks for the report of a document's cluster as one self-contained HTML page. */
export const reportRequest = 'regionwise/report';

export const reportTabs = ['overview', 'failures', 'capacity', 'findings'] as const;

export type ReportTab = (typeof reportTabs)[number];

/** Where a report opens: on a tab, or at the unfolded bill in the overview. */
export type ReportPlace = ReportTab | 'bill';

/** The tab that an argument of a command names; nothing for any other value. */
export function readTab(value: unknown): ReportTab | undefined {
  return reportTabs.find((tab) => tab === value);
}

export interface ReportParams extends WorkDone {
  readonly uri: string;
  /** The tab on which the page opens; without it, the overview. */
  readonly tab?: ReportTab | undefined;
}

/**
 * The page needs no script of ours to lead back into the source: whoever shows it makes every element with
 * `data-line` (from 0, with `data-character` and, for another file than the report's own, `data-path`) a link
 * to that place. Such elements are buttons or anchors, so that the keyboard reaches them.
 */
export interface ReportAnswer {
  readonly title: string;
  /** A whole page with styles and scripts inline, each with `nonce="{{nonce}}"` to be filled in. */
  readonly html: string;
  /** The URI of every `data-path` that the page names; what is not here is not opened. */
  readonly files?: Readonly<Record<string, string>>;
}

/** Sent after every analysis of an open document, for the language status item. */
export const statusNotification = 'regionwise/status';

export interface StatusParams {
  readonly uri: string;
  /** `none`: not one of ours. */
  readonly kind: string;
  readonly version: string;
  readonly errors: number;
  readonly warnings: number;
  readonly sentence: string;
  /** The overall verdict on the first cluster, with its mark; absent until that is known. */
  readonly headline?: string;
  /** Clusters that the file describes, alone or with others, and their TiKV stores. */
  readonly clusters?: number;
  readonly stores?: number;
  /** The name of the plan that is read with it. */
  readonly plan?: string;
  /** Of a file that looks like a topology and was not recognised: why not. */
  readonly unread?: string;
}

/** Asks for a documentation page of a rule as Markdown; the code as in the diagnostic. */
export const explainRequest = 'regionwise/explain';

export interface ExplainParams {
  readonly code: string;
}

export interface ExplainAnswer {
  readonly markdown: string;
}

/** Asks what can fail in a document's cluster, to choose from. */
export const domainsRequest = 'regionwise/domains';

export interface DomainsParams {
  readonly uri: string;
}

export interface DomainsAnswer {
  readonly domains: readonly FailureChoice[];
  /** Why none of them can be simulated: the file is only a part of a cluster. */
  readonly problem?: string;
}

export interface FailureChoice {
  /** As `--fail` takes it: `zone=z1/host=h2`, `machine=10.0.0.1`. */
  readonly path: string;
  /** What falls with it: `3 TiKV · 1 PD · 1 TiDB`. */
  readonly detail: string;
  /** The kind of domain, to group by: `zone`, `machine`, `pd`… */
  readonly level: string;
  /** Which cluster, where the document has several. */
  readonly cluster?: string;
}

/** Asks for the plan that a document's cluster lacks, as the file that it would be. Nothing is written. */
export const newPlanRequest = 'regionwise/newPlan';

export interface NewPlanParams {
  readonly uri: string;
  /** A key that the user wants to fill in, such as `workload.data`. */
  readonly key?: string;
}

/** Null where the document has no cluster, or no place beside it. */
export interface NewPlanAnswer {
  /** Where the plan belongs. */
  readonly uri: string;
  /** What to write there; absent where a file is there already. */
  readonly text?: string;
  /** With `key`: the plan's whole text with that key, and the UTF-16 offset at which to type its value. */
  readonly focus?: { readonly text: string; readonly offset: number };
}

/** Asks what can be played on a document's cluster: the scenarios in its folder that name it, and the usual ones. */
export const scenariosRequest = 'regionwise/scenarios';

export interface ScenariosParams {
  readonly uri: string;
}

export interface ScenariosAnswer {
  readonly scenarios: readonly ScenarioChoice[];
}

export interface ScenarioChoice {
  readonly label: string;
  readonly detail: string;
  /** Where there are several, the reader chooses again: which zone, which store. */
  readonly runs: readonly { readonly label: string; readonly detail: string; readonly run: Run }[];
  /** What the reader is asked after that. A client that does not ask gets the first choice of each. */
  readonly asks?: readonly RunQuestion[];
}

export interface RunQuestion {
  readonly key: 'rate' | 'duration';
  readonly title: string;
  /** The first is suggested. Any other value may be typed. */
  readonly choices: readonly string[];
}

/** Asks for scenarios to start from, with `ScenariosParams`: of a topology, or of an empty scenario file. Nothing is written. */
export const newScenarioRequest = 'regionwise/newScenario';

export interface NewScenarioAnswer {
  /** None where no saved topology is at hand. */
  readonly drafts: readonly {
    readonly label: string;
    readonly detail: string;
    /** The empty file that was asked about, or one that does not exist yet. */
    readonly uri: string;
    readonly text: string;
  }[];
}

/** Asks what a scenario file expects, with `ScenariosParams`. The file need not be open. */
export const expectationsRequest = 'regionwise/expectations';

export interface ExpectationsAnswer {
  readonly expectations: readonly ExpectationLine[];
}

export interface ExpectationLine {
  readonly text: string;
  /** From 0. */
  readonly line: number;
}

/** Plays a failure, an operation or a scenario. With a progress token, reports how far it is. */
export const simulateRequest = 'regionwise/simulate';

export interface SimulateParams extends WorkDone, Shown {
  readonly uri: string;
  /** Only the verdict and `expect` are wanted. */
  readonly withoutReport?: boolean;
}

/** What a report shows: one run, or two side by side. */
export interface Shown extends Run {
  readonly compared?: Run;
}

export const runOperations = ['restart', 'scaleIn', 'growth', 'write'] as const;

/** What is played: it has one of `fail`, `operation` and `scenario`. */
export interface Run {
  /** As `--fail` and `--how` take them. The parts of a list fail at the same moment. */
  readonly fail?: string | readonly string[];
  readonly how?: string;
  /** With `fail`: the plan's writes go on meanwhile. */
  readonly writes?: boolean;
  /** `restart` and `scaleIn`: of the store with the address in `store`; without one, of all TiKV. `growth`: a year of the plan's. */
  readonly operation?: (typeof runOperations)[number];
  readonly store?: string;
  /** With `write`: as `table`, `rate` and `for` of `do: write` in a scenario. */
  readonly table?: string;
  readonly rate?: string;
  readonly duration?: string;
  /** The URI of a scenario file, which need not be open. It is played on the topology that it names. */
  readonly scenario?: string;
  /** Which one, by its name or as `FailureChoice` has it, where the document has several clusters; without it, the first that has the domain. */
  readonly cluster?: string;
  /** How long it lasts, in ms; without it, for good. */
  readonly healsMs?: number;
  readonly seed?: number;
}

export interface SimulateAnswer {
  /** Why nothing was played; then the rest is empty. */
  readonly problem?: string;
  readonly sentence: string;
  readonly caption?: RunCaption;
  /** The headline and the figures in one line, for a notification. */
  readonly summary?: string;
  readonly ok: boolean;
  /** Of a scenario: the URI of its topology, and what became of its expectations, in their order. */
  readonly topology?: string;
  readonly expect?: readonly (ExpectationLine & { readonly got: string; readonly ok: boolean })[];
  /** What to draw on the lines of the instances, and of the scenario. */
  readonly lines: readonly OutcomeLine[];
  /** The whole report with the simulation in it, as in `ReportAnswer`. */
  readonly html: string;
  readonly title: string;
  readonly files?: Readonly<Record<string, string>>;
}

/** What became of what a line describes, to be drawn behind it: of one instance, or of all Pods of a component. */
export interface OutcomeLine {
  /** The file that it stands in; absent where that is the document itself. */
  readonly uri?: string;
  /** From 0. */
  readonly line: number;
  readonly text: string;
  /** A longer text for the hover, Markdown. */
  readonly hover: string;
  readonly state: 'failed' | 'filling' | 'full' | 'grows' | 'same' | 'met';
  /** The ids of its instances that are down at the end. */
  readonly down?: readonly string[];
}

/** Where the deployed version of a cluster is: in a revision of git, in the file at a URI, or in a folder of PD's dumps at a URI. */
export interface Deployed {
  readonly kind: 'revision' | 'file' | 'dumps';
  readonly at: string;
}

/** Asks where the server has found a deployed version of a document, with `ChangeParams`. */
export const deployedRequest = 'regionwise/deployed';

export interface DeployedAnswer {
  readonly choices: readonly {
    readonly label: string;
    readonly detail: string;
    readonly deployed: Deployed;
  }[];
}

/** Asks for the plan from the deployed version to a document's text. Its lenses compare with that version until it is closed. */
export const changeRequest = 'regionwise/change';

export interface ChangeParams extends WorkDone {
  readonly uri: string;
  /** Without it, the one that was given last, else git's `HEAD`. */
  readonly deployed?: Deployed;
}

export type ChangeAnswer = { readonly problem: string } | ChangePlan;

/** The page and the Markdown have the same boxes to tick, in the same order. */
export interface ChangePlan extends ReportAnswer {
  readonly ok: boolean;
  readonly summary: string;
  readonly markdown: string;
}

/** The client says that the user now trusts the workspace. */
export const trustNotification = 'regionwise/trust';

/**
 * Asks for the files of a new cluster. The server answers with a question as long as one is open; its answer goes into
 * `answers` under the question's `id`. To go back, leave the last answer out.
 */
export const newTopologyRequest = 'regionwise/newTopology';

export interface NewTopologyParams {
  readonly answers: Readonly<Record<string, string>>;
  /** What the topology is to be called; without it, a usual name that is not in `taken`. */
  readonly name?: string;
  /** The names of the files in the folder. */
  readonly taken?: readonly string[];
  /** Asks for the workload and not for the machines. The answer is then a `WizardAnswer`. */
  readonly design?: boolean;
  /** With `design`: the URI of a plan that has the workload already. */
  readonly plan?: string;
}

export interface NewFile {
  readonly name: string;
  readonly text: string;
}

export type NewTopologyAnswer =
  | { readonly question: TopologyQuestion }
  /** The topology, then its plan. */
  | { readonly files: readonly NewFile[] };

export interface TopologyQuestion {
  readonly id: string;
  readonly title: string;
  readonly choices: readonly { readonly value: string; readonly label: string; readonly detail: string }[];
  /** The value of the choice that is right for most. */
  readonly suggested: string;
  /** What else may be typed; absent where only the choices count. */
  readonly hint?: string;
  /** Why the answer that was given cannot be taken. */
  readonly problem?: string;
  /** From 1. */
  readonly step: number;
  readonly steps: number;
}

/** Commands that lenses and quick fixes carry. The server runs them, unless the client says `runsCommands`. */
export const commands = {
  /** `[uri: string, place?: ReportPlace]`; without the first, the document of the active editor, or one that the reader chooses. */
  showReport: 'regionwise.showReport',
  /** `[code: string]`; without it, the reader chooses among the codes found in the active document. */
  explainRule: 'regionwise.explainRule',
  /** `[uri: string, fail: string | string[], cluster?: string]`; without the second, the reader chooses what fails. */
  simulateFailure: 'regionwise.simulateFailure',
  /** `[uri: string]` of a scenario, which is played; or of a topology, for which the reader chooses one. */
  playScenario: 'regionwise.playScenario',
  /** `[uri: string, key: string]`; with the second, only that key of the plan is asked for. */
  sizeCluster: 'regionwise.sizeCluster',
  /** `[uri: string]`; without it, the document of the active editor. */
  createPlan: 'regionwise.createPlan',
  /** `[uri: string]` of an empty document to be filled; without it, new files are made. */
  newTopology: 'regionwise.newTopology',
  /** `[uri: string]` of a plan; without it, the document of the active editor. */
  design: 'regionwise.design',
  /** `[uri: string]` of a topology, beside which the scenario is made; or of an empty scenario file, which is filled. */
  newScenario: 'regionwise.newScenario',
  /** `[uri: string, deployed: Deployed]`; without the second, the reader chooses. */
  compareDeployed: 'regionwise.compareDeployed',
} as const;

/** The section of the settings, asked for with `workspace/configuration` for each document. */
export const settingsSection = 'regionwise';

/** What the section holds, as the extension's manifest declares it. */
export interface Settings {
  /** `auto`, `en`, or the name of a catalogue, such as `zh-cn`. */
  readonly language: string;
  readonly codeLens: { readonly enabled: boolean };
}

/** Options that the client hands over at start. */
export interface InitializationOptions {
  /** The editor's language, `zh-cn` or anything else for English. */
  readonly language?: string;
  /** Where the client shows the rules' pages: the link of a diagnostic's code is this, the code and `.md`. */
  readonly rulePages?: string;
  /** The client answers `regionwise/readFile`. */
  readonly readsFiles?: boolean;
  /** The client answers `regionwise/listFolder`. */
  readonly listsFolders?: boolean;
  /** The client runs the `commands` itself. VS Code refuses a server that offers what an extension has registered. */
  readonly runsCommands?: boolean;
  /** The server does not run git until `regionwise/trust` comes. */
  readonly untrusted?: boolean;
}
