import { window } from 'vscode';

/** Has the reader pick one of several choices. The only one is taken unasked. */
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
  // A button of the report may have asked, and the report takes the focus back between two questions.
  const options = { placeHolder, matchOnDescription: true, ignoreFocusOut: true };
  return (await window.showQuickPick(items, options))?.choice;
}

/** A name from a file, for a list in which `$(name)` would become an icon. */
export function asText(name: string): string {
  return name.replace(/\$\([\w~-]+\)/g, (icon) => `\\${icon}`);
}
