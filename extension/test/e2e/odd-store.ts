import { cpSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Tally } from '../../../tools/ci/tally';
import type { Editor } from './editor';
import type { Workbench } from './workbench';

const recordings = 'server/test/acceptance/why';

/** Tests the hint and the clipboard on recordings of a real PD. */
export async function testOddStore(workbench: Workbench, editor: Editor, tally: Tally): Promise<void> {
  const { page } = workbench;
  cpSync(join(recordings, 'compression-1'), join(editor.workspace, 'odd'), { recursive: true });

  await tally.step('a fuller store has a hint, and a copied list of stores is explained', async () => {
    await workbench.openFile('odd/topology.yaml');
    await page.locator('.view-line', { hasText: /host:.*compresses/ }).waitFor();
    const stores = readFileSync(join(recordings, 'evict-leader-1/store.json'), 'utf8');
    await page.evaluate((text) => navigator.clipboard.writeText(text), stores);
    await workbench.runCommand('Regionwise: Import from Clipboard');
    await workbench.pick('Explain the stores');
    await workbench.clickUntil(
      workbench.webview().locator('.tasks details:not([open]) > summary', { hasText: 'commands' }).first(),
      workbench.webview().getByText('regionwise why --pd'),
    );
  });
}
