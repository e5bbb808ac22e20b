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
  readonly verdict?: PageVerdict | undefined;
}

/** What a page says. It shares one message with the page's path, because some editors show only the last message. */
export interface PageVerdict {
  readonly type: 'information' | 'warning';
  /** The headline with its figures. */
  readonly text: string;
  /** The same in few words, which leaves room for a path on the one line that Helix shows. */
  readonly brief: string;
}

/** Writes a page to a temporary file and asks the client to open it. Shows the path if the client cannot. */
export async function showPage(session: Session, { name, text, ...page }: Page): Promise<void> {
  const { host } = session;
  if (host.writePage === undefined) {
    const problem = translate(messages.noFiles, sessionLanguage(session));
    return showAfter(session, page.verdict, 'error', problem);
  }
  await openFile(session, { ...(await host.writePage(name, text)), ...page });
}

/** Asks the client to open a file. Shows the path if the client cannot. */
export async function openFile(
  session: Session,
  { uri, path, external, verdict }: WrittenPage & Pick<Page, 'external' | 'verdict'>,
): Promise<void> {
  const params = { uri, external, takeFocus: true };
  const response = session.client.showsDocuments
    ? await session.connection.window.showDocument(params).catch(() => undefined)
    : undefined;
  if (response?.success) return verdict && showMessage(session, verdict.type, verdict.text);
  const pointer = render({ template: messages.pageWritten, args: { path } }, sessionLanguage(session));
  showAfter(session, verdict, 'information', pointer);
}

function showAfter(
  session: Session,
  verdict: PageVerdict | undefined,
  type: 'information' | 'error',
  text: string,
): void {
  showMessage(session, verdict?.type ?? type, verdict ? `${verdict.brief} · ${text}` : text);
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
