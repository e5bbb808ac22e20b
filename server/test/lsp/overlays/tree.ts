import { strict as assert } from 'node:assert';
import { readdirSync, readFileSync } from 'node:fs';
import type { CodeLens, WorkspaceEdit } from 'vscode-languageserver';
import { TextDocument } from 'vscode-languageserver-textdocument';
import { groupBy } from '#core/base';
import type { ActionEdit, ReportAction, ReportActionAnswer } from '#server/protocol/report-action';
import { type ClientOptions, LanguageClient } from '../language-client';

export type Files = Readonly<Record<string, string>>;

/** The files of the sample. Production has too few TiKV, and staging has one PD and the plan file of its base. */
export const sample: Files = Object.fromEntries(
  readdirSync('samples/overlays', { recursive: true, encoding: 'utf8' })
    .filter((path) => path.endsWith('.yaml'))
    .map((path) => [path.replaceAll('\\', '/'), readFileSync(`samples/overlays/${path}`, 'utf8')]),
);

const root = 'file:///repo';
export const uriOf = (path: string) => `${root}/${path}`;

/** An editor on a tree of files. It refuses any answer that names a rendered file. */
export class Tree {
  private readonly opened = new Set<string>();

  private constructor(
    readonly client: LanguageClient,
    private readonly files: Map<string, string>,
  ) {}

  static async use(files: Files, test: (tree: Tree) => Promise<void>, options: ClientOptions = {}) {
    const byUri = new Map(Object.entries(files).map(([path, text]) => [uriOf(path), text]));
    const workspace = { workspaceEdit: { documentChanges: true, resourceOperations: ['create' as const] } };
    const client = await LanguageClient.ready({
      files: byUri,
      root,
      capabilities: { workspace },
      initializationOptions: { runsCommands: true },
      ...options,
    });
    try {
      await test(new Tree(client, byUri));
      assert.deepEqual(client.logged, []);
      assertOnlyWrittenFiles([client.published, client.status]);
    } finally {
      await client.stop();
    }
  }

  open(path: string): string {
    if (!this.opened.has(path)) this.client.openAt(uriOf(path), this.text(path));
    this.opened.add(path);
    return uriOf(path);
  }

  text(path: string): string {
    return this.opened.has(path) ? this.client.text(uriOf(path)) : (this.files.get(uriOf(path)) ?? '');
  }

  /** Writes or deletes a closed file, and reports that as the editor's watcher would. */
  write(path: string, text: string | undefined): void {
    if (text === undefined) this.files.delete(uriOf(path));
    else this.files.set(uriOf(path), text);
    const changes = [path, path.replace(/\/[^/]*$/, '')].map((one) => ({ uri: uriOf(one), type: 2 }));
    void this.client.connection.sendNotification('workspace/didChangeWatchedFiles', { changes });
  }

  async ask<Answer>(method: string, path: string, params: object = {}): Promise<Answer> {
    const uri = this.open(path);
    const answer = await this.client.request<Answer>(method, { uri, textDocument: { uri }, ...params });
    assertOnlyWrittenFiles(answer);
    return answer;
  }

  async lenses(path: string): Promise<CodeLens[]> {
    const lenses = await this.ask<CodeLens[]>('textDocument/codeLens', path);
    return Promise.all(
      lenses.map((one) => (one.command ? one : this.client.request<CodeLens>('codeLens/resolve', one))),
    );
  }

  /** Returns each row of lenses after the text of the line that it stands above. */
  async rows(path: string): Promise<string[]> {
    const byLine = groupBy(await this.lenses(path), ({ range }) => range.start.line);
    return [...byLine].map(
      ([line, lenses]) =>
        `${this.lineAt(path, line)} ← ${lenses.map(({ command }) => command?.title).join(' | ')}`,
    );
  }

  lineAt(path: string, line: number): string {
    return this.text(path).split('\n')[line]?.trim() ?? '';
  }

  async press(path: string, action: ReportAction, answers?: object): Promise<Files> {
    const answer = await this.ask<ReportActionAnswer>('regionwise/reportAction', path, { action, answers });
    assert.ok('edit' in answer, JSON.stringify([action, answer]));
    return this.after(answer.edit);
  }

  /** Returns the texts of the files that an edit would change. */
  after(edit: WorkspaceEdit | ActionEdit['edit'] | undefined): Files {
    const changes = (edit?.documentChanges ?? []).flatMap((change) => {
      if (!('edits' in change)) return [];
      const path = change.textDocument.uri.slice(root.length + 1);
      const edits = change.edits.flatMap((one) => ('newText' in one ? [one] : []));
      return [[path, TextDocument.applyEdits(TextDocument.create('', '', 0, this.text(path)), edits)]];
    });
    return Object.fromEntries(changes);
  }
}

function assertOnlyWrittenFiles(answer: unknown): void {
  assert.equal(/.{0,80}\.yaml(?:#|%23)(?!L\d).{0,30}/.exec(JSON.stringify(answer ?? null))?.[0], undefined);
}
