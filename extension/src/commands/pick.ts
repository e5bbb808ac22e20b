import { window } from 'vscode';

/** Asks the user to pick a choice. A single choice is returned without asking. */
export async function pickChoice<T extends { readonly label: string; readonly detail: string }>(
  placeHolder: string,
  choices: readonly T[],
): Promise<T | undefined> {
  if (choices.length <= 1) return choices[0];
  const items = choices.map((choice) => ({
    label: escapeIcons(choice.label),
    description: escapeIcons(choice.detail),
    choice,
  }));
  // Keep the list open when it loses the focus, because an open report may take the focus between two questions.
  const options = { placeHolder, matchOnDescription: true, ignoreFocusOut: true };
  return (await window.showQuickPick(items, options))?.choice;
}

/** Escapes a name that comes from the user's files, because a quick pick would show `$(name)` as an icon. */
export function escapeIcons(name: string): string {
  return name.replace(/\$\([\w~-]+\)/g, (icon) => `\\${icon}`);
}
