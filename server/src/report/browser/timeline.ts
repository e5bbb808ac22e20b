import { on, prepare } from '../../protocol/page-events';
import type { Moment } from '../moments';

const stepMs = 450;

/** A cache of each timeline's moments, with the JSON text that they were parsed from. */
const known = new WeakMap<Element, { readonly text: string; readonly moments: readonly Moment[] }>();

/** Stops the running animation. Undefined if none is running. */
let pause: (() => void) | undefined;

/** Makes the slider and the play button move the figures and the drawing through the time of a simulation. */
export function connectTimelines(): void {
  prepare('.timeline', (timeline) => {
    pause?.();
    const text = timeline.dataset.moments ?? '[]';
    const slider = timeline.querySelector('input');
    // A new simulation opens at its worst moment. An unchanged one keeps the user's slider position.
    if (slider !== null && known.get(timeline)?.text !== text) slider.value = slider.defaultValue;
    known.set(timeline, { text, moments: JSON.parse(text) });
    move(timeline, 0);
  });
  on('input', '.timeline', (timeline) => {
    pause?.();
    move(timeline, 0);
  });
  on('click', '[data-pause]', (button) => {
    const timeline = button.closest<HTMLElement>('.timeline');
    const wasPlaying = button.textContent === button.dataset.pause;
    pause?.();
    if (timeline !== null && !wasPlaying) play(timeline, button);
  });
}

function play(timeline: HTMLElement, button: HTMLElement): void {
  const label = button.textContent;
  if (move(timeline, 0).isAtEnd) move(timeline, Number.NEGATIVE_INFINITY);
  button.textContent = button.dataset.pause ?? '';
  const timer = setInterval(() => move(timeline, 1).isAtEnd && pause?.(), stepMs);
  pause = () => {
    clearInterval(timer);
    button.textContent = label;
    pause = undefined;
  };
}

/** Moves the slider by `stops` steps, and draws the moment at the new position. */
function move(timeline: HTMLElement, stops: number): { readonly isAtEnd: boolean } {
  const slider = timeline.querySelector('input');
  const moments = known.get(timeline)?.moments ?? [];
  const index = Math.max(0, (slider?.valueAsNumber ?? 0) + stops);
  const moment = moments[index];
  if (slider !== null && moment !== undefined) {
    slider.valueAsNumber = index;
    draw(timeline, moment);
    const figures = [...timeline.querySelectorAll('.legend li')].map(({ textContent }) => textContent);
    slider.ariaValueText = [moment.time, moment.text, ...figures].join(' · ');
  }
  return { isAtEnd: index >= moments.length - 1 };
}

function draw(timeline: HTMLElement, { time, text, values, states, fills }: Moment): void {
  for (const part of timeline.querySelectorAll('[data-time]')) part.textContent = time;
  timeline.querySelector('[data-text]')?.replaceChildren(text);
  for (const [at, part] of timeline.querySelectorAll('[data-value]').entries())
    part.textContent = values[at] ?? '';
  for (const { dataset } of timeline.querySelectorAll<HTMLElement>('[data-node]')) {
    const at = Number(dataset.node);
    dataset.state = states[at] ?? '';
    if (dataset.fill !== undefined) dataset.fill = String(Number.parseInt(fills[at] ?? '0', 36));
  }
}
