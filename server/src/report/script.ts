/**
 * The page's own script: choosing a failure shows it in the drawing, and the slider of a played failure moves through its time. Without
 * it everything is still there to read. It touches classes, attributes and text alone, never markup.
 */
export const pageScript = `
'use strict';
for (const section of document.querySelectorAll('section.simulation')) {
  const moments = JSON.parse(section.dataset.moments);
  const slider = section.querySelector('input[type=range]');
  const play = section.querySelector('.play');
  const [time, text, figures] = section.querySelector('.moment').children;
  const events = [...section.querySelectorAll('button[data-moment]')];
  const cursors = [...section.querySelectorAll('.cursor')];
  const boxes = new Map([...section.querySelectorAll('[data-box]')].map((box) => [Number(box.dataset.box), box]));
  const playLabel = play.textContent;
  let timer;

  const show = () => {
    const at = Number(slider.value);
    const moment = moments[at];
    if (moment === undefined) return;
    time.textContent = moment.time;
    text.textContent = moment.text;
    figures.textContent = moment.figures;
    slider.setAttribute('aria-valuetext', moment.time + ' ' + moment.text + ' ' + moment.figures);
    for (const event of events) {
      if (Number(event.dataset.moment) === at) event.setAttribute('aria-current', 'step');
      else event.removeAttribute('aria-current');
    }
    for (const state of ['failed', 'impaired', 'outside', 'filling', 'low']) {
      for (const box of section.querySelectorAll('[data-box].' + state)) box.classList.remove(state);
      for (const id of moment[state]) boxes.get(id)?.classList.add(state);
    }
    for (const cursor of cursors) {
      const { max, left, width } = cursor.dataset;
      const x = Number(left) + Number(width) * Math.min(1, moment.tMs / Number(max));
      cursor.setAttribute('x1', x);
      cursor.setAttribute('x2', x);
    }
  };
  const goTo = (at) => {
    slider.value = at;
    show();
  };
  const pause = () => {
    clearInterval(timer);
    timer = undefined;
    play.textContent = playLabel;
  };
  play.hidden = false;
  play.addEventListener('click', () => {
    if (timer !== undefined) return pause();
    if (Number(slider.value) === moments.length - 1) goTo(0);
    play.textContent = play.dataset.pause;
    timer = setInterval(() => {
      goTo(Number(slider.value) + 1);
      if (Number(slider.value) === moments.length - 1) pause();
    }, 1400);
  });
  slider.addEventListener('input', () => {
    pause();
    show();
  });
  for (const event of events) {
    event.addEventListener('click', () => {
      pause();
      goTo(event.dataset.moment);
    });
  }
  show();
}
for (const section of document.querySelectorAll('section.cluster')) {
  const drawing = section.querySelector('figure[data-sentences]');
  const said = drawing?.querySelector('.live p');
  if (!said) continue;
  const sentences = JSON.parse(drawing.dataset.sentences);
  const play = drawing.querySelector('[data-simulate]');
  const parts = [...drawing.querySelectorAll('[data-boxes]')];
  const buttons = [...section.querySelectorAll('[data-boxes]')];
  const byBox = new Map([...drawing.querySelectorAll('[data-box]')].map((box) => [box.dataset.box, box]));
  let chosen;

  const choose = (button) => {
    chosen = button === undefined || button.dataset.boxes === chosen ? undefined : button.dataset.boxes;
    for (const box of drawing.querySelectorAll('.failed')) box.classList.remove('failed');
    for (const each of buttons) {
      const pressed = String(each.dataset.boxes === chosen);
      if (each.getAttribute('aria-pressed') !== pressed) each.setAttribute('aria-pressed', pressed);
    }
    play.dataset.simulate = chosen === undefined ? '' : button.dataset.fail;
    if (chosen === undefined) {
      said.textContent = said.dataset.hint;
      return;
    }
    const { sentence, fail } = button.dataset;
    said.textContent = sentence === undefined
      ? button.dataset.said ?? button.getAttribute('aria-label')
      : sentences[sentence].replace('{}', () => fail);
    for (const id of chosen.split(' ')) byBox.get(id)?.classList.add('failed');
  };

  section.addEventListener('click', (event) => {
    const button = event.target.closest('[data-boxes]');
    if (button !== null) choose(button);
  });

  section.addEventListener('keydown', (event) => {
    const { target, key } = event;
    if (key === 'Escape' && chosen !== undefined) choose();
    else if (parts.includes(target)) {
      if (key === 'Enter' || key === ' ') {
        event.preventDefault();
        choose(target);
      } else step(event);
    } else move(event);
  });

  // The drawing is one stop for Tab; the arrow keys walk through its parts.
  const focusPart = (part) => {
    for (const each of parts) each.setAttribute('tabindex', each === part ? '0' : '-1');
  };
  if (parts.length > 0) focusPart(parts[0]);
  const step = (event) => {
    const at = parts.indexOf(event.target);
    const to = { ArrowLeft: at - 1, ArrowUp: at - 1, ArrowRight: at + 1, ArrowDown: at + 1, Home: 0, End: parts.length - 1 }[event.key];
    if (parts[to] === undefined) return;
    event.preventDefault();
    focusPart(parts[to]);
    parts[to].focus();
  };

  // Arrow keys walk the matrix; Tab still reaches every cell.
  const move = (event) => {
    const cell = event.target.closest('.matrix td');
    if (cell === null) return;
    const row = cell.parentElement;
    const at = [...row.children].indexOf(cell);
    const to = {
      ArrowLeft: () => cell.previousElementSibling,
      ArrowRight: () => cell.nextElementSibling,
      ArrowUp: () => row.previousElementSibling?.children[at],
      ArrowDown: () => row.nextElementSibling?.children[at],
    }[event.key]?.()?.querySelector('button');
    if (to === undefined || to === null) return;
    event.preventDefault();
    to.focus();
  };
}
`;
