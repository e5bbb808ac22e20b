import type { CompletionItem, CompletionList } from 'vscode';

/** Reopens the suggestion list after a completion inserts a key, so that the key's values are offered at once. */
export function suggestValuesAfterKeys(
  completions: CompletionItem[] | CompletionList | null | undefined,
): CompletionItem[] | CompletionList | null | undefined {
  const items = Array.isArray(completions) ? completions : (completions?.items ?? []);
  for (const item of items) {
    if (!endsBeforeValue(item) || item.command !== undefined) continue;
    item.command = { command: 'editor.action.triggerSuggest', title: '' };
  }
  return completions;
}

function endsBeforeValue({ insertText }: CompletionItem): boolean {
  const text = typeof insertText === 'string' ? insertText : (insertText?.value ?? '');
  return /(?:[:=] |- |:\r?\n +)$/.test(text);
}
