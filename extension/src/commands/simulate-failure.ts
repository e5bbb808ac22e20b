import { type Uri, workspace } from 'vscode';
import type { MenuAnswer, MenuParams } from '../../../server/src/protocol/failure-menu';
import { parseSimulationArguments } from '../../../server/src/protocol/read-failure';
import { domainsRequest } from '../../../server/src/protocol/requests';
import { runWith } from '../../webview/drawing/down';
import { type SimulationServices, simulate } from '../simulate';
import { pickFailure } from './pick-failure';
import { runScenario, showNothingToSimulate } from './run-scenario';

/**
 * Runs *Simulate Failure…*. It adds a part, such as a zone or a machine, to what is down in the displayed simulation.
 * The user picks the part from the server's menu, unless `fail` names it. The outcome is then drawn into the editor,
 * and the report opens. With the mode `alone`, the part replaces the displayed simulation.
 */
export async function simulateFailure(
  services: SimulationServices,
  uri: Uri,
  fail?: unknown,
  cluster?: unknown,
  mode?: unknown,
): Promise<void> {
  const requestedFailure = parseSimulationArguments(fail, cluster);
  const displayedFailure = mode === 'alone' ? undefined : services.outcomes.extendableFailureOf(uri);
  if (requestedFailure !== undefined && displayedFailure === undefined)
    return simulate(services, uri, requestedFailure);
  const params: MenuParams = { uri: uri.toString(), shown: displayedFailure };
  const { menu, problem } = await services.session.request<MenuAnswer>(domainsRequest, params);
  if (menu === undefined) return showNothingToSimulate(uri, problem);
  if (requestedFailure !== undefined)
    return simulate(services, uri, runWith(menu, displayedFailure, requestedFailure));
  const picked = await pickFailure(menu, workspace.asRelativePath(uri), cluster, displayedFailure);
  if (picked === 'scenarios') await runScenario(services, uri);
  // `nothing` means that the user has brought back the last part that was down.
  else if (picked === 'nothing') await services.reports.clear(uri);
  else if (picked !== undefined) await simulate(services, uri, picked);
}
