import { type ExtensionContext, commands as editorCommands, l10n, type Uri, workspace } from 'vscode';
import { commands, readTab } from '../../server/src/protocol/requests';
import { ChangePanels } from '../webview/change-panels';
import { FormPanel } from '../webview/form/panel';
import { ImportPanel } from '../webview/import-panel';
import { ReportPanel } from '../webview/panel';
import { type CreateClient, Session } from './client';
import { ClusterView } from './cluster-view/cluster-view';
import { compareDeployed } from './commands/compareDeployed';
import { createPlan } from './commands/createPlan';
import {
  importCommand,
  offerLog,
  restartCommand,
  sampleCommand,
  whatIfCommand,
} from './commands/errorMessages';
import { explainRule, registerRulePages } from './commands/explainRule';
import { importClipboard } from './commands/importClipboard';
import { newScenario } from './commands/newScenario';
import { design, newTopology } from './commands/newTopology';
import { openSample } from './commands/openSample';
import { restartServer } from './commands/restartServer';
import { runScenario } from './commands/runScenario';
import { simulateFailure } from './commands/simulateFailure';
import { TopologyFinder } from './commands/topologyFinder';
import type { Detected } from './detect';
import { besideOutcome, registerOutcomeLens } from './outcome-lens';
import { Outcomes } from './outcomes';
import { ScenarioTests } from './scenario-tests';
import { SectionNotes } from './section-notes';
import { simulate } from './simulate';
import { showLogCommand, TopologyStatus } from './status';
import { whenTopologyAppears } from './watch';

/** Sets up the extension. Desktop and browser share this code, and differ only in how `createClient` reaches the server. */
export function activateRegionwise(context: ExtensionContext, createClient: CreateClient): void {
  const status = new TopologyStatus();
  const notes = new SectionNotes();
  const session: Session = new Session(
    context,
    createClient,
    (params) => {
      status.update(params);
      reports.analysed(params.uri);
    },
    (document, lenses) => {
      // Hide the section notes while the outcome of a simulation is displayed.
      notes.show(document, outcomes.captionOf(document.uri) === undefined ? lenses : []);
      return besideOutcome(outcomes, document.uri, lenses);
    },
    () => outcomes.simulated(),
  );
  const outcomes: Outcomes = new Outcomes({
    follows: (uri) => reports.follows(uri),
    again: (uri, shown) => void simulate(services, uri, shown),
  });
  const changes = new ChangePanels(context.workspaceState);
  const reports = new ReportPanel(context.extensionUri, session, outcomes, changes);
  const imports: ImportPanel = new ImportPanel((into) => void importClipboard(session, imports, into));
  const form = new FormPanel(session, context.workspaceState);
  const services = { session, outcomes, reports };
  const finder = new TopologyFinder(
    session,
    () => reports.activeCluster ?? imports.activeCluster ?? form.activeCluster,
  );

  // Catch and report errors here, because VS Code stays silent if a command that a page started fails.
  const register = (command: string, run: (...args: unknown[]) => unknown) =>
    editorCommands.registerCommand(command, async (...args: unknown[]) => {
      try {
        await run(...args);
      } catch (error) {
        session.output.error(error instanceof Error ? error : String(error));
        offerLog(l10n.t('The command failed: {0}', error instanceof Error ? error.message : String(error)));
      }
    });
  const onCluster = (command: string, run: (uri: Uri, ...args: unknown[]) => unknown, alsoTakes?: Detected) =>
    register(command, async (argument, ...args) => {
      const uri = await finder.find(argument, alsoTakes);
      if (uri !== undefined) await run(uri, ...args);
    });

  context.subscriptions.push(
    session,
    status,
    notes,
    reports,
    outcomes,
    imports,
    new ClusterView(session, outcomes),
    new ScenarioTests(session),
    registerRulePages(session),
    registerOutcomeLens(outcomes, (uri) => reports.clear(uri)),
    finder,
    onCluster(commands.showReport, (uri, tab) =>
      reports.open(uri, { tab: tab === 'bill' ? tab : readTab(tab) }),
    ),
    onCluster(commands.simulateFailure, (uri, fail, cluster) =>
      simulateFailure(services, uri, fail, cluster),
    ),
    onCluster(commands.playScenario, (uri, beside) => runScenario(services, uri, beside), 'scenario'),
    onCluster(commands.compareDeployed, (uri, deployed) => compareDeployed(session, changes, uri, deployed)),
    onCluster(commands.sizeCluster, (uri, keys, cluster) => form.open(uri, keys, cluster)),
    onCluster(whatIfCommand, (uri) => reports.open(uri, { tab: 'capacity' })),
    onCluster(commands.createPlan, (uri) => createPlan(session, uri)),
    onCluster(commands.newScenario, (uri) => newScenario(session, uri), 'scenario'),
    register(commands.newTopology, (uri) => newTopology(session, uri)),
    register(commands.design, (uri) => design(session, uri)),
    register(commands.explainRule, explainRule),
    register(importCommand, async () => importClipboard(session, imports, await finder.withoutAsking())),
    register(sampleCommand, () => openSample(context)),
    register(showLogCommand, () => session.output.show()),
    register(restartCommand, () => restartServer(session)),
    reports.register(),
    changes.register(),
    form.register(),
    workspace.onDidGrantWorkspaceTrust(() => session.sendTrust()),
    // The session has already logged why the start failed. The next command tries again.
    whenTopologyAppears(() => void session.start().catch(() => undefined)),
  );
}
