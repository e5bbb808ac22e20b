import type { CancellationToken, Position } from 'vscode-languageserver';
import { takeDownLines } from '#core/answers';
import { type Instance, isIn } from '#core/input';
import type { SimulatedDown } from '../../protocol/clusters';
import { toRange, touches } from '../convert';
import type { OpenDocument } from '../documents/document';
import { answerWhenIdle } from '../idle-answer';
import { runsOn } from '../requests/clusters';
import { languageOf, type Session } from '../session';
import { subjectsOf } from '../work/subjects';
import { plain } from './markdown';

/**
 * Shows, on a machine's address, whether it can be taken down now. Nodes down in the files or in `simulated` count as
 * down.
 */
export async function takeDownHover(
  session: Session,
  document: OpenDocument,
  position: Position,
  token: CancellationToken,
  simulated: readonly SimulatedDown[],
): Promise<string[]> {
  const { analysis, lines, broken } = session.documents.read(document);
  if (broken) return [];
  const isHere = ({ host }: Instance) =>
    host?.at !== undefined &&
    isIn(host.at, document.path) &&
    touches(toRange(host.at, lines), { start: position, end: position });
  for (const [index, cluster] of subjectsOf(analysis, document.path).entries()) {
    const instance = cluster.instances.find(isHere);
    if (instance === undefined) continue;
    const fail = runsOn(session, cluster, simulated).flatMap((run) => run.fail ?? []);
    const answers = await answerWhenIdle(session, document, 'takeDowns', { cluster: index, fail }, token);
    const found = answers?.get(instance.id);
    if (found === undefined) return [];
    const [answer, ...notes] = takeDownLines(found, languageOf(session, document.uri)).map(plain);
    return [`**${answer}**\n\n${notes.join(' ')}`];
  }
  return [];
}
