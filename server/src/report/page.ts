/**
 * This module renders the report as one self-contained page, with inline styles and script and no network access. The
 * command line writes the page to a file, and the language server sends it to the editor's webview.
 */
import { type Language, tr, trAs, translate } from '#core/base';
import type { ClusterReport, ReportData } from '#core/model';
import type { ReportTab, Shown } from '../protocol/requests';
import { clusterSection, outcomesOf, tabNames } from './cluster';
import { findingList } from './findings';
import type { Links, View } from './links';
import { html, type Markup, prose, settleOwnCommands, trusted } from './markup';
import { pageScript } from './script';
import { pageStyle } from './style';
import { statusSign } from './summary';

/** The placeholder that the page's host replaces with a nonce. */
export const noncePlaceholder = '{{nonce}}';

const policy = [
  "default-src 'none'",
  `style-src 'nonce-${noncePlaceholder}'`,
  `script-src 'nonce-${noncePlaceholder}'`,
  "base-uri 'none'",
  "form-action 'none'",
].join('; ');

const messages = {
  cluster: tr('Cluster'),
  unknown: tr('Unknown'),
  otherFiles: tr('Other files'),
};

export interface PageOptions extends Links, Pick<View, 'down'> {
  /** The tab to open. The default is the simulation's tab, or else the overview or the cluster list. */
  readonly tab?: ReportTab | undefined;
}

/** Returns the whole page, with `{{nonce}}` left for `withNonce`. `shown` lets an editor request the same runs again. */
export function reportPage(data: ReportData, { tab, ...links }: PageOptions = {}, shown?: Shown): string {
  const { language, clusters, otherFiles, madeBy } = data;
  const isAlone = clusters.length === 1;
  const simulated = clusters.findIndex(({ simulations }) => simulations?.length);
  const open = simulated < 0 && (isAlone || tab !== undefined) ? 0 : simulated;
  const viewOf = (id: string): View => ({ ...links, language, id });
  const sections = clusters.map((cluster, at) =>
    clusterSection(
      isAlone ? { ...cluster, otherFiles: [...cluster.otherFiles, ...otherFiles] } : cluster,
      { ...viewOf(`cluster-${at + 1}`), cluster: cluster.id },
      {
        tab: tab ?? (at === simulated ? 'failures' : 'overview'),
        isOpen: at === open,
        isAlone,
      },
    ),
  );
  const others =
    otherFiles.length === 0
      ? undefined
      : html`<h2>${translate(messages.otherFiles, language)}</h2>${otherFiles.map((file) => html`<h3>${file.path}</h3>${findingList([file], viewOf('other'))}`)}`;
  const list = html`<section class="cluster${open < 0 ? ' open' : ''}" id="clusters"><p class="verdict" aria-hidden="true">${data.title}</p>${clusterList(clusters, language)}${others}</section>`;
  const body = html`<main${shown && html` data-shown="${JSON.stringify(shown)}"`}>
<h1 class="unseen">${data.title}</h1>
${isAlone ? sections : html`${list}${sections}`}
<p class="notice" role="status"></p>
<footer>Regionwise ${madeBy.version}${madeBy.command && html` · <code>${madeBy.command}</code>`}</footer>
</main>`;
  return wholePage(data.title, language, pageStyle, body, links.hrefOf !== undefined);
}

/** Wraps a body in a complete HTML document. Only a saved page keeps the sentences that name `regionwise` commands. */
export function wholePage(
  title: string,
  language: Language,
  style: string,
  body: Markup,
  isSaved = false,
): string {
  const page = html`<!doctype html>
<html lang="${translate(trAs('language tag of HTML', 'en'), language)}">
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="${trusted(policy)}">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<title>${title}</title>
<style nonce="${trusted(noncePlaceholder)}">${trusted(style)}</style>
</head>
<body>
${settleOwnCommands(body, isSaved)}
<script nonce="${trusted(noncePlaceholder)}">${trusted(pageScript())}</script>
</body>
</html>
`;
  return page.text;
}

/** Fills in the nonce. Any text without quotes or markup works, and a nonce may be reused for the same page. */
export function withNonce(page: string, nonce: string): string {
  return page.replaceAll(noncePlaceholder, nonce);
}

/** Returns a table with a row for each cluster. Each of its three answers links to the matching tab. */
function clusterList(clusters: readonly ClusterReport[], language: Language): Markup {
  const tabs = ['failures', 'capacity', 'findings'] as const;
  const row = (cluster: ClusterReport, at: number) => {
    const outcomes = outcomesOf(cluster, language);
    const cells = tabs.map(
      (tab) =>
        html`<td data-column="${translate(tabNames[tab], language)}"><a class="${outcomes[tab].status}" href="#cluster-${at + 1}-${tab}">${statusSign(outcomes[tab].status)}<span>${prose(tab === 'capacity' && outcomes[tab].status === 'unknown' ? translate(messages.unknown, language) : outcomes[tab].headline)}</span></a></td>`,
    );
    const isUnique = clusters.filter(({ name }) => name === cluster.name).length === 1;
    return html`<tr><th scope="row"><a href="#cluster-${at + 1}-overview">${cluster.name}</a>${isUnique ? undefined : html`<small>${cluster.path.split('/').slice(-2).join('/')}</small>`}</th>${cells}</tr>`;
  };
  const heads = [messages.cluster, ...tabs.map((tab) => tabNames[tab])].map(
    (head) => html`<th scope="col">${translate(head, language)}</th>`,
  );
  return html`<table class="answer clusters"><thead><tr>${heads}</tr></thead><tbody>${clusters.map(row)}</tbody></table>`;
}
