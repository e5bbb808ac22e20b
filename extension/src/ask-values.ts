import type { CompletionItem, CompletionList } from 'vscode';

/** Makes each completion that inserts a key trigger suggestions again, so that the key's values are offered at once. */
export function askForValues(
  completed: CompletionItem[] | CompletionList | null | undefined,
): CompletionItem[] | CompletionList | null | undefined {
  const items = Array.isArray(completed) ? completed : (completed?.items ?? []);
  for (const item of items) {
    if (!wantsValue(item) || item.command !== undefined) continue;
    item.command = { command: 'editor.action.triggerSuggest', title: '' };
  }
  return completed;
}

function wantsValue({ insertText }: CompletionItem): boolean {
  const text = typeof insertText === 'string' ? insertText : (insertText?.value ?? '');
  return /(?:[:=] |- |:\r?\n +)$/.test(text);
}
