import { type Uri, workspace } from 'vscode';
import type { MenuAnswer, MenuParams } from '../../../server/src/protocol/failure-menu';
import { readFailure } from '../../../server/src/protocol/read-failure';
import { domainsRequest } from '../../../server/src/protocol/requests';
import { runWith } from '../../webview/drawing/down';
import { type SimulationDesk, simulate } from '../simulate';
import { pickFailure } from './pickFailure';
import { runScenario, showNothingToSimulate } from './runScenario';

/**
 * *Simulate Failure…*: adds a part to what is down in the simulation, as a click in the drawing does. It asks for the part
 * unless `fail` names it. Then it draws the outcome on the lines and opens the report.
 */
export async function simulateFailure(
  desk: SimulationDesk,
  uri: Uri,
  fail?: unknown,
  cluster?: unknown,
): Promise<void> {
  const given = readFailure(fail, cluster);
  const shown = desk.outcomes.downIn(uri);
  if (given !== undefined && shown === undefined) return simulate(desk, uri, given);
  const params: MenuParams = { uri: uri.toString(), shown };
  const { menu, problem } = await desk.session.request<MenuAnswer>(domainsRequest, params);
  if (menu === undefined) return showNothingToSimulate(uri, problem);
  if (given !== undefined) return simulate(desk, uri, runWith(menu, shown, given));
  const picked = await pickFailure(menu, workspace.asRelativePath(uri), cluster, shown);
  if (picked === 'scenarios') await runScenario(desk, uri);
  else if (picked === 'nothing') await desk.reports.clear(uri);
  else if (picked !== undefined) await simulate(desk, uri, picked);
}
