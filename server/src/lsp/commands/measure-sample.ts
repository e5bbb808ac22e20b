import { translate } from '#core/base';
import { sampleByCommand } from '../requests/actions/sample';
import { type Session, sessionLanguage } from '../session';
import { showMessage } from './show-message';

/** Runs `regionwise.measureSample [uri, cluster]`. LSP has no file dialog, so the user is sent to the command line. */
export async function measureSample(session: Session): Promise<void> {
  showMessage(session, 'information', translate(sampleByCommand, sessionLanguage(session)));
}
