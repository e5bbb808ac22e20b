import { strict as assert } from 'node:assert';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { display } from '../../../server/test/pasted';
import type { Tally } from '../../../tools/ci/tally';
import type { Editor } from './editor';
import type { Workbench } from './workbench';

/** What somebody does who has copied the output of `tiup cluster display`. */
export async function importClipboard(workbench: Workbench, editor: Editor, tally: Tally): Promise<void> {
  await tally.step('the clipboard is imported and opened, and overwrites nothing', async () => {
    const { page } = workbench;
    const folder = join(editor.workspace, '../inherited');
    const read = (path: string) => readFileSync(join(folder, path), 'utf8');
    mkdirSync(folder);
    writeFileSync(join(folder, 'topology.yaml'), '# mine\n');
    await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
    await page.goto(editor.url.replace(editor.workspace, folder));
    await page.locator('.explorer-folders-view').waitFor();
    await page.evaluate((text) => navigator.clipboard.writeText(text), display);
    await workbench.runCommand('Regionwise: Import from Clipboard');
    await workbench.tab('topology.yaml').waitFor();
    await workbench.screenshot('import-written');
    assert.match(read('cluster/topology.yaml'), /^tikv_servers:.*10\.8\.2\.3/ms);
    assert.equal(read('topology.yaml'), '# mine\n');
  });
}
