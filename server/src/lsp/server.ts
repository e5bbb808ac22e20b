import type {
  Connection,
  InitializeParams,
  InitializeResult,
  PrepareRenameParams,
  Range,
  RenameParams,
  WorkspaceEdit,
} from 'vscode-languageserver';
import { clustersRequest } from '../protocol/clusters';
import { type DesignAnswer, designRequest, type WizardAnswer } from '../protocol/design';
import { type ImportAnswer, importRequest } from '../protocol/import';
import { lossVerdictRequest } from '../protocol/loss-verdict';
import { type PlanFormAnswer, planFormRequest } from '../protocol/plan-form';
import { type PlanQuestionsAnswer, planQuestionsRequest } from '../protocol/plan-questions';
import { type ReportActionAnswer, reportActionRequest } from '../protocol/report-action';
import {
  type ChangeAnswer,
  changeRequest,
  type DeployedAnswer,
  type DomainsAnswer,
  deployedRequest,
  domainsRequest,
  type ExpectationsAnswer,
  expectationsRequest,
  explainRequest,
  type NewScenarioAnswer,
  newPlanRequest,
  newScenarioRequest,
  newTopologyRequest,
  reportRequest,
  type ScenariosAnswer,
  type SimulateAnswer,
  scenariosRequest,
  settingsSection,
  simulateRequest,
  trustNotification,
} from '../protocol/requests';
import { type SaveScenarioAnswer, saveScenarioRequest } from '../protocol/save-scenario';
import { type TopologyAnswer, topologyRequest } from '../protocol/topology';
import { type WhatIfAnswer, whatIfRequest } from '../protocol/what-if';
import { version } from '../version';
import { capabilities } from './capabilities';
import { readClient } from './client';
import { noDiagnostics, pullDiagnostics } from './diagnostics/pull-diagnostics';
import { Companions } from './documents/companions';
import { deployedChoices } from './documents/deployed';
import { Documents } from './documents/documents';
import { fileReader, folderLister, folderWatcher } from './documents/file-reader';
import { Folders } from './documents/folders';
import { readOpenFolders } from './documents/open-folders';
import { Watchers } from './documents/watchers';
import { gated, type Handler } from './gate';
import { FailureLog, guarded } from './guard';
import type { Host } from './host';
import { hover } from './hover/hover';
import { codeLenses, resolveCodeLens } from './lenses/code-lens';
import { answerRefused } from './life-cycle';
import { codeActions, resolveCodeAction } from './methods/code-action';
import { completions } from './methods/completion';
import { resolveCompletion } from './methods/completion-resolve';
import { definition } from './methods/definition';
import { documentHighlights } from './methods/document-highlight';
import { documentLinks } from './methods/document-link';
import { documentSymbols } from './methods/document-symbol';
import { executeCommand } from './methods/execute-command';
import { inlayHints } from './methods/inlay-hint';
import { references } from './methods/references';
import { prepareRename, rename } from './methods/rename';
import { selectionRanges } from './methods/selection-range';
import { workspaceSymbols } from './methods/workspace-symbol';
import {
  DidChangeConfigurationNotification,
  DidChangeWatchedFilesNotification,
  type ResponseError,
} from './protocol-values';
import { reportAction } from './requests/actions/report-action';
import { changePlan } from './requests/change-plan';
import { clusters, noClusters } from './requests/clusters';
import { design } from './requests/design';
import { expectations } from './requests/expectations';
import { explain } from './requests/explain';
import { failureChoices } from './requests/failure-choices';
import { importText } from './requests/import';
import { lossVerdict } from './requests/loss-verdict';
import { newPlan } from './requests/new-plan';
import { newScenario } from './requests/new-scenario';
import { newTopology } from './requests/new-topology';
import { planForm } from './requests/plan-form';
import { planQuestions } from './requests/plan-questions';
import { report } from './requests/report';
import { saveScenario } from './requests/save-scenario';
import { scenarioChoices } from './requests/scenario-choices';
import { simulateFailure } from './requests/simulate';
import { topology } from './requests/topology';
import { whatIf } from './requests/what-if';
import type { Session } from './session';
import { SettingsCache } from './settings';
import { type Wakeup, wake } from './wakeups';
import { warmUpAhead } from './warm-up';
import { LongWork } from './work/long-work';
import { reportLoss } from './work/loss';

/** Serves one client until its connection ends. This code runs unchanged in Node and in a browser. */
export function serve(connection: Connection, host: Host): void {
  connection.onInitialize((params) => {
    const session = newSession(connection, host, params);
    listenTo(session);
    answer(session);
    const result: InitializeResult = {
      capabilities: capabilities(session.client),
      serverInfo: { name: 'regionwise', version },
    };
    return result;
  });
  answerRefused(connection);
  connection.listen();
}

function newSession(connection: Connection, host: Host, params: InitializeParams): Session {
  const client = readClient(params);
  const companions = new Companions(host, fileReader({ client, connection, host }), (neighbour) =>
    wake(session, { kind: 'companion-changed', neighbour }),
  );
  const folders = new Folders(host, folderLister({ client, connection, host }), (folder, leftOut) =>
    wake(session, { kind: 'folder-listed', folder, leftOut }),
  );
  const watchFolder = folderWatcher({ client, connection, host });
  const session: Session = {
    connection,
    host,
    client,
    log: new FailureLog(connection.console),
    companions,
    folders,
    documents: new Documents(companions, folders, readOpenFolders(params), host.today),
    watchers:
      watchFolder &&
      new Watchers(host, watchFolder, (uris) => wake(session, { kind: 'files-changed', uris })),
    settings: new SettingsCache(client.hasConfiguration ? connection.workspace : undefined),
    longWork: new LongWork(host, (why, lost) => reportLoss(session, why, lost)),
    isTrusted: !client.isUntrusted,
    clientPulls: false,
    pushed: new Set(),
    isWarm: false,
    statusSent: new Map(),
  };
  return session;
}

function listenTo(session: Session): void {
  const { connection } = session;
  const on = (wakeup: Wakeup) => wake(session, wakeup);
  connection.onDidOpenTextDocument((params) => on({ kind: 'opened', params }));
  connection.onDidChangeTextDocument((params) => on({ kind: 'edited', params }));
  connection.onDidCloseTextDocument((params) => on({ kind: 'closed', params }));
  connection.onDidChangeConfiguration(() => on({ kind: 'settings-changed' }));
  connection.onDidChangeWatchedFiles(({ changes }) =>
    on({ kind: 'files-changed', uris: changes.map(({ uri }) => uri) }),
  );
  connection.onNotification(trustNotification, () => on({ kind: 'trusted' }));
  connection.onInitialized(() => {
    if (session.client.sendsFolders)
      connection.workspace.onDidChangeWorkspaceFolders((change) => on({ kind: 'folders-changed', change }));
    registerForChanges(session);
    warmUpAhead(session);
  });
}

/**
 * Registers all request handlers. Each is wrapped by `gated`, which waits for files, and `guarded`, which catches
 * errors.
 */
function answer(session: Session): void {
  const { connection, log } = session;
  const by = <P, R, E = void>(name: string, otherwise: (params: P) => R, handle: Handler<P, R>) =>
    guarded<P, R, E>(log, name, otherwise, gated(session, name, otherwise, handle));
  connection.onHover(by('hover', nothing, hover));
  connection.onCompletion(by('completion', nothing, completions));
  connection.onCompletionResolve(by('completionItem/resolve', same, resolveCompletion));
  connection.onCodeLens(by('codeLens', nothing, codeLenses));
  connection.onCodeLensResolve(by('codeLens/resolve', same, resolveCodeLens));
  connection.languages.inlayHint.on(by('inlayHint', nothing, inlayHints));
  connection.onCodeAction(by('codeAction', nothing, codeActions));
  connection.onCodeActionResolve(by('codeAction/resolve', same, resolveCodeAction));
  connection.onDefinition(by('definition', nothing, definition));
  connection.onReferences(by('references', nothing, references));
  connection.onDocumentHighlight(by('documentHighlight', nothing, documentHighlights));
  connection.onSelectionRanges(by('selectionRange', nothing, selectionRanges));
  connection.onDocumentLinks(by('documentLink', nothing, documentLinks));
  connection.onPrepareRename(
    by<PrepareRenameParams, { range: Range; placeholder: string } | ResponseError<void> | null>(
      'prepareRename',
      nothing,
      prepareRename,
    ),
  );
  connection.onRenameRequest(
    by<RenameParams, WorkspaceEdit | ResponseError<void> | null>('rename', nothing, rename),
  );
  connection.onWorkspaceSymbol(by('workspace/symbol', nothing, workspaceSymbols));
  connection.onDocumentSymbol(by('documentSymbol', nothing, documentSymbols));
  connection.onExecuteCommand(by('executeCommand', nothing, executeCommand));
  connection.languages.diagnostics.on(by('diagnostic', noDiagnostics, pullDiagnostics));
  connection.onRequest(reportRequest, by(reportRequest, nothing, report));
  connection.onRequest(
    clustersRequest,
    by(clustersRequest, () => noClusters, clusters),
  );
  connection.onRequest<TopologyAnswer, void>(topologyRequest, by(topologyRequest, nothing, topology));
  connection.onRequest(explainRequest, by(explainRequest, nothing, explain));
  connection.onRequest(
    domainsRequest,
    by(domainsRequest, (): DomainsAnswer => ({ domains: [] }), failureChoices),
  );
  connection.onRequest<ScenariosAnswer, void>(
    scenariosRequest,
    by(scenariosRequest, (): ScenariosAnswer => ({ scenarios: [] }), scenarioChoices),
  );
  connection.onRequest(
    expectationsRequest,
    by(expectationsRequest, (): ExpectationsAnswer => ({ expectations: [] }), expectations),
  );
  connection.onRequest(
    deployedRequest,
    by(deployedRequest, (): DeployedAnswer => ({ choices: [] }), deployedChoices),
  );
  connection.onRequest<ChangeAnswer | null, void>(changeRequest, by(changeRequest, nothing, changePlan));
  connection.onRequest<NewScenarioAnswer, void>(
    newScenarioRequest,
    by(newScenarioRequest, (): NewScenarioAnswer => ({ drafts: [] }), newScenario),
  );
  connection.onRequest<SaveScenarioAnswer | null, void>(
    saveScenarioRequest,
    by(saveScenarioRequest, nothing, saveScenario),
  );
  connection.onRequest<ReportActionAnswer | null, void>(
    reportActionRequest,
    by(reportActionRequest, nothing, reportAction),
  );
  connection.onRequest<PlanFormAnswer | null, void>(planFormRequest, by(planFormRequest, nothing, planForm));
  connection.onRequest(newPlanRequest, by(newPlanRequest, nothing, newPlan));
  connection.onRequest<PlanQuestionsAnswer | null, void>(
    planQuestionsRequest,
    by(planQuestionsRequest, nothing, planQuestions),
  );
  connection.onRequest<SimulateAnswer | null, void>(
    simulateRequest,
    by(simulateRequest, nothing, simulateFailure),
  );
  connection.onRequest(lossVerdictRequest, by(lossVerdictRequest, nothing, lossVerdict));
  connection.onRequest<DesignAnswer | null, void>(designRequest, by(designRequest, nothing, design));
  connection.onRequest<WhatIfAnswer | null, void>(whatIfRequest, by(whatIfRequest, nothing, whatIf));
  connection.onRequest<ImportAnswer | null, void>(importRequest, by(importRequest, nothing, importText));
  connection.onRequest<WizardAnswer | null, void>(
    newTopologyRequest,
    by(newTopologyRequest, nothing, newTopology),
  );
}

function nothing(): null {
  return null;
}

function same<T>(asked: T): T {
  return asked;
}

/** Registers for notifications of changed settings and files, if the client supports dynamic registration. */
function registerForChanges({ client, connection }: Session): void {
  if (client.registersSettings) {
    const section = { section: settingsSection };
    void connection.client.register(DidChangeConfigurationNotification.type, section);
  }
  if (client.watchesFiles) {
    const watchers = [{ globPattern: '**/*.{yaml,yml,json,sql}' }];
    void connection.client.register(DidChangeWatchedFilesNotification.type, { watchers });
  }
}
