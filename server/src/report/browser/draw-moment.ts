/** This script writes one moment of a simulation into the page. The lists of a moment are in the order of the page. */

import type { Moment, TableMoment } from '../course/moments';

/** Shows a moment. Between two steps, the last event replaces the step's sentence, unless it would only flash by. */
export function drawMoment(timeline: Element, moment: Moment, isPlaying: boolean): void {
  const { tMs, step, isStep, stop, time, text, values, states, fills, remarks, table } = moment;
  if (moment.cut) timeline.setAttribute('data-cut', moment.cut);
  else timeline.removeAttribute('data-cut');
  for (const [index, button] of each(timeline, '[data-step]')) {
    button.ariaCurrent = String(index === step);
    button.tabIndex = index === step ? 0 : -1;
  }
  for (const [index, sentence] of each(timeline, '[data-told]'))
    sentence.dataset.told = String(isStep || isPlaying ? index === step : sentence.matches(':last-child'));
  for (const [, element] of each(timeline, '[data-time]')) element.textContent = time;
  for (const [, element] of each(timeline, '[data-text]')) element.textContent = text;
  for (const [index, element] of each(timeline, '[data-value]')) element.textContent = values[index] ?? '';
  const zoneTexts = remarks.flat();
  for (const [index, element] of each(timeline, '.card > p .unit'))
    element.textContent = zoneTexts[index] ?? '';
  for (const [, entry] of each(timeline, '[data-at]'))
    entry.toggleAttribute('data-later', Number(entry.dataset.at) > tMs);
  for (const [, { dataset }] of each(timeline, '[data-node]')) {
    const index = Number(dataset.node);
    dataset.state = states[index] ?? '';
    if (dataset.fill !== undefined) dataset.fill = String(Number.parseInt(fills[index] ?? '0', 36));
  }
  if (table) drawTable(timeline, table);
  const slider = timeline.querySelector<HTMLInputElement>('.chart input');
  if (slider === null) return;
  const figures = [...timeline.querySelectorAll('li:has([data-value])')].map(
    ({ textContent }) => textContent,
  );
  slider.valueAsNumber = stop;
  slider.ariaValueText = [time, text, ...figures].filter(Boolean).join(' · ');
}

function drawTable(timeline: Element, { marks, down, up, disks }: TableMoment): void {
  const names = new Map<string | undefined, string | null | undefined>();
  for (const [, key] of each(timeline, 'figcaption [data-mark]'))
    names.set(key.dataset.mark, key.parentElement?.textContent);
  for (const [index, cell] of each(timeline, 'td [data-mark]')) {
    cell.dataset.mark = marks.charAt(index).trim();
    cell.ariaLabel = names.get(cell.dataset.mark) ?? null;
    cell.role = cell.ariaLabel && 'img';
  }
  for (const tag of ['col', 'th'])
    for (const [index, { dataset }] of each(timeline, `${tag}[data-down]`))
      dataset.down = String(down.includes(index));
  for (const [index, cell] of each(timeline, '[data-up]')) {
    cell.textContent = up[index]?.text ?? '';
    cell.className = `value ${up[index]?.status ?? ''}`;
  }
  for (const [index, cell] of each(timeline, '[data-disk]'))
    [cell.textContent, cell.dataset.disk] = disks[index] ?? ['', ''];
}

function each(scope: Element, selector: string): Iterable<[number, HTMLElement]> {
  return scope.querySelectorAll<HTMLElement>(selector).entries();
}
