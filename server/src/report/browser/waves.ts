/** This script chooses the wave of a maintenance that the picture shows as stopped, and scrolls to the commands. */

import { on, prepare, swapEvent } from '../../protocol/page-events';
import { announceStep } from './timeline';

/** The index of the chosen wave, and what was to stop when the user chose it. */
const choices = new WeakMap<Element, { readonly stop: string | undefined; readonly index: number }>();

const movesByKey: Readonly<Record<string, number>> = {
  ArrowLeft: -1,
  ArrowUp: -1,
  ArrowRight: 1,
  ArrowDown: 1,
};

export function connectWaves(): void {
  // An update of the page keeps the chosen wave, unless other machines stop.
  prepare('.maintenance', (section) => {
    const { stop, index = 0 } = choices.get(section) ?? {};
    show(section, stop === section.dataset.stop && index < sentencesIn(section).length ? index : 0);
  });
  const choose = (control: Element, indexAfter: (index: number) => number) => {
    const section = control.closest<HTMLElement>('.maintenance');
    const count = section ? sentencesIn(section).length : 0;
    // The waves go round, so that the last leads back to the first.
    if (section && count > 0) show(section, (indexAfter(choices.get(section)?.index ?? 0) + count) % count);
  };
  on('click', '[data-wave]', (part) => choose(part, () => Number(part.dataset.wave) - 1));
  on('click', '.wave-chooser button', (button) =>
    choose(button, (index) => index + Number(button.dataset.by)),
  );
  on('keydown', '.wave-chooser', (chooser, event) => {
    const move = movesByKey[event.key];
    if (move === undefined) return;
    event.preventDefault();
    choose(chooser, (index) => index + move);
  });
  connectCommands();
}

/** The commands open at the foot of the screen, and an editor fills them only then. So the page scrolls when they are there. */
function connectCommands(): void {
  let clicked: HTMLElement | undefined;
  const scroll = () => {
    if (!clicked?.matches('[open] > *') || !clicked.nextElementSibling?.hasChildNodes()) return;
    clicked.scrollIntoView();
    clicked = undefined;
  };
  on('click', '.maintenance .main-acts > details > summary', (button) => {
    clicked = button;
  });
  for (const type of ['toggle', swapEvent]) document.addEventListener(type, scroll, { capture: true });
}

function sentencesIn(section: Element): HTMLElement[] {
  return [...section.querySelectorAll<HTMLElement>('.wave-chooser [aria-live] > *')];
}

function show(section: HTMLElement, index: number): void {
  choices.set(section, { stop: section.dataset.stop, index });
  const sentences = sentencesIn(section);
  for (const [own, sentence] of sentences.entries()) sentence.hidden = own !== index;
  for (const part of section.querySelectorAll<HTMLElement>('[data-wave]')) {
    const isStopped = part.toggleAttribute('data-stopped', Number(part.dataset.wave) === index + 1);
    const remark = part.dataset[isStopped ? 'ifStopped' : 'ifRunning'];
    if (remark !== undefined) part.querySelector('[data-remark]')?.replaceChildren(remark);
  }
  const cpu = sentences[index]?.dataset.cpu;
  if (cpu !== undefined)
    for (const figure of section.querySelectorAll('[data-percent=cpu]')) figure.textContent = cpu;
  announceStep(() => index);
}
