/** Handles the two buttons that save a page. */

import { tr } from '#core/base';
import type { Wanted } from '#core/generate';
import { type Cluster, clusterId } from '#core/input';
import type { ReportActionAnswer } from '../../../protocol/report-action';
import { withNonce } from '../../../report/page';
import { readAlternatives } from '../../documents/alternatives';
import { type ActionTarget, runForButton } from './target';

const progressTitle = tr('Preparing the page');

/** Returns the page that compares today's cluster with its alternatives and the proposal. */
export async function pageAction(
  target: ActionTarget,
  cluster: Cluster,
  wanted: Wanted,
): Promise<ReportActionAnswer> {
  const { session, document, language } = target;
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
  const ran = await runForButton(target, progressTitle, 'savedComparison', params);
  if ('message' in ran) return ran;
  const { answer } = ran;
  return 'html' in answer ? savedPage(path, 'options', answer.html) : { message: answer.problem };
}

/** Returns the report as the command line saves it. */
export async function saveReportAction(target: ActionTarget): Promise<ReportActionAnswer> {
  const { path } = target.document;
  const ran = await runForButton(target, progressTitle, 'savedReport', { path, language: target.language });
  return 'message' in ran ? ran : savedPage(path, 'report', ran.answer);
}

export function savedPage(path: string, kind: string, html: string): ReportActionAnswer {
  const stem = path.slice(path.lastIndexOf('/') + 1).replace(/\.[^.]*$/, '');
  // A static page needs no secret nonce.
  return { page: { name: `${stem}-${kind}.html`, html: withNonce(html, 'regionwise') } };
}
