/** The reports of all samples in a browser: what a click does, and whether everybody can read them. */
import { strict as assert } from 'node:assert';
import axe, { type RunOnly } from 'axe-core';
import type { Browser, Page } from 'playwright-core';
import type { Language } from '#core/base/messages/message';
import { resolveFailure } from '#core/model/description/failure-domain';
import { nodesOf } from '#core/model/description/nodes';
import { analyse } from '#core/service/analysis/analyse';
import { report } from '#core/service/analysis/report';
import { simulate } from '#core/service/analysis/simulate';
import type { Tally } from '../../../tools/ci/tally';
import { reportPage, withNonce } from '../../src/report/page';
import { failureOf, filesIn, samples } from './samples';

const languages = ['en', 'zh-cn'] as const;

/** WCAG 2.2 up to AA, and what axe advises beyond it. */
export const everyRule: RunOnly = {
  type: 'tag',
  values: ['wcag2a', 'wcag2aa', 'wcag21a', 'wcag21aa', 'wcag22aa', 'best-practice'],
};

/** All that the other theme changes. */
const coloursOnly: RunOnly = { type: 'rule', values: ['color-contrast'] };

interface Sample {
  readonly folder: string;
  readonly files: ReturnType<typeof filesIn>;
  readonly fail: string;
}

export async function reports(browser: Browser, tally: Tally): Promise<void> {
  const all = samples.map((folder): Sample => ({ folder, files: filesIn(folder), fail: failureOf(folder) }));
  const page = await browser.newPage({ viewport: { width: 1400, height: 1000 }, reducedMotion: 'reduce' });
  for (const sample of all) {
    await tally.step(`${sample.folder}: what is clicked is what fails`, () => clickEverything(page, sample));
  }
  await tally.step('the slider goes through every event, by keyboard', () => walkTimeline(page, all));
  for (const language of languages) {
    await tally.step(`reports in ${language} keep the rules of accessibility`, async () => {
      const problems: string[] = [];
      const look = async (what: string, html: string) => {
        await page.setContent(html);
        await page.emulateMedia({ colorScheme: 'light' });
        for (const problem of await audit(page, everyRule)) problems.push(`${what}: ${problem}`);
        await page.emulateMedia({ colorScheme: 'dark' });
        for (const problem of await audit(page, coloursOnly)) problems.push(`${what}, dark: ${problem}`);
      };
      await look('all samples', pageOf({ files: all.flatMap(({ files }) => files) }, language));
      for (const { folder, files, fail } of all) await look(folder, pageOf({ files, fail }, language));
      assert.deepEqual(problems, []);
    });
  }
  await page.close();
}

/** The report of some files, with a failure played in it where one is given. */
function pageOf(
  { files, fail }: { readonly files: Sample['files']; readonly fail?: string },
  language: Language,
): string {
  const data = report(analyse(files, { language }), { title: 'Regionwise', madeBy: { version: '0.0.0' } });
  const answer = fail === undefined ? undefined : simulate(files, { fail, seed: 1, language });
  const clusters = data.clusters.map((cluster) =>
    answer?.ok === true && cluster.name === answer.result.cluster && cluster.path === answer.result.path
      ? { ...cluster, simulations: [answer.result] }
      : cluster,
  );
  return withNonce(reportPage({ ...data, clusters }), 'test');
}

/** What axe has to object, a line each. */
export async function audit(page: Page, rules: RunOnly): Promise<string[]> {
  await page.evaluate(axe.source);
  return page.evaluate(async (runOnly) => {
    const { axe: auditor } = globalThis as unknown as { axe: typeof import('axe-core') };
    const { violations } = await auditor.run(document, { runOnly, resultTypes: ['violations'] });
    return violations.flatMap(({ id, nodes }) =>
      nodes.slice(0, 3).map(({ html, any }) => `${id}: ${html.slice(0, 160)} ${any[0]?.message ?? ''}`),
    );
  }, rules);
}

interface Clicked {
  readonly cluster: number;
  readonly fail: string;
  /** The instances that the drawing then shows as failed, by the titles of their chips. */
  readonly failed: readonly string[];
  readonly said: string;
}

/** Clicks every part of every drawing, where a person would; the engine says what has to fall. */
async function clickEverything(page: Page, sample: Sample): Promise<void> {
  await page.setContent(pageOf({ files: sample.files }, 'en'));
  const { clusters } = analyse(sample.files, { language: 'en' });
  const clicked = await page.evaluate(clickParts);
  assert.ok(clicked.length > 0);
  for (const { cluster: index, fail, failed, said } of clicked) {
    const cluster = clusters[index];
    assert.ok(cluster !== undefined);
    const levels = cluster.replication.locationLabels.value;
    const resolved = resolveFailure({ nodes: nodesOf(cluster), levels }, fail);
    assert.ok(resolved.ok, `${fail} is a failure that can be played`);
    const drawn = new Set(failed);
    const expected = resolved.domains.flatMap(({ nodes }) => nodes.map(({ id }) => id));
    assert.deepEqual(
      [...drawn].sort(),
      expected.filter((id) => drawn.has(id) || isDrawn(id, clicked)).sort(),
      fail,
    );
    assert.ok(said.startsWith(`${fail}: `), said);
  }
}

/** Monitoring fails with its machine, and is not in the drawing. */
function isDrawn(id: string, clicked: readonly Clicked[]): boolean {
  return clicked.some(({ failed }) => failed.includes(id));
}

/** Runs in the page. */
function clickParts(): Clicked[] {
  return [...document.querySelectorAll('section.cluster')].flatMap((section, cluster) => {
    const live = section.querySelector('.live p');
    return [...section.querySelectorAll<SVGRectElement>('.topology [data-fail]')].map((part): Clicked => {
      part.scrollIntoView();
      const { left, top } = part.getBoundingClientRect();
      const hit = document.elementFromPoint(left + 5, top + 2);
      hit?.dispatchEvent(new MouseEvent('click', { bubbles: true }));
      const failed = [...section.querySelectorAll('.failed .chip, .chip.failed')].map(
        (chip) => chip.querySelector('title')?.textContent?.split('\n')[0]?.split(' ').at(-1) ?? '',
      );
      const result = { cluster, fail: part.dataset.fail ?? '', failed, said: live?.textContent ?? '' };
      hit?.dispatchEvent(new MouseEvent('click', { bubbles: true }));
      return result;
    });
  });
}

/** The arrow keys lead from event to event, also where several happen at one time; the page shows each. */
async function walkTimeline(page: Page, all: readonly Sample[]): Promise<void> {
  const sample = all.find(({ folder }) => folder.endsWith('three-zones'));
  assert.ok(sample !== undefined);
  await page.setContent(pageOf({ files: sample.files, fail: 'zone=z3' }, 'en'));
  const slider = page.getByRole('slider', { name: 'Time since the failure' });
  await slider.press('Home');
  const seen: string[] = [];
  for (;;) {
    const shown = page.locator('.events [aria-current=step]');
    seen.push(...(await shown.allTextContents()));
    assert.equal(await page.locator('.simulation .domain.failed > .title').innerHTML(), 'zone z3');
    const before = await slider.inputValue();
    await slider.press('ArrowRight');
    if ((await slider.inputValue()) === before) break;
  }
  assert.deepEqual(seen, await page.locator('.events button').allTextContents());
}
