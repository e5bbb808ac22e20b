/** This module draws the links and buttons that lead to a line of a file, to another tab, or to an action of the editor. */

import { type Language, type Position, tr, translate } from '#core/base';
import type { RankedChips } from '#core/generate';
import type { ReportAction } from '../protocol/report-action';
import type { ReportTab } from '../protocol/requests';
import { html, type Markup } from './markup';

export interface Links {
  /**
   * Returns the link to a file for a page that is opened in a browser, or undefined if the file cannot be linked. It
   * is set only for such saved pages, because an editor creates its own links.
   */
  readonly hrefOf?: (path: string) => string | undefined;
}

/** A failure domain that is down, with the ids of its nodes. */
export interface DownPart {
  readonly path: string;
  /** The display name. */
  readonly name: string;
  readonly ids: readonly string[];
}

/** The context that every part of a page is drawn with. */
export interface View extends Links {
  readonly language: Language;
  /** The parts that are down, if the page shows a simulated failure that the user can extend. */
  readonly down?: readonly DownPart[] | undefined;
  /** The id of the cluster that the part's buttons act on. */
  readonly cluster?: string;
  /** The assumptions of the part's answer that the user can replace with real values. */
  readonly chips?: RankedChips | undefined;
  /** A button to show beside the part's headline. */
  readonly button?: Markup | undefined;
  /** The part's id, which is unique in the page. It is the prefix of the ids inside the part. */
  readonly id: string;
}

const asks = {
  another: tr('Another failure…'),
  scenarios: tr('Scenarios…'),
  compare: tr('Compare with…'),
  save: tr('Save as scenario'),
  clear: tr('Clear'),
};

/**
 * Returns a link to a place in a file. An editor jumps to `data-line`. A browser opens the file if `hrefOf` gives a
 * link.
 */
export function placeLink(path: string, at: Position, { hrefOf }: Links, text?: string): Markup {
  const label = text ?? `${path.split('/').at(-1)}:${at.line + 1}`;
  const place = html`data-path="${path}" data-line="${at.line}" data-character="${at.character}"`;
  if (hrefOf === undefined) return html`<button type="button" class="link" ${place}>${label}</button>`;
  const href = hrefOf(path);
  if (href === undefined) return html`<code>${label}</code>`;
  return html`<a href="${href}" class="link" ${place}>${label}</a>`;
}

/** Returns a link to another tab of the view's cluster. */
export function tabLink(tab: ReportTab, label: Markup | string, { id }: View, kind = 'act'): Markup {
  return html`<a class="${kind}" href="#${/^cluster-\d+/.exec(id)?.[0]}-${tab}">${label}</a>`;
}

/** Returns a hidden button that an editor reveals and handles. */
export function askButton(ask: keyof typeof asks, language: Language): Markup {
  return html`<button type="button" class="again" data-ask="${ask}" hidden>${translate(asks[ask], language)}</button>`;
}

/** Returns a button that changes files, or undefined in a saved page, which has no editor to make the change. */
export function actButton(
  action: ReportAction,
  label: Markup | string,
  { hrefOf, cluster }: View,
  kind = 'act',
): Markup | undefined {
  if (hrefOf !== undefined) return undefined;
  const of = cluster === undefined ? undefined : html` data-cluster="${cluster}"`;
  return html`<button type="button" class="${kind}" data-act="${JSON.stringify(action)}"${of}>${label}</button>`;
}
