import type { CancellationToken } from 'vscode-languageserver';
import { parseMaintenanceArguments } from '../../protocol/read-failure';
import type { Session } from '../session';
import { simulateAndShow } from './simulate-failure';
import { topologyForCommand } from './topology';

/** Runs `regionwise.planMaintenance [uri, stop, cluster]`, which shows the verdict and opens the page with the waves. */
export async function planMaintenance(
  session: Session,
  [uri, stop, cluster]: readonly unknown[],
  token: CancellationToken,
): Promise<void> {
  const document = await topologyForCommand(session, uri);
  if (document !== undefined)
    await simulateAndShow(session, document, parseMaintenanceArguments(stop, cluster), token);
}
