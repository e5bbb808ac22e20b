import { strict as assert } from 'node:assert';
import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Tally } from '../../../tools/ci/tally';
import type { Editor } from './editor';
import type { Workbench } from './workbench';

/** Tests that hovers fit without scrolling, and that the links of a finding work. */
export async function hovers(workbench: Workbench, editor: Editor, tally: Tally): Promise<void> {
  cpSync('samples/one-letter/topology.yaml', join(editor.workspace, 'hovered', 'hovered.yaml'));
  const { page } = workbench;

  await tally.step(
    'the hover of the mistake has its cost, and links to the failure and the fix',
    async () => {
      await workbench.closeAll();
      await workbench.openFile('hovered/hovered.yaml');
      await workbench.lenses(/✕/);
      await workbench.goTo(11, 10);
      assert.match(await workbench.hover('Show what fails'), /ignores your labels.*22\.6\s%/);
      await assertHoverFits(workbench, 'hover-finding');
      await workbench.followHover('Show what fails');
      await workbench.lenses('Clear');
      await workbench.closeAll();
      await workbench.openFile('hovered/hovered.yaml');
      await workbench.goTo(11, 10);
      await workbench.followHover('Fix it');
      await page.locator('.view-line', { hasText: 'replication.location-labels:' }).waitFor();
      // The simulation follows the fix, although its report is closed.
      await workbench.lenses(/probably survives/);
      await workbench.runCommand('Regionwise: Clear Simulation');
    },
  );

  await tally.step('the hover of the TiKV section needs no scrolling', async () => {
    await workbench.lenses(/Probably/);
    await workbench.runCommand('Notifications: Clear All Notifications');
    const lines = readFileSync('samples/one-letter/topology.yaml', 'utf8').split('\n');
    await workbench.goTo(lines.indexOf('tikv_servers:') + 1, 3);
    await workbench.hover('Open the capacity report');
    await assertHoverFits(workbench, 'hover-key');
    await workbench.runCommand('File: Revert File');
  });

  await tally.step('the hover of a warning with its figures needs no scrolling', async () => {
    const text = readFileSync('samples/one-letter/topology.yaml', 'utf8')
      .replace('location-label:', 'location-labels:')
      .replace('server_configs:', '$&\n  tikv:\n    storage.block-cache.capacity: 60GiB');
    const path = join(editor.workspace, 'hovered', 'cache');
    writeFileSync(`${path}.plan.yaml`, 'hardware: { default: { memory: 64 GiB } }\n');
    writeFileSync(`${path}.yaml`, text);
    await workbench.openFile('hovered/cache.yaml');
    await workbench.lenses(/memory/i);
    await workbench.goTo(text.split('\n').findIndex((line) => line.includes('60GiB')) + 1, 37);
    await workbench.hover('About');
    await assertHoverFits(workbench, 'hover-figures');
  });
}

async function assertHoverFits(workbench: Workbench, screenshot: string): Promise<void> {
  await workbench.screenshot(screenshot);
  const content = workbench.page.locator('.monaco-hover:not(.hidden) .monaco-hover-content').first();
  const hiddenPx = await content.evaluate(({ scrollHeight, clientHeight }) => scrollHeight - clientHeight);
  assert.ok(hiddenPx <= 2, `${hiddenPx} px of the hover are hidden`);
}
