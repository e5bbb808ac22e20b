import {
  type DecorationOptions,
  type Disposable,
  EventEmitter,
  l10n,
  MarkdownString,
  Range,
  type TextDocument,
  type TextEditorDecorationType,
  TextEditorRevealType,
  Uri,
  window,
  workspace,
} from 'vscode';
import type { SimulatedDown } from '../../server/src/protocol/clusters';
import type { OutcomeLine, Shown, SimulateAnswer } from '../../server/src/protocol/requests';
import type { RunCaption } from '../../server/src/protocol/run-caption';
import { failedParts, runName, takesDown } from '../../server/src/protocol/run-name';
import { afterLineDecoration, afterLineStyle } from './after-line';
import { moveMarks } from './marks';

/** The theme colour of a line's annotation, by the state of the line's instance after a simulation. */
const colours: Readonly<Record<OutcomeLine['state'], string>> = {
  failed: 'charts.red',
  full: 'charts.red',
  filling: 'charts.yellow',
  grows: 'charts.blue',
  met: 'charts.green',
  same: 'descriptionForeground',
};

/**
 * The annotations of one file. Each is drawn after an instance's line, and says what the simulation did to the
 * instance.
 */
interface FileAnnotations {
  readonly lines: readonly OutcomeLine[];
  /** The file's text when it was simulated, which the line numbers refer to. Absent until the file is opened. */
  simulatedText?: string;
  /** The file's text after the latest edit. */
  textNow?: string;
}

/** A simulation whose outcome is drawn into the editors. */
interface DrawnSimulation {
  readonly uri: Uri;
  /** What was simulated: a failure, an operation or a scenario. */
  readonly failure: Shown;
  /** The simulation's name and verdict in words. Undefined until the server's answer has arrived. */
  readonly caption: RunCaption | undefined;
  readonly files: ReadonlyMap<string, FileAnnotations>;
  /** The annotations of the step that the report shows, for all files. They hide those of the end. */
  stepLines?: readonly OutcomeLine[] | undefined;
  /** True if the text has changed and the failure is not simulated again, so that the annotations would be wrong. */
  outdated: boolean;
  /** The JSON of the last simulation to whose failed machine the editors have scrolled. */
  readonly scrolledFor: string | undefined;
}

/** Simulates a failure again after its topology has changed. */
export interface Rerunner {
  /** Returns true if the failure is simulated again automatically, because its report is visible. */
  readonly rerunsAutomatically: (uri: Uri) => boolean;
  readonly rerun: (uri: Uri, failure: Shown) => void;
}

/**
 * Draws the outcome of a simulation after the line of each instance. During edits, the annotations follow their lines
 * until the failure is simulated again. If no rerun is coming, they are hidden and the user is told. They return if the
 * edit is undone.
 */
export class Outcomes implements Disposable {
  /** The drawn simulations, by the URI of the topology. */
  private readonly drawn = new Map<string, DrawnSimulation>();
  private readonly decorationTypes = new Map<OutcomeLine['state'], TextEditorDecorationType>();
  private readonly subscriptions: Disposable[];
  private readonly changes = new EventEmitter<Uri>();
  /** Fires with the URI of a topology whose outcome was drawn or cleared. */
  readonly onDidChange = this.changes.event;

  constructor(private readonly rerunner: Rerunner) {
    this.subscriptions = [
      this.changes,
      window.onDidChangeVisibleTextEditors(() => this.redraw()),
      workspace.onDidChangeTextDocument(({ document, contentChanges }) => {
        if (contentChanges.length > 0) this.onEdit(document);
      }),
    ];
  }

  /** Returns the failure that is drawn for a topology. */
  failureOf(uri: Uri): Shown | undefined {
    return this.drawn.get(uri.toString())?.failure;
  }

  /** Returns the displayed failure if it takes nodes down, so that more failed nodes can be added to it. */
  extendableFailureOf(uri: Uri): Shown | undefined {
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
    return drawn?.outdated ? undefined : drawn?.caption;
  }

  /** Returns what is down in each displayed simulation. */
  simulated(): SimulatedDown[] {
    return [...this.drawn.values()]
      .filter(({ outdated }) => !outdated)
      .map(({ uri, failure, caption, files }) => ({
        uri: uri.toString(),
        cluster: failure.cluster,
        caption,
        fail: takesDown(failure) ? failedParts(failure) : undefined,
        down: [...files.values()].flatMap(({ lines }) => lines.flatMap(({ down = [] }) => down)),
        cutOff: [...files.values()].flatMap(({ lines }) => lines.flatMap(({ cutOff = [] }) => cutOff)),
      }));
  }

  draw(
    uri: Uri,
    failure: Shown,
    { lines = [], stepLines = [], caption }: Partial<SimulateAnswer> = {},
  ): void {
    const allLines = [...lines, ...stepLines.flat()];
    const files = new Map<string, FileAnnotations>();
    // Track the scenario file too, because editing it also makes the annotations outdated.
    const scenario = failure.scenario === undefined ? [] : [Uri.parse(failure.scenario).toString()];
    for (const file of new Set([...allLines.map((line) => fileOf(line, uri)), ...scenario])) {
      const fileLines = lines.filter((line) => fileOf(line, uri) === file);
      const document = workspace.textDocuments.find((each) => each.uri.toString() === file);
      const text = document?.getText();
      files.set(file, {
        lines: fileLines,
        ...(text === undefined ? {} : { simulatedText: text, textNow: text }),
      });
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
    this.drawn.set(uri.toString(), { uri, failure, caption, files, outdated: false, scrolledFor });
    this.redraw();
    this.changes.fire(uri);
  }

  /** Shows the annotations of one step of the drawn simulation, or without `lines` those of its end. */
  drawStep(uri: Uri, lines: readonly OutcomeLine[] | undefined): void {
    const drawn = this.drawn.get(uri.toString());
    if (drawn === undefined) return;
    drawn.stepLines = lines;
    this.redraw();
  }

  clear(uri: Uri): void {
    if (!this.drawn.delete(uri.toString())) return;
    this.redraw();
    this.changes.fire(uri);
  }

  dispose(): void {
    for (const each of [...this.subscriptions, ...this.decorationTypes.values()]) each.dispose();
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

  private async warnOutdated({ uri, failure, caption }: DrawnSimulation): Promise<void> {
    const againLabel = l10n.t('Simulate Again');
    const name = caption?.name ?? runName(failure);
    const sentence =
      failure.scenario === undefined
        ? l10n.t('The topology changed: the outcome of {0} is no longer shown.', name)
        : l10n.t('A file changed: the outcome of {0} is no longer shown.', name);
    if ((await window.showInformationMessage(sentence, againLabel)) === againLabel)
      this.rerunner.rerun(uri, failure);
  }

  private redraw(): void {
    for (const editor of window.visibleTextEditors) {
      const { uri } = editor.document;
      const text = editor.document.getText();
      const annotations = [...this.drawn.values()].flatMap((drawn) => {
        const file = drawn.files.get(uri.toString());
        if (file === undefined || drawn.outdated) return [];
        file.simulatedText ??= text;
        file.textNow ??= text;
        // The file changed while it was closed, so the positions of its lines are unknown.
        if (file.textNow !== text) return [];
        const lines = drawn.stepLines?.filter((line) => fileOf(line, drawn.uri) === uri.toString());
        return moveMarks(lines ?? file.lines, file.simulatedText, text).map((line) => ({
          line,
          simulationName: drawn.caption?.name ?? '',
        }));
      });
      for (const state of Object.keys(colours) as OutcomeLine['state'][]) {
        const annotationsInState = annotations.filter(({ line }) => line.state === state);
        if (annotationsInState.length === 0 && !this.decorationTypes.has(state)) continue;
        editor.setDecorations(
          this.decorationTypeOf(state),
          annotationsInState.map(({ line, simulationName }) =>
            decorationOf(editor.document, line, simulationName),
          ),
        );
      }
    }
  }

  private decorationTypeOf(state: OutcomeLine['state']): TextEditorDecorationType {
    const cachedType = this.decorationTypes.get(state);
    if (cachedType !== undefined) return cachedType;
    const newType = window.createTextEditorDecorationType({
      // Italics distinguish a simulation from the notes about the real cluster.
      ...afterLineStyle(colours[state], { fontStyle: 'italic' }),
      isWholeLine: state === 'failed',
      ...(state === 'failed' ? { opacity: '0.65' } : {}),
    });
    this.decorationTypes.set(state, newType);
    return newType;
  }
}

function fileOf({ uri }: OutcomeLine, topology: Uri): string {
  return (uri === undefined ? topology : Uri.parse(uri)).toString();
}

/**
 * Scrolls the visible editors of a file to its first failed machine. Behind a cut nothing is down, so it takes the
 * first warning. The cursor and the focus stay where they are.
 */
function revealFirstFailed(file: string, lines: readonly OutcomeLine[]): void {
  const failed = (['failed', 'full', 'filling'] as const)
    .map((wanted) => lines.flatMap(({ state, line }) => (state === wanted ? line : [])))
    .find(({ length }) => length > 0);
  if (failed === undefined) return;
  const line = Math.min(...failed);
  for (const editor of window.visibleTextEditors)
    if (editor.document.uri.toString() === file)
      editor.revealRange(new Range(line, 0, line, 0), TextEditorRevealType.InCenterIfOutsideViewport);
}

function decorationOf(
  document: TextDocument,
  { line, text, hover }: OutcomeLine,
  simulationName: string,
): DecorationOptions {
  const hoverMessage = new MarkdownString()
    .appendText(`${l10n.t('Simulated: {0}', simulationName)} · `)
    .appendMarkdown(hover);
  return { ...afterLineDecoration(document, line, text), hoverMessage };
}
