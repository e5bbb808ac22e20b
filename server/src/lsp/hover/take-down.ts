import type { CancellationToken, Position } from 'vscode-languageserver';
import { takeDownLines } from '#core/answers';
import { tr, translate } from '#core/base';
import { type Instance, isIn } from '#core/input';
import { inlineMarkdown } from '#core/present';
import type { SimulatedDown } from '../../protocol/clusters';
import { commands } from '../../protocol/requests';
import { commandUri, maintenanceArguments } from '../command-links';
import { toRange, touches } from '../convert';
import type { OpenDocument } from '../documents/document';
import { answerWhenIdle } from '../idle-answer';
import { simulationsOfCluster } from '../requests/clusters';
import { languageOf, type Session } from '../session';
import { clustersOfDocument } from '../work/document-clusters';

const planIt = tr('Plan maintenance');

/**
 * Returns the hover for a machine's address, which says whether the machine can be taken down now. A node counts as
 * already down if the files say so, or if it is down in a simulation that the editor shows (`simulated`).
 */
export async function takeDownHover(
  session: Session,
  document: OpenDocument,
  position: Position,
  token: CancellationToken,
  simulated: readonly SimulatedDown[],
): Promise<string[]> {
  const { analysis, lines, hasSyntaxError } = session.documents.read(document);
  if (hasSyntaxError) return [];
  const isHostAtCursor = ({ host }: Instance) =>
    host?.at !== undefined &&
    isIn(host.at, document.path) &&
    touches(toRange(host.at, lines), { start: position, end: position });
  for (const [index, cluster] of clustersOfDocument(analysis, document.path).entries()) {
    const instance = cluster.instances.find(isHostAtCursor);
    if (instance === undefined) continue;
    const simulatedFailures = simulationsOfCluster(session, cluster, simulated).flatMap(
      (run) => run.fail ?? [],
    );
    const answers = await answerWhenIdle(
      session,
      document,
      'takeDowns',
      { cluster: index, fail: simulatedFailures },
      token,
    );
    const takeDown = answers?.get(instance.id);
    if (takeDown === undefined) return [];
    const language = languageOf(session, document.uri);
    const [answer, ...notes] = takeDownLines(takeDown, language).map(inlineMarkdown);
    // The maintenance would not count what a simulation has failed, and so could contradict this answer.
    const hasLink = session.client.followsCommandLinks && simulatedFailures.length === 0;
    const target = commandUri(
      commands.planMaintenance,
      ...maintenanceArguments(document.uri, cluster, instance),
    );
    const link = hasLink ? [`[${translate(planIt, language)}](${target})`] : [];
    return [`**${answer}**\n\n${[...notes, ...link].join(' ')}`];
  }
  return [];
}
