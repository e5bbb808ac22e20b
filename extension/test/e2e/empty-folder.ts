import { mkdirSync, readdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import type { Editor } from './editor';
import type { Workbench } from './workbench';

/** Returns the path of the folder in which new clusters are made. */
export function emptyFolder(editor: Editor): string {
  return join(editor.workspace, '../shop');
}

/** Shows that folder without any file. If it is open already, it is only emptied, because a new window is costly. */
export async function openEmptyFolder(workbench: Workbench, editor: Editor): Promise<void> {
  const folder = emptyFolder(editor);
  const url = editor.url.replace(editor.workspace, folder);
  if (workbench.page.url() !== url) {
    mkdirSync(folder);
    return workbench.load(url, '.explorer-folders-view');
  }
  await workbench.reset();
  for (const name of readdirSync(folder)) rmSync(join(folder, name), { recursive: true });
  await workbench.page
    .locator('.explorer-folders-view .monaco-list-row')
    .first()
    .waitFor({ state: 'detached' });
}
