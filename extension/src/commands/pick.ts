import { window } from 'vscode';

/** Asks the user to pick a choice. A single choice is returned without asking. */
export async function pick<T extends { readonly label: string; readonly detail: string }>(
  placeHolder: string,
  choices: readonly T[],
): Promise<T | undefined> {
  if (choices.length <= 1) return choices[0];
  const items = choices.map((choice) => ({
    label: asText(choice.label),
    description: asText(choice.detail),
    choice,
  }));
  // Keep the list open when it loses the focus, because a report takes the focus back between two questions.
  const options = { placeHolder, matchOnDescription: true, ignoreFocusOut: true };
  return (await window.showQuickPick(items, options))?.choice;
}

/** Escapes a name from a file for a quick pick, in which `$(name)` would become an icon. */
export function asText(name: string): string {
  return name.replace(/\$\([\w~-]+\)/g, (icon) => `\\${icon}`);
}
