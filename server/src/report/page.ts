/**
 * This module renders the report as one self-contained page, with inline styles and script and no network access. The
 * command line writes the page to a file, and the language server sends it to the editor's webview.
 */
import { type Language, tr, trAs, translate } from '#core/base';
import { type ClusterReport, isReportOf, type ReportData } from '#core/model';
import type { ReportTab, ShownSimulations } from '../protocol/requests';
import { allClustersScreen, allClustersSection, type ClusterLink } from './all-clusters/section';
import { clusterSection } from './cluster';
import type { ProposedReport } from './compare/version';
import { findingList } from './findings';
import { type PageLinks, tabLink, type View } from './links';
import type { ShownMaintenance } from './maintenance/section';
import { html, type Markup, trusted } from './markup';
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
  otherReports: tr('Other reports'),
  otherFiles: tr('Other files'),
};

export interface PageOptions extends PageLinks, Pick<View, 'down' | 'folds'> {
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
  shownRuns?: ShownSimulations,
): string {
  const { language, clusters, otherFiles } = data;
  const hasOneCluster = isOneReport(data);
  const simulatedIndex = clusters.findIndex((one) => one.simulations?.length || one === maintenance?.report);
  // The index of the cluster that the page opens with, or -1 for the list of clusters.
  const openIndex = simulatedIndex < 0 && (hasOneCluster || tab !== undefined) ? 0 : simulatedIndex;
  const withOtherFiles = (cluster: ClusterReport) =>
    hasOneCluster ? { ...cluster, otherFiles: [...cluster.otherFiles, ...otherFiles] } : cluster;
  const proposal = proposed?.cluster ? { ...proposed, cluster: withOtherFiles(proposed.cluster) } : proposed;
  const sections = clusters.map((cluster, index) =>
    clusterSection(
      withOtherFiles(cluster),
      { ...links, language, id: sectionId(index), cluster: cluster.id },
      {
        tab: tab ?? (index === simulatedIndex ? 'failures' : 'overview'),
        isOpen: index === openIndex,
        isAlone: hasOneCluster,
        proposed: proposal?.id === cluster.id ? proposal : undefined,
        maintenance: cluster === maintenance?.report ? maintenance : undefined,
      },
    ),
  );
  return framed(data, sections, { links, isListOpen: openIndex < 0, shownRuns });
}

/** What a page needs to know if its sections are drawn already. */
export interface PageFrame extends Omit<ReportData, 'clusters'> {
  readonly clusters: readonly Pick<ClusterReport, 'id' | 'input' | 'name' | 'path'>[];
}

/** Returns one section of a saved page. `index` is its place among all. */
export function savedSection(
  cluster: ClusterReport,
  index: number,
  { isAlone, ...view }: PageLinks & { readonly language: Language; readonly isAlone: boolean },
): string {
  const state = { tab: 'overview', isOpen: isAlone, isAlone } as const;
  return clusterSection(cluster, { ...view, id: sectionId(index), cluster: cluster.id }, state).text;
}

/** Returns the text of a saved page before and after the results of `savedSection`. */
export function aroundSections(
  frame: PageFrame,
  subject: string,
  links: PageLinks,
): readonly [string, string] {
  // No text of a user can contain this, because `{{` is escaped.
  const placeholder = '{{sections}}';
  const page = framed(frame, [trusted(placeholder)], { subject, links, isListOpen: true });
  const [before = '', after = ''] = page.split(placeholder);
  return [before, after];
}

const sectionId = (index: number) => `cluster-${index + 1}`;

const isOneReport = ({ clusters, overview }: PageFrame) => clusters.length === 1 && overview === undefined;

interface Framing {
  /** Where the clusters were found, if there are several. */
  readonly subject?: string;
  readonly links: PageLinks & Pick<View, 'down' | 'folds'>;
  readonly isListOpen: boolean;
  readonly shownRuns?: ShownSimulations | undefined;
}

/** Returns the page with these sections. Several sections come after the list of all clusters. */
function framed(
  data: PageFrame,
  sections: readonly Markup[],
  { subject, links, isListOpen, shownRuns }: Framing,
): string {
  const { language, otherFiles, madeBy } = data;
  const viewOf = (id: string): View => ({ ...links, language, id });
  const otherFilesMarkup =
    otherFiles.length === 0
      ? undefined
      : html`<h2>${translate(messages.otherFiles, language)}</h2>${otherFiles.map((file) => html`<h3>${file.path}</h3>${findingList([file], viewOf('other'))}`)}`;
  const listView = viewOf('all');
  const listSection = () =>
    allClustersSection(
      html`${clusterList(data, listView)}${otherFilesMarkup}`,
      subject,
      listView,
      isListOpen,
    );
  const body = html`<main${shownRuns && html` data-shown="${JSON.stringify(shownRuns)}"`}>
<h1 class="unseen">${data.title}</h1>
${isOneReport(data) ? sections : html`${listSection()}${sections}`}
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

/** Returns the overview, and links to the sections that have no row in it, such as that of a scale-out file. */
function clusterList({ overview, clusters }: PageFrame, view: View): Markup {
  const viewAt = (index: number) => ({ ...view, id: sectionId(index) });
  const linkTo: ClusterLink = (row, tab, label, cssClass) => {
    const index = clusters.findIndex((cluster) => isReportOf(row, cluster));
    return index < 0 ? undefined : tabLink(tab, label, viewAt(index), cssClass);
  };
  const others = clusters.flatMap((cluster, index) =>
    overview?.clusters.some((row) => isReportOf(row, cluster))
      ? []
      : html`<li>${tabLink('overview', cluster.name, viewAt(index), 'link')} <small>${cluster.path}</small></li>`,
  );
  const title = translate(messages.otherReports, view.language);
  return html`${overview && allClustersScreen(overview, linkTo, view)}${others.length === 0 ? undefined : html`<h2>${title}</h2><ul>${others}</ul>`}`;
}
