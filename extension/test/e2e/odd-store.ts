import { cpSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Tally } from '../../../tools/ci/tally';
import type { Editor } from './editor';
import type { Workbench } from './workbench';

const recordings = 'server/test/acceptance/why';

/** Tests the hint, the report and the clipboard on recordings of a real PD. */
export async function oddStore(workbench: Workbench, editor: Editor, tally: Tally): Promise<void> {
  const { page } = workbench;
  cpSync(join(recordings, 'compression-1'), join(editor.workspace, 'odd'), { recursive: true });

  await tally.step('a fuller store has a hint, and the report shows what fills its disk', async () => {
    await workbench.closeAll();
    await workbench.openFile('odd/topology.yaml');
    await page.locator('.view-line', { hasText: /host:.*compresses\sworse/ }).waitFor();
    await workbench.lenses(/Load unknown/);
    await workbench.screenshot('odd-hint');
    await workbench.runCommand('Regionwise: Show Report');
    await workbench.webview().getByText('What fills the disk').scrollIntoViewIfNeeded();
    await workbench.screenshot('odd-report');
  });

  await tally.step('a copied list of stores is explained', async () => {
    await workbench.closeAll();
    await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
    const stores = readFileSync(join(recordings, 'evict-leader-1/store.json'), 'utf8');
    await page.evaluate((text) => navigator.clipboard.writeText(text), stores);
    await workbench.runCommand('Regionwise: Explain Stores from Clipboard');
    await workbench.webview().getByText('regionwise why --pd').waitFor();
    await workbench.screenshot('odd-clipboard');
  });

  for (const [name, file, says] of [
    ['a filtered list', 'filtered-stores-1/down.txt', 'The other stores are not listed'],
    ['an SQL table', 'sql-used-size-1/query.txt', 'Possible cause'],
  ] as const)
    await tally.step(`${name} gets an answer that names what it cannot show`, async () => {
      await workbench.closeAll();
      // Only a page with the focus may write to the clipboard.
      await workbench.openFile('odd/topology.yaml');
      await page.evaluate(
        (text) => navigator.clipboard.writeText(text),
        readFileSync(join(recordings, file), 'utf8'),
      );
      await workbench.runCommand('Regionwise: Explain Stores from Clipboard');
      await workbench.webview().getByText(says).first().waitFor();
      await workbench.screenshot(`odd-${name.split(' ').at(-1)}`);
    });
}
