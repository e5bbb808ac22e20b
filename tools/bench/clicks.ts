import type { FrameLocator, Locator } from 'playwright-core';
import { rackedText } from '../../server/test/report/fixture';
import type { Figure } from './figures';
import { inPlayground, type OpenReport } from './playground';

/** Each click makes a set of parts that was not simulated before. The first only warms up. */
const parts = ['zone z1', ...[1, 2, 3, 4, 5].map((host) => `host h2-${host}`)];

/** Each part fails alone, and is brought back before the next. The first pair only warms up. */
const zonesAndLinks = [
  ['zone=z1', 'link=z1:z2'],
  ['zone=z2', 'link=z2:z3'],
  ['zone=z3', 'link=z1:z3'],
] as const;

/** A page keeps its answers, so further clicks on the same parts need a new page. */
const pages = 3;

/** In ms from the click until each is painted. */
interface Times {
  readonly headline: number;
  readonly whole: number;
}

/** From a click in the playground's drawing to the new headline, and to the new picture. */
export function measureClicks(): Promise<Figure[]> {
  return inPlayground(async (open) => {
    const figures = async (stores: number, aim: number): Promise<Figure[]> => {
      const report = await open([{ name: 'topology.yaml', text: rackedText(stores / 30) }]);
      const times = await clickTimes(report);
      const click = `a click in the drawing of ${stores} stores`;
      return [
        {
          name: `${click}, to the headline`,
          unit: 'ms',
          aim: 100,
          values: times.map(({ headline }) => headline),
        },
        { name: `${click}, to the new picture`, unit: 'ms', aim, values: times.map(({ whole }) => whole) },
        {
          name: `${click}, from the headline to the table of Regions`,
          unit: 'ms',
          aim: 300,
          values: times.map(({ headline, whole }) => whole - headline),
        },
        {
          name: `a click on a step, with ${stores} stores`,
          unit: 'ms',
          aim: 50,
          values: await report.locator('.course [data-step]').evaluateAll(stepTimes),
        },
      ];
    };
    return [...(await figures(30, 150)), ...(await figures(150, 300))];
  });
}

async function clickTimes(report: FrameLocator): Promise<Times[]> {
  const times: Times[] = [];
  for (const title of parts) {
    const button = report.locator(`.panel.open [aria-label="Fail ${title}"][aria-pressed=false]`);
    times.push(await timedClick(report, button));
  }
  return times.slice(1);
}

/** From a click on a link to the new headline, beside a click on a zone of the same page. */
export function measureLinkClicks(): Promise<Figure[]> {
  return inPlayground(async (open) => [...(await linkFigures(open, 30)), ...(await linkFigures(open, 150))]);
}

async function linkFigures(open: OpenReport, stores: number): Promise<Figure[]> {
  const pairs: { readonly zoneMs: number; readonly linkMs: number }[] = [];
  for (let page = 0; page < pages; page++) {
    const report = await open([{ name: 'topology.yaml', text: rackedText(stores / 30) }]);
    for (const [index, [zone, link]] of zonesAndLinks.entries()) {
      const pair = { zoneMs: await headlineMs(report, zone), linkMs: await headlineMs(report, link) };
      if (index > 0) pairs.push(pair);
    }
  }
  const name = (part: string) => `a click on a ${part} of ${stores} stores, to the headline`;
  return [
    { name: name('zone'), unit: 'ms', aim: 100, values: pairs.map(({ zoneMs }) => zoneMs) },
    { name: name('link'), unit: 'ms', aim: 100, values: pairs.map(({ linkMs }) => linkMs) },
    {
      name: `the link over the zone, ${stores} stores`,
      unit: '×',
      aim: 1,
      values: pairs.map(({ zoneMs, linkMs }) => linkMs / zoneMs),
    },
  ];
}

/** Fails one part and brings it back. Returns the time until the headline of the failure. */
async function headlineMs(report: FrameLocator, part: string): Promise<number> {
  const button = (isPressed: boolean) =>
    report.locator(`.panel.open [data-fail="${part}"][aria-pressed=${isPressed}]`).first();
  await button(false).waitFor({ state: 'attached' });
  if (!(await button(false).isVisible())) await report.locator('.panel.open .links > summary').click();
  const { headline } = await timedClick(report, button(false));
  await timedClick(report, button(true));
  return headline;
}

async function timedClick(report: FrameLocator, button: Locator): Promise<Times> {
  await button.waitFor();
  const timer = await report.locator('main').evaluateHandle(timeNextClick);
  await button.click();
  return timer.evaluate(({ elapsed }) => elapsed);
}

/** Runs in the frame. Returns the time in ms from a click on each step until it is painted. */
async function stepTimes(steps: HTMLElement[]): Promise<number[]> {
  const times: number[] = [];
  scrollTo(0, 0);
  for (const step of steps) {
    await new Promise((resolve) => setTimeout(resolve, 400));
    const fromMs = performance.now();
    step.click();
    await new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
    times.push(performance.now() - fromMs);
  }
  return times;
}

/** Runs in the frame. Where no early headline comes, the headline shows with the whole answer. */
function timeNextClick(main: Element): { elapsed: Promise<Times> } {
  const elapsed = new Promise<Times>((resolve) =>
    addEventListener('click', ({ timeStamp: fromMs }) => {
      let headline: number | undefined;
      const observer = new MutationObserver(() => {
        if (main.querySelector('.verdict.early') === null) return;
        observer.disconnect();
        requestAnimationFrame(() => setTimeout(() => (headline = performance.now() - fromMs)));
      });
      observer.observe(main, { subtree: true, attributeFilter: ['class'] });
      document.addEventListener('swap', () =>
        requestAnimationFrame(() =>
          setTimeout(() => {
            const whole = performance.now() - fromMs;
            resolve({ headline: headline ?? whole, whole });
          }),
        ),
      );
    }),
  );
  return { elapsed };
}
