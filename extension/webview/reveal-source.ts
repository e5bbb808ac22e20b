import { Position, Range, Selection, TextEditorRevealType, Uri, ViewColumn, window } from 'vscode';
import { reopen } from '../src/documents';
import type { RevealMessage } from './messages';

/** Opens the file at `fileUri` and selects the word at the position of a clicked link. */
export async function revealSource(
  fileUri: string | undefined,
  { line, character }: RevealMessage,
): Promise<void> {
  if (fileUri === undefined) return;
  const document = await reopen(Uri.parse(fileUri));
  if (document === undefined) return;
  const visibleEditor = window.visibleTextEditors.find((editor) => editor.document === document);
  const editor = await window.showTextDocument(document, {
    viewColumn: visibleEditor?.viewColumn ?? ViewColumn.One,
  });
  const position = document.validatePosition(new Position(line, character));
  const word = document.getWordRangeAtPosition(position) ?? new Range(position, position);
  editor.selection = new Selection(word.start, word.end);
  editor.revealRange(word, TextEditorRevealType.InCenterIfOutsideViewport);
}
