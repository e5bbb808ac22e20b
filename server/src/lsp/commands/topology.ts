import { formatIn, translate } from '#core/base';
import type { OpenDocument } from '../documents/document';
import { messages } from '../messages';
import { findTopology } from '../requests/topology';
import { type Session, sessionLanguage } from '../session';
import { chooseTitle } from './choose';
import { showMessage } from './show-message';

/**
 * Returns the topology that a command applies to. The argument may name the topology, its plan or a scenario. Without
 * an argument, the user chooses among the open topologies. If no topology is found, shows a warning and returns
 * undefined.
 */
export async function topologyForCommand(
  session: Session,
  argument: unknown,
): Promise<OpenDocument | undefined> {
  const { documents } = session;
  const argumentDocument = typeof argument === 'string' ? documents.get(argument) : undefined;
  return argumentDocument === undefined
    ? chooseOpenTopology(session)
    : findOpenTopologyOrWarn(session, argumentDocument);
}

function findOpenTopologyOrWarn(session: Session, argumentDocument: OpenDocument): OpenDocument | undefined {
  const { documents } = session;
  const format = formatIn(sessionLanguage(session));
  const topologyFile = findTopology(session, argumentDocument);
  const openTopology = topologyFile === null ? undefined : documents.get(topologyFile.uri);
  if (topologyFile === null) showMessage(session, 'warning', format(messages.openTopology));
  else if (openTopology === undefined)
    showMessage(session, 'warning', format(messages.openFirst, { path: documents.pathOf(topologyFile.uri) }));
  return openTopology;
}

async function chooseOpenTopology(session: Session): Promise<OpenDocument | undefined> {
  const { documents } = session;
  const language = sessionLanguage(session);
  const openTopologies = documents.all().filter((document) => documents.read(document).clusters.length > 0);
  if (openTopologies.length === 0)
    showMessage(session, 'warning', translate(messages.openTopology, language));
  const paths = openTopologies.map(({ path }) => path);
  const picked = await chooseTitle(session, translate(messages.whichFile, language), paths);
  return openTopologies.find(({ path }) => path === picked);
}
