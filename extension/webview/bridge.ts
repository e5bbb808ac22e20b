/**
 * Runs inside the page of the report. The page knows nothing of the editor; this makes its `data-line` elements
 * links into the source, lets its drawings and its `data-simulate` and `data-ask` buttons simulate failures, and keeps what is needed to show the page again where it was.
 */
import { connectActs } from './acts/buttons';
import { connectClicks, markOutdated } from './drawing/clicks';
import { focusedPart, focusPart } from './drawing/focus';
import { connectInputs } from './live/inputs';
import { asks, type PageMessage, type PageState, readShown, readState } from './messages';

interface EditorApi {
  postMessage(message: PageMessage): void;
  getState(): unknown;
  setState(state: PageState): void;
}
declare function acquireVsCodeApi(): EditorApi;

const api = acquireVsCodeApi();
const { uri = '', tab } = document.currentScript?.dataset ?? {};
const page = document.currentScript?.nonce ?? '';
const played = readShown(JSON.parse(document.querySelector('main')?.dataset.shown ?? 'null'));

for (const button of document.querySelectorAll<HTMLElement>('[data-simulate], [data-ask], [data-design]'))
  button.hidden = false;
for (const cluster of document.querySelectorAll<HTMLElement>('.cluster'))
  connectClicks(cluster, (message) => {
    keep();
    api.postMessage(message);
  });
window.addEventListener('message', ({ data }) => {
  if (data === 'outdated') markOutdated();
});

const state = readState(api.getState());
const before = state?.uri === uri ? state : undefined;
for (const id of before?.folds ?? []) document.getElementById(id)?.setAttribute('open', '');
// The editor loads a page again when it comes back into sight; then the reader may have left its first tab.
const isAsked = tab !== undefined && before?.page !== page;
const isJustPlayed = played !== undefined && JSON.stringify(before?.played) !== JSON.stringify(played);
// A new answer opens at its top, unless the reader is clicking in the drawing of the last one.
const isClicking = before?.focus !== undefined && before.played !== undefined && before.panel === openPanel();
if (isAsked) {
  const cluster = document.querySelector('.cluster.open:not(#clusters)') ?? document;
  cluster.querySelector<HTMLElement>(`[role=tab][data-tab=${tab}]`)?.click();
} else if (before !== undefined && (!isJustPlayed || isClicking)) {
  if (before.panel !== undefined) document.getElementById(`${before.panel}-tab`)?.click();
  window.scrollTo({ top: before.scrollPx, behavior: 'instant' });
}
if (before?.focus !== undefined) focusPart(before.focus);

const keep = (): void => {
  const [panel, focus] = [openPanel(), focusedPart()];
  const folds = [...document.querySelectorAll('details[id][open]')].map(({ id }) => id);
  api.setState({
    uri,
    page,
    scrollPx: window.scrollY,
    folds,
    ...(panel && { panel }),
    ...(played && { played }),
    ...(focus && { focus }),
  });
};
keep();
for (const type of ['scrollend', 'toggle', 'tabchange', 'focus', 'blur'])
  window.addEventListener(type, keep, { capture: true });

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

const form = document.querySelector<HTMLElement>('[data-inputs]');
if (form !== null) connectInputs(form, (message) => api.postMessage(message));

const boxes = [...document.querySelectorAll<HTMLInputElement>('input[type=checkbox]:not([data-inputs] *)')];
for (const box of boxes)
  box.addEventListener('change', () =>
    api.postMessage({ type: 'ticks', ticks: boxes.map(({ checked }) => checked) }),
  );

function openPanel(): string | undefined {
  return document.querySelector('.cluster.open .panel.open')?.id;
}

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
