import { strict as assert } from 'node:assert';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Tally } from '../../../tools/ci/tally';
import type { Editor } from './editor';
import { waitForLineMark } from './line-marks';
import type { Workbench } from './workbench';

const hosts = (...numbers: number[]) => numbers.map((number) => `  - host: 10.0.1.${number}\n`).join('');
const topology = `pd_servers:\n${hosts(1, 2, 3)}tidb_servers:\n${hosts(4, 5)}tikv_servers:\n${hosts(6, 7, 8)}`;

/** Tests the sizing of a topology that has no plan. */
export async function testBareTopology(workbench: Workbench, editor: Editor, tally: Tally): Promise<void> {
  const { page } = workbench;
  const folder = join(editor.workspace, 'bare');

  await tally.step('a topology alone has lenses for storage, memory and QPS', async () => {
    mkdirSync(folder);
    writeFileSync(join(folder, 'mine.yaml'), topology);
    await workbench.openFile('bare/mine.yaml');
    await workbench.lenses(/9,000\sQPS\s\(assumed\)/);
    await workbench.lenses(/3\.3\sTB.*\(assumed\).*64\sGB/);
    await page.locator('.codelens-decoration a[title*="1.5 TB"]').first().waitFor();
  });

  await tally.step('a click asks for the disk, shows its effect, and writes the plan', async () => {
    const box = page.locator('.quick-input-widget', { hasText: 'data disk' });
    await workbench.clickUntil(page.locator('.codelens-decoration a', { hasText: 'Room' }), box);
    await box.locator('input[type=text]').fill('3.84 TB');
    await box.getByText(/8\.5 TB/).waitFor();
    await page.keyboard.press('Enter');
    // Each of the three stores has a whole replica: 3 × 3.84 TB × 74 %.
    await page.locator('.codelens-decoration a[title*="8.5 TB"]').first().waitFor();
    assert.match(readFileSync(join(folder, 'mine.plan.yaml'), 'utf8'), /disk: 3.84 TB/);
    await workbench.runCommand('Notifications: Clear All Notifications');
  });

  const verdict = page.locator('.statusbar-item[id$=".verdict"]');
  await tally.step(
    'the status bar has the verdict in a topology and in its plan file, and opens the report',
    async () => {
      for (const file of ['mine.yaml', 'mine.plan.yaml']) {
        await workbench.closeAll();
        await verdict.waitFor({ state: 'hidden' });
        await workbench.openFile(`bare/${file}`);
        await verdict.getByText(/mine . Survives.*machine.*8\.5 TB/).waitFor();
      }
      await workbench.clickUntil(verdict, workbench.webview().locator('.panel.open[id$="-overview"] .tiles'));
      await workbench.focusEditor();
      await workbench.runCommand('View: Close Editor');
      await workbench.tab('mine.plan.yaml').waitFor({ state: 'hidden' });
      await verdict.getByText(/mine . Survives/).waitFor();
    },
  );

  await tally.step(
    'a simulation scrolls to its first failed machine, and an edit does not scroll again',
    async () => {
      const sample = readFileSync('samples/one-letter/topology.yaml', 'utf8');
      writeFileSync(join(folder, 'long.yaml'), `# top\n${'#\n'.repeat(200)}${sample}`);
      await workbench.closeAll();
      await workbench.openFile('bare/long.yaml');
      await workbench.runCommand('Regionwise: Simulate Failure…');
      await workbench.pick('Zone z3');
      await waitForLineMark(workbench, '10.1.3.11', /✕/);
      await verdict.getByText(/✕ Simulated: z3/).waitFor();
      await workbench.webview().locator('.panel.open .card.ignored').first().waitFor();
      await workbench.goTo(2, 1);
      await workbench.type('unknown: 1 ');
      await workbench.save();
      await workbench.lenses(/z3.*2\serrors/);
      await page.locator('.view-line', { hasText: /#\stop/ }).waitFor();
      await workbench.runCommand('Regionwise: Clear Simulation');
      assert.doesNotMatch((await workbench.offeredCommands('Simulat')).join(), /Clear Simulation/);
    },
  );
}
