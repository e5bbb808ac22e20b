import { strict as assert } from 'node:assert';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Tally } from '../../../tools/ci/tally';
import type { Editor } from './editor';
import type { Workbench } from './workbench';

const hosts = (...numbers: number[]) => numbers.map((number) => `  - host: 10.0.1.${number}\n`).join('');
const topology = `pd_servers:\n${hosts(1, 2, 3)}tidb_servers:\n${hosts(4, 5)}tikv_servers:\n${hosts(6, 7, 8)}`;

/** Tests the sizing of a topology that has no plan. */
export async function bare(workbench: Workbench, editor: Editor, tally: Tally): Promise<void> {
  const { page } = workbench;
  const folder = join(editor.workspace, 'bare');

  await tally.step('a topology alone has lenses for storage, memory and QPS', async () => {
    mkdirSync(folder);
    writeFileSync(join(folder, 'mine.yaml'), topology);
    await workbench.closeAll();
    await workbench.openFile('bare/mine.yaml');
    await workbench.lenses(/Serves.*QPS,\sif\seach\shas\s16\scores.*48\sGB/);
    await workbench.lenses(/Holds\s3.5\sTB\son\sdisk.*if\seach\shas\s1.5\sTB.*in\sMySQL.*64\sGB/);
  });

  await tally.step('a click asks for the disk, shows its effect, and writes the plan', async () => {
    const box = page.locator('.quick-input-widget', { hasText: 'How large is the data disk' });
    await workbench.clickUntil(page.locator('.codelens-decoration a', { hasText: 'Holds' }), box);
    await box.locator('input[type=text]').fill('3.84 TB');
    // Each of the three stores has a whole replica: 3 × 3.84 TB × 79 %.
    await box.getByText('Holds 9.1 TB on disk').waitFor();
    await workbench.screenshot('bare-question');
    await page.keyboard.press('Enter');
    await workbench.lenses(/Holds\s9.1\sTB\son\sdisk/);
    assert.match(readFileSync(join(folder, 'mine.plan.yaml'), 'utf8'), /disk: 3.84 TB/);
    await workbench.runCommand('Notifications: Clear All Notifications');
  });

  await tally.step('the tab Capacity leads with the same figure', async () => {
    await workbench.clickUntil(
      page.locator('.codelens-decoration a', { hasText: 'Holds' }),
      workbench.webview().locator('.capacity [data-part=status]', { hasText: /Holds\s9.1\sTB\son\sdisk/ }),
    );
    await workbench.screenshot('bare-capacity');
  });
}
