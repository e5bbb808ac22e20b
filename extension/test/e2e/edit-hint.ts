import { strict as assert } from 'node:assert';
import { cpSync } from 'node:fs';
import { join } from 'node:path';
import type { Tally } from '../../../tools/ci/tally';
import type { Editor } from './editor';
import { drawnHint, findHint } from './line-marks';
import type { Workbench } from './workbench';

/** Tests that an edit shows its effect once on its line, in the colour of its mark and with a hover. */
export async function testEditHint(workbench: Workbench, editor: Editor, tally: Tally): Promise<void> {
  cpSync('samples/one-letter/topology.yaml', join(editor.workspace, 'hinted', 'hinted.yaml'));
  const { page } = workbench;

  await tally.step('the missing letter shows in green what the cluster now survives', async () => {
    await workbench.openFile('hinted/hinted.yaml');
    await workbench.lenses(/^✕/);
    await workbench.goTo(11, '    replication.location-label:'.length);
    await page.keyboard.type('s');
    const { red, green, x, y } = await drawnHint(workbench, '✓');
    assert.ok(green > red);
    assert.equal(await page.locator('.view-line', { hasText: /✓/ }).count(), 0);
    await page.keyboard.press('Escape');
    await workbench.lenses(/^\?/);
    await workbench.screenshot('edit-hint');
    await page.mouse.move(x, y, { steps: 3 });
    await page.locator('.monaco-hover', { hasText: /compares/ }).waitFor();
  });

  await tally.step('a single replica replaces that hint with a red one', async () => {
    await page.mouse.move(0, 0);
    for (const key of ['ArrowUp', 'End', 'Backspace', '1']) await page.keyboard.press(key);
    const { red, green } = await drawnHint(workbench, '✕ one');
    assert.ok(red > green);
    assert.equal(await page.evaluate(findHint, '✓'), undefined);
    await workbench.runCommand('File: Revert File');
  });
}
