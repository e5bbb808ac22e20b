import { execFileSync } from 'node:child_process';
import { pathToFileURL } from 'node:url';
import type { Browser } from 'playwright-core';
import { rackedText } from '../../server/test/report/fixture';
import { pack } from '../playground/page/packed-text';
import type { Figure } from './figures';

/** Each click makes a set of parts that was not simulated before. The first only warms up. */
const parts = ['zone z1', ...[1, 2, 3, 4, 5].map((host) => `host h2-${host}`)];

/** From a click in the playground's drawing to the new picture. It needs the Chromium of tools/ci/setup-editor.sh. */
export async function measureClicks(): Promise<Figure[]> {
  const { launchChromium } = await import('../ci/chromium');
  const browser = await launchChromium().catch(
    (error: unknown) => void console.error(`the clicks are not measured: ${error}`),
  );
  if (browser === undefined) return [];
  try {
    execFileSync('npx', ['tsx', 'tools/playground/main.ts'], { stdio: 'ignore' });
    const figure = async (stores: number, aim: number): Promise<Figure> => {
      const values = await clickTimes(browser, rackedText(stores / 30));
      return {
        name: `a click in the drawing of ${stores} stores, to the new picture`,
        unit: 'ms',
        aim,
        values,
      };
    };
    return [await figure(30, 150), await figure(150, 300)];
  } finally {
    await browser.close();
  }
}

async function clickTimes(browser: Browser, text: string): Promise<number[]> {
  const page = await browser.newPage({ viewport: { width: 1400, height: 900 } });
  const files = await pack(JSON.stringify({ name: 'racks', files: [{ name: 'topology.yaml', text }] }));
  await page.goto(`${pathToFileURL('out/playground.html').href}#files=${files}`);
  const report = page.frameLocator('#frames iframe');
  const values: number[] = [];
  for (const title of parts) {
    const button = report.locator(`.panel.open [title="${title}"][aria-pressed=false]`);
    await button.waitFor();
    const timer = await report.locator('main').evaluateHandle(timeNextClick);
    await button.click();
    values.push(await timer.evaluate(({ elapsed }) => elapsed));
  }
  await page.close();
  return values.slice(1);
}

/** Runs in the frame. The time is in ms, from the click until the answer is painted. */
function timeNextClick(): { elapsed: Promise<number> } {
  const elapsed = new Promise<number>((resolve) =>
    addEventListener('click', ({ timeStamp: fromMs }) =>
      document.addEventListener('swap', () =>
        requestAnimationFrame(() => setTimeout(() => resolve(performance.now() - fromMs))),
      ),
    ),
  );
  return { elapsed };
}
