import {
  DecorationRangeBehavior,
  type Disposable,
  EventEmitter,
  l10n,
  MarkdownString,
  Range,
  type TextDocument,
  TextEditorRevealType,
  Uri,
  window,
  workspace,
} from 'vscode';
import type { SimulatedDown } from '../../server/src/protocol/clusters';
import type { OutcomeLine, ShownSimulations, SimulateParams } from '../../server/src/protocol/requests';
import type { RunCaption } from '../../server/src/protocol/run-caption';
import { failedParts, takesDown } from '../../server/src/protocol/run-name';
import { hintsAt, type RunStory, type SectionLenses } from '../../server/src/protocol/run-story';
import type { Answer } from '../webview/host';
import { type Badge, Badges } from './after-line';
import { inputFiles, isNear, isSupportedDocument } from './documents';
import { moveMarks } from './marks';
import { type Rerunner, Reruns } from './reruns';

/** The colour of a line's annotation, by the state of the line's instance after a simulation. */
const statusByState: Readonly<Record<OutcomeLine['state'], Badge['status']>> = {
  failed: 'failed',
  full: 'failed',
  filling: 'warning',
  grows: 'unknown',
  met: 'ok',
  same: 'unknown',
  stopped: 'chosen',
};

/** The texts of a file that has annotations. */
interface AnnotatedFile {
  /** The file's text when it was simulated, which the line numbers refer to. Absent until the file is opened. */
  simulatedText?: string;
  /** The file's text after the latest edit. */
  textNow?: string;
}

/** A simulation whose outcome is drawn into the editors. */
interface DrawnSimulation {
  readonly uri: Uri;
  /** What was simulated: a failure, an operation or a scenario. */
  readonly failure: ShownSimulations;
  /** The server's latest answer. Empty until the first has arrived. */
  readonly answer: Partial<Answer>;
  /** True while the next answer is awaited. The lenses and the status bar keep the last, so that they do not flicker. */
  readonly isPending: boolean;
  readonly files: ReadonlyMap<string, AnnotatedFile>;
  /** The index of the step that is shown. Undefined for the end. */
  step?: number | undefined;
  /** The URIs of the files that the simulation has read so far. A run that fails may name fewer of them. */
  readonly inputs: ReadonlySet<string>;
  /** The JSON of the last simulation to whose failed machine the editors have scrolled. */
  readonly scrolledFor: string | undefined;
}

/** What `Outcomes` needs to simulate again. */
export interface Simulator extends Pick<Rerunner, 'passToReport'> {
  request(params: SimulateParams, signal: AbortSignal): Promise<Answer | null>;
}

/**
 * Owns the simulations and maintenance plans that are shown in the files, and draws their outcome after the line of each
 * instance. It runs them again whenever one of their inputs changes. Meanwhile, the annotations follow their lines.
 */
export class Outcomes implements Disposable {
  /** The drawn simulations, by the URI of the topology. */
  private readonly drawn = new Map<string, DrawnSimulation>();
  private readonly badges = new Badges();
  /** Fades the entry of an instance that is down or stopped. */
  private readonly faded = window.createTextEditorDecorationType({
    opacity: '0.5',
    rangeBehavior: DecorationRangeBehavior.ClosedClosed,
  });
  private readonly subscriptions: Disposable[];
  private readonly changes = new EventEmitter<Uri>();
  /** Fires with the URI of a topology whose outcome was drawn or cleared. */
  readonly onDidChange = this.changes.event;
  private readonly stepChanges = new EventEmitter<void>();
  readonly onDidChangeStep = this.stepChanges.event;

  private readonly reruns: Reruns;

  constructor(private readonly simulator: Simulator) {
    this.reruns = new Reruns({
      passToReport: (topology) => simulator.passToReport(topology),
      rerun: (topology, signal) => this.rerun(topology, signal),
    });
    const watcher = workspace.createFileSystemWatcher(inputFiles);
    this.subscriptions = [
      this.changes,
      this.stepChanges,
      this.badges,
      this.faded,
      watcher,
      ...[watcher.onDidCreate, watcher.onDidChange, watcher.onDidDelete].map((on) =>
        on((uri) => this.inputChanged(uri)),
      ),
      window.onDidChangeVisibleTextEditors(() => this.redraw()),
      workspace.onDidChangeTextDocument(({ document, contentChanges }) => {
        if (contentChanges.length > 0 && isSupportedDocument(document)) this.onEdit(document);
      }),
    ];
  }

  /** Runs the simulations again that have read a file, or may read it now. */
  inputChanged(file: Uri): void {
    for (const [topology, { uri, inputs }] of this.drawn)
      if (inputs.has(file.toString()) || isNear(uri, file)) this.reruns.changed(topology);
  }

  /** Finishes the work on a topology's simulation that the report may have left undone. */
  leftByReport(uri: Uri): void {
    this.reruns.leftByReport(uri.toString());
  }

  /** Returns the failure that is drawn for a topology. */
  failureOf(uri: Uri): ShownSimulations | undefined {
    return this.drawn.get(uri.toString())?.failure;
  }

  /** Returns the displayed failure if it takes nodes down, so that more failed nodes can be added to it. */
  extendableFailureOf(uri: Uri): ShownSimulations | undefined {
    const drawn = this.drawn.get(uri.toString());
    return drawn && (drawn.isPending || drawn.answer.caption) && takesDown(drawn.failure)
      ? drawn.failure
      : undefined;
  }

  /** Returns the topologies that have a simulation. */
  topologies(): Uri[] {
    return [...this.drawn.values()].map(({ uri }) => uri);
  }

  /** Returns the caption of the displayed simulation of a topology. */
  captionOf(uri: Uri): RunCaption | undefined {
    return this.drawn.get(uri.toString())?.answer.caption;
  }

  /** Returns the displayed simulation that a file belongs to, with the index of its step. */
  storyAbout(file: Uri): { topology: Uri; story: RunStory; step: number } | undefined {
    const isFile = (uri: string) => Uri.parse(uri).toString() === file.toString();
    const drawn =
      this.drawn.get(file.toString()) ??
      [...this.drawn.values()].find(
        ({ answer, files }) => files.has(file.toString()) || answer.sources?.some(isFile),
      );
    const story = drawn?.answer.story;
    const last = (story?.steps.length ?? 0) - 1;
    return drawn && story && { topology: drawn.uri, story, step: Math.min(drawn.step ?? last, last) };
  }

  /** Returns the lenses of a document's sections at the displayed step. */
  sectionsIn(document: TextDocument): SectionLenses[] {
    return this.marksIn(
      document,
      ({ answer: { story }, step }) => (story?.steps[step ?? -1] ?? story?.steps.at(-1))?.sections ?? [],
    );
  }

  /** Returns what is down in each displayed simulation. */
  simulated(): SimulatedDown[] {
    return [...this.drawn.values()]
      .filter(({ isPending, answer }) => isPending || answer.caption)
      .map(({ uri, failure, answer, isPending }) => {
        const { caption, lines = [] } = isPending ? {} : answer;
        return {
          uri: uri.toString(),
          cluster: failure.cluster,
          caption,
          fail: takesDown(failure) ? failedParts(failure) : undefined,
          down: lines.flatMap(({ down = [] }) => down),
          cutOff: lines.flatMap(({ cutOff = [] }) => cutOff),
        };
      });
  }

  /** Draws the report's answer for a simulation, or without `answer` waits for it. */
  draw(uri: Uri, failure: ShownSimulations, answer?: Answer): void {
    const key = uri.toString();
    const last = this.drawn.get(key);
    if (answer === undefined) this.reruns.begunInReport(key);
    else if (JSON.stringify(failure) !== JSON.stringify(last?.failure)) this.reruns.cancel(key);
    const empty = { uri, answer: {}, files: new Map(), inputs: new Set([key]), scrolledFor: undefined };
    this.show(
      answer ? this.answered(uri, failure, answer) : { ...(last ?? empty), failure, isPending: true },
    );
  }

  /** Shows one step of the drawn simulation, or without `step` its end. */
  drawStep(uri: Uri, step: number | undefined): void {
    const drawn = this.drawn.get(uri.toString());
    if (drawn === undefined || drawn.step === step) return;
    drawn.step = step;
    this.redraw();
    this.stepChanges.fire();
  }

  clear(uri: Uri): void {
    this.reruns.cancel(uri.toString());
    if (!this.drawn.delete(uri.toString())) return;
    this.redraw();
    this.changes.fire(uri);
  }

  dispose(): void {
    for (const topology of this.drawn.keys()) this.reruns.cancel(topology);
    for (const each of this.subscriptions) each.dispose();
  }

  /** Records the texts that an answer is about, and scrolls to what has failed. */
  private answered(uri: Uri, failure: ShownSimulations, answer: Partial<Answer>): DrawnSimulation {
    const { lines = [], stepLines = [], story, sources = [] } = answer;
    const last = this.drawn.get(uri.toString());
    const allLines = [...lines, ...stepLines.flat()];
    const marks = [
      ...allLines,
      ...(story?.hints ?? []),
      ...(story?.steps.flatMap(({ sections }) => sections) ?? []),
    ];
    const files = new Map<string, AnnotatedFile>();
    const scenario = failure.scenario === undefined ? [] : [Uri.parse(failure.scenario).toString()];
    for (const file of new Set([...marks.map((mark) => fileOf(mark, uri)), ...scenario])) {
      const text = workspace.textDocuments.find((each) => each.uri.toString() === file)?.getText();
      files.set(file, text === undefined ? {} : { simulatedText: text, textNow: text });
    }
    // Only the first answer scrolls. Later ones follow edits, and must not move the text that is being typed.
    const before = last?.scrolledFor;
    const scrolledFor = lines.length > 0 ? JSON.stringify(failure) : before;
    if (scrolledFor !== before)
      for (const file of files.keys())
        if (!scenario.includes(file))
          revealFirstFailed(
            file,
            allLines.filter((line) => fileOf(line, uri) === file),
          );
    const read = [uri.toString(), ...scenario, ...sources.map((source) => Uri.parse(source).toString())];
    const inputs = new Set([...(last?.inputs ?? []), ...read]);
    return { uri, failure, answer, isPending: false, files, inputs, scrolledFor };
  }

  /** VS Code itself moves the annotations along with their lines, so an edit needs no redrawing. */
  private onEdit(document: TextDocument): void {
    for (const { files } of this.drawn.values()) {
      const annotated = files.get(document.uri.toString());
      if (annotated) annotated.textNow = document.getText();
    }
    this.inputChanged(document.uri);
  }

  /** If the files no longer allow the run, nothing is drawn. It is kept, because the user may still be typing. */
  private async rerun(topology: string, signal: AbortSignal): Promise<void> {
    const drawn = this.drawn.get(topology);
    if (drawn === undefined) return;
    const { compared: _, ...run } = drawn.failure;
    const answer = await this.simulator.request({ uri: topology, ...run, isRerun: true }, signal);
    if (signal.aborted) return;
    const step = this.drawn.get(topology)?.step;
    this.show({ ...this.answered(drawn.uri, drawn.failure, answer && !answer.broken ? answer : {}), step });
  }

  private show(drawn: DrawnSimulation): void {
    this.drawn.set(drawn.uri.toString(), drawn);
    this.redraw();
    this.changes.fire(drawn.uri);
  }

  /** Returns those marks of the displayed simulations that are in a document, on their present lines. */
  private marksIn<Mark extends Pick<OutcomeLine, 'uri' | 'line' | 'lastLine'>>(
    document: TextDocument,
    marksOf: (drawn: DrawnSimulation) => readonly Mark[],
  ): (Mark & { readonly lastLine: number })[] {
    const uri = document.uri.toString();
    return [...this.drawn.values()].flatMap((drawn) => {
      const file = drawn.files.get(uri);
      if (file === undefined) return [];
      const text = document.getText();
      file.simulatedText ??= text;
      file.textNow ??= text;
      // The file changed while it was closed, so the positions of its lines are unknown.
      if (file.textNow !== text) return [];
      const marks = marksOf(drawn)
        .filter((mark) => fileOf(mark, drawn.uri) === uri)
        .map((mark) => ({ ...mark, length: (mark.lastLine ?? mark.line) - mark.line }));
      return moveMarks(marks, file.simulatedText, text).map((mark) => ({
        ...mark,
        lastLine: mark.line + mark.length,
      }));
    });
  }

  private redraw(): void {
    for (const editor of window.visibleTextEditors) {
      const hints = this.marksIn(editor.document, ({ failure, answer, step, isPending }) => {
        const name = answer.caption?.name ?? '';
        const lead = failure.operation === 'maintenance' ? '' : `${l10n.t('Simulated: {0}', name)} · `;
        const fades = ({ state, lastLine }: OutcomeLine) =>
          state === 'failed' || (state === 'stopped' && lastLine !== undefined);
        return isPending
          ? []
          : hintsAt(answer, step).map((hint) => ({ ...hint, lead, isFaded: fades(hint) }));
      });
      this.badges.draw(
        editor,
        hints.map(({ line, text, state, hover, lead }) => ({
          line,
          text,
          status: statusByState[state],
          hover: new MarkdownString().appendText(lead).appendMarkdown(hover),
        })),
      );
      editor.setDecorations(
        this.faded,
        hints
          .filter(({ isFaded }) => isFaded)
          .map(({ line, lastLine }) =>
            editor.document.validateRange(new Range(line, 0, lastLine, Number.MAX_SAFE_INTEGER)),
          ),
      );
    }
  }
}

function fileOf({ uri }: Pick<OutcomeLine, 'uri'>, topology: Uri): string {
  return (uri === undefined ? topology : Uri.parse(uri)).toString();
}

/**
 * Scrolls the visible editors of a file to its first failed machine. Behind a cut nothing is down, so it takes the
 * first warning, and in a maintenance a machine that stops. The cursor and the focus stay where they are.
 */
function revealFirstFailed(file: string, lines: readonly OutcomeLine[]): void {
  const failed = (['failed', 'full', 'filling', 'stopped'] as const)
    .map((wanted) => lines.flatMap(({ state, line }) => (state === wanted ? line : [])))
    .find(({ length }) => length > 0);
  if (failed === undefined) return;
  const line = Math.min(...failed);
  for (const editor of window.visibleTextEditors)
    if (editor.document.uri.toString() === file)
      editor.revealRange(new Range(line, 0, line, 0), TextEditorRevealType.InCenterIfOutsideViewport);
}
