import { tr, translate } from '#core/base';
import { type Session, sessionLanguage } from '../session';
import { showMessage } from './show-message';

const advice = tr(
  'Run `regionwise import` with a schema and a sample of rows, such as the output of mysqldump.',
);

/** Runs `regionwise.measureSample [uri, cluster]`. LSP has no file dialog, so the user is sent to the command line. */
export async function measureSample(session: Session): Promise<void> {
  showMessage(session, 'information', translate(advice, sessionLanguage(session)));
}
