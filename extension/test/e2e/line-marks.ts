import { strict as assert } from 'node:assert';
import { pollMs, type Workbench } from './workbench';

/** Waits until the outcome after the first visible line that contains `text` matches `words`. */
export function waitForLineMark(workbench: Workbench, text: string, words: RegExp): Promise<void> {
  return workbench.eventually(async () => assert.match(await outcomeOnLine(workbench, text), words));
}

/** Returns the decoration after the first visible line that contains `text`. VS Code draws it as CSS `::after` content. */
function outcomeOnLine({ page }: Workbench, text: string): Promise<string> {
  return page.evaluate((wanted) => {
    const lines = [...document.querySelectorAll('.editor-group-container .view-line')];
    const line = lines.find((each) => each.textContent?.replaceAll('\u00a0', ' ').includes(wanted));
    const drawn = [...(line?.querySelectorAll('span') ?? [])].map(
      (span) => getComputedStyle(span, '::after').content,
    );
    return drawn
      .filter((content) => content !== 'none' && content !== 'normal')
      .map((content) => content.slice(1, -1))
      .join(' ');
  }, text);
}

/** Waits for a hint with this text, and returns its colour and a point on it. */
export async function drawnHint({ page }: Workbench, text: string) {
  const hint = await (await page.waitForFunction(findHint, text, { polling: pollMs })).jsonValue();
  assert.ok(hint);
  return hint;
}

/** Runs in the page. The text of a decoration is only in its style. */
export function findHint(text: string) {
  for (const span of Array.from(document.querySelectorAll('.view-line span'))) {
    const { content, color } = getComputedStyle(span, '::after');
    if (!content.includes(text)) continue;
    const [red = 0, green = 0] = color.match(/[\d.]+/g)?.map(Number) ?? [];
    const { right, top, height } = span.getBoundingClientRect();
    return { red, green, x: right - 40, y: top + height / 2 };
  }
  return undefined;
}
