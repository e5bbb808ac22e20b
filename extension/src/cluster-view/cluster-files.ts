import {
  type CancellationToken,
  CancellationTokenSource,
  Disposable,
  type TextDocument,
  Uri,
  workspace,
} from 'vscode';
import {
  type ClustersAnswer,
  type ClustersParams,
  clustersRequest,
  type JudgedScenarios,
} from '../../../server/src/protocol/clusters';
import { settingsSection } from '../../../server/src/protocol/requests';
import type { Session } from '../client';
import { isOurs } from '../documents';
import type { Outcomes } from '../outcomes';
import { looksLikeTopology, topologyFiles } from './workspace-clusters';

/** The debounce delay between a file change and the next request. */
const restMs = 400;

/**
 * The additional delay before scenarios are simulated. They are slow, so they start only after all verdicts have
 * arrived.
 */
const scenarioRestMs = 1500;

/** A file that looks like a topology. */
export interface ClusterFile {
  readonly uri: Uri;
  answer?: ClustersAnswer;
  /** The URIs of the files that the answer depends on. */
  reads: ReadonlySet<string>;
  /** True if the answer has the verdicts for the current texts. */
  isCurrent: boolean;
  /** The cached verdicts on the file's scenarios. A simulation keeps them, and a file change discards them. */
  judged?: JudgedScenarios | undefined;
}

/** Tracks the clusters of the workspace. File changes are observed only between calls of `follow` and `rest`. */
export class ClusterFiles {
  /** True once the workspace has been searched and the clusters of each file have been requested. */
  isListed = false;
  private readonly files = new Map<string, ClusterFile>();
  /** The changed files that must be checked again for whether they are topologies. */
  private readonly touched = new Map<string, Uri>();
  private needsSearch = true;
  private listeners: Disposable | undefined;
  private timer: ReturnType<typeof setTimeout> | undefined;
  private running: CancellationTokenSource | undefined;

  constructor(
    private readonly session: Session,
    private readonly outcomes: Outcomes,
    private readonly changed: () => void,
  ) {}

  /** Returns all topology files, sorted by path. */
  all(): ClusterFile[] {
    return [...this.files.values()].sort((one, other) => one.uri.path.localeCompare(other.uri.path));
  }

  follow(): void {
    if (this.listeners !== undefined) return;
    const watcher = workspace.createFileSystemWatcher('**/*.{yaml,yml,json,sql}');
    // A deleted folder is reported without its files.
    const deletions = workspace.createFileSystemWatcher('**', true, true);
    const saved = (uri: Uri) => this.touch(uri, (file) => isNear(file.uri, uri));
    const edited = (document: TextDocument) => {
      if (isOurs(document)) this.touch(document.uri);
    };
    this.listeners = Disposable.from(
      watcher,
      deletions,
      watcher.onDidCreate(saved),
      watcher.onDidChange(saved),
      watcher.onDidDelete(saved),
      deletions.onDidDelete((folder) => {
        const reads = this.all().flatMap((file) => [...file.reads]);
        if (reads.some((uri) => uri.startsWith(`${folder}/`))) this.renew();
      }),
      workspace.onDidChangeTextDocument(({ document, contentChanges }) => {
        if (contentChanges.length > 0) edited(document);
      }),
      workspace.onDidOpenTextDocument((document) => {
        if (!this.files.has(document.uri.toString())) edited(document);
      }),
      workspace.onDidCloseTextDocument(edited),
      workspace.onDidRenameFiles(() => this.renew()),
      workspace.onDidChangeWorkspaceFolders(() => this.renew()),
      workspace.onDidChangeConfiguration((change) => {
        if (change.affectsConfiguration(settingsSection)) this.renew();
      }),
      this.outcomes.onDidChange((uri) => this.outdate((file) => file.reads.has(uri.toString()), 0)),
    );
    this.renew(0);
  }

  rest(): void {
    this.listeners?.dispose();
    this.listeners = undefined;
    this.stop();
  }

  private renew(waitMs = restMs): void {
    this.needsSearch = true;
    for (const file of this.files.values()) file.judged = undefined;
    this.outdate(() => true, waitMs);
  }

  private touch(uri: Uri, isHit = (_: ClusterFile) => false): void {
    const key = uri.toString();
    this.touched.set(key, uri);
    const isOutdated = (file: ClusterFile) => file.reads.has(key) || isHit(file);
    this.outdate(isOutdated, restMs);
    for (const file of this.files.values()) if (isOutdated(file)) file.judged = undefined;
  }

  private outdate(isHit: (file: ClusterFile) => boolean, waitMs: number): void {
    const hit = [...this.files.values()].filter((file) => file.isCurrent && isHit(file));
    for (const file of hit) file.isCurrent = false;
    if (hit.length > 0) this.changed();
    this.stop();
    const running = new CancellationTokenSource();
    this.running = running;
    this.timer = setTimeout(() => void this.update(running.token), waitMs);
  }

  private stop(): void {
    clearTimeout(this.timer);
    this.running?.cancel();
  }

  /**
   * Requests the cluster names first, then the verdicts one at a time, so that the editor's other requests are not
   * blocked.
   */
  private async update(token: CancellationToken): Promise<void> {
    await this.search(token);
    for (const file of this.all()) if (file.answer === undefined) await this.ask(file, {}, token);
    if (token.isCancellationRequested) return;
    this.isListed = true;
    this.changed();
    const open = new Set(workspace.textDocuments.map(({ uri }) => uri.toString()));
    const outdated = this.all().filter(({ isCurrent }) => !isCurrent);
    const openFirst = [...outdated.filter(({ uri }) => open.has(uri.toString())), ...outdated];
    for (const file of new Set(openFirst)) await this.ask(file, { withTrees: true }, token);
    if (!token.isCancellationRequested)
      this.timer = setTimeout(() => void this.judgeScenarios(token), scenarioRestMs);
  }

  private async judgeScenarios(token: CancellationToken): Promise<void> {
    for (const file of this.all())
      if (file.answer?.hasUnjudged) await this.ask(file, { withTrees: true, judgesScenarios: true }, token);
  }

  private async search(token: CancellationToken): Promise<void> {
    const known = this.needsSearch ? this.all().map(({ uri }) => uri) : [];
    const doubtful = [...known, ...this.touched.values()];
    const found = this.needsSearch ? await topologyFiles() : [];
    const looks = await Promise.all(doubtful.map(looksLikeTopology));
    if (token.isCancellationRequested) return;
    for (const uri of doubtful.filter((_, at) => !looks[at])) this.files.delete(uri.toString());
    for (const uri of [...found, ...doubtful.filter((_, at) => looks[at])]) {
      const key = uri.toString();
      if (!this.files.has(key)) this.files.set(key, { uri, reads: new Set([key]), isCurrent: false });
    }
    this.needsSearch = false;
    this.touched.clear();
  }

  private async ask(
    file: ClusterFile,
    depth: Pick<ClustersParams, 'withTrees' | 'judgesScenarios'>,
    token: CancellationToken,
  ): Promise<void> {
    if (token.isCancellationRequested) return;
    const uri = file.uri.toString();
    const params: ClustersParams = {
      uri,
      ...depth,
      simulated: this.outcomes.simulated(),
      judged: file.judged,
    };
    const answer = await this.session
      .request<ClustersAnswer>(clustersRequest, params, token)
      .catch((error: unknown): ClustersAnswer => {
        if (!token.isCancellationRequested) this.session.output.error(String(error));
        // Keep the cluster names, but drop their verdicts.
        return { files: {}, clusters: file.answer?.clusters.map(({ tree: _, ...named }) => named) ?? [] };
      });
    if (token.isCancellationRequested) return;
    file.answer = answer;
    file.reads = new Set([uri, ...Object.values(answer.files).map((one) => Uri.parse(one).toString())]);
    file.judged = answer.judged;
    file.isCurrent = depth.withTrees === true;
    this.changed();
  }
}

/**
 * Returns true if a file may belong to a topology: it is in the same folder or a direct subfolder, or is a settings
 * file above.
 */
function isNear(topology: Uri, file: Uri): boolean {
  const folderOf = (path: string) => path.slice(0, path.lastIndexOf('/'));
  const [own, other] = [folderOf(topology.path), folderOf(file.path)];
  const isSettings = /\/\.regionwise\.ya?ml$/.test(file.path);
  return own === other || own === folderOf(other) || (isSettings && own.startsWith(`${other}/`));
}
