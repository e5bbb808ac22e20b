/** This module draws the links and buttons that lead to a line of a file, to another tab, or to an action of the editor. */

import { type Language, type Position, tr, trAs, translate } from '#core/base';
import type { RankedChips } from '#core/generate';
import type { ReportAction } from '../protocol/report-action';
import type { ReportTab } from '../protocol/requests';
import { html, type Markup } from './markup';

export interface PageLinks {
  /**
   * Returns the link to a file, or undefined if the file cannot be linked. This function is set only for a saved
   * page, which is written to a file and opened in a browser. It is undefined in an editor, which creates its own
   * links.
   */
  readonly hrefOf?: (path: string) => string | undefined;
  /** True if the section shows a proposal. Its lines are in no file yet, so nothing may link to a file or change one. */
  readonly isProposal?: boolean;
}

/** A failure domain that is down, with the ids of its nodes, or a link that is cut. */
export interface DownPart {
  /** The domain as `--fail` names it, such as `zone=z1`. */
  readonly path: string;
  /** The display name. */
  readonly name: string;
  readonly ids: readonly string[];
  /** For a link, its name, such as `east:west`. */
  readonly link?: string;
}

/** A simulated failure that the user can change in the page. */
export interface ChosenFailure {
  readonly parts: readonly DownPart[];
  /** The kind of failure, as `--how` names it. */
  readonly how: string;
  /** True if the files say which member leads PD. */
  readonly knowsPdLeader: boolean;
}

/** The context with which a section of a page is drawn. */
export interface View extends PageLinks {
  readonly language: Language;
  /** Set if the page shows a simulated failure and lets the user fail more domains. */
  readonly down?: ChosenFailure | undefined;
  /** The id of the cluster that the section's buttons act on. */
  readonly cluster?: string;
  /** The assumptions of the section's answer that the user can replace with real values. */
  readonly chips?: RankedChips | undefined;
  /** A button to show beside the section's headline. */
  readonly button?: Markup | undefined;
  /** The names of the open folds. Other costly folds stay empty. Without it, all are filled. */
  readonly folds?: readonly string[] | undefined;
  /** The section's id, which is unique in the page. It is the prefix of the ids inside the section. */
  readonly id: string;
}

/** The labels of the buttons that ask the editor to do something, by the value of their `data-ask` attribute. */
const editorRequestLabels = {
  another: tr('Another failure…'),
  scenarios: tr('Scenarios…'),
  maintenance: tr('Maintenance…'),
  compare: trAs('button', 'Compare'),
  save: tr('Save'),
  clear: tr('Clear'),
};

/**
 * Returns a link to a place in a file. An editor jumps to `data-line`. A browser opens the file if `hrefOf` gives a
 * link.
 */
export function placeLink(
  path: string,
  position: Position,
  { hrefOf, isProposal }: PageLinks,
  text?: string,
): Markup {
  const fileName = path.split('/').at(-1);
  if (isProposal) return html`<span>${text ?? fileName}</span>`;
  const label = text ?? `${fileName}:${position.line + 1}`;
  const placeAttributes = html`data-path="${path}" data-line="${position.line}" data-character="${position.character}"`;
  if (hrefOf === undefined)
    return html`<button type="button" class="link" ${placeAttributes}>${label}</button>`;
  const href = hrefOf(path);
  if (href === undefined) return html`<code>${label}</code>`;
  return html`<a href="${href}" class="link" ${placeAttributes}>${label}</a>`;
}

/**
 * Returns a link to a tab of the view's cluster, or to one of its folds. The view's id starts with a prefix for the cluster, such as
 * `cluster-1`.
 */
export function tabLink(
  tab: ReportTab | 'findings' | `${ReportTab}-${string}`,
  label: Markup | string,
  { id }: View,
  cssClass = 'act',
): Markup {
  return html`<a class="${cssClass}" href="#${/^cluster-\d+/.exec(id)?.[0]}-${tab === 'findings' ? 'overview-findings' : tab}">${label}</a>`;
}

/** Returns a hidden button that an editor reveals and handles. All but `clear` work on today's files. */
export function editorRequestButton(
  request: keyof typeof editorRequestLabels,
  { language, isProposal, cluster }: View,
  label = translate(editorRequestLabels[request], language),
): Markup | undefined {
  if (isProposal && request !== 'clear') return undefined;
  const about = request === 'maintenance' && cluster ? html` data-cluster="${cluster}"` : undefined;
  return html`<button type="button" class="again" data-ask="${request}"${about} hidden>${label}</button>`;
}

/** Returns a button that changes files, or undefined for a proposal and in a saved page, which has no editor. */
export function actionButton(
  action: ReportAction,
  label: Markup | string,
  { hrefOf, cluster, isProposal }: View,
  cssClass = 'act',
): Markup | undefined {
  if (hrefOf !== undefined || isProposal) return undefined;
  const clusterAttribute = cluster === undefined ? undefined : html` data-cluster="${cluster}"`;
  return html`<button type="button" class="${cssClass}" data-act="${JSON.stringify(action)}"${clusterAttribute}>${label}</button>`;
}
