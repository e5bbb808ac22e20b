import { type CodeLens, Disposable, type TextDocument, window, workspace } from 'vscode';
import type { LensNote } from '../../server/src/protocol/lens-note';
import { behindLine, lookBehindLine } from './behind-line';
import { moveMarks } from './marks';

/** The notes of a document, and the text that their line numbers refer to. */
interface Notes {
  readonly text: string;
  readonly notes: readonly (LensNote & { readonly line: number })[];
}

/** Draws the warning or failure of a row of lenses after its section's key, because a lens cannot have a colour. */
export class SectionNotes implements Disposable {
  private readonly known = new Map<TextDocument, Notes>();
  private readonly types = new Map([
    ['warning', window.createTextEditorDecorationType(lookBehindLine('list.warningForeground'))],
    ['failed', window.createTextEditorDecorationType(lookBehindLine('list.errorForeground'))],
  ]);
  private readonly subscription = Disposable.from(
    ...this.types.values(),
    window.onDidChangeVisibleTextEditors(() => this.redraw()),
    workspace.onDidCloseTextDocument((document) => this.known.delete(document)),
  );

  /** Replaces the notes of a document with the notes that these lenses carry. */
  show(
    document: TextDocument,
    lenses: readonly (CodeLens & { readonly data?: { readonly note?: LensNote } })[],
  ): void {
    const notes = lenses.flatMap(({ range, data }) =>
      data?.note ? [{ ...data.note, line: range.start.line - data.note.linesAbove }] : [],
    );
    this.known.set(document, { text: document.getText(), notes });
    this.redraw();
  }

  dispose(): void {
    this.subscription.dispose();
  }

  private redraw(): void {
    for (const editor of window.visibleTextEditors) {
      const { document } = editor;
      const known = this.known.get(document);
      if (known === undefined) continue;
      const notes = moveMarks(known.notes, known.text, document.getText());
      for (const [status, type] of this.types) {
        const own = notes.filter((note) => note.status === status);
        editor.setDecorations(
          type,
          own.map(({ line, text }) => behindLine(document, line, text)),
        );
      }
    }
  }
}
