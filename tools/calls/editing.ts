/** An editor with one open topology. Its language server and the worker run in this thread, on a stepped clock. */
import { strict as assert } from 'node:assert';
import type { CodeLens } from 'vscode-languageserver';
import { LanguageClient } from '../../server/test/lsp/language-client';
import { SteppedTime } from './stepped-time';

export type Texts = Readonly<Record<string, string>>;

const folder = 'file:///cluster/';

/** A fast typist presses ten keys a second. */
const keyMs = 100;

/** The server has ended all that it does by itself this long after an edit. */
const restMs = 5000;

export class Editing {
  readonly uri = `${folder}topology.yaml`;
  private lensTitles: readonly (string | undefined)[] = [];

  private constructor(
    readonly client: LanguageClient,
    private readonly time: SteppedTime,
    private readonly texts: Texts,
  ) {
    client.connection.onRequest('workspace/codeLens/refresh', () => void this.drawLenses());
  }

  /** Starts a server beside these files, by their paths. */
  static async start(texts: Texts): Promise<Editing> {
    const time = new SteppedTime();
    const client = await LanguageClient.ready({
      here: true,
      lacksDisk: true,
      time,
      delayOf: (delayMs) => delayMs,
      files: new Map(Object.entries(texts).map(([path, text]) => [folder + path, text])),
      capabilities: {
        workspace: { codeLens: { refreshSupport: true } },
        textDocument: { publishDiagnostics: { relatedInformation: true, versionSupport: true } },
      },
      // In a trusted folder the server would start git, whose answer comes after a real time.
      initializationOptions: { showsVerdict: true, runsCommands: true, untrusted: true },
    });
    return new Editing(client, time, texts);
  }

  /** Opens the topology, and waits for its first findings. */
  open(): Promise<void> {
    this.client.openAt(this.uri, this.texts['topology.yaml'] ?? '');
    return this.time.pass(0);
  }

  /** Replaces the first `what` of the text, as one key does. */
  type(what: string, text: string): Promise<void> {
    this.client.edit(this.uri, what, text);
    return this.time.pass(keyMs);
  }

  /** Stops typing. An editor then asks for the lenses. */
  rest(): Promise<void> {
    void this.drawLenses();
    return this.time.pass(restMs);
  }

  /** Throws unless the findings or the lenses match, because a workload that gets no answer would guard nothing. */
  assertShows(pattern: RegExp): void {
    assert.deepEqual(this.client.logged, []);
    const findings = this.client.published.findLast(({ uri }) => uri === this.uri)?.diagnostics ?? [];
    assert.match([...findings.map(({ message }) => message), ...this.lensTitles].join('\n'), pattern);
  }

  private async drawLenses(): Promise<void> {
    const lenses = await this.client.ask<CodeLens[]>('textDocument/codeLens', this.uri);
    const resolved = await Promise.all(
      lenses.map((lens) => (lens.command ? lens : this.client.request<CodeLens>('codeLens/resolve', lens))),
    );
    this.lensTitles = resolved.map(({ command }) => command?.title);
  }
}
