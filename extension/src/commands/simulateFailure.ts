import { type Uri, workspace } from 'vscode';
import type { MenuAnswer } from '../../../server/src/protocol/failure-menu';
import { readFailure } from '../../../server/src/protocol/read-failure';
import { domainsRequest } from '../../../server/src/protocol/requests';
import { type SimulationDesk, simulate } from '../simulate';
import { pickFailure } from './pickFailure';
import { runScenario, showNothingToSimulate } from './runScenario';

/** *Simulate Failure…*: picks what fails, unless `fail` says it, draws the outcome on the lines and opens the report. */
export async function simulateFailure(
  desk: SimulationDesk,
  uri: Uri,
  fail?: unknown,
  cluster?: unknown,
): Promise<void> {
  const given = readFailure(fail, cluster);
  if (given !== undefined) return simulate(desk, uri, given);
  const { menu, problem } = await desk.session.request<MenuAnswer>(domainsRequest, {
    uri: uri.toString(),
  });
  if (menu === undefined) return showNothingToSimulate(uri, problem);
  const picked = await pickFailure(menu, workspace.asRelativePath(uri), cluster);
  if (picked === 'scenarios') await runScenario(desk, uri);
  else if (picked !== undefined) await simulate(desk, uri, picked);
}
