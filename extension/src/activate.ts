import { type ExtensionContext, commands as editorCommands, workspace } from 'vscode';
import { commands } from '../../server/src/protocol/requests';
import { ChangePanels } from '../webview/change-panels';
import { ImportPanel } from '../webview/import-panel';
import { ReportPanels } from '../webview/panel';
import { type CreateClient, Session } from './client';
import { compareDeployed } from './commands/compareDeployed';
import { createPlan } from './commands/createPlan';
import { explainRule, registerRulePages } from './commands/explainRule';
import { importClipboard } from './commands/importClipboard';
import { newScenario } from './commands/newScenario';
import { design, newTopology } from './commands/newTopology';
import { openSample } from './commands/openSample';
import { restartServer } from './commands/restartServer';
import { runScenario } from './commands/runScenario';
import { showReport } from './commands/showReport';
import { simulateFailure } from './commands/simulateFailure';
import { sizeCluster } from './commands/sizeCluster';
import { Outcomes } from './outcomes';
import { ScenarioTests } from './scenario-tests';
import { simulate } from './simulate';
import { showLogCommand, TopologyStatus } from './status';
import { whenTopologyAppears } from './watch';

/** What both hosts share: everything but how the server is reached. */
export function activateRegionwise(context: ExtensionContext, createClient: CreateClient): void {
  const status = new TopologyStatus();
  const session: Session = new Session(context, createClient, (params) => {
    status.update(params);
    reports.analysed(params.uri);
  });
  const outcomes: Outcomes = new Outcomes({
    follows: (uri) => reports.follows(uri),
    again: (uri, shown) => void simulate(desk, uri, shown),
  });
  const reports = new ReportPanels(context.extensionUri, session, outcomes);
  const changes = new ChangePanels(context.workspaceState);
  const imports: ImportPanel = new ImportPanel((into) => void importClipboard(session, imports, into));
  const desk = { session, outcomes, reports };

  context.subscriptions.push(
    session,
    status,
    reports,
    outcomes,
    imports,
    new ScenarioTests(session),
    registerRulePages(session),
    editorCommands.registerCommand(commands.showReport, (uri: unknown, tab: unknown) =>
      showReport(reports, status.atHand(uri), tab),
    ),
    editorCommands.registerCommand(
      commands.simulateFailure,
      (uri: unknown, fail: unknown, cluster: unknown) =>
        simulateFailure(desk, status.atHand(uri), fail, cluster),
    ),
    editorCommands.registerCommand(commands.playScenario, (uri: unknown, beside: unknown) =>
      runScenario(desk, status.atHand(uri), beside),
    ),
    editorCommands.registerCommand(commands.compareDeployed, (uri: unknown, deployed: unknown) =>
      compareDeployed(session, changes, status.atHand(uri), deployed),
    ),
    editorCommands.registerCommand(commands.sizeCluster, (uri: unknown, key: unknown) =>
      sizeCluster(session, status.atHand(uri), key),
    ),
    editorCommands.registerCommand(commands.createPlan, (uri: unknown) =>
      createPlan(session, status.atHand(uri)),
    ),
    editorCommands.registerCommand(commands.newScenario, (uri: unknown) =>
      newScenario(session, status.atHand(uri)),
    ),
    editorCommands.registerCommand(commands.newTopology, (uri: unknown) => newTopology(session, uri)),
    editorCommands.registerCommand(commands.design, (uri: unknown) => design(session, uri)),
    editorCommands.registerCommand(commands.explainRule, (code: unknown) => explainRule(code)),
    editorCommands.registerCommand('regionwise.importClipboard', () =>
      importClipboard(session, imports, imports.activeCluster ?? status.atHand(undefined)),
    ),
    editorCommands.registerCommand('regionwise.openSample', () => openSample(context.extensionUri)),
    editorCommands.registerCommand(showLogCommand, () => session.output.show()),
    editorCommands.registerCommand('regionwise.restartServer', () => restartServer(session)),
    reports.register(),
    changes.register(),
    workspace.onDidGrantWorkspaceTrust(() => session.sendTrust()),
    // The session has logged why a start failed; the next command tries again.
    whenTopologyAppears(() => void session.start().catch(() => undefined)),
  );
}
