/**
 * This module defines the custom requests of the language server. The extension and other clients rely on these
 * types. In a list of choices, `label` is the main text and `detail` is shown beside it.
 */

import type { OutcomeLine } from './outcome-line';
import type { RunCaption } from './run-caption';
import type { RunStory } from './run-story';

export type { OutcomeLine };

/** The parameters of a slow request. As in LSP, the server reports progress under `workDoneToken`. */
export interface WorkDone {
  readonly workDoneToken?: string | number;
}

/** Requests the report of a document's cluster as one self-contained HTML page. */
export const reportRequest = 'regionwise/report';

export const reportTabs = ['overview', 'failures', 'capacity', 'design'] as const;

export type ReportTab = (typeof reportTabs)[number];

/** Validates a command's argument. Returns undefined if it is not the name of a tab. */
export function readTab(value: unknown): ReportTab | undefined {
  return reportTabs.find((tab) => tab === value);
}

export interface ReportParams extends WorkDone {
  readonly uri: string;
  /** The tab on which the page opens. The default is the overview. */
  readonly tab?: ReportTab | undefined;
}

/**
 * A report page. The client turns every element with `data-line` into a link to the source. Such an element also has
 * `data-character` (both count from 0), and `data-path` if it refers to another file than the report's own. These
 * elements are buttons or anchors, so that they are reachable by keyboard.
 */
export interface ReportAnswer {
  readonly title: string;
  /**
   * A complete page with inline styles and scripts. The client must replace `{{nonce}}` with its Content Security
   * Policy nonce.
   */
  readonly html: string;
  /** The URI for every `data-path` in the page. The client must not open any other file. */
  readonly files?: Readonly<Record<string, string>>;
}

/** The notification that the server sends after it analyses an open document. The editor shows it in its status bar. */
export const statusNotification = 'regionwise/status';

export interface StatusParams {
  readonly uri: string;
  /** The kind of the document, or `none` if Regionwise does not recognise it. */
  readonly kind: string;
  /** The TiDB version of the first cluster. */
  readonly version: string;
  readonly errors: number;
  readonly warnings: number;
  /** The sentence that says what the first cluster survives. Empty until it has been computed. */
  readonly sentence: string;
  /** The overall verdict on the first cluster, with its mark. Absent until it has been computed. */
  readonly headline?: string;
  /** One line for a status bar: the cluster's name, the verdict of its first lens, and what its nodes hold. */
  readonly summary?: string;
  /** The verdict as a hint at the top of the file, if it is a failure. */
  readonly hint?: OutcomeLine;
  /** The number of clusters that the file describes, alone or with other files. `stores` counts their TiKV stores. */
  readonly clusters?: number;
  readonly stores?: number;
  /** The file name of the cluster's plan. */
  readonly plan?: string;
  /** For a file that looks like a topology, the reason why it was not recognised. */
  readonly unread?: string;
}

/** Requests the page of a rule as Markdown, by the code of its diagnostic. */
export const explainRequest = 'regionwise/explain';

export interface ExplainParams {
  readonly code: string;
}

export interface ExplainAnswer {
  readonly markdown: string;
}

/** Requests the failure domains of a document's cluster, for the user to choose from. */
export const domainsRequest = 'regionwise/domains';

export interface DomainsParams {
  readonly uri: string;
}

export interface DomainsAnswer {
  readonly domains: readonly FailureChoice[];
  /** The reason why no domain can be simulated, if the file is only a part of a cluster. */
  readonly problem?: string;
}

export interface FailureChoice {
  /** The domain in the syntax of `--fail`, such as `zone=z1/host=h2` or `machine=10.0.0.1`. */
  readonly path: string;
  /** The nodes that fail with the domain, such as `3 TiKV · 1 PD · 1 TiDB`. */
  readonly detail: string;
  /** The level of the domain, for grouping, such as `zone`, `machine` or `pd`. */
  readonly level: string;
  /** The id of the domain's cluster, if the document has several. */
  readonly cluster?: string;
}

/** Requests a draft of the plan for a document's cluster. The server writes no files. */
export const newPlanRequest = 'regionwise/newPlan';

export interface NewPlanParams {
  readonly uri: string;
  /** A key that the user wants to fill in, such as `workload.data`. */
  readonly key?: string;
}

/** The draft of a plan. The answer is null if the document has no cluster or is untitled. */
export interface NewPlanAnswer {
  readonly uri: string;
  /** The text to write. Absent if the file already exists. */
  readonly text?: string;
  /** If `key` was given: the plan's whole text with that key, and the UTF-16 offset at which to type its value. */
  readonly focus?: { readonly text: string; readonly offset: number };
}

/**
 * Requests the scenarios for a document's cluster: the built-in ones, and any scenario file in the same folder that
 * refers to the document.
 */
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
  /** The variants of the scenario, such as one per zone or store. If there are several, the user chooses one. */
  readonly runs: readonly { readonly label: string; readonly detail: string; readonly run: Run }[];
  /** Further questions for the user. If the client skips them, the first choice of each applies. */
  readonly asks?: readonly RunQuestion[];
}

export interface RunQuestion {
  readonly key: 'rate' | 'duration';
  readonly title: string;
  /** The suggested values, the default first. The user may type any other value. */
  readonly choices: readonly string[];
}

/** Requests scenario drafts for a topology or an empty scenario file. Takes `ScenariosParams`. Writes no files. */
export const newScenarioRequest = 'regionwise/newScenario';

export interface NewScenarioAnswer {
  /** The drafts. The list is empty if no saved topology is available. */
  readonly drafts: readonly {
    readonly label: string;
    readonly detail: string;
    /** The file to write: the empty scenario file of the request, or a new file. */
    readonly uri: string;
    readonly text: string;
  }[];
}

/** Requests the expectations of a scenario file, which need not be open. Takes `ScenariosParams`. */
export const expectationsRequest = 'regionwise/expectations';

export interface ExpectationsAnswer {
  readonly expectations: readonly ExpectationLine[];
}

export interface ExpectationLine {
  readonly text: string;
  /** The line, counted from 0. */
  readonly line: number;
}

/** Simulates a failure, an operation or a scenario. Reports progress if the request has a progress token. */
export const simulateRequest = 'regionwise/simulate';

export interface SimulateParams extends WorkDone, ShownSimulations {
  readonly uri: string;
  /** True to return only the verdict and the results of a scenario's expectations, without the report. */
  readonly withoutReport?: boolean;
  /** True if the client only renews what it shows in the files. Such a request replaces none that the user has made. */
  readonly isRerun?: boolean;
}

/** The simulations that a report shows: one, or two side by side. */
export interface ShownSimulations extends Run {
  readonly compared?: Run;
}

export const runOperations = ['restart', 'scaleIn', 'growth', 'write', 'maintenance'] as const;

/** The parameters of one simulation. Exactly one of `fail`, `operation` and `scenario` is set. */
export interface Run {
  /** What fails, as in `--fail`. The entries of a list fail at the same moment. */
  readonly fail?: string | readonly string[];
  /** The kind of failure, as in `--how`. */
  readonly how?: string;
  /** The site of PD's leader, as in `--pd-leader`. It matters only while the network is cut. */
  readonly pdLeader?: string;
  /** True if the plan's writes continue during the failure. It requires `fail`. */
  readonly writes?: boolean;
  /** `growth` simulates a year of the plan's growth, `write` a bulk load, and `maintenance` plans the waves of a stop. */
  readonly operation?: (typeof runOperations)[number];
  /** For `maintenance`: what stops, as in `--stop`. The default is every machine, and `duration` is its `--for`. */
  readonly stop?: string;
  /** For `restart` and `scaleIn`: the address of the store. The default is all TiKV stores. */
  readonly store?: string;
  /** This and the next two fields are the parameters of `write`. In a scenario file, `duration` is called `for`. */
  readonly table?: string;
  readonly rate?: string;
  readonly duration?: string;
  /** The URI of a scenario file, which need not be open. The scenario runs on the topology that it names. */
  readonly scenario?: string;
  /** The cluster's name, or its id from `FailureChoice`. The default is the first cluster that has the domain. */
  readonly cluster?: string;
  /** The duration of the failure in milliseconds. Without it, the failure is permanent. */
  readonly healsMs?: number;
  readonly seed?: number;
}

export interface SimulateAnswer {
  /** The reason why the simulation could not run. If this is set, the other fields are empty. */
  readonly problem?: string;
  readonly sentence: string;
  readonly caption?: RunCaption;
  /** The status bar and the lenses during the simulation. */
  readonly story?: RunStory;
  /** The headline and the figures in one line, for a notification. */
  readonly summary?: string;
  readonly ok: boolean;
  /** For a scenario, the URI of its topology. */
  readonly topology?: string;
  /** For a scenario, its expectations in file order. `got` is what actually happened. */
  readonly expect?: readonly (ExpectationLine & { readonly got: string; readonly ok: boolean })[];
  /** The outcomes to draw on the lines of the instances and of the scenario. */
  readonly lines: readonly OutcomeLine[];
  /** The same for each step, of which `lines` is the last. A wave of maintenance has only the lines that differ. */
  readonly stepLines?: readonly (readonly OutcomeLine[])[];
  /** The whole report including the simulation, as in `ReportAnswer`. */
  readonly html: string;
  readonly title: string;
  readonly files?: Readonly<Record<string, string>>;
}

/** The deployed version of a cluster. `at` is a git revision, the URI of a file, or the URI of a folder of PD's dumps. */
export interface Deployed {
  readonly kind: 'revision' | 'file' | 'dumps';
  readonly at: string;
}

/** Requests the deployed versions that the server can find for a document. Takes `ChangeParams`. */
export const deployedRequest = 'regionwise/deployed';

export interface DeployedAnswer {
  readonly choices: readonly {
    readonly label: string;
    readonly detail: string;
    readonly deployed: Deployed;
  }[];
}

/**
 * Requests the steps from a deployed version to a document's text. From then on, the document's lenses compare with
 * that version, until the document is closed.
 */
export const changeRequest = 'regionwise/change';

export interface ChangeParams extends WorkDone {
  readonly uri: string;
  /** The version to compare with. The default is the version given last, or else git's `HEAD`. */
  readonly deployed?: Deployed;
}

export type ChangeAnswer = { readonly problem: string } | ChangePlan;

/** The steps of a change. The page and the Markdown have the same checkboxes, in the same order. */
export interface ChangePlan extends ReportAnswer {
  readonly ok: boolean;
  readonly summary: string;
  readonly markdown: string;
}

/** The notification with which the client reports that the user now trusts the workspace. */
export const trustNotification = 'regionwise/trust';

/**
 * Runs one step of the wizard for a new cluster. The server returns the next question, or the files once all questions
 * are answered. The client adds the user's answer to `answers` under the question's `id`, and repeats the request. To
 * go back, the client omits the last answer.
 */
export const newTopologyRequest = 'regionwise/newTopology';

export interface NewTopologyParams {
  readonly answers: Readonly<Record<string, string>>;
  /** The file name of the topology. The default is a conventional name that is still free in the folder. */
  readonly name?: string;
  /** The names of the files in the folder. */
  readonly taken?: readonly string[];
  /** True to ask about the workload instead of the machines. The server then responds with a `WizardAnswer`. */
  readonly design?: boolean;
  /** With `design`: the URI of a plan that already has the workload. */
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
  /** The value of the default choice. */
  readonly suggested: string;
  /** A hint for free text input. Absent if only the choices are allowed. */
  readonly hint?: string;
  /** The reason why the given answer is invalid. */
  readonly problem?: string;
  /** The number of this question, counted from 1, out of `steps` questions. */
  readonly step: number;
  readonly steps: number;
}

/** The commands of lenses and quick fixes. The server runs them, unless the client sets `runsCommands`. */
export const commands = {
  /** Takes `[uri: string, place?: ReportPlace]`. Without `uri`, uses the active document or lets the user choose. */
  showReport: 'regionwise.showReport',
  /** Takes `[code: string]`. Without `code`, the user chooses among the codes found in the active document. */
  explainRule: 'regionwise.explainRule',
  /** Takes `[uri: string, fail: string | string[], cluster?: string]`. Without `fail`, the user chooses what fails. */
  simulateFailure: 'regionwise.simulateFailure',
  /** Takes `[uri: string, stop?: string, cluster?: string]`. Without `stop`, every machine stops. */
  planMaintenance: 'regionwise.planMaintenance',
  /** Takes `[uri: string]`. A scenario is simulated. For a topology, the user first chooses a scenario. */
  playScenario: 'regionwise.playScenario',
  /** Takes `[uri, key, cluster, 'alone']`, and asks only for `key`. Without `alone`, VS Code shows it in the whole form. */
  sizeCluster: 'regionwise.sizeCluster',
  /** Takes `[uri: string, cluster?: string]`. The user chooses a schema and a sample of rows, which update the plan. */
  measureSample: 'regionwise.measureSample',
  /** Takes `[uri: string]`. The default is the active document. */
  createPlan: 'regionwise.createPlan',
  /** Takes `[uri: string]` of an empty document to fill. Without `uri`, new files are created. */
  newTopology: 'regionwise.newTopology',
  /** Takes `[uri: string]` of a plan. The default is the active document. */
  design: 'regionwise.design',
  /** Takes `[uri: string]`. Creates a scenario beside a topology, or fills an empty scenario file. */
  newScenario: 'regionwise.newScenario',
  /** Takes `[uri: string, deployed: Deployed]`. Without `deployed`, the user chooses the version. */
  compareDeployed: 'regionwise.compareDeployed',
} as const;

/** The settings section that the server requests with `workspace/configuration` for each document. */
export const settingsSection = 'regionwise';

/** The contents of the settings section, as the extension's manifest declares them. */
export interface EditorSettings {
  /** `auto`, `en`, or the name of a translation, such as `zh-cn`. */
  readonly language: string;
  readonly codeLens: { readonly enabled: boolean };
  /** True to show the effect of the last edit on its line. */
  readonly editHints: boolean;
}

/** The client's command behind the fix in a hover. It takes a code action, whose edit `codeAction/resolve` gives. */
export const applyFixCommand = '_regionwise.applyFix';
