import { tr, translate } from '#core/base';
import { clusterId } from '#core/input';
import type { ReportActionAnswer, ReportActionParams } from '../../../protocol/report-action';
import { languageOf, type Session } from '../../session';
import { askAction } from './ask';
import { fixAction } from './fix';
import { orderAction } from './order';
import { outdated, type Target } from './target';
import { whatIfAction } from './what-if';

const unknownAction = tr('This button belongs to another version of Regionwise. Open the report again.');

/** `regionwise/reportAction`: the next question or the edit for a button of the report. */
export function reportAction(
  session: Session,
  { uri, cluster: id, action, answers = {} }: ReportActionParams,
): ReportActionAnswer {
  const language = languageOf(session, uri);
  const document = session.documents.get(uri);
  if (document === undefined) return { message: translate(outdated, language) };
  const reading = session.documents.read(document);
  // The report of a scenario shows a cluster of another file.
  const clusters = [...reading.clusters, ...reading.analysis.clusters];
  const cluster = clusters.find((one) => id === undefined || clusterId(one) === id);
  const target: Target = { session, document, reading, cluster, language };
  switch (action.kind) {
    case 'fix':
      return fixAction(target, action);
    case 'order':
      return orderAction(target, action);
    case 'ask':
      return askAction(target, action, answers);
    case 'what-if':
      return whatIfAction(target, action);
    default:
      return { message: translate(unknownAction, language) };
  }
}
