import type { FrameLocator, Locator } from 'playwright-core';
import { rackedText } from '../../server/test/report/fixture';
import type { Figure } from './figures';
import { inPlayground } from './playground';

export const planOf = (
  stores: number,
) => `workload: { data: ${stores} TB, growth: 30 %/year, qps: ${stores * 1000} }
objectives: { survive: zone }
hardware: { default: { cpu: 64, memory: 256 GiB, disk: 4 TB } }
prices: { node: 1 USD/h }
`;

/** The time in which a person reads an answer before the next step. */
const pauseMs = 2000;

/** From a key on a control of *What if* to the new headline. Each press gives a value that was not tried before. */
export function measureSliders(): Promise<Figure[]> {
  return inPlayground(async (open) => {
    const figures: Figure[] = [];
    for (const [stores, aim, waitMs] of [
      [30, 150, 0],
      [150, 300, 0],
      [150, 50, pauseMs],
    ] as const) {
      const report = await open([
        { name: 'topology.yaml', text: rackedText(stores / 30) },
        { name: 'topology.plan.yaml', text: planOf(stores) },
      ]);
      await report.getByRole('tab', { name: 'Capacity' }).click();
      const measure = async (what: string, control: Locator, key: string, barsAim?: number) => {
        const fold = report.locator('details:not([open]) > summary', { hasText: 'What if…' });
        await control.or(fold).filter({ visible: true }).first().waitFor();
        if (await fold.isVisible()) await fold.click();
        const times = await pressTimes(report, control, key, waitMs);
        const pace = waitMs > 0 ? ' after a pause' : '';
        const add = (to: string, aim: number, values: number[]) =>
          figures.push({ name: `${what} at ${stores} stores${pace}, to the ${to}`, unit: 'ms', aim, values });
        if (barsAim !== undefined)
          add(
            'bars',
            barsAim,
            times.map(({ barsMs }) => barsMs),
          );
        add(
          'headline',
          aim,
          times.map(({ allMs }) => allMs),
        );
        await report.getByRole('button', { name: 'Reset' }).click();
      };
      await measure('the slider of the data', report.getByRole('slider', { name: 'Data' }), 'ArrowRight', 50);
      await measure('+ for TiKV', report.getByRole('button', { name: 'Increase: TiKV' }), 'Enter');
    }
    return figures;
  });
}

/** From a key until the bars are painted, and until the headline and the table are. */
interface Times {
  readonly barsMs: number;
  readonly allMs: number;
}

/** The first press only warms up. */
async function pressTimes(
  report: FrameLocator,
  control: Locator,
  key: string,
  waitMs: number,
): Promise<Times[]> {
  const values: Times[] = [];
  while (values.length < 6) {
    const timer = await report.locator('[data-kept=""]:not(:has([aria-busy]))').evaluateHandle(timeNextKey);
    await new Promise((resolve) => setTimeout(resolve, waitMs));
    await control.press(key);
    values.push(await timer.evaluate(({ times }) => times));
  }
  return values.slice(1);
}

/** Runs in the frame. */
function timeNextKey(form: Element): { times: Promise<Times> } {
  const elapsed = ['.tried-bars[aria-busy]', '[data-part=status][aria-busy]'].map(
    (busy) =>
      new Promise<number>((resolve) =>
        addEventListener(
          'keydown',
          ({ timeStamp: fromMs }) =>
            new MutationObserver((_, observer) => {
              if (form.querySelector(busy) !== null) return;
              observer.disconnect();
              requestAnimationFrame(() => setTimeout(() => resolve(performance.now() - fromMs)));
            }).observe(form, { subtree: true, attributeFilter: ['aria-busy'] }),
          { once: true },
        ),
      ),
  );
  return { times: Promise.all(elapsed).then(([barsMs = 0, allMs = 0]) => ({ barsMs, allMs })) };
}
