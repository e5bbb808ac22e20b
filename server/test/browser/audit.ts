import axe, { type RunOptions } from 'axe-core';
import type { Frame, Page } from 'playwright-core';

/** WCAG 2.2 up to AA, and what axe advises beyond it. */
export const everyRule: RunOptions = {
  runOnly: { type: 'tag', values: ['wcag2a', 'wcag2aa', 'wcag21a', 'wcag21aa', 'wcag22aa', 'best-practice'] },
};

/** All that another theme changes. It is most of axe's work. */
export const coloursOnly: RunOptions = { runOnly: { type: 'rule', values: ['color-contrast'] } };

export const withoutColours: RunOptions = { ...everyRule, rules: { 'color-contrast': { enabled: false } } };

/** What axe has to object, a line each. It cannot reach into a sandboxed frame, so each frame has its own audit. */
export async function audit(page: Pick<Frame, 'evaluate'>, rules: RunOptions): Promise<string[]> {
  if (!(await page.evaluate(() => 'axe' in globalThis))) await page.evaluate(axe.source);
  return page.evaluate(async (options) => {
    const { axe: auditor } = globalThis as unknown as { axe: typeof import('axe-core') };
    const { violations } = await auditor.run(document, {
      ...options,
      iframes: false,
      resultTypes: ['violations'],
    });
    return violations.flatMap(({ id, nodes }) =>
      nodes.slice(0, 3).map(({ html, any }) => `${id}: ${html.slice(0, 160)} ${any[0]?.message ?? ''}`),
    );
  }, rules);
}

/** Shows all tabs, folds and buttons of a report at once, since axe skips what is hidden. Of long tables the first rows stay. */
export function unfold(page: Page): Promise<void> {
  return page.evaluate(() => {
    for (const panel of document.querySelectorAll('.panel')) panel.classList.add('open');
    for (const fold of document.querySelectorAll('details')) fold.open = true;
    for (const button of document.querySelectorAll<HTMLElement>('[data-ask], [data-simulate]'))
      button.hidden = false;
    for (const row of document.querySelectorAll('details tr:nth-child(n + 4), .items > :nth-child(n + 3)'))
      row.remove();
  });
}
