import { strict as assert } from 'node:assert';
import { cpSync } from 'node:fs';
import { join } from 'node:path';
import type { Tally } from '../../../tools/ci/tally';
import type { Editor } from './editor';
import { pollMs, type Workbench } from './workbench';

/** Tests that an edit shows its effect once on its line, in the colour of its mark and with a hover. */
export async function editHint(workbench: Workbench, editor: Editor, tally: Tally): Promise<void> {
  cpSync('samples/one-letter/topology.yaml', join(editor.workspace, 'hinted', 'hinted.yaml'));
  const { page } = workbench;

  await tally.step('the missing letter shows in green what the cluster now survives', async () => {
    await workbench.closeAll();
    await workbench.openFile('hinted/hinted.yaml');
    await workbench.lenses(/destroys data/);
    await workbench.goTo(11, '    replication.location-label:'.length);
    await page.keyboard.type('s');
    const { red, green, x, y } = await drawnHint(workbench, '✓ data now survives a lost zone');
    assert.ok(green > red);
    assert.equal(await page.locator('.view-line', { hasText: /now\ssurvives/ }).count(), 0);
    await page.keyboard.press('Escape');
    await workbench.lenses(/Probably survives/);
    await workbench.screenshot('edit-hint');
    await page.mouse.move(x, y, { steps: 3 });
    await page.locator('.monaco-hover', { hasText: /This compares the file/ }).waitFor();
  });

  await tally.step('a single replica replaces that hint with a red one', async () => {
    await page.mouse.move(0, 0);
    for (const key of ['ArrowUp', 'End', 'Backspace', '1']) await page.keyboard.press(key);
    const { red, green } = await drawnHint(workbench, '✕ one lost machine destroys data');
    assert.ok(red > green);
    assert.equal(await page.evaluate(findHint, '✓ data now'), undefined);
    await workbench.screenshot('edit-hint-fatal');
    await workbench.runCommand('File: Revert File');
  });
}

/** Waits for a hint with this text, and returns its colour and a point on it. */
export async function drawnHint({ page }: Workbench, text: string) {
  const hint = await (await page.waitForFunction(findHint, text, { polling: pollMs })).jsonValue();
  assert.ok(hint);
  return hint;
}

/** Runs in the page. The text of a decoration is only in its style. */
function findHint(text: string) {
  for (const span of Array.from(document.querySelectorAll('.view-line span'))) {
    const { content, color } = getComputedStyle(span, '::after');
    if (!content.includes(text)) continue;
    const [red = 0, green = 0] = color.match(/[\d.]+/g)?.map(Number) ?? [];
    const { right, top, height } = span.getBoundingClientRect();
    return { red, green, x: right - 40, y: top + height / 2 };
  }
  return undefined;
}
