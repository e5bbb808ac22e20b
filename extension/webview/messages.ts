/** What the page of the report and the extension tell each other, checked on receipt: a page is not trusted. */
import type { LossVerdict } from '../../server/src/protocol/loss-verdict';
import type { BrokenFile } from '../../server/src/protocol/report-page';
import { type ReportPlace, type Run, runOperations, type Shown } from '../../server/src/protocol/requests';
import { type ActMessage, readAct } from './acts/message';

/** A click on something that has a place in the source. */
export interface RevealMessage {
  readonly type: 'reveal';
  /** As the page's `data-path` has it; without it, the report's own document. */
  readonly path?: string;
  /** From 0. */
  readonly line: number;
  readonly character: number;
}

/** A click on the button that plays the failure chosen in the drawing. */
export interface SimulateMessage extends Run {
  readonly type: 'simulate';
}

/** A click that fails a part of the drawing or brings it back. Parts go by their paths. */
export interface DownMessage {
  readonly type: 'down';
  readonly cluster: string;
  /** Nothing was down in this cluster, so the click begins a new run. */
  readonly isFirst: boolean;
  readonly add: readonly string[];
  readonly remove: readonly string[];
}

/** A click on a button beside a played failure: to choose another, a scenario or a second run, to save it, or to have it gone. In a change plan: for its Markdown, or to undo its edit. After an import: to add the clipboard, to size or to design. In the form: to save the plan. */
export interface AskMessage {
  readonly type: (typeof asks)[number];
}

export const asks = [
  'another',
  'scenarios',
  'compare',
  'save',
  'clear',
  'markdown',
  'undo',
  'paste',
  'size',
  'designs',
] as const;

/** The boxes of a change plan, after a click on one. */
export interface TicksMessage {
  readonly type: 'ticks';
  readonly ticks: readonly boolean[];
}

/** A click on the button that writes a design. */
export interface DesignMessage {
  readonly type: 'design';
  /** From 0. */
  readonly index: number;
}

/** The controls of a live page that the reader has changed, by their names. The page wants to be drawn for them. */
export interface InputsMessage {
  readonly type: 'inputs';
  /** Counts the page's requests. */
  readonly serial: number;
  readonly inputs: Readonly<Record<string, string>>;
  /** In a report: the ids of the form and of its cluster. */
  readonly form?: string | undefined;
  readonly cluster?: string | undefined;
}

/** What a live page gets for its request `serial`: a page to take the parts from, or why there is none. */
export type PageUpdate = { readonly serial: number } & (
  | { readonly html: string }
  | { readonly problem: string }
);

/** The script of a page runs. A message to the page before that is lost. */
export interface ReadyMessage {
  readonly type: 'ready';
  readonly uri: string;
}

/** How the report of `uri` stands, after so many `clicks` in the drawing of its page. */
export interface ReportUpdate {
  readonly type: 'report';
  readonly uri: string;
  readonly clicks: number;
  /** A newer page to take the answer from. */
  readonly html?: string | undefined;
  /** The headline of the run that is under way. Its figures are still to come. */
  readonly early?: LossVerdict;
  /** The tab to open at its top. */
  readonly tab?: ReportPlace | undefined;
  /** The answer on show is of another run, or of earlier texts. */
  readonly stale?: 'run' | 'files';
  /** Why the answer is not the one that was asked for. */
  readonly notice?: BrokenFile | Pick<BrokenFile, 'sentence'> | undefined;
}

export type PageMessage =
  | ActMessage
  | ReadyMessage
  | InputsMessage
  | DesignMessage
  | TicksMessage
  | RevealMessage
  | SimulateMessage
  | DownMessage
  | AskMessage;

/** What a page leaves behind, so that it can be shown again after a restart. */
export interface PageState {
  readonly uri: string;
  /** What is played in it. */
  readonly played?: Shown;
  /** How far the reader had scrolled, in CSS pixels. */
  readonly scrollPx: number;
  /** The ids of the open tab's panel and of the open folds. */
  readonly panel?: string;
  readonly folds?: readonly string[];
  /** The nonce of the page that left it. */
  readonly page?: string;
}

/** Reads a message from the page; nothing where it is none of ours. */
export function readMessage(value: unknown): PageMessage | undefined {
  if (!isRecord(value)) return undefined;
  if (value.type === 'act') return readAct(value);
  if (value.type === 'simulate') {
    const played = readRun(value);
    return played === undefined ? undefined : { type: 'simulate', ...played };
  }
  if (value.type === 'ready' && typeof value.uri === 'string') return { type: 'ready', uri: value.uri };
  if (value.type === 'down') {
    const { cluster, isFirst, add, remove } = value;
    const isWhole = typeof cluster === 'string' && isTexts(add) && isTexts(remove);
    return isWhole ? { type: 'down', cluster, isFirst: isFirst === true, add, remove } : undefined;
  }
  if (value.type === 'ticks' && Array.isArray(value.ticks))
    return { type: 'ticks', ticks: value.ticks.map((tick) => tick === true) };
  if (value.type === 'design' && isPosition(value.index)) return { type: 'design', index: value.index };
  if (value.type === 'inputs' && isPosition(value.serial) && isRecord(value.inputs)) {
    const inputs = Object.entries(value.inputs).map(([name, text]) => [name, String(text)] as const);
    const { serial, form, cluster } = value;
    const place = typeof form === 'string' && typeof cluster === 'string' && { form, cluster };
    return { type: 'inputs', serial, inputs: Object.fromEntries(inputs), ...place };
  }
  const ask = asks.find((type) => type === value.type);
  if (ask !== undefined) return { type: ask };
  if (value.type !== 'reveal') return undefined;
  const { path, line, character } = value;
  if (!isPosition(line) || !isPosition(character)) return undefined;
  if (path === undefined) return { type: 'reveal', line, character };
  return typeof path === 'string' ? { type: 'reveal', path, line, character } : undefined;
}

/** Reads the state of a page; nothing where it does not name a document. */
export function readState(value: unknown): PageState | undefined {
  if (!isRecord(value) || typeof value.uri !== 'string' || value.uri === '') return undefined;
  const { uri, scrollPx, panel, folds, page } = value;
  const played = readShown(value.played);
  return {
    uri,
    ...(played === undefined ? {} : { played }),
    scrollPx: typeof scrollPx === 'number' && scrollPx > 0 ? scrollPx : 0,
    ...(typeof panel === 'string' && { panel }),
    ...(Array.isArray(folds) && { folds: folds.filter((id) => typeof id === 'string') }),
    ...(typeof page === 'string' && { page }),
  };
}

/** Reads what is played in a page; nothing where it names no run. */
export function readShown(value: unknown): Shown | undefined {
  const run = readRun(value);
  const compared = isRecord(value) ? readRun(value.compared) : undefined;
  return run && { ...run, ...(compared && { compared }) };
}

function readRun(value: unknown): Run | undefined {
  if (!isRecord(value)) return undefined;
  const operation = runOperations.find((known) => known === value.operation);
  const texts = ['fail', 'how', 'store', 'table', 'rate', 'duration', 'scenario', 'cluster'].filter(
    (key) => typeof value[key] === 'string' && value[key] !== '',
  );
  const run: Run = {
    ...Object.fromEntries(texts.map((key) => [key, value[key]])),
    ...(isTexts(value.fail) && value.fail.length > 0 && { fail: value.fail }),
    ...(operation && { operation }),
    ...(value.writes === true && { writes: true }),
  };
  return (run.fail ?? run.operation ?? run.scenario) === undefined ? undefined : run;
}

function isRecord(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null;
}

function isTexts(value: unknown): value is readonly string[] {
  return Array.isArray(value) && value.every((text) => typeof text === 'string');
}

function isPosition(value: unknown): value is number {
  return Number.isSafeInteger(value) && Number(value) >= 0;
}
