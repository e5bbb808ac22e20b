import {
  Disposable,
  type InlayHint,
  MarkdownString,
  type ProviderResult,
  type Range,
  type TextDocument,
  window,
  workspace,
} from 'vscode';
import type { EditHintData } from '../../server/src/protocol/edit-hint';
import { Badges } from './after-line';

type MarkedHint = InlayHint & { readonly data?: EditHintData };

/** Draws the hint of the last edit in the colour of its mark. An inlay hint cannot have a colour of its own. */
export class EditHints implements Disposable {
  private readonly hintByDocument = new WeakMap<TextDocument, MarkedHint>();
  private readonly badges = new Badges();
  private readonly subscription = Disposable.from(
    this.badges,
    window.onDidChangeVisibleTextEditors(() => this.redraw()),
    workspace.onDidChangeTextDocument(({ document, contentChanges }) => {
      if (contentChanges.length > 0 && this.hintByDocument.delete(document)) this.redraw();
    }),
  );

  /** Asks for the inlay hints of a range, draws the hint of an edit among them, and returns the others. */
  async takeFrom(
    document: TextDocument,
    range: Range,
    request: () => ProviderResult<MarkedHint[]>,
  ): Promise<InlayHint[] | undefined> {
    const { version } = document;
    const hints = await request();
    if (!hints) return undefined;
    const hint = hints.find(({ data }) => data?.editStatus);
    if (document.version === version) {
      const shown = this.hintByDocument.get(document);
      if (hint) this.hintByDocument.set(document, hint);
      else if (shown && range.contains(shown.position)) this.hintByDocument.delete(document);
      if (hint ?? shown) this.redraw();
    }
    return hints.filter((one) => one !== hint);
  }

  dispose(): void {
    this.subscription.dispose();
  }

  private redraw(): void {
    for (const editor of window.visibleTextEditors) {
      const hint = this.hintByDocument.get(editor.document);
      const badge = hint?.data && {
        line: hint.position.line,
        text: String(hint.label),
        status: hint.data.editStatus,
        // The tooltip quotes names from the file, so it is not read as Markdown. `appendText` would keep lines from wrapping.
        hover: new MarkdownString(String(hint.tooltip).replace(/[\\`*_[\]<>#~|&]/g, '\\$&')),
      };
      this.badges.draw(editor, badge ? [badge] : []);
    }
  }
}
