import { moveInDrawing, moveInMatrix, setTabStop } from './arrow-keys';

/** A part of the drawing, or a button in a table. */
type Button = HTMLElement | SVGElement;

/** Shows the failure that the reader chooses in the drawing of a cluster. */
export function connectFailures(section: HTMLElement): void {
  const drawing = section.querySelector<HTMLElement>('figure[data-sentences]');
  const caption = drawing?.querySelector<HTMLElement>('.live p');
  if (!drawing || !caption) return;
  const sentences: readonly string[] = JSON.parse(drawing.dataset.sentences ?? '[]');
  const play = drawing.querySelector('[data-simulate]');
  const parts = [...drawing.querySelectorAll<SVGElement>('[data-boxes]')];
  const buttons = section.querySelectorAll<Button>('[data-boxes]');
  const boxes = drawing.querySelectorAll<SVGElement>('[data-box]');
  let chosen: Button | undefined;

  const choose = (button?: Button) => {
    chosen = button?.dataset.boxes === chosen?.dataset.boxes ? undefined : button;
    const ids = chosen?.dataset.boxes;
    const failed = new Set(ids?.split(' '));
    for (const box of boxes) box.classList.toggle('failed', failed.has(box.dataset.box ?? ''));
    for (const each of buttons) {
      const pressed = String(each.dataset.boxes === ids);
      if (each.getAttribute('aria-pressed') !== pressed) each.setAttribute('aria-pressed', pressed);
    }
    play?.setAttribute('data-simulate', chosen?.dataset.fail ?? '');
    caption.textContent = chosen === undefined ? (caption.dataset.hint ?? '') : describe(chosen, sentences);
  };

  section.addEventListener('click', ({ target }) => {
    const button = target instanceof Element ? target.closest<Button>('[data-boxes]') : null;
    if (button !== null) choose(button);
  });
  section.addEventListener('keydown', (event) => {
    const part = parts.find((each) => each === event.target);
    if (event.key === 'Escape' && chosen !== undefined) choose();
    else if (part === undefined) moveInMatrix(event);
    else if (event.key === 'Enter' || event.key === ' ') {
      event.preventDefault();
      choose(part);
    } else moveInDrawing(event, parts, parts.indexOf(part));
  });
  setTabStop(parts, parts[0]);
}

function describe(button: Button, sentences: readonly string[]): string {
  const { sentence, said, fail = '' } = button.dataset;
  return (
    sentences[Number(sentence)]?.replace('{}', () => fail) ?? said ?? button.getAttribute('aria-label') ?? ''
  );
}
