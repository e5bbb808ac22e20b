import {
  type CancellationToken,
  CancellationTokenSource,
  type CodeLens,
  type Disposable,
  type ExtensionContext,
  env,
  type LogOutputChannel,
  l10n,
  MarkdownString,
  ProgressLocation,
  type TextDocument,
  window,
  workspace,
} from 'vscode';
import type { BaseLanguageClient, LanguageClientOptions, ProgressType } from 'vscode-languageclient';
import type { SimulatedDown } from '../../server/src/protocol/clusters';
import { listFolderRequest, type ReadFileAnswer, readFileRequest } from '../../server/src/protocol/files';
import type { InitializationOptions } from '../../server/src/protocol/initialization';
import {
  applyFixCommand,
  commands,
  type StatusParams,
  statusNotification,
  trustNotification,
  type WorkDone,
} from '../../server/src/protocol/requests';
import { suggestValuesAfterKeys } from './ask-values';
import { showErrorWithLogButton } from './commands/error-messages';
import { documentSelector } from './documents';
import type { EditHints } from './edit-hints';
import { LensCommands } from './lens-commands';
import { listFolder, readFile } from './read-file';
import { rulePages, toCommandLinks } from './rule-links';
import { syncOnlyRelevant } from './synchronization';

/**
 * Returns an empty stand-in for an LSP `ProgressType`, which only carries a type. Importing the real class would load
 * the LSP library before the server is needed.
 */
const progressTypeOf = <Value>(): ProgressType<Value> => ({ __: undefined, _pr: undefined });
const workDoneProgressType = progressTypeOf<{ readonly percentage?: number; readonly message?: string }>();

/** Creates the language client for one host: with a separate process on the desktop, or with a worker in the browser. */
export type CreateClient = (
  context: ExtensionContext,
  options: LanguageClientOptions,
) => Promise<BaseLanguageClient>;

/**
 * The extension's connection to the language server. The LSP library is not loaded before `start`, so unrelated YAML
 * files cause no overhead.
 */
export class ServerConnection implements Disposable {
  readonly output: LogOutputChannel = window.createOutputChannel('Regionwise', { log: true });
  /** Keeps the commands of lenses working after VS Code has requested new lenses. */
  private readonly lensCommands = new LensCommands();
  private clientPromise: Promise<BaseLanguageClient> | undefined;
  /** The progress token of the newest request of each method. It shows whether a request was replaced by a newer one. */
  private readonly newestTokenByMethod = new Map<string, string>();

  constructor(
    private readonly context: ExtensionContext,
    private readonly createClient: CreateClient,
    private readonly onStatus: (status: StatusParams) => void,
    /** Returns the lenses to display. */
    private readonly chooseLenses: (document: TextDocument, lenses: CodeLens[]) => CodeLens[],
    /** Returns what is down in the displayed simulations. */
    private readonly simulated: () => readonly SimulatedDown[],
    private readonly editHints: EditHints,
  ) {}

  /** Starts the server, or waits for a start in progress. A failed start may be tried again. */
  start(): Promise<BaseLanguageClient> {
    this.clientPromise ??= this.connect().catch((error: unknown) => {
      this.clientPromise = undefined;
      this.output.error(error instanceof Error ? error : String(error));
      throw error;
    });
    return this.clientPromise;
  }

  /** Stops the server and starts it again. The open documents are sent to the new server. */
  async restart(): Promise<void> {
    await this.stop();
    await this.start();
  }

  /** Sends a custom request, and first starts the server if necessary. */
  async request<Answer>(method: string, params: object, token?: CancellationToken): Promise<Answer> {
    const client = await this.start();
    // An explicit `undefined` token would be sent as a second parameter.
    return token === undefined
      ? client.sendRequest<Answer>(method, params)
      : client.sendRequest<Answer>(method, params, token);
  }

  /**
   * Sends a slow request with a cancellable progress notification. Returns null in three cases: the user cancels, a
   * newer request of the same method replaces this one, or the server has no answer. Only the last case shows an error.
   */
  async requestWithProgress<Answer>(title: string, method: string, params: WorkDone): Promise<Answer | null> {
    const client = await this.start();
    const location = ProgressLocation.Notification;
    return window.withProgress({ location, title, cancellable: true }, async (progress, token) => {
      const workDoneToken = globalThis.crypto.randomUUID();
      this.newestTokenByMethod.set(method, workDoneToken);
      let lastPercentage = 0;
      const listener = client.onProgress(
        workDoneProgressType,
        workDoneToken,
        ({ percentage = lastPercentage, message }) => {
          progress.report({ increment: percentage - lastPercentage, message: message ?? `${percentage} %` });
          lastPercentage = percentage;
        },
      );
      try {
        const answer = await client.sendRequest<Answer | null>(method, { ...params, workDoneToken }, token);
        if (
          answer === null &&
          !token.isCancellationRequested &&
          this.newestTokenByMethod.get(method) === workDoneToken
        )
          showErrorWithLogButton(l10n.t('“{0}” ended without a result. Run the command again.', title));
        return answer;
      } catch (error) {
        if (token.isCancellationRequested) return null;
        throw error;
      } finally {
        listener.dispose();
      }
    });
  }

  /** Sends a request that reports partial answers before the final one. The caller is responsible for showing progress. */
  async requestInParts<Answer>(
    method: string,
    params: object,
    onPartial: (answer: Answer) => void,
    signal: AbortSignal,
  ): Promise<Answer> {
    const client = await this.start();
    signal.throwIfAborted();
    const [partialResultToken, workDoneToken] = [
      globalThis.crypto.randomUUID(),
      globalThis.crypto.randomUUID(),
    ];
    const cancellation = new CancellationTokenSource();
    signal.addEventListener('abort', () => cancellation.cancel());
    const disposables = [
      cancellation,
      client.onProgress(progressTypeOf<Answer>(), partialResultToken, onPartial),
      client.onProgress(progressTypeOf(), workDoneToken, () => undefined),
    ];
    try {
      return await client.sendRequest<Answer>(
        method,
        { ...params, partialResultToken, workDoneToken },
        cancellation.token,
      );
    } finally {
      for (const listener of disposables) listener.dispose();
    }
  }

  /** Tells the server that the workspace is now trusted, so that it may run git. */
  async sendTrust(): Promise<void> {
    const client = await this.clientPromise?.catch(() => undefined);
    await client?.sendNotification(trustNotification);
  }

  /** Stops the server, if it runs. */
  async stop(): Promise<void> {
    const client = await this.clientPromise?.catch(() => undefined);
    // The LSP library checks that the client runs, and sends a request a few microtasks later. If the client stops in
    // between, the user sees "Starting server failed". No request is in that gap at the start of a new task.
    await new Promise((resolve) => setTimeout(resolve));
    this.clientPromise = undefined;
    await client?.dispose();
  }

  dispose(): void {
    void this.stop();
    this.lensCommands.dispose();
    this.output.dispose();
  }

  private async resolveLens(lens: CodeLens): Promise<void> {
    const client = await this.start();
    const params = client.code2ProtocolConverter.asCodeLens(lens);
    await client
      .sendRequest('codeLens/resolve', params)
      .catch((error: unknown) => this.output.error(String(error)));
  }

  private async connect(): Promise<BaseLanguageClient> {
    // The middleware in the options needs the client, but the client is created from the options. So the middleware
    // gets a function that returns the client later.
    let createdClient: BaseLanguageClient | undefined;
    const client = await this.createClient(this.context, this.options(syncOnlyRelevant(() => createdClient)));
    createdClient = client;
    client.onNotification(statusNotification, this.onStatus);
    client.onRequest<ReadFileAnswer, void>(readFileRequest, readFile);
    client.onRequest(listFolderRequest, listFolder);
    await client.start();
    return client;
  }

  private options(synchronization: ReturnType<typeof syncOnlyRelevant>): LanguageClientOptions {
    const initializationOptions: InitializationOptions = {
      language: env.language,
      rulePages,
      readsFiles: true,
      listsFolders: true,
      runsCommands: true,
      followsCommandLinks: true,
      asksEdits: true,
      readsHistories: true,
      showsVerdict: true,
      untrusted: !workspace.isTrusted,
      // Only the user's own settings can have `git.path`, so a workspace cannot choose the program.
      gitPaths: [
        workspace.getConfiguration('git').inspect<string | string[] | null>('path')?.globalValue ?? [],
      ].flat(),
    };
    return {
      documentSelector,
      initializationOptions,
      outputChannel: this.output,
      markdown: {
        isTrusted: {
          enabledCommands: [
            commands.showReport,
            commands.explainRule,
            commands.measureSample,
            commands.sizeCluster,
            commands.simulateFailure,
            commands.planMaintenance,
            applyFixCommand,
          ],
        },
      },
      middleware: {
        ...synchronization,
        provideCompletionItem: async (document, position, context, token, next) =>
          suggestValuesAfterKeys(await next(document, position, context, token)),
        provideCodeLenses: async (document, token, next) => {
          const lenses = await next(document, token);
          if (token.isCancellationRequested) return lenses;
          const visibleLenses = this.chooseLenses(document, lenses ?? []);
          // Resolve hidden lenses too, because resolving a lens also updates the verdict in the status bar.
          for (const lens of lenses ?? [])
            if (!lens.isResolved && !visibleLenses.includes(lens)) void this.resolveLens(lens);
          return visibleLenses.map((lens) => this.lensCommands.bindArguments(lens));
        },
        provideInlayHints: (document, range, token, next) =>
          this.editHints.takeFrom(document, range, () => next(document, range, token)),
        resolveCodeLens: async (lens, token, next) => {
          const resolved = (await next(lens, token)) ?? lens;
          return this.lensCommands.bindArguments(resolved);
        },
        // Send the simulated failures with each hover request, so that a machine's hover takes them into account.
        sendRequest: (type, params, token, next) => {
          const isHover = typeof type !== 'string' && type.method === 'textDocument/hover';
          return next(type, isHover && params ? { ...params, simulated: this.simulated() } : params, token);
        },
        provideHover: async (document, position, token, next) => {
          const hover = await next(document, position, token);
          for (const content of hover?.contents ?? []) {
            if (content instanceof MarkdownString) content.value = toCommandLinks(content.value);
          }
          return hover;
        },
      },
    };
  }
}
