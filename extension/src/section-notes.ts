import { type CodeLens, Disposable, type TextDocument, window, workspace } from 'vscode';
import type { LensNote } from '../../server/src/protocol/lens-note';
import { Badges } from './after-line';
import { moveMarks } from './marks';

type NotedLens = CodeLens & { readonly data?: { readonly note?: LensNote } };

/** The lenses of a document, and the text that their line numbers refer to. */
interface Notes {
  readonly text: string;
  readonly lenses: readonly NotedLens[];
}

/**
 * Draws a coloured note after the key of a section, such as `tikv_servers:`, if the section's lenses report a warning
 * or a failure. The lenses themselves cannot have a colour.
 */
export class SectionNotes implements Disposable {
  private readonly notesByDocument = new Map<TextDocument, Notes>();
  private readonly badges = new Badges();
  private readonly subscription = Disposable.from(
    this.badges,
    window.onDidChangeVisibleTextEditors(() => this.redraw()),
    workspace.onDidCloseTextDocument((document) => this.notesByDocument.delete(document)),
  );

  /** Replaces the notes of a document with the notes that these lenses carry. */
  show(document: TextDocument, lenses: readonly NotedLens[]): void {
    this.notesByDocument.set(document, { text: document.getText(), lenses });
    this.redraw();
  }

  dispose(): void {
    this.subscription.dispose();
  }

  private redraw(): void {
    for (const editor of window.visibleTextEditors) {
      const { document } = editor;
      const stored = this.notesByDocument.get(document);
      if (stored === undefined) continue;
      const storedNotes = stored.lenses.flatMap(({ range, data }) =>
        // `linesAbove` is the distance from the lens's line up to the line of the section's key.
        data?.note ? [{ ...data.note, line: range.start.line - data.note.linesAbove }] : [],
      );
      this.badges.draw(editor, moveMarks(storedNotes, stored.text, document.getText()));
    }
  }
}
