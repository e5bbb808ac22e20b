/** The playground's report while it is clicked in and its text is edited. */
import { strict as assert } from 'node:assert';
import type { Page } from 'playwright-core';
import type { Tally } from '../../../tools/ci/tally';
import { pack } from '../../../tools/playground/page/packed-text';
import { rackedText, topologyText } from '../report/fixture';
import { audit, everyRule } from './audit';

const markup = '<img src=x onerror=alert(1)>';

export async function swaps(page: Page, tally: Tally): Promise<void> {
  const report = page.frameLocator('#frames iframe');
  const part = (title: string) => report.locator(`.panel.open [aria-label="Fail ${title}"]`);
  const current = (expected: RegExp) =>
    report.locator('main:not([data-stale]) .panel.open', { hasText: expected }).waitFor();
  const notice = report.locator('.notice');
  const append = async (text: string) => {
    await page.locator('.editor:visible .cm-content').press('Control+End');
    await page.keyboard.insertText(text);
  };

  await tally.step('the first click shows the steps, and later ones stay under the pointer', async () => {
    const text = topologyText(3, 3).replace('host: h3-3', `host: "${markup}"`);
    const files = await pack(JSON.stringify({ name: 'swaps', files: [{ name: 'topology.yaml', text }] }));
    await page.goto(`${page.url().split('#')[0]}#files=${files}`);
    await part('host h2-1').waitFor();
    await report.locator('body').evaluate((body) => body.classList.add('first'));
    await part('zone z1').click();
    await current(/Failed\s+zone z1/);
    assert.equal(await report.locator('.course').evaluate(() => scrollY), 0);
    await report.getByText('Follow one Region').click();
    for (const answer of [/Failed\s+zone z1\s+h2-2/, /Failed\s+zone z1(?!\s+h2-2)/]) {
      await report.locator('.regions [aria-label="Fail h2-2"]').click();
      await current(answer);
    }
    await part('host h2-1').evaluate((one) => one.scrollIntoView({ block: 'center' }));
    for (const [title, answer] of [
      ['host h2-1', /Failed\s+zone z1\s+h2-1/],
      ['host h2-1', /Failed\s+zone z1(?!\s+h2-1)/],
    ] as const) {
      const before = await part(title).boundingBox();
      await part(title).click();
      await current(answer);
      const after = await part(title).boundingBox();
      assert.ok(before && after && Math.abs(after.y - before.y) <= 1, `${title}: ${before?.y}, ${after?.y}`);
      const verdict = await report
        .locator('.simulation .verdict')
        .evaluate((one) => one.getBoundingClientRect().top);
      assert.ok(verdict >= 44, `the verdict is at ${verdict} px`);
    }
    assert.equal(await report.locator('body.first').count(), 1);
  });

  await tally.step('of a hundred quick clicks the last one counts, and names stay text', async () => {
    await part('zone z2').evaluate((zone: HTMLElement) => {
      for (let click = 0; click < 100; click++) zone.click();
    });
    await part(`host ${markup}`).click();
    await current(/Failed\s+zone z1\s+<img/);
    assert.equal(await report.locator('[data-part-down]').count(), 2);
    assert.equal(await report.locator('img').count(), 0);
  });

  await tally.step(
    'a broken file fades the last answer and names its line, and nothing is lost',
    async () => {
      const [name, fold] = [
        report.locator('.panel.open [data-variable]'),
        report.locator('.panel.open .folds > details'),
      ];
      await report.getByText('Show the commands').first().click();
      await name.first().fill('orders');
      await fold.last().locator('summary').click();
      await append('x: "');
      await report.locator('main[data-stale=files]').waitFor();
      await notice.filter({ hasText: /topology\.yaml, line \d+/ }).waitFor();
      await part(`host ${markup}`).click();
      await append('"');
      await current(/Failed\s+zone z1(?!\s+<img)/);
      assert.equal(await notice.textContent(), '');
      assert.equal(await name.first().inputValue(), 'orders');
      await report.locator('.panel.open .command', { hasText: 'orders' }).first().waitFor();
      assert.equal(await fold.last().getAttribute('open'), '');
      const frame = await (await page.locator('#frames iframe').elementHandle())?.contentFrame();
      assert.ok(frame);
      assert.deepEqual(await audit(frame, everyRule), []);
    },
  );

  await tally.step('a long table is filled when its fold opens, and follows the clicks', async () => {
    const files = [{ name: 'topology.yaml', text: rackedText(2) }];
    await page.goto(
      `${page.url().split('#')[0]}#files=${await pack(JSON.stringify({ name: 'long', files }))}`,
    );
    const rows = report.locator('.panel.open [data-fold] tbody tr');
    const toggle = (fold: string) => report.locator(`.panel.open [id$=${fold}] > summary`).press('Enter');
    await part('rack r2').first().waitFor();
    assert.equal(await rows.count(), 0);
    await toggle('overview-details');
    await rows.nth(60).waitFor();
    await part('zone z1').click();
    await current(/Failed\s+zone z1/);
    assert.equal(await rows.count(), 0);
    await toggle('run-1-details');
    await toggle('details-stores-0');
    await rows.nth(59).waitFor();
    const before = await rows.allTextContents();
    await part('host h2-1').click();
    await current(/Failed\s+zone z1\s+h2-1/);
    assert.equal(await rows.count(), 60);
    assert.notDeepEqual(await rows.allTextContents(), before);
  });
}
