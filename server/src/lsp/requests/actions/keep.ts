/** Handles the buttons that save a page. */

import { tr, translate } from '#core/base';
import type { Wanted } from '#core/generate';
import { type Cluster, clusterId, savedPath } from '#core/input';
import { nameOf } from '#core/workspace';
import type { MaintenanceAction, ReportActionAnswer } from '../../../protocol/report-action';
import { withNonce } from '../../../report/page';
import { readAlternatives } from '../../documents/alternatives';
import { type ActionTarget, pageOutdatedText, runForButton } from './target';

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

/** Returns a maintenance with all its commands, as the command line prints it in Markdown. */
export async function saveMaintenanceAction(
  target: ActionTarget,
  { stop, duration }: MaintenanceAction,
): Promise<ReportActionAnswer> {
  const { document, language, cluster } = target;
  const { path } = document;
  if (cluster === undefined) return { message: translate(pageOutdatedText, language) };
  const ran = await runForButton(target, progressTitle, 'maintenanceMarkdown', {
    path,
    language,
    cluster: clusterId(cluster),
    ...(stop !== undefined && { stop }),
    ...(duration !== undefined && { duration }),
  });
  if ('message' in ran) return ran;
  if ('problem' in ran.answer) return { message: ran.answer.problem };
  return { markdown: { name: `${stemOf(path)}-maintenance.md`, text: ran.answer.text } };
}

function stemOf(path: string): string {
  return nameOf(savedPath(path)).replace(/\.[^.]*$/, '');
}

export function savedPage(path: string, kind: string, html: string): ReportActionAnswer {
  // A static page needs no secret nonce.
  return { page: { name: `${stemOf(path)}-${kind}.html`, html: withNonce(html, 'regionwise') } };
}
