import { message, render, translate } from '#core/base';
import { showMessage } from '../commands/show-message';
import { messages, workTexts } from '../messages';
import { languageOf, type Session } from '../session';
import type { WorkOrder } from './long-work';
import type { Work } from './works';

/** Tells the user that the worker ended with unfinished work, and has the client request the lost lenses again. */
export function reportLoss(session: Session, why: string, lost: readonly WorkOrder<Work>[]): void {
  const { connection, client } = session;
  const blamed = lost.find(({ work }) => !isForLens(work)) ?? lost[0];
  if (blamed === undefined) return;
  session.log.report(`worker, at ${blamed.work}`, why);
  const language = languageOf(session, blamed.document.uri);
  const template = /memory/i.test(why) ? messages.outOfMemory : messages.workLost;
  const what = translate(workTexts[blamed.work], language);
  showMessage(session, 'error', render(message(template, { what }), language));
  if (!isForLens(blamed.work) && client.refreshesCodeLenses)
    void connection.sendRequest('workspace/codeLens/refresh');
}

/** Returns true for work that the editor requests automatically, without a command from the user. */
function isForLens(work: Work): boolean {
  return ['verdict', 'survival', 'plan', 'difference', 'costs', 'safeCounts', 'tree', 'takeDowns'].includes(
    work,
  );
}
