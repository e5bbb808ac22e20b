/** Handles the two buttons that save a page. */

import { translate } from '#core/base';
import type { Wanted } from '#core/generate';
import { type Cluster, clusterId } from '#core/input';
import type { ReportActionAnswer } from '../../../protocol/report-action';
import { withNonce } from '../../../report/page';
import { readAlternatives } from '../../documents/alternatives';
import { type ActionTarget, pageOutdatedText } from './target';

/** Returns the page that compares today's cluster with its alternatives and the proposal. */
export async function pageAction(
  { session, document, language }: ActionTarget,
  cluster: Cluster,
  wanted: Wanted,
): Promise<ReportActionAnswer> {
  const { path } = cluster;
  const alternatives = await readAlternatives(session, document, cluster);
  const params = {
    path,
    language,
    cluster: clusterId(cluster),
    wanted,
    alternatives,
    stage: 'change',
  } as const;
  const answer = await session.jobRunner.run({ job: 'savedComparison', params, document });
  if (answer === undefined) return { message: translate(pageOutdatedText, language) };
  return 'html' in answer ? savedPage(path, 'options', answer.html) : { message: answer.problem };
}

/** Returns the report as the command line saves it. */
export async function saveReportAction({
  session,
  document,
  language,
}: ActionTarget): Promise<ReportActionAnswer> {
  const { path } = document;
  const html = await session.jobRunner.run({ job: 'savedReport', params: { path, language }, document });
  return html === undefined
    ? { message: translate(pageOutdatedText, language) }
    : savedPage(path, 'report', html);
}

function savedPage(path: string, kind: string, html: string): ReportActionAnswer {
  const stem = path.slice(path.lastIndexOf('/') + 1).replace(/\.[^.]*$/, '');
  // A static page needs no secret nonce.
  return { page: { name: `${stem}-${kind}.html`, html: withNonce(html, 'regionwise') } };
}
