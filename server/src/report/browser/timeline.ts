/**
 * This script animates the timeline of a simulation. Each position of its slider has a `Moment`: the time, the values
 * of the curves and the state of each node.
 */

import { on, prepare } from '../../protocol/page-events';
import type { Moment } from '../moments';

/** The time for which the animation shows each moment. */
const stepMs = 450;

/** A cache of each timeline's moments, with the JSON text that they were parsed from. */
const momentsCache = new WeakMap<Element, { readonly text: string; readonly moments: readonly Moment[] }>();

/** Stops the running animation. Undefined if none is running. */
let pause: (() => void) | undefined;

/** Makes the slider and the play button move the figures and the drawing through the time of a simulation. */
export function connectTimelines(): void {
  prepare('.timeline', (timeline) => {
    pause?.();
    const jsonText = timeline.dataset.moments ?? '[]';
    const slider = timeline.querySelector('input');
    // A new simulation opens at the slider's default, which is its worst moment. An unchanged one keeps the user's
    // slider position.
    if (slider !== null && momentsCache.get(timeline)?.text !== jsonText) slider.value = slider.defaultValue;
    momentsCache.set(timeline, { text: jsonText, moments: JSON.parse(jsonText) });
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

/** Starts the animation. If the slider is at the end, it first jumps back to the start. */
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

/** Moves the slider by `stepCount` steps, and draws the moment at the new position. With 0, it only redraws. */
function move(timeline: HTMLElement, stepCount: number): { readonly isAtEnd: boolean } {
  const slider = timeline.querySelector('input');
  const moments = momentsCache.get(timeline)?.moments ?? [];
  const index = Math.max(0, (slider?.valueAsNumber ?? 0) + stepCount);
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
  for (const element of timeline.querySelectorAll('[data-time]')) element.textContent = time;
  timeline.querySelector('[data-text]')?.replaceChildren(text);
  for (const [index, element] of timeline.querySelectorAll('[data-value]').entries())
    element.textContent = values[index] ?? '';
  for (const { dataset } of timeline.querySelectorAll<HTMLElement>('[data-node]')) {
    const index = Number(dataset.node);
    dataset.state = states[index] ?? '';
    // `fills` has one base-36 digit for each node, which says how full its disk is.
    if (dataset.fill !== undefined) dataset.fill = String(Number.parseInt(fills[index] ?? '0', 36));
  }
}
