/**
 * This module renders the report as one self-contained page, with inline styles and script and no network access. The
 * command line writes the page to a file, and the language server sends it to the editor's webview.
 */
import { type Language, tr, trAs, translate } from '#core/base';
import type { ClusterReport, ReportData } from '#core/model';
import type { ReportTab, Shown } from '../protocol/requests';
import { clusterSection, tabHeadlinesOf, tabNames } from './cluster';
import type { ProposedReport } from './compare/version';
import { findingList } from './findings';
import type { Links, View } from './links';
import type { ShownMaintenance } from './maintenance/section';
import { html, type Markup, prose, trusted } from './markup';
import { statusSign } from './screen/heading';
import { pageScript } from './script';
import { pageStyle } from './style';

/**
 * The placeholder for the nonce, which the Content Security Policy requires on the page's style and script. Whoever
 * shows or saves the page replaces it.
 */
export const noncePlaceholder = '{{nonce}}';

const contentSecurityPolicy = [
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

export interface PageOptions extends Links, Pick<View, 'down' | 'folds'> {
  /** The tab to open. The default is the simulation's tab, or else the overview or the cluster list. */
  readonly tab?: ReportTab | undefined;
  readonly proposed?: ProposedReport | undefined;
  readonly maintenance?: ShownMaintenance | undefined;
}

/**
 * Returns the whole page, with `{{nonce}}` left for `withNonce`. `shownRuns` describes the simulations in the page,
 * so that an editor can request them again.
 */
export function reportPage(
  data: ReportData,
  { tab, proposed, maintenance, ...links }: PageOptions = {},
  shownRuns?: Shown,
): string {
  const { language, clusters, otherFiles, madeBy } = data;
  const hasOneCluster = clusters.length === 1;
  const simulatedIndex = clusters.findIndex((one) => one.simulations?.length || one === maintenance?.report);
  // The index of the cluster that the page opens with, or -1 for the list of clusters.
  const openIndex = simulatedIndex < 0 && (hasOneCluster || tab !== undefined) ? 0 : simulatedIndex;
  const viewOf = (id: string): View => ({ ...links, language, id });
  const withOtherFiles = (cluster: ClusterReport) =>
    hasOneCluster ? { ...cluster, otherFiles: [...cluster.otherFiles, ...otherFiles] } : cluster;
  const proposal = proposed?.cluster ? { ...proposed, cluster: withOtherFiles(proposed.cluster) } : proposed;
  const sections = clusters.map((cluster, index) =>
    clusterSection(
      withOtherFiles(cluster),
      { ...viewOf(`cluster-${index + 1}`), cluster: cluster.id },
      {
        tab: tab ?? (index === simulatedIndex ? 'failures' : 'overview'),
        isOpen: index === openIndex,
        isAlone: hasOneCluster,
        proposed: proposal?.id === cluster.id ? proposal : undefined,
        maintenance: cluster === maintenance?.report ? maintenance : undefined,
      },
    ),
  );
  const otherFilesMarkup =
    otherFiles.length === 0
      ? undefined
      : html`<h2>${translate(messages.otherFiles, language)}</h2>${otherFiles.map((file) => html`<h3>${file.path}</h3>${findingList([file], viewOf('other'))}`)}`;
  const listSection = html`<section class="cluster${openIndex < 0 ? ' open' : ''}" id="clusters"><p class="verdict" aria-hidden="true">${data.title}</p>${clusterList(clusters, language)}${otherFilesMarkup}</section>`;
  const body = html`<main${shownRuns && html` data-shown="${JSON.stringify(shownRuns)}"`}>
<h1 class="unseen">${data.title}</h1>
${hasOneCluster ? sections : html`${listSection}${sections}`}
<p class="notice" role="status"></p>
<footer>Regionwise ${madeBy.version}${madeBy.command && html` · <code>${madeBy.command}</code>`}</footer>
</main>`;
  return wholePage(data.title, language, pageStyle, body);
}

/** Wraps a body in a complete HTML document. */
export function wholePage(title: string, language: Language, style: string, body: Markup): string {
  const page = html`<!doctype html>
<html lang="${translate(trAs('language tag of HTML', 'en'), language)}">
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="${trusted(contentSecurityPolicy)}">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<title>${title}</title>
<style nonce="${trusted(noncePlaceholder)}">${trusted(style)}</style>
</head>
<body>
${body}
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
  const row = (cluster: ClusterReport, index: number) => {
    const outcomes = tabHeadlinesOf(cluster, language);
    const cells = tabs.map(
      (tab) =>
        html`<td data-column="${translate(tabNames[tab], language)}"><a class="${outcomes[tab].status}" href="#cluster-${index + 1}-${tab === 'findings' ? 'overview' : tab}">${statusSign(outcomes[tab].status)}<span>${prose(tab === 'capacity' && outcomes[tab].status === 'unknown' ? translate(messages.unknown, language) : outcomes[tab].headline)}</span></a></td>`,
    );
    const hasUniqueName = clusters.filter(({ name }) => name === cluster.name).length === 1;
    return html`<tr><th scope="row"><a href="#cluster-${index + 1}-overview">${cluster.name}</a>${hasUniqueName ? undefined : html`<small>${cluster.path.split('/').slice(-2).join('/')}</small>`}</th>${cells}</tr>`;
  };
  const headerCells = [messages.cluster, ...tabs.map((tab) => tabNames[tab])].map(
    (head) => html`<th scope="col">${translate(head, language)}</th>`,
  );
  return html`<table class="answer clusters"><thead><tr>${headerCells}</tr></thead><tbody>${clusters.map(row)}</tbody></table>`;
}
