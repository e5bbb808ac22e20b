import { render, translate } from '#core/base';
import type { WrittenPage } from '../host';
import { messages } from '../messages';
import { languageOfAll, type Session } from '../session';
import { showMessage } from './show-message';

export interface Page {
  /** The name of the file, with its ending. */
  readonly name: string;
  readonly text: string;
  /** For the browser; else the editor shows it. */
  readonly external: boolean;
}

/** Writes a page to a temporary file and has the client open it, or says where it is. */
export async function showPage(session: Session, { name, text, external }: Page): Promise<void> {
  const { host } = session;
  if (host.writePage === undefined) {
    showMessage(session, 'error', translate(messages.noFiles, languageOfAll(session)));
    return;
  }
  await openFile(session, { ...(await host.writePage(name, text)), external });
}

/** Has the client open a file, or says where it is. */
export async function openFile(
  session: Session,
  { uri, path, external }: WrittenPage & Pick<Page, 'external'>,
): Promise<void> {
  if (session.client.showsDocuments) {
    const params = { uri, external, takeFocus: true };
    const shown = await session.connection.window.showDocument(params).catch(() => undefined);
    if (shown?.success) return;
  }
  showMessage(
    session,
    'information',
    render({ template: messages.pageWritten, args: { path } }, languageOfAll(session)),
  );
}

/** The folder belongs to the name, since many a topology is called `topology.yaml`. */
export function fileStem(path: string): string {
  const name = path
    .replace(/\.\w+$/, '')
    .split('/')
    .slice(-2)
    .join('-');
  return name.replaceAll(/[^\p{L}\p{N}_-]+/gu, '-').slice(-60);
}
