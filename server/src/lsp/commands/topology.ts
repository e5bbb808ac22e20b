import { formatIn, translate } from '#core/base';
import type { OpenDocument } from '../documents/document';
import { messages } from '../messages';
import { topology } from '../requests/topology';
import { languageOfAll, type Session } from '../session';
import { choose } from './choose';
import { showMessage } from './show-message';

/**
 * Returns the topology that a command applies to. The argument may name the topology, its plan or a scenario. Without
 * an argument, the user chooses among the open topologies. If there is none, shows a warning and returns undefined.
 */
export async function topologyOf(session: Session, argument: unknown): Promise<OpenDocument | undefined> {
  const { documents } = session;
  const named = typeof argument === 'string' ? documents.get(argument) : undefined;
  return named === undefined ? chooseOpen(session) : belongingTo(session, named);
}

function belongingTo(session: Session, named: OpenDocument): OpenDocument | undefined {
  const { documents } = session;
  const format = formatIn(languageOfAll(session));
  const found = topology(session, named);
  const open = found === null ? undefined : documents.get(found.uri);
  if (found === null) showMessage(session, 'warning', format(messages.openTopology));
  else if (open === undefined)
    showMessage(session, 'warning', format(messages.openFirst, { path: documents.pathOf(found.uri) }));
  return open;
}

async function chooseOpen(session: Session): Promise<OpenDocument | undefined> {
  const { documents } = session;
  const language = languageOfAll(session);
  const open = documents.all().filter((document) => documents.read(document).clusters.length > 0);
  if (open.length === 0) showMessage(session, 'warning', translate(messages.openTopology, language));
  const paths = open.map(({ path }) => path);
  const picked = await choose(session, translate(messages.whichFile, language), paths);
  return open.find(({ path }) => path === picked);
}
