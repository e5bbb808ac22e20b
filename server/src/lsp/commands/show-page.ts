import { render, translate } from '#core/base';
import type { WrittenPage } from '../host';
import { messages } from '../messages';
import { type Session, sessionLanguage } from '../session';
import { showMessage } from './show-message';

/** A generated HTML or Markdown document, such as a report. */
export interface Page {
  /** The file name, with its extension. */
  readonly name: string;
  readonly text: string;
  /** True to open the page in the browser, and false to open it in the editor. */
  readonly external: boolean;
}

/** Writes a page to a temporary file and asks the client to open it. Shows the path if the client cannot. */
export async function showPage(session: Session, { name, text, external }: Page): Promise<void> {
  const { host } = session;
  if (host.writePage === undefined) {
    showMessage(session, 'error', translate(messages.noFiles, sessionLanguage(session)));
    return;
  }
  await openFile(session, { ...(await host.writePage(name, text)), external });
}

/** Asks the client to open a file. Shows the path if the client cannot. */
export async function openFile(
  session: Session,
  { uri, path, external }: WrittenPage & Pick<Page, 'external'>,
): Promise<void> {
  if (session.client.showsDocuments) {
    const params = { uri, external, takeFocus: true };
    const response = await session.connection.window.showDocument(params).catch(() => undefined);
    if (response?.success) return;
  }
  showMessage(
    session,
    'information',
    render({ template: messages.pageWritten, args: { path } }, sessionLanguage(session)),
  );
}

/** Returns a safe file name for a path. It includes the folder's name, because many files are called `topology.yaml`. */
export function fileStem(path: string): string {
  const name = path
    .replace(/\.\w+$/, '')
    .split('/')
    .slice(-2)
    .join('-');
  return name.replaceAll(/[^\p{L}\p{N}_-]+/gu, '-').slice(-60);
}
