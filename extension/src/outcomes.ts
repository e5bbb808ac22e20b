import {
  type DecorationOptions,
  type Disposable,
  EventEmitter,
  l10n,
  MarkdownString,
  type TextDocument,
  type TextEditorDecorationType,
  Uri,
  window,
  workspace,
} from 'vscode';
import type { SimulatedDown } from '../../server/src/protocol/clusters';
import type { OutcomeLine, Shown } from '../../server/src/protocol/requests';
import type { RunCaption } from '../../server/src/protocol/run-caption';
import { failedParts, runName, takesDown } from '../../server/src/protocol/run-name';
import { behindLine, lookBehindLine } from './behind-line';
import { moveMarks } from './marks';

/** The colour of each outcome, from the editor's theme. */
const colours: Readonly<Record<OutcomeLine['state'], string>> = {
  failed: 'charts.red',
  full: 'charts.red',
  filling: 'charts.yellow',
  grows: 'charts.blue',
  met: 'charts.green',
  same: 'descriptionForeground',
};

/** The marks of one file, and the text that their line numbers refer to. */
interface FileMarks {
  readonly lines: readonly OutcomeLine[];
  /** The text that the marks refer to. Absent until the file is opened. */
  text?: string;
  textNow?: string;
}

interface Drawn {
  readonly uri: Uri;
  readonly failure: Shown;
  /** The simulation's caption. Undefined until the answer has arrived. */
  readonly caption: RunCaption | undefined;
  readonly files: ReadonlyMap<string, FileMarks>;
  /** True if the text has changed and the failure is not simulated again, so that the marks would be wrong. */
  outdated: boolean;
}

/** The component that simulates a failure again after its topology has changed. */
export interface Rerunner {
  /** Returns true if the failure is simulated again automatically, because its report is visible. */
  readonly follows: (uri: Uri) => boolean;
  readonly again: (uri: Uri, failure: Shown) => void;
}

/**
 * Draws the outcome of a simulation after the line of each instance. During edits, the marks follow their lines until
 * the failure is simulated again. Without such a rerun, they are hidden with a notice, and return if the edit is
 * undone.
 */
export class Outcomes implements Disposable {
  /** The drawn simulations, by the URI of the topology. */
  private readonly drawn = new Map<string, Drawn>();
  private readonly types = new Map<OutcomeLine['state'], TextEditorDecorationType>();
  private readonly subscriptions: Disposable[];
  private readonly changes = new EventEmitter<Uri>();
  /** Fires with the URI of a topology whose outcome was drawn or cleared. */
  readonly onDidChange = this.changes.event;

  constructor(private readonly player: Rerunner) {
    this.subscriptions = [
      this.changes,
      window.onDidChangeVisibleTextEditors(() => this.redraw()),
      workspace.onDidChangeTextDocument(({ document, contentChanges }) => {
        if (contentChanges.length > 0) this.follow(document);
      }),
    ];
  }

  /** Returns the failure that is drawn for a topology. */
  failureOf(uri: Uri): Shown | undefined {
    return this.drawn.get(uri.toString())?.failure;
  }

  /** Returns the displayed failure if it takes parts down, so that more parts can be added to it. */
  downIn(uri: Uri): Shown | undefined {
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
      }));
  }

  draw(uri: Uri, failure: Shown, lines: readonly OutcomeLine[], caption?: RunCaption): void {
    const files = new Map<string, FileMarks>();
    const fileOf = (line: OutcomeLine) => (line.uri === undefined ? uri : Uri.parse(line.uri)).toString();
    // Track the scenario file too, because an edit of it also outdates the marks.
    const scenario = failure.scenario === undefined ? [] : [Uri.parse(failure.scenario).toString()];
    for (const file of new Set([...lines.map(fileOf), ...scenario])) {
      const stated = lines.filter((line) => fileOf(line) === file);
      const document = workspace.textDocuments.find((each) => each.uri.toString() === file);
      const text = document?.getText();
      files.set(file, { lines: stated, ...(text === undefined ? {} : { text, textNow: text }) });
    }
    this.drawn.set(uri.toString(), { uri, failure, caption, files, outdated: false });
    this.redraw();
    this.changes.fire(uri);
  }

  clear(uri: Uri): void {
    if (!this.drawn.delete(uri.toString())) return;
    this.redraw();
    this.changes.fire(uri);
  }

  dispose(): void {
    for (const each of [...this.subscriptions, ...this.types.values()]) each.dispose();
  }

  private follow(document: TextDocument): void {
    const text = document.getText();
    let isOther = false;
    for (const drawn of this.drawn.values()) {
      const marks = drawn.files.get(document.uri.toString());
      if (marks === undefined) continue;
      marks.textNow = text;
      const isAsTold = [...drawn.files.values()].every((file) => file.textNow === file.text);
      const was = drawn.outdated;
      drawn.outdated = !isAsTold && !this.player.follows(drawn.uri);
      if (drawn.outdated !== was) {
        isOther = true;
        this.changes.fire(drawn.uri);
      }
      if (drawn.outdated && !was) void this.warnOutdated(drawn);
    }
    // Redraw only if the state changed. VS Code itself moves decorations along with their lines.
    if (isOther) this.redraw();
  }

  private async warnOutdated({ uri, failure, caption }: Drawn): Promise<void> {
    const again = l10n.t('Simulate Again');
    const name = caption?.name ?? runName(failure);
    const sentence =
      failure.scenario === undefined
        ? l10n.t('The topology changed: the outcome of {0} is no longer shown.', name)
        : l10n.t('A file changed: the outcome of {0} is no longer shown.', name);
    if ((await window.showInformationMessage(sentence, again)) === again) this.player.again(uri, failure);
  }

  private redraw(): void {
    for (const editor of window.visibleTextEditors) {
      const { uri } = editor.document;
      const text = editor.document.getText();
      const marks = [...this.drawn.values()].flatMap((drawn) => {
        const file = drawn.files.get(uri.toString());
        if (file === undefined || drawn.outdated) return [];
        file.text ??= text;
        file.textNow ??= text;
        // The file changed while it was closed, so the positions of its lines are unknown.
        if (file.textNow !== text) return [];
        return moveMarks(file.lines, file.text, text).map((line) => ({
          line,
          fail: drawn.caption?.name ?? '',
        }));
      });
      for (const state of Object.keys(colours) as OutcomeLine['state'][]) {
        const here = marks.filter(({ line }) => line.state === state);
        if (here.length === 0 && !this.types.has(state)) continue;
        editor.setDecorations(
          this.typeOf(state),
          here.map(({ line, fail }) => option(editor.document, line, fail)),
        );
      }
    }
  }

  private typeOf(state: OutcomeLine['state']): TextEditorDecorationType {
    const known = this.types.get(state);
    if (known !== undefined) return known;
    const made = window.createTextEditorDecorationType({
      // Italics distinguish a simulation from the notes about the real cluster.
      ...lookBehindLine(colours[state], { fontStyle: 'italic' }),
      isWholeLine: state === 'failed',
      ...(state === 'failed' ? { opacity: '0.65' } : {}),
    });
    this.types.set(state, made);
    return made;
  }
}

function option(document: TextDocument, { line, text, hover }: OutcomeLine, fail: string): DecorationOptions {
  const hoverMessage = new MarkdownString()
    .appendText(`${l10n.t('Simulated: {0}', fail)} · `)
    .appendMarkdown(hover);
  return { ...behindLine(document, line, text), hoverMessage };
}
