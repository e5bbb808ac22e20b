import type { CancellationToken } from 'vscode-languageserver';
import type { Session } from '../session';
import { chooseScenario, simulateAndShow } from './simulate-failure';
import { topologyForCommand } from './topology';

/**
 * Runs `regionwise.playScenario [uri]`, which simulates a scenario file, or a scenario that the user chooses for a
 * topology.
 */
export async function runScenario(
  session: Session,
  [uri]: readonly unknown[],
  token: CancellationToken,
): Promise<void> {
  const argumentDocument = typeof uri === 'string' ? session.documents.get(uri) : undefined;
  const isScenario =
    argumentDocument !== undefined && session.documents.read(argumentDocument).kind === 'scenario';
  const document = isScenario ? argumentDocument : await topologyForCommand(session, uri);
  if (document === undefined) return;
  const simulationParams = await chooseScenario(session, document);
  if (simulationParams !== undefined) await simulateAndShow(session, document, simulationParams, token);
}
