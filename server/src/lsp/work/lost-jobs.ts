import { message, render, translate } from '#core/base';
import { showMessage } from '../commands/show-message';
import { jobTexts, messages } from '../messages';
import { languageOf, type Session } from '../session';
import type { JobRequest } from './job-runner';
import type { JobName } from './jobs';

/**
 * Tells the user that the worker thread ended with unfinished jobs. If the user started one of them, the message names
 * that job, and the client is told to refresh its lenses, whose jobs may be lost too.
 */
export function reportLostJobs(
  session: Session,
  why: string,
  lostJobs: readonly JobRequest<JobName>[],
): void {
  const { connection, client } = session;
  const reportedJob = lostJobs.find(({ job }) => !isAutomatic(job)) ?? lostJobs[0];
  if (reportedJob === undefined) return;
  session.log.report(`worker, at ${reportedJob.job}`, why);
  const language = languageOf(session, reportedJob.document.uri);
  const template = /memory/i.test(why) ? messages.outOfMemory : messages.workLost;
  const jobText = translate(jobTexts[reportedJob.job], language);
  showMessage(session, 'error', render(message(template, { what: jobText }), language));
  if (!isAutomatic(reportedJob.job) && client.refreshesCodeLenses)
    void connection.sendRequest('workspace/codeLens/refresh');
}

/** Returns true for a job that the editor requests automatically, without a command from the user. */
function isAutomatic(job: JobName): boolean {
  return [
    'verdict',
    'survival',
    'overlayVerdicts',
    'plan',
    'difference',
    'costs',
    'sizeRows',
    'slowRules',
    'tree',
    'editHint',
    'findingCost',
    'storeHints',
    'takeDowns',
  ].includes(job);
}
