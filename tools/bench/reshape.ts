import type { Locator } from 'playwright-core';
import { rackedText } from '../../server/test/report/fixture';
import type { Figure } from './figures';
import { inPlayground } from './playground';
import { planOf } from './sliders';

const stores = 150;

/**
 * From a key that adds a TiKV in the tab *Design* to the new drawing, and to the table without its change plan. Then
 * from the key that sets a round trip to the new waits.
 */
export function measureReshape(): Promise<Figure[]> {
  return inPlayground(async (open) => {
    const report = await open([
      { name: 'topology.yaml', text: rackedText(stores / 30) },
      { name: 'topology.plan.yaml', text: planOf(stores) },
    ]);
    await report.getByRole('tab', { name: 'Design' }).click();
    const tab = report.locator('.reshape');
    await tab.locator('.verdict:not(.pending)').waitFor();
    const times: number[][] = [];
    // The first edit only warms up. Each later one comes while the change of the one before is being planned.
    for (let added = 1; added <= 6; added += 1) times.push(await addMachine(tab, added));
    const edits = [
      { name: 'drawing', aim: 100 },
      { name: 'table', aim: 1000 },
    ].map(
      ({ name, aim }, index): Figure => ({
        name: `an edit in Design at ${stores} stores, to the ${name}`,
        unit: 'ms',
        aim,
        values: times.slice(1).map((one) => one[index] ?? 0),
      }),
    );
    await tab.getByRole('button', { name: 'Discard' }).click();
    await tab.getByText('Reshape the cluster here').waitFor();
    const values: number[] = [];
    for (let step = 1; step <= 6; step += 1) values.push(await setRoundTrip(tab, 10 * step));
    const name = `a changed round trip at ${stores} stores, to the waits`;
    return [...edits, { name, unit: 'ms', aim: 200, values: values.slice(1) }];
  });
}

async function setRoundTrip(tab: Locator, ms: number): Promise<number> {
  for (const fold of await tab.locator('details.links:not([open]) > summary').all()) await fold.click();
  await tab.locator('.wire button').first().click();
  const field = tab.getByLabel('Round trip', { exact: true });
  await field.fill(String(ms));
  const timer = await tab.evaluateHandle(timeNextWaits);
  await field.press('Enter');
  return timer.evaluate(({ time }) => time);
}

/** Runs in the frame, and times the next key until the first site shows other waits. */
function timeNextWaits(tab: Element): { time: Promise<number> } {
  const before = tab.querySelector('.waits')?.textContent;
  const time = new Promise<number>((resolve) =>
    addEventListener(
      'keydown',
      ({ timeStamp: fromMs }) =>
        new MutationObserver((_, observer) => {
          if (tab.querySelector('.waits')?.textContent === before) return;
          observer.disconnect();
          requestAnimationFrame(() => setTimeout(() => resolve(performance.now() - fromMs)));
        }).observe(tab, { subtree: true, childList: true, characterData: true }),
      { once: true, capture: true },
    ),
  );
  return { time };
}

/** Adds a machine, which has two stores like the others. */
async function addMachine(tab: Locator, added: number): Promise<number[]> {
  await tab
    .locator('.plus')
    .nth(added % 3)
    .click();
  const timer = await tab.evaluateHandle(timeNextKey, stores + 2 * added);
  await tab.getByRole('menuitem', { name: 'TiKV', exact: true }).press('Enter');
  return timer.evaluate(({ times }) => times);
}

/** Runs in the frame. The drawing comes together with the count of the stores in the table. */
function timeNextKey(tab: Element, count: number): { times: Promise<number[]> } {
  const elapsed = ['.verdict', '.verdict:not(.pending)'].map(
    (wanted) =>
      new Promise<number>((resolve) =>
        addEventListener(
          'keydown',
          ({ timeStamp: fromMs }) =>
            new MutationObserver((_, observer) => {
              const counts = tab.querySelector('.compared tbody tr:nth-child(2) td:last-child')?.textContent;
              if (!counts?.startsWith(`${count},`) || tab.querySelector(wanted) === null) return;
              observer.disconnect();
              requestAnimationFrame(() => setTimeout(() => resolve(performance.now() - fromMs)));
            }).observe(tab, { subtree: true, childList: true, characterData: true, attributes: true }),
          { once: true },
        ),
      ),
  );
  return { times: Promise.all(elapsed) };
}
