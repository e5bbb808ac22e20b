import type { CancellationToken } from 'vscode-languageserver';
import type { Session } from '../session';
import { chooseScenario, simulateAndShow } from './simulate-failure';
import { topologyOf } from './topology';

/**
 * Runs `regionwise.playScenario [uri]`, which simulates a scenario file, or a scenario that the user chooses for a
 * topology.
 */
export async function runScenario(
  session: Session,
  [uri]: readonly unknown[],
  token: CancellationToken,
): Promise<void> {
  const named = typeof uri === 'string' ? session.documents.get(uri) : undefined;
  const isScenario = named !== undefined && session.documents.read(named).kind === 'scenario';
  const document = isScenario ? named : await topologyOf(session, uri);
  if (document === undefined) return;
  const run = await chooseScenario(session, document);
  if (run !== undefined) await simulateAndShow(session, document, run, token);
}
