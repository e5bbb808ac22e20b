import { strict as assert } from 'node:assert';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Tally } from '../../../tools/ci/tally';
import { drawnHint } from './edit-hint';
import type { Editor } from './editor';
import type { Workbench } from './workbench';

/** Tests the lenses of a cluster that needs more stores within a year. */
export async function lenses(workbench: Workbench, editor: Editor, tally: Tally): Promise<void> {
  const { page } = workbench;

  await tally.step('the worst verdict shows on the first line, and in colour at its section', async () => {
    const sample = (name: string) => readFileSync(`samples/three-zones/${name}`, 'utf8');
    const cache = 'server_configs:\n  tikv:\n    storage.block-cache.capacity: 28GB\n';
    const plan = `${sample('topology.plan.yaml').replace('2.4 TB', '6 TB')}prices: { node: 1 USD/h }\n`;
    const folder = join(editor.workspace, 'short');
    mkdirSync(folder);
    writeFileSync(join(folder, 'shop.yaml'), sample('topology.yaml').replace('server_configs:\n', cache));
    writeFileSync(join(folder, 'shop.plan.yaml'), plan);
    await workbench.closeAll();
    await workbench.openFile('short/shop.yaml');
    const rows = await workbench.lenses(/▲\sAdd\s\d+\sTiKV\s(?:by|before).*Survives/);
    await workbench.lenses(/Survives.*Simulate…/);
    assert.equal(rows.length, 3, 'the verdicts, TiDB and TiKV');
    await page.locator('.view-line', { hasText: /28GB.*·\s44\s%\sof\smemory/ }).waitFor();
    await drawnHint(workbench, 'no room to repair');
    await workbench.screenshot('lenses');
  });

  await tally.step('TiKV’s lens has its own count, and its memory opens that topic', async () => {
    await workbench.lenses(/▲\sNeeds\s\d+\sTiKV.*Disks\s\d+\s%.*limit\s\d+\s%.*cache[sd]/);
    await workbench.clickUntil(
      page.locator('.codelens-decoration a', { hasText: /cache[sd]/ }),
      workbench.webview().getByRole('tab', { name: 'Capacity', selected: true }),
    );
    await workbench.webview().locator('.panel.open .capacity svg').first().waitFor({ state: 'attached' });
    await workbench.screenshot('lenses-memory');
  });

  await tally.step('a fold of the report has the bill', async () => {
    await workbench.showReport('Overview');
    await workbench.clickUntil(
      workbench.webview().locator('details[id$="-bill"] > summary'),
      workbench.webview().locator('details[id$="-bill"][open]'),
    );
    await workbench.screenshot('lenses-bill');
  });
}
