import { strict as assert } from 'node:assert';
import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Tally } from '../../../tools/ci/tally';
import type { Editor } from './editor';
import { waitForLineMark } from './outcomes';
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
    await workbench.lenses(/Serves\sabout\s9,000\sQPS\s\(assumed\)/);
    await workbench.lenses(/Room\sfor\s3.3\sTB\son\sdisk\s\(assumed\).*64\sGB\sof\smemory\sadvised/);
    await page.locator('.codelens-decoration a[title*="if each disk has 1.5 TB"]').first().waitFor();
  });

  await tally.step('a click asks for the disk, shows its effect, and writes the plan', async () => {
    const box = page.locator('.quick-input-widget', { hasText: 'How large is the data disk' });
    await workbench.clickUntil(page.locator('.codelens-decoration a', { hasText: 'Room' }), box);
    await box.locator('input[type=text]').fill('3.84 TB');
    await box.getByText(/Room for 8.5 TB on disk/).waitFor();
    await workbench.screenshot('bare-question');
    await page.keyboard.press('Enter');
    // Each of the three stores has a whole replica: 3 × 3.84 TB × 74 %.
    await page.locator('.codelens-decoration a[title^="With 3 replicas, 8.5 TB on disk"]').first().waitFor();
    assert.match(readFileSync(join(folder, 'mine.plan.yaml'), 'utf8'), /disk: 3.84 TB/);
    await workbench.runCommand('Notifications: Clear All Notifications');
  });

  await tally.step('a click on the space on disk opens the form with that measure', async () => {
    await workbench.clickUntil(
      page.locator('.codelens-decoration a', { hasText: 'Room' }),
      workbench.webview().getByRole('radio', { name: 'on disk', checked: true }),
    );
    await workbench.closeAll();
    await workbench.openFile('bare/mine.yaml');
  });

  await tally.step('the tab Capacity leads with the same figure', async () => {
    const tab = workbench.webview().getByRole('tab', { name: 'Capacity' });
    await workbench.clickUntil(page.locator('.codelens-decoration a', { hasText: 'Report' }), tab);
    await tab.click();
    await workbench
      .webview()
      .locator('.capacity [data-part=status]', { hasText: /room\sfor\s8.5\sTB\son\sdisk/ })
      .waitFor();
    await workbench.screenshot('bare-capacity');
  });

  await tally.step('on shared machines, one typed size gives caches and limits that fit', async () => {
    const shared = ['pd', 'tidb', 'tikv'].map((role) => `${role}_servers:\n${hosts(21, 22, 23)}`).join('');
    writeFileSync(join(folder, 'shared.yaml'), shared);
    await workbench.closeAll();
    await workbench.openFile('bare/shared.yaml');
    const box = page.locator('.quick-input-widget', { hasText: /How large is a machine/ });
    await workbench.clickUntil(page.locator('.codelens-decoration a', { hasText: /memory/i }).first(), box);
    await box.locator('input[type=text]').fill('64 GiB');
    await page.keyboard.press('Enter');
    await workbench.lenses(/▲\sMay\stake.*memory,\shas\s64\sGiB|▲\sMemory\smay\speak/);
    await workbench.runCommand('Notifications: Clear All Notifications');
    await workbench.showReport('Capacity');
    await workbench.webview().locator('.capacity .memory-rows').waitFor();
    const write = workbench.webview().locator('.capacity .main-acts').getByRole('button');
    await write.waitFor();
    await workbench.screenshot('bare-memory');
    await workbench.clickUntil(write, workbench.tab('Change plan'));
    await workbench.tab('Change plan').click({ button: 'middle' });
    await page
      .locator('.view-line', { hasText: /block-cache\.capacity/ })
      .first()
      .waitFor();
    await workbench.lenses(/64\sGiB\sof\s(?:shared\s)?memory|Memory\s\d+\s%/);
    await workbench.screenshot('bare-memory-divided');
    await workbench.runCommand('Notifications: Clear All Notifications');
    await workbench.save();
    await workbench.closeAll();
    for (const file of ['shared.yaml', 'shared.plan.yaml']) rmSync(join(folder, file));
  });

  const verdict = page.locator('.statusbar-item[id$=".verdict"]');
  await tally.step(
    'the status bar has the verdict in a topology and in its plan file, and opens the report',
    async () => {
      for (const file of ['mine.yaml', 'mine.plan.yaml']) {
        await workbench.closeAll();
        await verdict.waitFor({ state: 'hidden' });
        await workbench.openFile(`bare/${file}`);
        await verdict.getByText(/mine . Survives.*machine.* · Room for 8.5 TB on disk/).waitFor();
      }
      await workbench.clickUntil(verdict, workbench.webview().locator('.panel.open[id$="-overview"] .tiles'));
      await workbench.screenshot('bare-status');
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
      await verdict.getByText(/✕ Simulated: z3 is down/).waitFor();
      await workbench.webview().locator('.panel.open .card.ignored').first().waitFor();
      await workbench.screenshot('bare-scrolled');
      await workbench.goTo(2, 1);
      await workbench.type('unknown: 1 ');
      await workbench.save();
      await workbench.lenses(/is\sdown.*2\serrors/);
      await page.locator('.view-line', { hasText: /#\stop/ }).waitFor();
      await workbench.runCommand('Regionwise: Clear Simulation');
      assert.doesNotMatch((await workbench.offeredCommands('Simulat')).join(), /Clear Simulation/);
      await workbench.closeAll();
      rmSync(join(folder, 'long.yaml'));
    },
  );
}
