import type { Moment } from '../moments';

const stepMs = 450;

/** Lets the slider and the play button move the figures and the drawing through the time of a simulation. */
export function connectTimeline(timeline: HTMLElement): void {
  const moments: readonly Moment[] = JSON.parse(timeline.dataset.moments ?? '[]');
  const slider = timeline.querySelector('input');
  const play = timeline.querySelector<HTMLElement>('[data-pause]');
  if (slider === null || play === null) return;
  const playLabel = play.textContent;
  let timer: number | undefined;

  const isAtEnd = () => slider.valueAsNumber === moments.length - 1;
  const goTo = (index: number) => {
    const moment = moments[index];
    if (moment === undefined) return;
    slider.valueAsNumber = index;
    draw(timeline, moment);
    const figures = [...timeline.querySelectorAll('.legend li')].map(({ textContent }) => textContent);
    slider.ariaValueText = [moment.time, moment.text, ...figures].join(' · ');
  };
  const pause = () => {
    window.clearInterval(timer);
    timer = undefined;
    play.textContent = playLabel;
  };
  const start = () => {
    if (isAtEnd()) goTo(0);
    play.textContent = play.dataset.pause ?? '';
    timer = window.setInterval(() => {
      goTo(slider.valueAsNumber + 1);
      if (isAtEnd()) pause();
    }, stepMs);
  };

  play.addEventListener('click', () => (timer === undefined ? start() : pause()));
  slider.addEventListener('input', () => {
    pause();
    goTo(slider.valueAsNumber);
  });
  goTo(slider.valueAsNumber);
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
