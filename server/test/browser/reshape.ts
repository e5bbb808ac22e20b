/** The tab *Design* in the playground: by keyboard, in a narrow pane, in high contrast and with 150 stores. */
import { strict as assert } from 'node:assert';
import { readFileSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import type { Page } from 'playwright-core';
import type { Tally } from '../../../tools/ci/tally';
import { rackedText, topologyText } from '../report/fixture';
import { audit, coloursOnly, everyRule } from './audit';

export async function reshape(page: Page, tally: Tally): Promise<void> {
  const report = page.frameLocator('#frames iframe');
  const tab = report.locator('.reshape');
  const button = (name: string) => tab.getByRole('button', { name, exact: true });
  const counts = (hasText: RegExp) => tab.locator('tr', { hasText }).waitFor({ state: 'attached' });
  const settled = () => tab.locator('.verdict:not(.pending)').waitFor();
  const screenshot = (name: string) =>
    page.screenshot({ path: `out/screenshots/playground-reshape-${name}.png` });
  const press = async (...keys: string[]) => {
    for (const key of keys) await page.keyboard.press(key);
  };
  const frame = async () => {
    const found = await (await page.locator('#frames iframe').elementHandle())?.contentFrame();
    assert.ok(found);
    return found;
  };

  await tally.step('the keyboard adds a node, removes one and takes an edit back', async () => {
    await page.locator('#samples').selectOption('six-stores');
    await page.locator('#samples').selectOption('three-zones');
    await report.getByRole('tab', { name: 'Design' }).click();
    await counts(/PD9, 3, 3$/);
    await button('Add a node in z2').press('Enter');
    await press('Enter');
    await counts(/9, 3, 310, 3, 3/);
    assert.equal(await report.locator(':focus').getAttribute('aria-label'), 'Add a node in z2');
    await tab.getByRole('button', { name: /^TiDB 10\.1\.1\./ }).press('Backspace');
    await counts(/9, 3, 310, 2, 3/);
    assert.equal(await tab.locator('.shape :focus').count(), 1, 'the focus stays in the drawing');
    await tab.getByText('Today and the proposal in full').press('Enter');
    await button('Take back: Add 1 TiKV machine in z2').press('Enter');
    await counts(/9, 3, 39, 2, 3/);
    assert.equal(await tab.locator(':focus').count(), 1, 'the focus stays in the tab');
    await button('Increase: Replicas').press('Enter');
    await counts(/Replicas35/);
    await settled();
  });
  await tally.step('Design keeps the rules of accessibility, and fits a narrow pane', async () => {
    await button('Discard').click();
    await button('Layout: Three zones').click();
    await tab.getByRole('menuitem', { name: 'Two cities' }).click();
    await button('Propose').click();
    await tab.getByRole('radiogroup').getByRole('alert').waitFor();
    assert.deepEqual(await audit(await frame(), everyRule), []);
    await tab.getByRole('radio', { name: 'z3' }).check();
    await button('Propose').click();
    await counts(/One region fails/);
    await tab.getByText(/steps to get there/).waitFor();
    await tab.locator('.verdict', { hasText: 'of region west, but not of east' }).waitFor();
    await tab.locator('[data-figure=machines]', { hasText: /24.*today: 16/ }).waitFor();
    await screenshot('cities');
    const equalRow = tab.locator('tr', { hasText: 'One machine fails' });
    for (const state of ['visible', 'hidden'] as const) {
      await tab.getByText(/more rows are equal/).press('Enter');
      await equalRow.waitFor({ state });
    }
    assert.deepEqual(await audit(await frame(), everyRule), []);
    await page.emulateMedia({ colorScheme: 'dark' });
    assert.deepEqual(await audit(await frame(), coloursOnly), []);
    await page.emulateMedia({ colorScheme: 'dark', forcedColors: 'active' });
    await screenshot('contrast');
    await page.emulateMedia({ colorScheme: 'light', forcedColors: 'none' });
    const wide = page.viewportSize();
    await page.setViewportSize({ width: 380, height: 1500 });
    await (await frame()).waitForFunction(() => innerWidth <= 380);
    await screenshot('narrow');
    assert.ok(await (await frame()).evaluate(() => document.documentElement.scrollWidth <= innerWidth));
    if (wide !== null) await page.setViewportSize(wide);
  });
  await tally.step('the saved page prints on two sheets, and saves a drawing as an SVG', async () => {
    const download = page.waitForEvent('download');
    await button('Save as page…').click();
    const path = 'out/screenshots/options.html';
    await (await download).saveAs(path);
    const saved = await page.context().browser()?.newPage();
    assert.ok(saved);
    await saved.goto(pathToFileURL(path).href);
    assert.deepEqual(await audit(saved, everyRule), []);
    const pdf = await saved.pdf({ path: 'out/screenshots/options.pdf', format: 'A4' });
    assert.ok((pdf.toString('latin1').match(/\/Type \/Page\b/g) ?? []).length <= 2);
    assert.doesNotMatch(
      (await saved.locator('main').textContent()) ?? '',
      /leaders\.sh|placeholder addresses|no (?:pd-ctl )?output/,
    );
    // This is the printable part of a sheet of A4.
    const sheet = { width: 703, height: 1031 };
    await saved.setViewportSize(sheet);
    await saved.emulateMedia({ media: 'print' });
    const table = await saved.locator('.compared').boundingBox();
    assert.ok(table && table.y + table.height <= sheet.height, 'the table ends on the first sheet');
    await saved.emulateMedia({ media: 'screen' });
    const picture = saved.waitForEvent('download');
    await saved.locator('a[download]').first().click();
    assert.match(readFileSync(await (await picture).path(), 'utf8'), /<svg xmlns=.*z3/s);
    await saved.close();
  });
  await tally.step(
    'a machine of unknown location gets its zone by a drag or its form, and is not replaced',
    async () => {
      await page.getByRole('button', { name: 'Paste your own' }).click();
      await page.locator('#message', { hasText: 'Paste a TiUP topology' }).waitFor();
      await page.keyboard.insertText(
        topologyText(3, 1).replace('10.0.1.1', 'pd1').replace('10.0.2.1', 'pd2'),
      );
      await report.getByRole('tab', { name: 'Design' }).click();
      const zone = (name: string) => tab.locator(`[data-place="zone=${name}"]`);
      await button('PD pd1:2379').dragTo(zone('z1'), { steps: 5 });
      await zone('z1').getByTitle('PD pd1:2379').waitFor();
      await button('PD pd2:2379').press('Enter');
      await tab.locator('.edit-form input:focus').waitFor();
      await press('Tab', 'ArrowDown', 'ArrowDown', 'Enter', 'Enter');
      await zone('z2').getByTitle('PD pd2:2379').waitFor();
      assert.equal(await tab.locator('.shape :is(.unplaced, .new)').count(), 0);
      await button('Add a node in z3').press('Enter');
      await tab.getByRole('menuitem', { name: 'PD', exact: true }).press('Enter');
      await zone('z3').locator('.pd.new').waitFor();
      assert.equal(await report.locator(':focus').getAttribute('aria-label'), 'Add a node in z3');
      await button('Discard').click();
      await tab.locator('.unplaced').waitFor();
    },
  );
  await tally.step('Design reshapes 150 stores', async () => {
    await page.getByRole('button', { name: 'Paste your own' }).click();
    await page.locator('#message', { hasText: 'Paste a TiUP topology' }).waitFor();
    await page.keyboard.insertText(rackedText(5));
    await report.getByRole('tab', { name: 'Design' }).click();
    await counts(/PD150, /);
    await tab.locator('.plus').first().click();
    await tab.getByRole('menuitem', { name: 'TiKV', exact: true }).click();
    await counts(/PD150, .*152, /);
    await settled();
    await screenshot('large');
  });
}
