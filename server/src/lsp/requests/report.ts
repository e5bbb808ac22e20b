import type { CancellationToken } from 'vscode-languageserver';
import { translate } from '#core/base';
import { type FoldParams, type ReportPage, readFolds } from '../../protocol/report-page';
import { type ReportParams, readTab } from '../../protocol/requests';
import type { ProposalParams } from '../../protocol/what-if';
import { readBoughtVersion } from '../documents/deployed';
import type { OpenDocument } from '../documents/document';
import { progressTexts } from '../messages';
import { withProgress } from '../progress';
import { languageOf, type Session } from '../session';
import type { DeployedFiles } from '../work/change';
import type { BuiltReport, ReportJobParams } from '../work/report';
import type { OnProgress } from '../work/slices';
import { validateTried } from './what-if';

/** Answers `regionwise/report` with the report of a document's clusters as one page, or null if there is none. */
export async function report(
  session: Session,
  params: ReportParams & ProposalParams & FoldParams,
  token: CancellationToken,
): Promise<ReportPage | null> {
  const document = session.documents.get(params.uri);
  if (document === undefined) return noReport(session, params.uri, 'the document is not open');
  return reportOf(session, document, params, token);
}

/** Works like `report`, also for a file that is not open. */
export async function reportOf(
  session: Session,
  document: OpenDocument,
  params: ReportParams & ProposalParams & FoldParams,
  token: CancellationToken,
): Promise<ReportPage | null> {
  const title = translate(progressTexts.report, languageOf(session, document.uri));
  const builtReport = await withProgress(session, { title, params, token }, (...jobControl) =>
    makeReport(session, document, jobControl, {
      tab: readTab(params.tab),
      folds: readFolds(params.folds),
      tried: validateTried(session, document, params.proposal).tried,
    }),
  );
  if (builtReport !== undefined) return toReportPage(builtReport, fileUrisByPath(session, document));
  if (token.isCancellationRequested) return null;
  if (document.latestReading?.kind === 'none') return null;
  return noReport(session, params.uri, 'its job was stopped or replaced');
}

/** Logs why a document has no report, and returns the empty answer. */
function noReport({ connection }: Session, uri: string, reason: string): null {
  connection.console.info(`There is no report of ${uri}: ${reason}.`);
  return null;
}

/** Converts a finished report to the answer for the client. `urisByPath` comes from `fileUrisByPath`. */
export function toReportPage(
  { title, html, paths, broken }: BuiltReport,
  urisByPath: Readonly<Record<string, string>>,
): ReportPage {
  return {
    title,
    html,
    files: urisByPath,
    sources: paths.flatMap((path) => urisByPath[path] ?? []),
    ...(broken && { broken }),
  };
}

/** For each document, the version whose machines had been bought when its report was last built. */
const boughtVersions = new WeakMap<OpenDocument, DeployedFiles | undefined>();

/** The cancellation token and the progress callback of a request. Its jobs replace only those with the same `purpose`. */
export type JobControl = readonly [
  token: CancellationToken,
  onShare: OnProgress,
  purpose?: string | undefined,
];

/**
 * Builds the report of the current text. `options` may choose a tab and add simulations. Returns undefined for an
 * unrecognised file.
 */
export async function makeReport(
  session: Session,
  document: OpenDocument,
  [token, onProgress, purpose]: JobControl,
  options: Partial<Omit<ReportJobParams, 'path' | 'links'>> = {},
): Promise<BuiltReport | undefined> {
  if (session.documents.read(document).kind === 'none') return undefined;
  const { path, uri } = document;
  // A simulation only adds to the page, so it does not ask git again.
  if (options.shown === undefined || !boughtVersions.has(document))
    boughtVersions.set(document, await readBoughtVersion(session, document));
  const jobParams = {
    bought: boughtVersions.get(document),
    path,
    language: languageOf(session, uri),
    // A client that does not run the commands itself cannot show the page either. The server then opens the page in a
    // browser, where links to files need URIs.
    ...(session.client.runsCommands ? {} : { links: fileUrisByPath(session, document) }),
    ...options,
  };
  return session.jobRunner.run({ job: 'report', params: jobParams, document, token, onProgress, purpose });
}

/** The most times that a report is built while the user keeps typing. */
const maxTries = 3;

/** Builds the report again if the document changes meanwhile. Its outcomes fit the lines only if it `isCurrent`. */
export async function makeCurrentReport(
  ...[session, document, ...rest]: Parameters<typeof makeReport>
): Promise<{ readonly built: BuiltReport | undefined; readonly isCurrent: boolean }> {
  for (let tries = 1; ; tries++) {
    const { revision } = document;
    const built = await makeReport(session, document, ...rest);
    const isCurrent = document.revision === revision;
    if (built === undefined || isCurrent || tries === maxTries) return { built, isCurrent };
  }
}

/** Returns a function that replaces a mark's path by a URI. The document needs none, and an unknown file drops the mark. */
export function withUriIn(document: OpenDocument, urisByPath: Readonly<Record<string, string>>) {
  return <Mark>({ path, ...mark }: Mark & { readonly path: string }) => {
    const uri = urisByPath[path];
    if (path === document.path) return [mark];
    return uri === undefined ? [] : [{ ...mark, uri }];
  };
}

/** Returns the URI of each file that a page may link to, by path. */
export function fileUrisByPath(
  { documents }: Session,
  document: OpenDocument,
): Readonly<Record<string, string>> {
  const knownFiles = [...documents.relatedFiles.all(), ...documents.all(), document];
  return Object.fromEntries(knownFiles.map(({ path, uri }) => [path, uri]));
}
