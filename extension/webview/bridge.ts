/**
 * This script runs inside a page and connects it to the editor. It turns `data-line` elements into links to the
 * source, lets drawings and buttons start simulations, swaps in newer answers, and saves the state needed to restore
 * the page.
 */
import { prepare, swapEvent } from '../../server/src/protocol/page-events';
import { connectActs } from './acts/buttons';
import { connectFocus } from './form/focus';
import { LiveInputs } from './live/inputs';
import { asks, type PageMessage, type PageState, readShown, readState } from './messages';
import { connectUpdates, showStatus } from './swap/updates';

interface EditorApi {
  postMessage(message: PageMessage): void;
  getState(): unknown;
  setState(state: PageState): void;
}
declare function acquireVsCodeApi(): EditorApi;

const api = acquireVsCodeApi();
const { uri = '' } = document.currentScript?.dataset ?? {};
const page = document.currentScript?.nonce ?? '';

prepare('[data-simulate], [data-ask], [data-design]', (button) => button.removeAttribute('hidden'));
connectUpdates(uri, (message) => api.postMessage(message));

const before = readState(api.getState());
if (before?.uri === uri) {
  for (const id of before.folds ?? []) document.getElementById(id)?.setAttribute('open', '');
  document.getElementById(`${before.panel}-tab`)?.click();
  window.scrollTo({ top: before.scrollPx, behavior: 'instant' });
  // The editor has loaded this page a second time, so the host may have a newer answer.
  if (before.page === page) showStatus({ stale: 'files' });
}

const keep = (): void => {
  const panel = document.querySelector('.cluster.open .panel.open')?.id;
  const played = readShown(JSON.parse(document.querySelector('main')?.dataset.shown ?? 'null'));
  const folds = [...document.querySelectorAll('details[id][open]')].map(({ id }) => id);
  api.setState({
    uri,
    page,
    scrollPx: window.scrollY,
    folds,
    ...(panel && { panel }),
    ...(played && { played }),
  });
};
keep();
for (const type of ['scrollend', 'toggle', 'tabchange'])
  window.addEventListener(type, keep, { capture: true });
document.addEventListener(swapEvent, keep);

document.addEventListener('click', (event) => {
  const target =
    event.target instanceof Element
      ? event.target.closest<HTMLElement>('[data-line], [data-simulate], [data-ask], [data-design]')
      : null;
  const message = target === null ? undefined : messageOf(target.dataset);
  if (message === undefined) return;
  event.preventDefault();
  api.postMessage(message);
});

connectActs((message) => api.postMessage(message));
connectFocus();

new LiveInputs((message) => api.postMessage(message));

const boxes = [...document.querySelectorAll<HTMLInputElement>('input[type=checkbox]:not([data-inputs] *)')];
for (const box of boxes)
  box.addEventListener('change', () =>
    api.postMessage({ type: 'ticks', ticks: boxes.map(({ checked }) => checked) }),
  );

function messageOf({
  ask,
  design,
  simulate,
  cluster: name,
  ...place
}: DOMStringMap): PageMessage | undefined {
  const type = asks.find((known) => known === ask);
  if (type !== undefined) return { type };
  if (design !== undefined) return { type: 'design', index: Number(design) };
  if (simulate !== undefined) {
    // The attribute is empty until a part is chosen in the drawing.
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
