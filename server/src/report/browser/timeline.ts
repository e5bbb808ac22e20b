import type { Moment } from '../moments';

const states = ['failed', 'impaired', 'outside', 'filling', 'low'] as const;
const stepMs = 1400;

/** Lets the slider, the play button and the events of a simulation move through its time. */
export function connectTimeline(section: HTMLElement): void {
  const moments: readonly Moment[] = JSON.parse(section.dataset.moments ?? '[]');
  const slider = section.querySelector<HTMLInputElement>('input[type=range]');
  const play = section.querySelector<HTMLElement>('.play');
  if (slider === null || play === null) return;
  const events = section.querySelectorAll<HTMLElement>('button[data-moment]');
  const playLabel = play.textContent;
  let timer: number | undefined;

  const isAtEnd = () => slider.valueAsNumber === moments.length - 1;
  const goTo = (index: number) => {
    const moment = moments[index];
    if (moment === undefined) return;
    slider.valueAsNumber = index;
    slider.setAttribute('aria-valuetext', `${moment.time} ${moment.text} ${moment.figures}`);
    for (const event of events) {
      if (Number(event.dataset.moment) === index) event.setAttribute('aria-current', 'step');
      else event.removeAttribute('aria-current');
    }
    draw(section, moment);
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
  const pauseAt = (index: number) => {
    pause();
    goTo(index);
  };

  play.hidden = false;
  play.addEventListener('click', () => (timer === undefined ? start() : pause()));
  slider.addEventListener('input', () => pauseAt(slider.valueAsNumber));
  for (const event of events) event.addEventListener('click', () => pauseAt(Number(event.dataset.moment)));
  goTo(slider.valueAsNumber);
}

function draw(section: HTMLElement, moment: Moment): void {
  const captions = section.querySelector('.moment')?.children;
  for (const [index, text] of [moment.time, moment.text, moment.figures].entries())
    captions?.[index]?.replaceChildren(text);
  const boxes = section.querySelectorAll<SVGElement>('[data-box]');
  for (const state of states) {
    const ids = new Set(moment[state]);
    for (const box of boxes) box.classList.toggle(state, ids.has(Number(box.dataset.box)));
  }
  for (const cursor of section.querySelectorAll<SVGElement>('.cursor')) {
    const { max, left, width } = cursor.dataset;
    const x = String(Number(left) + Number(width) * Math.min(1, moment.tMs / Number(max)));
    cursor.setAttribute('x1', x);
    cursor.setAttribute('x2', x);
  }
}
