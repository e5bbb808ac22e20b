import { Position, Range, Selection, TextEditorRevealType, Uri, ViewColumn, window } from 'vscode';
import { reopen } from '../src/documents';
import type { RevealMessage } from './messages';

/** Opens the file at `target` and selects the word at the position of a clicked link. */
export async function revealSource(
  target: string | undefined,
  { line, character }: RevealMessage,
): Promise<void> {
  if (target === undefined) return;
  const document = await reopen(Uri.parse(target));
  if (document === undefined) return;
  const visible = window.visibleTextEditors.find((editor) => editor.document === document);
  const editor = await window.showTextDocument(document, {
    viewColumn: visible?.viewColumn ?? ViewColumn.One,
  });
  const position = document.validatePosition(new Position(line, character));
  const word = document.getWordRangeAtPosition(position) ?? new Range(position, position);
  editor.selection = new Selection(word.start, word.end);
  editor.revealRange(word, TextEditorRevealType.InCenterIfOutsideViewport);
}
