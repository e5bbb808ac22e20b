/** Answers `regionwise/simulate` for the operation `maintenance`. */

import { tr } from '#core/base';
import { type FoldParams, readFolds } from '../../protocol/report-page';
import type { SimulateAnswer, SimulateParams } from '../../protocol/requests';
import type { OpenDocument } from '../documents/document';
import type { Session } from '../session';
import { fileUrisByPath, type JobControl, makeCurrentReport, toReportPage, withUriIn } from './report';

export const planningText = tr('Planning the maintenance');

/** Returns the report with the waves, and the wave of each line. Returns null if cancelled, or for a foreign file. */
export async function answerMaintenance(
  session: Session,
  document: OpenDocument,
  { stop, duration, cluster, folds, withoutReport }: SimulateParams & FoldParams,
  jobControl: JobControl,
): Promise<Partial<SimulateAnswer> | null> {
  const shown = {
    operation: 'maintenance',
    ...(stop !== undefined && { stop }),
    ...(duration !== undefined && { duration }),
    ...(cluster !== undefined && { cluster }),
  } as const;
  const { built, isCurrent } = await makeCurrentReport(session, document, jobControl, {
    shown,
    folds: readFolds(folds),
  });
  if (built?.maintenance === undefined) return null;
  if ('problem' in built.maintenance) return built.maintenance;
  const { caption, story, lines, stepLines } = built.maintenance;
  const { status, headline } = story;
  const verdict = {
    caption,
    sentence: headline,
    summary: headline,
    ok: status === 'ok' || status === 'warning',
  };
  if (withoutReport) return verdict;
  const urisByPath = fileUrisByPath(session, document);
  const withUri = withUriIn(document, urisByPath);
  return {
    ...verdict,
    ...toReportPage(built, urisByPath),
    story,
    ...(isCurrent && {
      lines: lines.flatMap(withUri),
      stepLines: stepLines.map((own) => own.flatMap(withUri)),
    }),
  };
}
