/**
 * This script moves a simulation through time. The steps, the slider and the play button all choose one `CourseMoment`, which
 * the table, the story, the drawing and the chart then show.
 */

import { connectArrowKeys } from '../../protocol/arrow-keys';
import { on, prepare } from '../../protocol/page-events';
import type { CourseMoment } from '../course/moments';
import { drawMoment } from './draw-moment';

/** How long *Play* stays at a step, and at a moment between two steps. */
const [stepMs, passingMs] = [2200, 70];

interface Position {
  /** The JSON text of the moments. */
  readonly text: string;
  readonly moments: readonly CourseMoment[];
  now: CourseMoment;
  isPaused?: boolean;
}

const positions = new WeakMap<Element, Position>();

/** Stops the running animation. Undefined if none is running. */
let pause: (() => void) | undefined;

/** Connects the controls of all simulations. The document receives `regionwise-step` with the index of each step shown. */
export function connectTimelines(): void {
  prepare('.timeline', open);
  const choose = (control: Element, isWanted: (moment: CourseMoment) => boolean) => {
    pause?.();
    const timeline = control.closest('.timeline');
    const moment = timeline && positions.get(timeline)?.moments.findLast(isWanted);
    if (moment) show(timeline, moment);
  };
  const chooseStep = (button: HTMLElement) =>
    choose(button, ({ step, isStep }) => isStep && step === Number(button.dataset.step));
  on('click', '.course [data-step]', chooseStep);
  connectArrowKeys('.course', '[data-step]', chooseStep);
  on('input', '.timeline .chart input', (slider) => {
    if (slider instanceof HTMLInputElement) choose(slider, ({ stop }) => stop === slider.valueAsNumber);
  });
  on('click', '.regions tbody td', (cell) => cell.parentElement?.querySelector('label')?.click());
  on('click', '.play', (button) => {
    const timeline = button.closest('.timeline');
    const position = timeline && positions.get(timeline);
    if (!position) return;
    const wasPlaying = button.matches('.playing');
    pause?.();
    if (wasPlaying) position.isPaused = true;
    else play(timeline, position, button);
  });
}

/** Opens a new simulation as the page has drawn it. An unchanged one keeps the user's moment and Region. */
function open(timeline: HTMLElement): void {
  pause?.();
  const { moments: text = '[]', opening } = timeline.dataset;
  const moments: readonly CourseMoment[] = JSON.parse(text);
  const old = positions.get(timeline);
  const now = old?.text === text ? old.now : moments[Number(opening)];
  if (now === undefined) return;
  if (old?.text !== text)
    for (const radio of timeline.querySelectorAll<HTMLInputElement>('.regions input'))
      radio.checked = radio.defaultChecked;
  const position = { text, moments, now };
  positions.set(timeline, position);
  show(timeline, now);
  announceStep(() => position.now.step);
}

/** Tells the editor which step the page shows. Its script may come after this one, so a page that is loading waits. */
export function announceStep(indexNow: () => number): void {
  const announce = () =>
    document.dispatchEvent(new CustomEvent('regionwise-step', { detail: { index: indexNow() } }));
  if (document.readyState === 'loading') addEventListener('DOMContentLoaded', announce);
  else announce();
}

function show(timeline: Element, moment: CourseMoment, isPlaying = false): void {
  const position = positions.get(timeline);
  if (position === undefined) return;
  const isNewStep = position.now.step !== moment.step;
  [position.now, position.isPaused] = [moment, false];
  drawMoment(timeline, moment, isPlaying);
  if (isNewStep) announceStep(() => moment.step);
}

/** Plays from before the failure, or from a pause, to the last step. With reduced motion, it shows only the steps. */
function play(timeline: Element, { moments, now, isPaused }: Position, button: HTMLElement): void {
  const isCalm =
    matchMedia('(prefers-reduced-motion: reduce)').matches || document.body.matches('.vscode-reduce-motion');
  const queue = moments
    .slice(0, moments.findLastIndex(({ isStep }) => isStep) + 1)
    .filter(({ tMs, isStep }) => (isStep || !isCalm) && (!isPaused || tMs > now.tMs));
  const setPlaying = (isPlaying: boolean) => {
    button.classList.toggle('playing', isPlaying);
    button.title = button.dataset[isPlaying ? 'pause' : 'play'] ?? '';
  };
  let timer: ReturnType<typeof setTimeout> | undefined;
  pause = () => {
    clearTimeout(timer);
    setPlaying(false);
    pause = undefined;
  };
  const advance = () => {
    const moment = queue.shift();
    if (moment) show(timeline, moment, true);
    if (queue.length === 0) pause?.();
    else timer = setTimeout(advance, moment?.isStep ? stepMs : passingMs);
  };
  setPlaying(true);
  advance();
}
