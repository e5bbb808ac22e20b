/** This module runs inside the report's page. It applies the updates that the host sends. */
import type { LossVerdict } from '../../../server/src/protocol/loss-verdict';
import { swapEvent } from '../../../server/src/protocol/page-events';
import { connectClicks } from '../drawing/clicks';
import { holdPlace } from '../drawing/place';
import type { PageMessage, ReportUpdate } from '../messages';
import { mainOf, morph } from './morph';
import { turnTo } from './turn-to';

/** Sends the clicks in the drawing to the host, and shows each answer that accounts for all clicks so far. */
export function connectUpdates(uri: string, send: (message: PageMessage) => void): void {
  let clicks = 0;
  /** The element of the last click, until its answer arrives. */
  let clicked: HTMLElement | undefined;
  connectClicks((message, button) => {
    [clicks, clicked] = [clicks + 1, button];
    send(message);
    document.querySelector('.verdict.early')?.classList.remove('early');
    if (!document.querySelector('main[data-stale]')) showStatus({ stale: 'run' });
  });
  window.addEventListener('message', ({ data }: MessageEvent<ReportUpdate | null>) => {
    if (data?.type !== 'report' || data.uri !== uri || data.clicks !== clicks) return;
    const { html, tab, early } = data;
    if (early !== undefined && clicked?.checkVisibility()) showHeadline(early, clicked);
    if (html !== undefined) {
      // The user may have switched to another tab since the click.
      swap(html, tab === undefined && clicked?.checkVisibility() ? clicked : undefined);
      clicked = undefined;
    }
    showStatus(data);
    if (tab !== undefined) turnTo(tab);
  });
  send({ type: 'ready', uri });
}

/** Replaces the displayed headline. The rest of the page stays faded until the full answer arrives. */
function showHeadline({ status, mark, headline }: LossVerdict, clicked: HTMLElement): void {
  const verdict = clicked.closest('.panel')?.querySelector('.verdict');
  const [sign, words] = verdict?.children ?? [];
  if (!verdict || sign === undefined || words === undefined) return;
  const returnToPlace = clicked.matches('[data-fail]') ? holdPlace(clicked) : undefined;
  Object.assign(sign, { className: `sign ${status}`, textContent: mark });
  words.textContent = headline;
  verdict.classList.add('early');
  returnToPlace?.();
}

function swap(html: string, clicked: HTMLElement | undefined): void {
  const [main, fresh] = [document.querySelector('main'), mainOf(html)];
  if (main === null || fresh === null) return;
  const hadFocus = document.hasFocus() && main.contains(document.activeElement);
  const returnToPlace = clicked && holdPlace(clicked);
  morph(main, fresh);
  document.documentElement.lang = /<html lang="([\w-]+)"/.exec(html)?.[1] ?? '';
  document.dispatchEvent(new Event(swapEvent));
  if (clicked && main.querySelector('.panel:not(.open) .simulation')) turnTo('failures');
  returnToPlace?.();
  if (hadFocus && !main.contains(document.activeElement))
    main.querySelector<HTMLElement>('.cluster.open [aria-selected=true]')?.focus({ preventScroll: true });
}

/** Fades stale content, and shows the notice if there is one. */
export function showStatus({ stale, notice }: Pick<ReportUpdate, 'stale' | 'notice'>): void {
  const main = document.querySelector('main');
  const bar = main?.querySelector('.notice');
  if (!main || !bar) return;
  main.ariaBusy = stale !== undefined && notice === undefined ? 'true' : null;
  if (stale === undefined) delete main.dataset.stale;
  else main.dataset.stale = stale;
  const line = notice && noticeLine(notice);
  // Skip an unchanged line, because a screen reader would announce it again.
  if (line === undefined) bar.replaceChildren();
  else if (!line.isEqualNode(bar.firstChild)) bar.replaceChildren(line);
}

/** Returns the element for a notice. A notice with a position becomes a link to that line. */
function noticeLine({ sentence, ...place }: NonNullable<ReportUpdate['notice']>): HTMLElement {
  const line = document.createElement('line' in place ? 'button' : 'span');
  Object.assign(line.dataset, place);
  line.textContent = sentence;
  return line;
}
