/** This script writes one moment of a simulation into the page. The lists of a moment are in the order of the page. */

import type { CourseMoment, TableMoment } from '../course/moments';
import { levelOf } from '../picture/levels';

/** Shows a moment. Between two steps, the last event replaces the step's sentence, unless it would only flash by. */
export function drawMoment(timeline: Element, moment: CourseMoment, isPlaying: boolean): void {
  const { tMs, step, isStep, stop, time, text, values, table } = moment;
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
  for (const [, entry] of each(timeline, '[data-at]'))
    entry.toggleAttribute('data-later', Number(entry.dataset.at) > tMs);
  drawPicture(timeline, moment);
  if (table) drawTable(timeline, table);
  const slider = timeline.querySelector<HTMLInputElement>('.chart input');
  if (slider === null) return;
  const figures = [...timeline.querySelectorAll('li:has([data-value])')].map(
    ({ textContent }) => textContent,
  );
  slider.valueAsNumber = stop;
  slider.ariaValueText = [time, text, ...figures].filter(Boolean).join(' · ');
}

/** Writes only what changes, because a picture can have hundreds of nodes. */
function drawPicture(timeline: Element, { remarks, states, fills, cpu, deadLinks }: CourseMoment): void {
  const write = (element: Element | null | undefined, text: string) => {
    if (element && element.textContent !== text) element.textContent = text;
  };
  for (const [index, card] of each(timeline, '.card')) {
    const { text = '', short = '', isDown = false } = remarks[index] ?? {};
    card.classList.toggle('lost', isDown);
    write(card.querySelector('[data-remark]'), text);
    card.querySelector('[data-short]')?.setAttribute('data-short', short);
  }
  for (const [, node] of each(timeline, '[data-node]')) {
    const { dataset } = node;
    const [state = '', fill] = [states[Number(dataset.node)], fills[Number(dataset.node)]];
    if ((dataset.state ?? '') !== state) dataset.state = state;
    if (typeof fill !== 'number') continue;
    if (dataset.fill !== levelOf(fill)) dataset.fill = levelOf(fill);
    if (node.firstChild) write(node.parentElement?.querySelector('[data-percent]'), String(fill));
  }
  for (const [, wire] of each(timeline, '[data-wire]'))
    wire.classList.toggle('dead', deadLinks.includes(wire.dataset.wire ?? ''));
  for (const [, figure] of each(timeline, '[data-percent=cpu]')) {
    figure.parentElement?.toggleAttribute('hidden', cpu === undefined);
    write(figure, String(cpu ?? ''));
  }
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
