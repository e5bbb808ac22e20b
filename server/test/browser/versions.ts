/** The choice between today and the proposal in the playground, and the replacement of machines under *Capacity*. */
import { strict as assert } from 'node:assert';
import type { Page } from 'playwright-core';
import type { Tally } from '../../../tools/ci/tally';

export async function versions(page: Page, tally: Tally): Promise<void> {
  const report = page.frameLocator('#frames iframe');
  const panel = report.locator('.panel.open');
  const chooser = report.getByRole('combobox', { name: 'Showing:' });
  const tab = (name: string) => report.getByRole('tab', { name });
  const button = (name: string) => panel.getByRole('button', { name, exact: true });
  const disks = (hasText: RegExp) => panel.locator('[data-figure=disks]', { hasText }).waitFor();
  const screenshot = (name: string) =>
    page.locator('#frames').screenshot({ path: `out/screenshots/playground-versions-${name}.png` });
  const wide = page.viewportSize();

  await tally.step('larger disks become new machines, and the stepper keeps their size', async () => {
    await page.locator('#samples').selectOption('six-stores');
    await page.locator('#samples').selectOption('three-zones');
    await tab('Capacity').click();
    await panel.getByText('What if…').click();
    await button('Increase: Disk').click();
    await button('Replace them instead').waitFor();
    await screenshot('in-place');
    await button('Replace them instead').press('Enter');
    await panel.getByRole('button', { name: /^Take back: Replace/ }).waitFor();
    await panel.locator('.stepper', { hasText: /→ 3.TB/ }).waitFor();
    assert.ok(await chooser.isHidden());
    assert.ok(await report.locator('.version b', { hasText: 'Proposal' }).isVisible());
  });
  await tally.step('the keyboard chooses the proposal, and nothing in it acts on today’s files', async () => {
    await tab('Overview').click();
    await disks(/18.%.*of 2.TB/);
    await page.keyboard.press('Tab');
    await page.keyboard.press('ArrowDown');
    await disks(/12.%.*of 3.TB/);
    assert.equal(await report.locator(':focus').inputValue(), 'proposal');
    await screenshot('overview');
    for (const name of ['Failures', 'Overview']) {
      await tab(name).click();
      await panel.getByText('This is the proposal: Replace').waitFor();
      assert.equal(await panel.locator('[data-act], [data-line], [data-ask]').count(), 0);
    }
    await panel.locator('summary', { hasText: 'in the files' }).click();
    await panel.getByText('tiup/stand-in').waitFor();
  });
  await tally.step('the chooser fits a narrow pane, moves nothing, and ends with the proposal', async () => {
    for (const width of [760, 560, 500]) {
      await page.setViewportSize({ width, height: 1200 });
      const [without, shown] = await report.locator('.cluster').evaluate((cluster) =>
        [false, true].map((proposes) => {
          cluster.toggleAttribute('data-proposes', proposes);
          const parts = [...cluster.querySelectorAll('[role=tab], .panel.open')];
          return JSON.stringify([cluster.scrollWidth, parts.map((part) => part.getBoundingClientRect())]);
        }),
      );
      assert.equal(shown, without);
    }
    await screenshot('narrow');
    if (wide !== null) await page.setViewportSize(wide);
    await tab('Capacity').click();
    await button('Reset').click();
    await tab('Overview').click();
    await disks(/18.%.*of 2.TB/);
    assert.ok(await chooser.isHidden());
    assert.equal(await report.locator('.version select').inputValue(), 'today');
  });
}
