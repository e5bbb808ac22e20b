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
import { afterLineDecoration, afterLineStyle } from './after-line';

type MarkedHint = InlayHint & { readonly data?: EditHintData };

const colours: Readonly<Record<EditHintData['editStatus'], string>> = {
  ok: 'charts.green',
  warning: 'editorWarning.foreground',
  failed: 'editorError.foreground',
  unknown: 'descriptionForeground',
};

/** Draws the hint of the last edit in the colour of its mark. An inlay hint cannot have a colour of its own. */
export class EditHints implements Disposable {
  private readonly hintByDocument = new WeakMap<TextDocument, MarkedHint>();
  private readonly decorationTypeByStatus = new Map(
    Object.entries(colours).map(([status, colour]) => [
      status,
      window.createTextEditorDecorationType(afterLineStyle(colour, { margin: '0 0 0 1em' })),
    ]),
  );
  private readonly subscription = Disposable.from(
    ...this.decorationTypeByStatus.values(),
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
      const decoration = hint && {
        ...afterLineDecoration(editor.document, hint.position.line, String(hint.label)),
        // The tooltip quotes names from the file, so it is not read as Markdown. `appendText` would keep lines from wrapping.
        hoverMessage: new MarkdownString(String(hint.tooltip).replace(/[\\`*_[\]<>#~|&]/g, '\\$&')),
      };
      for (const [status, type] of this.decorationTypeByStatus)
        editor.setDecorations(type, decoration && hint.data?.editStatus === status ? [decoration] : []);
    }
  }
}
