import type { Locator } from 'playwright-core';
import type { Figure } from '../figures';
import { inPlayground } from '../playground';
import { plannedFiles } from './files';

/** The time in which a person reads the first plan. The server meanwhile finds those of the other periods. */
const readingMs = 5000;

/** From a click on a switch of the tab *Capacity* to the new plan. Each plan is shown for the first time. */
export function measurePurchasePlan(): Promise<Figure[]> {
  return inPlayground(async (open) => {
    const today = new Date().toISOString().slice(0, 10);
    const times = { period: [] as number[], option: [] as number[], atOnce: [] as number[] };
    for (const terabytes of [40, 41, 42])
      for (const waitMs of [readingMs, 0]) {
        const report = await open(plannedFiles(terabytes, today));
        await report.getByRole('tab', { name: 'Capacity' }).click();
        const button = (name: string) => report.getByRole('button', { name, exact: true });
        await button('2 years').waitFor();
        await new Promise((resolve) => setTimeout(resolve, waitMs));
        times[waitMs > 0 ? 'period' : 'atOnce'].push(await redrawMs(button('2 years')));
        if (waitMs === 0) continue;
        times.period.push(await redrawMs(button('3 years')));
        times.option.push(await redrawMs(report.locator('[data-choice=option][aria-pressed=false]').first()));
      }
    const figure = (what: string, values: number[]) =>
      ({
        name: `the purchase plan at 30 stores and five events, ${what}`,
        unit: 'ms',
        aim: 500,
        values,
      }) as const;
    return [
      figure('another period', times.period),
      figure('another option', times.option),
      figure('another period without a pause', times.atOnce),
    ];
  });
}

function redrawMs(button: Locator): Promise<number> {
  return button.evaluate(
    (pressed: HTMLElement) =>
      new Promise<number>((resolve) => {
        const fromMs = performance.now();
        new MutationObserver((_, observer) => {
          observer.disconnect();
          requestAnimationFrame(() => setTimeout(() => resolve(performance.now() - fromMs)));
        }).observe(pressed, { attributeFilter: ['aria-pressed'] });
        pressed.click();
      }),
  );
}
