import type { LSPPlugin } from '@codemirror/lsp-client';
import { StateEffect, StateField } from '@codemirror/state';
import { Decoration, type DecorationSet, EditorView } from '@codemirror/view';
import type { InlayHint, InlayHintParams } from 'vscode-languageserver';

const setHints = StateEffect.define<DecorationSet>();

/** The inlay hints of an editor. The style sheet draws each behind its value. */
export const hints = StateField.define<DecorationSet>({
  create: () => Decoration.none,
  update: (shown, { changes, effects }) =>
    effects.find((effect) => effect.is(setHints))?.value ?? shown.map(changes),
  provide: (field) => EditorView.decorations.from(field),
});

/** Asks the server for the hints of an editor, and shows them unless its text has changed meanwhile. */
export async function showHints(view: EditorView, plugin: LSPPlugin): Promise<void> {
  const { doc } = view.state;
  if (!plugin.unsyncedChanges.empty) return;
  const found = await plugin.client.request<InlayHintParams, InlayHint[] | null>('textDocument/inlayHint', {
    textDocument: { uri: plugin.uri },
    range: { start: plugin.toPosition(0), end: plugin.toPosition(doc.length) },
  });
  if (view.state.doc !== doc) return;
  const marks = (found ?? []).map(({ position, label }) => {
    const end = plugin.fromPosition(position);
    return Decoration.mark({ attributes: { 'data-hint': String(label) } }).range(end - 1, end);
  });
  view.dispatch({ effects: setHints.of(Decoration.set(marks, true)) });
}
