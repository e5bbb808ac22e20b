/** The report of a scenario in a browser: what the slider shows, whether everybody can read it, and how soon. */
import { strict as assert } from 'node:assert';
import { mkdirSync, writeFileSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import type { Browser } from 'playwright-core';
import type { Language } from '#core/base/messages/message';
import { analyse } from '#core/service/analysis/analyse';
import { report } from '#core/service/analysis/report';
import { simulateScenario } from '#core/service/analysis/simulate';
import type { Tally } from '../../../tools/ci/tally';
import { reportPage, withNonce } from '../../src/report/page';
import { audit, everyRule } from './reports';
import { filesIn } from './samples';

/** How many nodes are drawn in a state, from one change to the next. */
const walks = [
  ['second-failure', 'failed', [1, 2]],
  ['maintenance', 'failed', [0, 1, 0]],
  ['full-disk', 'impaired', [1, 0]],
  ['remove-store', 'outside', [0, 1]],
] as const;

export async function scenarioReports(browser: Browser, tally: Tally): Promise<void> {
  const files = filesIn('samples/scenarios');
  const page = await browser.newPage({ viewport: { width: 1400, height: 1000 }, reducedMotion: 'reduce' });
  const show = async (language: Language, ...names: string[]) => {
    const [first, compared] = names.map((name) => {
      const answer = simulateScenario(files, {
        scenario: `samples/scenarios/${name}.scenario.yaml`,
        language,
      });
      assert.ok(answer.ok);
      return answer.result;
    });
    const data = report(analyse(files, { language }), { title: 'Regionwise', madeBy: { version: '0.0.0' } });
    const clusters = data.clusters.flatMap((one) =>
      one.path === first?.path ? [{ ...one, simulations: [first], ...(compared && { compared }) }] : [],
    );
    mkdirSync('out', { recursive: true });
    writeFileSync('out/scenario.html', withNonce(reportPage({ ...data, clusters }), 'test'));
    await page.goto(pathToFileURL('out/scenario.html').href);
  };
  for (const [name, state, counts] of walks) {
    await tally.step(`${name}: the drawing follows the slider`, async () => {
      await show('en', name);
      const slider = page.getByRole('slider');
      const last = Number(await slider.getAttribute('max'));
      const seen: number[] = [];
      for (let at = 0; at <= last; at++) {
        await slider.fill(String(at));
        seen.push(await page.locator(`.simulation .chip.${state}`).count());
      }
      assert.deepEqual(
        seen.filter((count, at) => count !== seen[at - 1]),
        counts,
      );
    });
  }
  for (const [language, colorScheme] of [
    ['zh-cn', 'dark'],
    ['en', 'light'],
  ] as const) {
    await tally.step(
      `two scenarios side by side keep the rules of accessibility, in ${language}`,
      async () => {
        await page.emulateMedia({ colorScheme });
        await show(language, 'maintenance', 'host-fails');
        await page.screenshot({
          path: `out/screenshots/comparison-${language}.png`,
          fullPage: true,
          clip: { x: 0, y: 0, width: 1400, height: 1800 },
        });
        assert.equal(await page.locator('.marks [data-line]').count(), 5);
        assert.deepEqual(await audit(page, everyRule), []);
      },
    );
  }
  await page.close();
}
