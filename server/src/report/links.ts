/** What leads out of the page: to a line of a file, or to the editor around it. */

import { type Language, type Position, tr, translate } from '#core/base';
import type { RankedChips } from '#core/generate';
import type { ReportAction } from '../protocol/report-action';
import type { ReportTab } from '../protocol/requests';
import { html, type Markup } from './markup';

export interface Links {
  /**
   * The address of a file for who opens the page in a browser, relative to the page; nothing for a file that
   * cannot be reached. Absent in an editor, which makes links of its own.
   */
  readonly hrefOf?: (path: string) => string | undefined;
}

/** A failure domain that is down, with the ids of its nodes. */
export interface DownPart {
  readonly path: string;
  /** As people say it. */
  readonly name: string;
  readonly ids: readonly string[];
}

/** What every part of a page needs to know. */
export interface View extends Links {
  readonly language: Language;
  /** Of a simulated failure that the reader can add to. */
  readonly down?: readonly DownPart[] | undefined;
  /** The id of the cluster that its buttons act on. */
  readonly cluster?: string;
  /** The assumptions of the part's answer that the reader can settle. */
  readonly chips?: RankedChips | undefined;
  /** Stands beside the part's headline. */
  readonly button?: Markup | undefined;
  /** Of the part, unique in the page. Its own ids begin with this. */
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
 * Leads to a place in a file: an editor makes of `data-line` a jump, a browser at least opens the file where
 * the page knows its address.
 */
export function placeLink(path: string, at: Position, { hrefOf }: Links, text?: string): Markup {
  const label = text ?? `${path.split('/').at(-1)}:${at.line + 1}`;
  const place = html`data-path="${path}" data-line="${at.line}" data-character="${at.character}"`;
  if (hrefOf === undefined) return html`<button type="button" class="link" ${place}>${label}</button>`;
  const href = hrefOf(path);
  if (href === undefined) return html`<code>${label}</code>`;
  return html`<a href="${href}" class="link" ${place}>${label}</a>`;
}

/** Leads to another tab of the view's cluster. */
export function tabLink(tab: ReportTab, label: Markup | string, { id }: View, kind = 'act'): Markup {
  return html`<a class="${kind}" href="#${/^cluster-\d+/.exec(id)?.[0]}-${tab}">${label}</a>`;
}

/** A button that an editor shows and answers. */
export function askButton(ask: keyof typeof asks, language: Language): Markup {
  return html`<button type="button" class="again" data-ask="${ask}" hidden>${translate(asks[ask], language)}</button>`;
}

/** A button that changes files. Undefined in a page that stands by itself, where no editor could carry it out. */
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
