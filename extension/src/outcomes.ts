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

/** The marks of one file, and the text that they were told of. */
interface FileMarks {
  readonly lines: readonly OutcomeLine[];
  /** Absent until the file is open. */
  text?: string;
  textNow?: string;
}

interface Drawn {
  readonly uri: Uri;
  readonly failure: Shown;
  /** Absent until the answer is there. */
  readonly caption: RunCaption | undefined;
  readonly files: ReadonlyMap<string, FileMarks>;
  /** The text has changed and nobody plays the failure again: what is drawn would be untrue. */
  outdated: boolean;
}

/** Who plays failures again when a topology changes. */
export interface Rerunner {
  /** Whether the failure is played again without being asked: its report is in sight. */
  readonly follows: (uri: Uri) => boolean;
  readonly again: (uri: Uri, failure: Shown) => void;
}

/**
 * What became of the instances, behind their lines. Marks stay at their lines while the text is edited, until the failure is played
 * again; where it is not, they go with a word, and come back when the edit is undone.
 */
export class Outcomes implements Disposable {
  /** By the URI of the topology. */
  private readonly drawn = new Map<string, Drawn>();
  private readonly types = new Map<OutcomeLine['state'], TextEditorDecorationType>();
  private readonly subscriptions: Disposable[];
  private readonly changes = new EventEmitter<Uri>();
  /** Fires with a topology whose outcome was drawn or cleared. */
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

  /** The failure that is drawn for a topology. */
  failureOf(uri: Uri): Shown | undefined {
    return this.drawn.get(uri.toString())?.failure;
  }

  /** The failure on show, if it takes parts down so that more can be added to it. */
  downIn(uri: Uri): Shown | undefined {
    const drawn = this.drawn.get(uri.toString());
    return drawn && !drawn.outdated && takesDown(drawn.failure) ? drawn.failure : undefined;
  }

  /** The topologies that have a simulation. */
  topologies(): Uri[] {
    return [...this.drawn.values()].map(({ uri }) => uri);
  }

  /** The verdict of the outcome that is on show for a topology. */
  captionOf(uri: Uri): RunCaption | undefined {
    const drawn = this.drawn.get(uri.toString());
    return drawn?.outdated ? undefined : drawn?.caption;
  }

  /** What is down in each outcome that is on show. */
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
    // An edit of the scenario outdates the marks too.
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
    // The editor itself keeps what is drawn at its lines.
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
        // Changed while it was closed: nobody knows where the lines have gone.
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
      // Italics set a simulation apart from the notes on the real cluster.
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
