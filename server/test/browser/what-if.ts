/** *What if* in the playground, by keyboard and pointer. */
import { strict as assert } from 'node:assert';
import { readFileSync } from 'node:fs';
import type { Page } from 'playwright-core';
import type { Tally } from '../../../tools/ci/tally';
import { audit, coloursOnly, everyRule } from './audit';

/** Begins with the sample `three-zones`, and leaves it changed. */
export async function whatIf(page: Page, tally: Tally): Promise<void> {
  const report = page.frameLocator('#frames iframe');
  const answered = (hasText: RegExp) =>
    report.locator('main:not([data-stale]) [data-kept=""]:not(:has([aria-busy]))', { hasText }).waitFor();
  const button = (name: string) => report.getByRole('button', { name, exact: true });
  const data = report.getByRole('slider', { name: 'Data' });
  const editor = page.locator('.editor:visible .cm-content');
  const plan = readFileSync('samples/three-zones/topology.plan.yaml', 'utf8');

  await tally.step('the keys move a slider and add stores, and the pictures follow', async () => {
    await page.locator('#samples').selectOption('three-zones');
    await report.getByRole('tab', { name: 'Capacity' }).click();
    await report.getByText('Every role').click();
    await answered(/RoleHave/);
    await report.getByText('What if…').click();
    await data.press('ArrowRight');
    await button('Increase: TiKV').press('Enter');
    await answered(/12 TiKV would last until.*The 9 in the files last until.*9 → 12/s);
    assert.match((await data.getAttribute('aria-valuetext')) ?? '', /^[\d.]+ TB, was 2\.4 TB$/);
    assert.equal(await report.locator(':focus').getAttribute('aria-label'), 'Increase: TiKV');
    const frame = await (await page.locator('#frames iframe').elementHandle())?.contentFrame();
    assert.ok(frame);
    // The headline stays in view while values are tried, and may cover a switch that has scrolled under it.
    await frame.evaluate(() => scrollTo(0, 0));
    assert.deepEqual(await audit(frame, everyRule), []);
    await page.emulateMedia({ colorScheme: 'dark' });
    assert.deepEqual(await audit(frame, coloursOnly), []);
    await page.emulateMedia({ colorScheme: 'light' });
  });
  await tally.step(
    'pictures come during a drag, the last value wins, and the slider holds still',
    async () => {
      const place = await data.boundingBox();
      const seen = await data.evaluate(drag);
      assert.ok(seen.length > 1, 'pictures before the end');
      const last = (await data.getAttribute('aria-valuetext'))?.split(',')[0];
      await answered(new RegExp(`→ ${last}`));
      assert.ok(Math.abs(((await data.boundingBox())?.y ?? 0) - (place?.y ?? 0)) <= 2);
      await report.getByText('The arithmetic').click();
      await answered(new RegExp(`Storage: ${last} before`));
      await report.getByText('What if…').click();
    },
  );
  await tally.step('the values outlast a broken file and an edit, and Reset takes them back', async () => {
    await page.getByRole('tab', { name: 'topology.plan.yaml' }).click();
    await editor.fill(plan.replace('8000', '[700'));
    await report.locator('.notice', { hasText: 'topology.plan.yaml' }).waitFor();
    await editor.fill(plan.replace('8000', '700'));
    await answered(/QPS700.*9 → 12/s);
    await button('Reset').click();
    await answered(/9 TiKV last until.*Disks1[78].%/s);
  });
  await tally.step('a foreseen step shows at once, and an edit discards what was foreseen', async () => {
    const barsBefore = (await report.locator('.tried-bars').textContent()) ?? '';
    const foreseen = await data.evaluate(stepWhenForeseen);
    assert.match(foreseen, /would last until.*QPS700/s);
    assert.ok(!foreseen.includes(barsBefore));
    await editor.fill(plan.replace('8000', '900'));
    await answered(/QPS900/);
    const textAtOnce = await button('Reset').evaluate((reset: HTMLElement) => {
      reset.click();
      return reset.closest('.what-if')?.textContent ?? '';
    });
    assert.match(textAtOnce, /QPS900/);
    await answered(/9 TiKV last until.*Disks1[78].%.*QPS900/s);
  });
  await tally.step(
    'Apply edits both files and opens the change plan, and one Undo takes it back',
    async () => {
      await data.press('ArrowLeft');
      await button('Increase: TiKV').click();
      await button('Apply').click();
      await page.frameLocator('#change iframe').getByRole('heading', { name: '1. Add 3 TiKV' }).waitFor();
      await page.getByRole('button', { name: 'Close' }).click();
      await answered(/12 TiKV last until.*TiKV−12\+/s);
      await page.getByRole('button', { name: 'Undo' }).click();
      await answered(/Disks1[78].%.*TiKV−9\+/s);
    },
  );
  await tally.step('a topic shows its picture, although the plan comes later', async () => {
    await report.getByRole('tab', { name: 'Overview' }).click();
    // The next update of the report is repeated with the place that a lens would give it.
    await report.locator('main').evaluate(() =>
      addEventListener('message', ({ data }) => {
        if (data?.type !== 'report' || data.html === undefined || data.tab || document.body.dataset.told)
          return;
        document.body.dataset.told = 'yes';
        postMessage({ ...data, tab: 'memory' }, '*');
      }),
    );
    await editor.fill(plan.replace('8000', '7000'));
    await report.getByRole('button', { name: 'Memory', exact: true, pressed: true }).waitFor();
    await report.locator('.purchase-plan .gauge').first().waitFor();
  });
}

/**
 * Runs in the frame. It moves a slider by one step once the answer is foreseen, and returns the text that the form has in
 * the same task, or nothing if the form is still busy. It ends when the step back is foreseen too.
 */
async function stepWhenForeseen(slider: HTMLInputElement): Promise<string> {
  const form = slider.closest('.what-if');
  let text = '';
  for (const isBack of [false, true])
    await new Promise<void>((resolve) => {
      addEventListener('message', ({ data }) => {
        if (data?.foreseen !== undefined && !('data' in data.foreseen) === isBack) resolve();
      });
      if (!isBack) {
        slider.focus();
        // The pointer rests on another control, but the key decides which values come next.
        form?.querySelector('[data-step]')?.dispatchEvent(new Event('pointerover', { bubbles: true }));
        slider.dispatchEvent(new KeyboardEvent('keydown', { key: 'ArrowRight', bubbles: true }));
        return;
      }
      slider.stepUp();
      slider.dispatchEvent(new Event('input', { bubbles: true }));
      if (!form?.querySelector('[data-part=result][aria-busy]')) text = form?.textContent ?? '';
    });
  return text;
}

/** Runs in the frame. It moves a slider a hundred times, and on until two pictures have come. Returns their bars. */
async function drag(slider: HTMLInputElement): Promise<string[]> {
  const bars = slider.closest('.what-if')?.querySelector('.tried-bars');
  const first = bars?.textContent;
  const seen = new Set<string>();
  slider.focus();
  for (let move = 0; move < 100 || (seen.size < 2 && move < 3000); move++) {
    slider.value = String(move % Number(slider.max));
    slider.dispatchEvent(new Event('input', { bubbles: true }));
    await new Promise((resolve) => setTimeout(resolve));
    if (bars?.textContent !== first) seen.add(bars?.textContent ?? '');
  }
  return [...seen];
}
