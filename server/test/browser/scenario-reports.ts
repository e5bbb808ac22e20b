/** The report of a scenario in a browser: what the slider shows, whether everybody can read it, and how soon. */
import { strict as assert } from 'node:assert';

import type { Browser } from 'playwright-core';
import type { Language } from '#core/base/messages/message';
import { analyse } from '#core/check/analyse';
import { report } from '#core/commands/report';
import { simulateScenario } from '#core/commands/simulate';
import { newPage } from '../../../tools/ci/chromium';
import type { Tally } from '../../../tools/ci/tally';
import { unfold } from './audit';
import { open, problemsOf } from './reports';
import { filesIn } from './samples';

/** How many nodes are drawn in a state, from one change to the next. */
const walks = [
  ['second-failure', 'failed', [0, 1, 2]],
  ['maintenance', 'failed', [0, 1, 0]],
  ['full-disk', 'impaired', [0, 1, 0]],
  ['remove-store', 'outside', [0, 1]],
] as const;

export async function scenarioReports(browser: Browser, tally: Tally): Promise<void> {
  const page = await newPage(browser, { viewport: { width: 1400, height: 1000 }, reducedMotion: 'reduce' });
  const show = async (language: Language, sample: string, ...names: string[]) => {
    const files = filesIn(`samples/${sample}`);
    const [first, compared] = names.map((name) => {
      const answer = simulateScenario(files, {
        scenario: `samples/${sample}/${name}.scenario.yaml`,
        language,
        regions: true,
      });
      assert.ok(answer.ok);
      return answer.result;
    });
    const data = report(analyse(files, { language }), { title: 'Regionwise', madeBy: { version: '0.0.0' } });
    const clusters = data.clusters.flatMap((one) =>
      one.path === first?.path ? [{ ...one, simulations: [first], ...(compared && { compared }) }] : [],
    );
    await open(page, { ...data, clusters });
  };
  for (const [name, state, counts] of walks) {
    await tally.step(`${name}: the drawing follows the slider`, async () => {
      await show('en', 'scenarios', name);
      await page.getByText('Charts', { exact: true }).click();
      const slider = page.getByRole('slider');
      const last = Number(await slider.getAttribute('max'));
      const seen: number[] = [];
      for (let at = 0; at <= last; at++) {
        await slider.fill(String(at));
        seen.push(await page.locator(`.simulation [data-node][data-state=${state}]`).count());
      }
      assert.deepEqual(
        seen.filter((count, at) => count !== seen[at - 1]),
        counts,
      );
    });
  }
  await tally.step(
    'two scenarios side by side can be read by everybody, and events lead to their lines',
    async () => {
      await show('en', 'scenarios', 'maintenance', 'host-fails');
      const lines = await page.locator('[id$=-events-0] [data-line]').allTextContents();
      assert.equal(new Set(lines).size, 5);
      await unfold(page);
      assert.deepEqual(await problemsOf(page, true), []);
    },
  );
  await tally.step('a headline and a reason of two lines do not move the picture', async () => {
    await page.setViewportSize({ width: 700, height: 900 });
    await show('en', 'scenarios', 'host-fails');
    const tops: (number | undefined)[] = [];
    for (const text of ['Short', 'Long enough for a second line of a headline, '.repeat(2)]) {
      await page
        .locator('.simulation .verdict > :last-child')
        .evaluate((one, words) => one.replaceChildren(words), text);
      await page
        .locator('.simulation .about')
        .evaluate((one, words) => one.replaceChildren(words + words.slice(30)), text);
      tops.push((await page.locator('.simulation .picture').boundingBox())?.y);
    }
    await page.setViewportSize({ width: 1400, height: 1000 });
    assert.equal(tops[1], tops[0]);
  });
  await tally.step('a rising key beside a random one: only the first makes a store hot', async () => {
    await show('en', 'writes', 'auto-increment', 'auto-random');
    const hotCells = await page
      .locator('.sides .heat .chart')
      .evaluateAll((maps) => maps.map((map) => map.querySelector('[fill-opacity="1"]') !== null));
    assert.deepEqual(hotCells, [true, false]);
    await page.locator('.comparison').screenshot({ path: 'out/screenshots/keys.png' });
    assert.deepEqual(await problemsOf(page, true), []);
  });
  await tally.step('a year of growth has an axis in months, and everybody can read it', async () => {
    await show('zh-cn', 'writes', 'growth');
    const labels = await page.locator('.timeline .chart text:visible').allTextContents();
    assert.ok(labels.includes('12 个月') && labels.includes('空间不足'), labels.join());
    assert.ok(labels.includes('扩容 TiKV'), labels.join());
    assert.equal(await page.locator('.heat').count(), 0);
    assert.deepEqual(await problemsOf(page, false), []);
  });
  await page.close();
}
