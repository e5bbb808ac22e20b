import {
  type CancellationToken,
  type Disposable,
  Location,
  l10n,
  Range,
  type TestItem,
  TestMessage,
  type TestRun,
  TestRunProfileKind,
  type TestRunRequest,
  type TextDocument,
  tests,
  type Uri,
  workspace,
} from 'vscode';
import {
  type ExpectationLine,
  type ExpectationsAnswer,
  expectationsRequest,
  type SimulateAnswer,
  type SimulateParams,
  simulateRequest,
} from '../../server/src/protocol/requests';
import type { ServerConnection } from './client';
import { isSupportedDocument } from './documents';

const scenarioFiles = '**/*.scenario.{yaml,yml}';
const scenarioSuffix = /\.scenario\.ya?ml$/i;

/**
 * Shows scenario files and their expectations in the Test Explorer. The language server starts when the user opens,
 * expands or runs a scenario.
 */
export class ScenarioTests implements Disposable {
  private readonly controller = tests.createTestController('regionwise', 'Regionwise');
  private readonly subscriptions: Disposable[];

  constructor(private readonly session: ServerConnection) {
    const { controller } = this;
    controller.resolveHandler = (file) =>
      file === undefined ? this.findFiles() : this.loadExpectations(file);
    controller.refreshHandler = () => this.findFiles();
    controller.createRunProfile(
      l10n.t('Simulate'),
      TestRunProfileKind.Run,
      (request, token) => this.run(request, token),
      true,
    );
    const refreshIfScenario = (document: TextDocument) => {
      if (scenarioSuffix.test(document.uri.path) && isSupportedDocument(document))
        void this.loadExpectations(this.itemOf(document.uri));
    };
    const watcher = workspace.createFileSystemWatcher(scenarioFiles);
    this.subscriptions = [
      controller,
      watcher,
      watcher.onDidCreate((uri) => this.itemOf(uri)),
      watcher.onDidChange((uri) => {
        const file = this.itemOf(uri);
        controller.invalidateTestResults(file);
        if (file.children.size > 0) void this.loadExpectations(file);
      }),
      watcher.onDidDelete((uri) => controller.items.delete(uri.toString())),
      workspace.onDidOpenTextDocument(refreshIfScenario),
      workspace.onDidChangeTextDocument(({ document }) => refreshIfScenario(document)),
    ];
    workspace.textDocuments.forEach(refreshIfScenario);
  }

  dispose(): void {
    for (const subscription of this.subscriptions) subscription.dispose();
  }

  private async findFiles(): Promise<void> {
    const savedUris = await workspace.findFiles(scenarioFiles, '**/node_modules/**');
    const openUris = workspace.textDocuments
      .filter(isSupportedDocument)
      .flatMap(({ uri }) => (scenarioSuffix.test(uri.path) ? [uri] : []));
    this.controller.items.replace([...new Set([...savedUris, ...openUris].map((uri) => this.itemOf(uri)))]);
  }

  /** Returns the test item of a scenario file, and creates it if needed. */
  private itemOf(uri: Uri): TestItem {
    const existingItem = this.controller.items.get(uri.toString());
    if (existingItem !== undefined) return existingItem;
    // Put the folder in the label and not in a description, because a screen reader would read the description
    // instead of the label.
    const label = workspace.asRelativePath(uri).replace(scenarioSuffix, '');
    const file = this.controller.createTestItem(uri.toString(), label, uri);
    file.range = new Range(0, 0, 0, 0);
    file.canResolveChildren = true;
    this.controller.items.add(file);
    return file;
  }

  private async loadExpectations(file: TestItem): Promise<void> {
    try {
      const { expectations } = await this.session.request<ExpectationsAnswer>(expectationsRequest, {
        uri: file.id,
      });
      this.setExpectationItems(file, expectations);
      file.error = undefined;
    } catch (error) {
      file.error = String(error);
    }
  }

  /**
   * Replaces a file's child items, with one item per expectation. Items are identified by index, so they keep their
   * results while the text is edited.
   */
  private setExpectationItems(file: TestItem, expectations: readonly ExpectationLine[]): TestItem[] {
    const items = expectations.map(({ text, line }, index) => {
      const item =
        file.children.get(String(index)) ?? this.controller.createTestItem(String(index), text, file.uri);
      item.label = text;
      item.range = new Range(line, 0, line, 0);
      return item;
    });
    file.children.replace(items);
    return items;
  }

  /** Runs the requested tests. One simulation evaluates all expectations of a file, whichever of them was requested. */
  private async run(request: TestRunRequest, token: CancellationToken): Promise<void> {
    if (request.include === undefined) await this.findFiles();
    const requestedItems = request.include ?? [...this.controller.items].map(([, item]) => item);
    const files = [...new Set(requestedItems.map((item) => item.parent ?? item))].filter(
      (file) => request.exclude?.includes(file) !== true,
    );
    const run = this.controller.createTestRun(request);
    for (const file of files) run.enqueued(file);
    for (const file of files) {
      if (token.isCancellationRequested) break;
      await this.runFile(run, file, token).catch((error: unknown) => {
        if (!token.isCancellationRequested) run.errored(file, messageAt(file, String(error)));
      });
    }
    run.end();
  }

  private async runFile(run: TestRun, file: TestItem, token: CancellationToken): Promise<void> {
    run.started(file);
    const startMs = Date.now();
    const params: SimulateParams = { uri: file.id, scenario: file.id, withoutReport: true };
    const answer = await this.session.request<SimulateAnswer | null>(simulateRequest, params, token);
    if (answer === null) return run.skipped(file);
    if (answer.problem !== undefined) {
      for (const [, item] of file.children) run.skipped(item);
      return run.errored(file, messageAt(file, answer.problem));
    }
    const { expect = [], ok } = answer;
    const sentence = answer.summary ?? answer.sentence;
    for (const [index, item] of this.setExpectationItems(file, expect).entries()) {
      const got = expect[index]?.got ?? '';
      if (expect[index]?.ok === true) run.passed(item);
      else run.failed(item, messageAt(item, l10n.t('Got {0}, expected {1}', got, item.label)));
    }
    run.appendOutput(`${file.label}: ${sentence}\r\n`, undefined, file);
    // A scenario can fail although all expectations hold: if service does not return or an operation does not finish.
    // Only then does the file need a message of its own.
    if (ok) run.passed(file, Date.now() - startMs);
    else
      run.failed(
        file,
        expect.every((expectation) => expectation.ok) ? messageAt(file, sentence) : [],
        Date.now() - startMs,
      );
  }
}

function messageAt({ uri, range }: TestItem, text: string): TestMessage {
  const message = new TestMessage(text);
  if (uri !== undefined && range !== undefined) message.location = new Location(uri, range);
  return message;
}
