/**
 * Runs inside the page of the report. The page knows nothing of the editor; this makes its `data-line` elements
 * links into the source, lets its `data-simulate` and `data-ask` buttons play failures, and keeps what is needed to show the page again where it was.
 */
import { asks, type PageMessage, type PageState, readShown, readState } from './messages';

interface EditorApi {
  postMessage(message: PageMessage): void;
  getState(): unknown;
  setState(state: PageState): void;
}
declare function acquireVsCodeApi(): EditorApi;

const api = acquireVsCodeApi();
const uri = document.currentScript?.dataset.uri ?? '';
const simulation = document.querySelector<HTMLElement>('.comparison, .simulation');
const played = readShown(JSON.parse(document.querySelector('main')?.dataset.shown ?? 'null'));

const before = readState(api.getState());
const keep = (scrollPx: number): void => {
  api.setState({ uri, scrollPx, ...(played === undefined ? {} : { played }) });
};
const isSame = before?.uri === uri && JSON.stringify(before.played) === JSON.stringify(played);
// A failure that was just played is what the reader wants to see; otherwise they go on where they were.
if (simulation !== null && !isSame) simulation.scrollIntoView({ behavior: 'instant' });
else if (before?.uri === uri) window.scrollTo({ top: before.scrollPx, behavior: 'instant' });
keep(window.scrollY);
window.addEventListener('scrollend', () => keep(window.scrollY));

for (const button of document.querySelectorAll<HTMLElement>('[data-simulate], [data-ask]'))
  button.hidden = false;

document.addEventListener('click', (event) => {
  const target =
    event.target instanceof Element
      ? event.target.closest<HTMLElement>('[data-line], [data-simulate], [data-ask]')
      : null;
  const message = target === null ? undefined : messageOf(target.dataset);
  if (message === undefined) return;
  event.preventDefault();
  api.postMessage(message);
});

const boxes = [...document.querySelectorAll<HTMLInputElement>('input[type=checkbox]')];
for (const box of boxes)
  box.addEventListener('change', () =>
    api.postMessage({ type: 'ticks', ticks: boxes.map(({ checked }) => checked) }),
  );

function messageOf({ ask, simulate, cluster: name, ...place }: DOMStringMap): PageMessage | undefined {
  const type = asks.find((known) => known === ask);
  if (type !== undefined) return { type };
  if (simulate !== undefined) {
    // Empty until something is chosen in the drawing.
    if (simulate === '') return undefined;
    return { type: 'simulate', fail: simulate, ...(name === undefined ? {} : { cluster: name }) };
  }
  const { path, line, character } = place;
  return {
    type: 'reveal',
    ...(path === undefined ? {} : { path }),
    line: Number(line),
    character: Number(character ?? 0),
  };
}
