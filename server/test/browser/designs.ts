/** The page of designs in the playground: its answers are changed with the keyboard, and a design is written. */
import { strict as assert } from 'node:assert';
import { mkdirSync } from 'node:fs';
import type { Page } from 'playwright-core';
import type { Tally } from '../../../tools/ci/tally';
import { audit, coloursOnly, everyRule } from './audit';

const screenshots = 'out/screenshots';

/** `verdict` waits until the report of the playground shows a text. */
export async function designs(
  page: Page,
  tally: Tally,
  verdict: (expected: RegExp) => Promise<void>,
): Promise<void> {
  mkdirSync(screenshots, { recursive: true });
  const screenshot = (name: string) => page.screenshot({ path: `${screenshots}/playground-${name}.png` });
  const shown = page.frameLocator('#designs iframe');
  const result = (text: string | RegExp) =>
    shown.locator('#result:not([inert]):has(.write:enabled)', { hasText: text });
  const data = shown.getByRole('textbox', { name: 'Data', exact: true });
  const frame = async () => {
    const found = await (await page.locator('#designs iframe').elementHandle())?.contentFrame();
    assert.ok(found);
    return found;
  };

  await tally.step('a workload leads to one design, and the others are folded', async () => {
    await page.getByRole('button', { name: 'New cluster…' }).click();
    await shown.getByRole('status').getByText('Fill in “Data”').waitFor();
    await shown.getByRole('textbox', { name: 'Peak QPS' }).fill('40k');
    await data.fill('2 TB');
    await result('5 replicas').waitFor();
    await screenshot('design-page');
    assert.match((await shown.locator('.verdict').textContent()) ?? '', /Use \d+ TiKV/);
    assert.ok((await shown.locator('.design').count()) <= 2);
    assert.ok(await shown.locator('.plot').isHidden());
    await shown.getByText(/^All \d designs/).press('Enter');
    await shown.locator('.plot').waitFor();
    assert.equal(await data.inputValue(), '2 TB');
  });
  await tally.step('a bad answer gets a message, stays as typed, and leaves no design to write', async () => {
    await data.fill('lots');
    await shown.getByRole('status').getByText('Correct “Data”').waitFor();
    await screenshot('design-refused');
    assert.deepEqual([await data.inputValue(), await data.getAttribute('aria-invalid')], ['lots', 'true']);
    assert.equal(await result('Write').count(), 0);
  });
  await tally.step(
    'the keyboard changes the answers and switches to prices, and the last request wins',
    async () => {
      for (const amount of ['90 TB', '1 TB']) {
        await data.fill(amount);
        await data.press('Enter');
      }
      await shown.getByRole('switch', { name: 'Prices in USD' }).press('Space');
      await result(/USD a month/).waitFor();
      assert.equal(await shown.locator(':focus').getAttribute('name'), 'prices');
      assert.equal(await data.getAttribute('aria-invalid'), 'false');
    },
  );
  await tally.step(
    'the designs keep the rules of accessibility, light and dark, and fit a narrow page',
    async () => {
      assert.deepEqual(await audit(await frame(), everyRule), []);
      await page.emulateMedia({ colorScheme: 'dark' });
      assert.deepEqual(await audit(await frame(), coloursOnly), []);
      await screenshot('design-dark');
      await page.emulateMedia({ colorScheme: 'light' });
      const wide = page.viewportSize();
      await page.setViewportSize({ width: 380, height: 800 });
      await (await frame()).waitForFunction(() => innerWidth < 380);
      await screenshot('design-narrow');
      assert.ok(await (await frame()).evaluate(() => document.documentElement.scrollWidth <= innerWidth));
      if (wide !== null) await page.setViewportSize(wide);
    },
  );
  await tally.step('the chosen design opens with its report and a next step', async () => {
    await shown.getByRole('button', { name: 'Write' }).first().press('Enter');
    const report = page.frameLocator('#frames iframe');
    await report.getByRole('button', { name: 'Layout: Three zones' }).waitFor();
    await report.getByRole('tab', { name: 'Overview' }).click();
    await verdict(/Survives the loss of any one zone.* Cost [\d,]+ USD a month/);
    await page.locator('#import', { hasText: 'Next: replace the example addresses' }).waitFor();
    await screenshot('design-written');
    await page.getByRole('tab', { name: 'topology.plan.yaml' }).click();
    await page.locator('.editor:visible', { hasText: 'innodbSize: 1 TB' }).waitFor();
  });
  await tally.step('a plan of one’s own is designed for Kubernetes', async () => {
    await page
      .locator('.editor:visible .cm-content')
      .fill(
        'workload: { data: 1 TB, zone: a }\nobjectives: { survive: zone }\nsites: [{ zone: a }, { zone: b }, { zone: c }]\n',
      );
    await page.getByRole('button', { name: 'Design…' }).click();
    await result('Write').waitFor();
    await shown.getByRole('combobox', { name: 'Platform' }).selectOption('kubernetes');
    await result('Pod').waitFor();
    await shown.getByRole('button', { name: 'Write' }).first().click();
    await page.locator('.editor:visible', { hasText: 'TidbCluster' }).waitFor();
    await page.getByRole('tab', { name: 'leaders.sh' }).waitFor();
  });
}
