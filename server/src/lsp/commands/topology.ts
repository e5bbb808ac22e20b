import type { OpenDocument } from '../documents/document';
import { messages } from '../messages';
import { languageOfAll, type Session } from '../session';
import { choose } from './choose';
import { showMessage } from './show-message';

/**
 * The document that a command is about: the one of its argument, else the only open one with a cluster, else the one
 * that the reader picks. Where there is none, the reader is told to open one.
 */
export async function topologyOf(session: Session, argument: unknown): Promise<OpenDocument | undefined> {
  const { documents } = session;
  const hasCluster = (document: OpenDocument) => documents.read(document).clusters.length > 0;
  const named = typeof argument === 'string' ? documents.get(argument) : undefined;
  const candidates = named === undefined ? documents.all().filter(hasCluster) : [named].filter(hasCluster);
  const language = languageOfAll(session);
  if (candidates.length === 0) {
    showMessage(session, 'warning', messages.openTopology[language]);
    return undefined;
  }
  const paths = candidates.map(({ path }) => path);
  const path = await choose(session, messages.whichFile[language], paths);
  const document = candidates.find((candidate) => candidate.path === path);
  // The plan and the dumps beside it belong to the answer.
  if (document !== undefined) await documents.settled(document);
  return document;
}
