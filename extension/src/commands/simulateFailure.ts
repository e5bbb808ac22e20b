import { type Uri, workspace } from 'vscode';
import type { MenuAnswer, MenuParams } from '../../../server/src/protocol/failure-menu';
import { readFailure } from '../../../server/src/protocol/read-failure';
import { domainsRequest } from '../../../server/src/protocol/requests';
import { runWith } from '../../webview/drawing/down';
import { type SimulationServices, simulate } from '../simulate';
import { pickFailure } from './pickFailure';
import { runScenario, showNothingToSimulate } from './runScenario';

/**
 * *Simulate Failure…*: adds a part to what is down in the simulation, as a click in the drawing does. It asks for the part
 * unless `fail` names it. Then it draws the outcome on the lines and opens the report.
 */
export async function simulateFailure(
  services: SimulationServices,
  uri: Uri,
  fail?: unknown,
  cluster?: unknown,
): Promise<void> {
  const given = readFailure(fail, cluster);
  const shown = services.outcomes.downIn(uri);
  if (given !== undefined && shown === undefined) return simulate(services, uri, given);
  const params: MenuParams = { uri: uri.toString(), shown };
  const { menu, problem } = await services.session.request<MenuAnswer>(domainsRequest, params);
  if (menu === undefined) return showNothingToSimulate(uri, problem);
  if (given !== undefined) return simulate(services, uri, runWith(menu, shown, given));
  const picked = await pickFailure(menu, workspace.asRelativePath(uri), cluster, shown);
  if (picked === 'scenarios') await runScenario(services, uri);
  else if (picked === 'nothing') await services.reports.clear(uri);
  else if (picked !== undefined) await simulate(services, uri, picked);
}
