import type { FrameLocator } from 'playwright-core';
import { rackedText } from '../../server/test/report/fixture';
import type { Figure } from './figures';
import { inPlayground } from './playground';

/** Each click makes a set of parts that was not simulated before. The first only warms up. */
const parts = ['zone z1', ...[1, 2, 3, 4, 5].map((host) => `host h2-${host}`)];

/** From a click in the playground's drawing to the new picture. */
export function measureClicks(): Promise<Figure[]> {
  return inPlayground(async (open) => {
    const figure = async (stores: number, aim: number): Promise<Figure> => {
      const values = await clickTimes(await open([{ name: 'topology.yaml', text: rackedText(stores / 30) }]));
      return {
        name: `a click in the drawing of ${stores} stores, to the new picture`,
        unit: 'ms',
        aim,
        values,
      };
    };
    return [await figure(30, 150), await figure(150, 300)];
  });
}

async function clickTimes(report: FrameLocator): Promise<number[]> {
  const values: number[] = [];
  for (const title of parts) {
    const button = report.locator(`.panel.open [title="${title}"][aria-pressed=false]`);
    await button.waitFor();
    const timer = await report.locator('main').evaluateHandle(timeNextClick);
    await button.click();
    values.push(await timer.evaluate(({ elapsed }) => elapsed));
  }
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
