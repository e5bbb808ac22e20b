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
import type { OutcomeLine, ShownSimulations } from '../../server/src/protocol/requests';
import type { RunCaption } from '../../server/src/protocol/run-caption';
import { failedParts, runName, takesDown } from '../../server/src/protocol/run-name';
import { hintsAt, type RunStory, type SectionLenses } from '../../server/src/protocol/run-story';
import type { Answer } from '../webview/host';
import { type Badge, Badges } from './after-line';
import { moveMarks } from './marks';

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
  /** True if the text has changed and the failure is not simulated again, so that the annotations would be wrong. */
  outdated: boolean;
  /** The JSON of the last simulation to whose failed machine the editors have scrolled. */
  readonly scrolledFor: string | undefined;
}

/** Simulates a failure again after its topology has changed. */
export interface Rerunner {
  /** Returns true if the failure is simulated again automatically, because its report is visible. */
  readonly rerunsAutomatically: (uri: Uri) => boolean;
  readonly rerun: (uri: Uri, failure: ShownSimulations) => void;
}

/**
 * Draws the outcome of a simulation after the line of each instance. During edits, the annotations follow their lines
 * until the failure is simulated again. If no rerun is coming, they are hidden and the user is told. They return if the
 * edit is undone.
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

  constructor(private readonly rerunner: Rerunner) {
    this.subscriptions = [
      this.changes,
      this.stepChanges,
      this.badges,
      this.faded,
      window.onDidChangeVisibleTextEditors(() => this.redraw()),
      workspace.onDidChangeTextDocument(({ document, contentChanges }) => {
        if (contentChanges.length > 0) this.onEdit(document);
      }),
    ];
  }

  /** Returns the failure that is drawn for a topology. */
  failureOf(uri: Uri): ShownSimulations | undefined {
    return this.drawn.get(uri.toString())?.failure;
  }

  /** Returns the displayed failure if it takes nodes down, so that more failed nodes can be added to it. */
  extendableFailureOf(uri: Uri): ShownSimulations | undefined {
    const drawn = this.drawn.get(uri.toString());
    return drawn && !drawn.outdated && takesDown(drawn.failure) ? drawn.failure : undefined;
  }

  /** Returns the topologies that have a simulation. */
  topologies(): Uri[] {
    return [...this.drawn.values()].map(({ uri }) => uri);
  }

  /** Returns the caption of the displayed simulation of a topology. */
  captionOf(uri: Uri): RunCaption | undefined {
    const drawn = this.drawn.get(uri.toString());
    return drawn?.outdated ? undefined : drawn?.answer.caption;
  }

  /** Returns the displayed simulation that a file belongs to, with the index of its step. */
  storyAbout(file: Uri): { topology: Uri; story: RunStory; step: number } | undefined {
    const isFile = (uri: string) => Uri.parse(uri).toString() === file.toString();
    const drawn =
      this.drawn.get(file.toString()) ??
      [...this.drawn.values()].find(
        ({ answer, files }) => files.has(file.toString()) || answer.sources?.some(isFile),
      );
    const story = drawn?.outdated ? undefined : drawn?.answer.story;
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
      .filter(({ outdated }) => !outdated)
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

  /** Draws the answer of a simulation, or without `answer` waits for it. */
  draw(uri: Uri, failure: ShownSimulations, answer?: Answer): void {
    const last = this.drawn.get(uri.toString());
    const empty = { uri, answer: {}, files: new Map(), outdated: false, scrolledFor: undefined };
    this.drawn.set(
      uri.toString(),
      answer
        ? this.answered(uri, failure, answer)
        : { ...(last?.outdated === false ? last : empty), failure, isPending: true },
    );
    this.redraw();
    this.changes.fire(uri);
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
    if (!this.drawn.delete(uri.toString())) return;
    this.redraw();
    this.changes.fire(uri);
  }

  dispose(): void {
    for (const each of this.subscriptions) each.dispose();
  }

  /** Records the texts that an answer is about, and scrolls to what has failed. */
  private answered(uri: Uri, failure: ShownSimulations, answer: Answer): DrawnSimulation {
    const { lines = [], stepLines = [], story } = answer;
    const allLines = [...lines, ...stepLines.flat()];
    const marks = [
      ...allLines,
      ...(story?.hints ?? []),
      ...(story?.steps.flatMap(({ sections }) => sections) ?? []),
    ];
    const files = new Map<string, AnnotatedFile>();
    // Track the scenario file too, because editing it also makes the annotations outdated.
    const scenario = failure.scenario === undefined ? [] : [Uri.parse(failure.scenario).toString()];
    for (const file of new Set([...marks.map((mark) => fileOf(mark, uri)), ...scenario])) {
      const text = workspace.textDocuments.find((each) => each.uri.toString() === file)?.getText();
      files.set(file, text === undefined ? {} : { simulatedText: text, textNow: text });
    }
    // Only the first answer scrolls. Later ones follow edits, and must not move the text that is being typed.
    const before = this.drawn.get(uri.toString())?.scrolledFor;
    const scrolledFor = lines.length > 0 ? JSON.stringify(failure) : before;
    if (scrolledFor !== before)
      for (const file of files.keys())
        if (!scenario.includes(file))
          revealFirstFailed(
            file,
            allLines.filter((line) => fileOf(line, uri) === file),
          );
    return { uri, failure, answer, isPending: false, files, outdated: false, scrolledFor };
  }

  /** Records an edit, and hides or restores the affected annotations. */
  private onEdit(document: TextDocument): void {
    const text = document.getText();
    let hasOutdatedChanged = false;
    for (const drawn of this.drawn.values()) {
      const annotations = drawn.files.get(document.uri.toString());
      if (annotations === undefined) continue;
      annotations.textNow = text;
      const isTextUnchanged = [...drawn.files.values()].every((file) => file.textNow === file.simulatedText);
      const wasOutdated = drawn.outdated;
      drawn.outdated = !isTextUnchanged && !this.rerunner.rerunsAutomatically(drawn.uri);
      if (drawn.outdated !== wasOutdated) {
        hasOutdatedChanged = true;
        this.changes.fire(drawn.uri);
      }
      if (drawn.outdated && !wasOutdated) void this.warnOutdated(drawn);
    }
    // Redraw only if annotations were hidden or restored. VS Code itself moves them along with their lines.
    if (hasOutdatedChanged) this.redraw();
  }

  private async warnOutdated({ uri, failure, answer: { caption } }: DrawnSimulation): Promise<void> {
    const againLabel = l10n.t('Simulate Again');
    const name = caption?.name ?? runName(failure);
    const sentence =
      failure.scenario === undefined
        ? l10n.t('The topology changed: the outcome of {0} is no longer shown.', name)
        : l10n.t('A file changed: the outcome of {0} is no longer shown.', name);
    if ((await window.showInformationMessage(sentence, againLabel)) === againLabel)
      this.rerunner.rerun(uri, failure);
  }

  /** Returns those marks of the displayed simulations that are in a document, on their present lines. */
  private marksIn<Mark extends Pick<OutcomeLine, 'uri' | 'line' | 'lastLine'>>(
    document: TextDocument,
    marksOf: (drawn: DrawnSimulation) => readonly Mark[],
  ): (Mark & { readonly lastLine: number })[] {
    const uri = document.uri.toString();
    return [...this.drawn.values()].flatMap((drawn) => {
      const file = drawn.files.get(uri);
      if (file === undefined || drawn.outdated) return [];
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
