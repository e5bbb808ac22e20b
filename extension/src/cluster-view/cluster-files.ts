import {
  type CancellationToken,
  CancellationTokenSource,
  Disposable,
  EventEmitter,
  type TextDocument,
  Uri,
  workspace,
} from 'vscode';
import {
  type ClustersAnswer,
  type ClustersParams,
  clustersRequest,
  type JudgedScenarios,
  type OverviewRowsAnswer,
  overviewRowsRequest,
} from '../../../server/src/protocol/clusters';
import { settingsSection } from '../../../server/src/protocol/requests';
import type { ServerConnection } from '../client';
import { kustomizationName } from '../detect';
import { inputFiles, isNear, isSupportedDocument } from '../documents';
import type { Outcomes } from '../outcomes';
import { looksLikeTopology, topologyFiles, withTopologiesOf } from './workspace-clusters';

/** The debounce delay between a file change and the next request to the language server. */
const debounceMs = 400;

/**
 * The additional delay before scenarios are simulated. They are slow, so they start only after all verdicts have
 * arrived.
 */
const scenarioDelayMs = 1500;

/** A file that looks like a topology. */
export interface ClusterFile {
  readonly uri: Uri;
  /**
   * The server's latest list of the file's clusters. The first request fetches only their names. A later one, with
   * `withTrees`, adds each cluster's verdict and its child rows in the view.
   */
  answer?: ClustersAnswer;
  /** True if the server has named the file as an overlay. It then stays, and has no clusters once it is gone. */
  isOverlay?: true;
  /** The URIs of the files that the answer depends on. */
  dependencyUris: ReadonlySet<string>;
  /** True if the answer has the verdicts for the current texts. */
  isCurrent: boolean;
  /**
   * The cached verdicts on the file's scenarios. They are dropped when a file changes, but kept when the user only runs
   * a simulation.
   */
  judged?: JudgedScenarios | undefined;
  /** The latest rows of the file's clusters on the page of all clusters. */
  rows?: readonly string[] | undefined;
  /** Whether these rows are those of the current texts, or the server has failed to make them. */
  rowsState: 'due' | 'current' | 'failed';
}

/** What is shown of the clusters: their trees in the side bar, or their rows on the page of all clusters. */
type Detail = 'trees' | 'rows';

/**
 * Tracks the clusters of the workspace for the side bar and for the page of all clusters. It watches files only while
 * one of them wants its detail.
 */
export class ClusterFiles implements Disposable {
  /** True once the workspace has been searched and the clusters of each file have been requested. */
  isListed = false;
  private readonly changes = new EventEmitter<void>();
  readonly onDidChange = this.changes.event;
  private readonly wanted = new Set<Detail>();
  private readonly files = new Map<string, ClusterFile>();
  /** The files that have changed. Each may have become a topology, or stopped being one. */
  private readonly changedUris = new Map<string, Uri>();
  private needsSearch = true;
  private listeners: Disposable | undefined;
  private timer: ReturnType<typeof setTimeout> | undefined;
  /** Cancels the update that is scheduled or in progress. */
  private updateCancellation: CancellationTokenSource | undefined;

  constructor(
    private readonly session: ServerConnection,
    private readonly outcomes: Outcomes,
  ) {}

  /** Returns all topology files, sorted by path. */
  all(): ClusterFile[] {
    return [...this.files.values()].sort((one, other) => one.uri.path.localeCompare(other.uri.path));
  }

  /** Starts or stops keeping a detail up to date. Stopping cancels the request that is under way. */
  setWanted(detail: Detail, isWanted: boolean): void {
    if (this.wanted.has(detail) === isWanted) return;
    if (isWanted) this.wanted.add(detail);
    else this.wanted.delete(detail);
    if (this.wanted.size === 0) this.stopWatching();
    else if (this.listeners === undefined) this.startWatching();
    else this.scheduleUpdate(0);
  }

  /** Requests the rows again that the server has failed to make. */
  retryRows(): void {
    for (const file of this.files.values()) if (file.rowsState === 'failed') file.rowsState = 'due';
    if (this.wanted.has('rows')) this.scheduleUpdate(0);
  }

  dispose(): void {
    this.stopWatching();
    this.changes.dispose();
  }

  private startWatching(): void {
    const watcher = workspace.createFileSystemWatcher(inputFiles);
    // A deleted folder is reported without its files, so a second watcher reports only deletions, of any path.
    const deletions = workspace.createFileSystemWatcher('**', true, true);
    // A newly created file, such as a plan, is not yet a dependency of any answer. So a change on disk also invalidates
    // the answers of nearby topologies.
    // A new kustomization may be an overlay of any manifest.
    const onDiskChange = (uri: Uri) =>
      this.onFileChanged(uri, (file) => isNear(file.uri, uri) || kustomizationName.test(uri.path));
    const onEdit = (document: TextDocument) => {
      if (isSupportedDocument(document)) this.onFileChanged(document.uri);
    };
    this.listeners = Disposable.from(
      watcher,
      deletions,
      watcher.onDidCreate(onDiskChange),
      watcher.onDidChange(onDiskChange),
      watcher.onDidDelete(onDiskChange),
      deletions.onDidDelete((folder) => {
        const dependencyUris = this.all().flatMap((file) => [...file.dependencyUris]);
        if (dependencyUris.some((uri) => uri.startsWith(`${folder}/`))) this.refreshAll();
      }),
      workspace.onDidChangeTextDocument(({ document, contentChanges }) => {
        if (contentChanges.length > 0) onEdit(document);
      }),
      workspace.onDidOpenTextDocument((document) => {
        if (!this.files.has(document.uri.toString())) onEdit(document);
      }),
      workspace.onDidCloseTextDocument(onEdit),
      workspace.onDidRenameFiles(() => this.refreshAll()),
      workspace.onDidChangeWorkspaceFolders(() => this.refreshAll()),
      workspace.onDidChangeConfiguration((change) => {
        if (change.affectsConfiguration(settingsSection)) this.refreshAll();
      }),
      this.outcomes.onDidChange((uri) =>
        this.invalidate((file) => file.dependencyUris.has(uri.toString()), 0, 'simulation'),
      ),
    );
    this.refreshAll(0);
  }

  private stopWatching(): void {
    this.listeners?.dispose();
    this.listeners = undefined;
    this.cancelUpdate();
  }

  /** Searches the workspace again, and requests all answers anew. */
  private refreshAll(waitMs = debounceMs): void {
    this.needsSearch = true;
    this.invalidate(() => true, waitMs);
  }

  /**
   * Invalidates the answers that depend on the changed file, and the answers of the topologies that match
   * `isAlsoAffected`.
   */
  private onFileChanged(uri: Uri, isAlsoAffected = (_: ClusterFile) => false): void {
    const key = uri.toString();
    for (const one of withTopologiesOf(uri)) this.changedUris.set(one.toString(), one);
    const isOutdated = (file: ClusterFile) => file.dependencyUris.has(key) || isAlsoAffected(file);
    this.invalidate(isOutdated, debounceMs);
  }

  /** Flags the answers of the affected files as outdated, and schedules an update. A simulation changes only the trees. */
  private invalidate(
    isAffected: (file: ClusterFile) => boolean,
    waitMs: number,
    cause: 'files' | 'simulation' = 'files',
  ): void {
    const affectedFiles = [...this.files.values()].filter(isAffected);
    const hadAnswer = affectedFiles.some((file) => file.isCurrent || file.rowsState !== 'due');
    for (const file of affectedFiles) {
      file.isCurrent = false;
      if (cause === 'files') [file.judged, file.rowsState] = [undefined, 'due'];
    }
    if (hadAnswer) this.changes.fire();
    this.scheduleUpdate(waitMs);
  }

  private scheduleUpdate(waitMs: number): void {
    this.cancelUpdate();
    const cancellation = new CancellationTokenSource();
    this.updateCancellation = cancellation;
    this.timer = setTimeout(() => void this.update(cancellation.token), waitMs);
  }

  private cancelUpdate(): void {
    clearTimeout(this.timer);
    this.updateCancellation?.cancel();
  }

  /**
   * Requests the cluster names of all files first, and then the verdicts file by file, so that the editor's other
   * requests are not blocked.
   */
  private async update(token: CancellationToken): Promise<void> {
    await this.search(token);
    const unlisted = () => this.all().find(({ answer }) => answer === undefined);
    for (let file = unlisted(); file && !token.isCancellationRequested; file = unlisted()) {
      await this.requestClusters(file, {}, token);
      // An object of Flux or Argo CD may have turned the manifests that it reads into a base.
      for (const other of file.answer?.overlays ? this.all() : [])
        if (file.dependencyUris.has(other.uri.toString()))
          [other.isCurrent, other.rowsState] = [false, 'due'];
    }
    if (token.isCancellationRequested) return;
    this.isListed = true;
    this.changes.fire();
    const openUris = new Set(workspace.textDocuments.map(({ uri }) => uri.toString()));
    const openFirst = [...this.all().filter(({ uri }) => openUris.has(uri.toString())), ...this.all()];
    for (const file of new Set(openFirst)) {
      if (this.wanted.has('rows') && file.rowsState === 'due') await this.requestRows(file, token);
      if (this.wanted.has('trees') && !file.isCurrent)
        await this.requestClusters(file, { withTrees: true }, token);
    }
    // An answer may have named a new overlay.
    if (unlisted() && !token.isCancellationRequested) return this.update(token);
    if (this.wanted.has('trees') && !token.isCancellationRequested)
      this.timer = setTimeout(() => void this.judgeScenarios(token), scenarioDelayMs);
  }

  /** Requests the verdicts of the scenarios that have none yet. */
  private async judgeScenarios(token: CancellationToken): Promise<void> {
    for (const file of this.all())
      if (file.answer?.hasUnjudged)
        await this.requestClusters(file, { withTrees: true, judgesScenarios: true }, token);
  }

  /** Adds the files that look like topologies, and removes those that no longer do. */
  private async search(token: CancellationToken): Promise<void> {
    const knownUris = this.needsSearch ? this.all().map(({ uri }) => uri) : [];
    const urisToCheck = [...knownUris, ...this.changedUris.values()];
    const searchResults = this.needsSearch ? await topologyFiles() : [];
    const isTopology = await Promise.all(urisToCheck.map(looksLikeTopology));
    if (token.isCancellationRequested) return;
    for (const uri of urisToCheck.filter((_, index) => !isTopology[index]))
      if (!this.files.get(uri.toString())?.isOverlay) this.files.delete(uri.toString());
    for (const uri of [...searchResults, ...urisToCheck.filter((_, index) => isTopology[index])])
      this.add(uri);
    this.needsSearch = false;
    this.changedUris.clear();
  }

  private add(uri: Uri): ClusterFile {
    const key = uri.toString();
    const file = this.files.get(key) ?? {
      uri,
      dependencyUris: new Set([key]),
      isCurrent: false,
      rowsState: 'due',
    };
    this.files.set(key, file);
    return file;
  }

  private addOverlays({ overlays = [] }: Pick<ClustersAnswer, 'overlays'>): void {
    for (const uri of overlays) this.add(Uri.parse(uri)).isOverlay = true;
  }

  /** Requests the clusters of one file. `withTrees` also requests their verdicts and the rows below them. */
  private async requestClusters(
    file: ClusterFile,
    detail: Pick<ClustersParams, 'withTrees' | 'judgesScenarios'>,
    token: CancellationToken,
  ): Promise<void> {
    if (token.isCancellationRequested) return;
    const uri = file.uri.toString();
    const params: ClustersParams = {
      uri,
      ...detail,
      simulated: this.outcomes.simulated(),
      judged: file.judged,
    };
    const answer = await this.session
      .request<ClustersAnswer>(clustersRequest, params, token)
      .catch((error: unknown): ClustersAnswer => {
        if (!token.isCancellationRequested) this.session.output.error(String(error));
        // After a failure, keep the cluster names, but drop their trees with the verdicts.
        return { files: {}, clusters: file.answer?.clusters.map(({ tree: _, ...named }) => named) ?? [] };
      });
    if (token.isCancellationRequested) return;
    this.addOverlays(answer);
    file.answer = answer;
    file.dependencyUris = dependenciesOf(file, answer);
    file.judged = answer.judged;
    file.isCurrent = detail.withTrees === true;
    this.changes.fire();
  }

  private async requestRows(file: ClusterFile, token: CancellationToken): Promise<void> {
    if (token.isCancellationRequested) return;
    const answer = await this.session
      .request<OverviewRowsAnswer | null>(overviewRowsRequest, { uri: file.uri.toString() }, token)
      .catch((error: unknown) => {
        if (!token.isCancellationRequested) this.session.output.error(String(error));
        return null;
      });
    if (token.isCancellationRequested) return;
    if (answer) this.addOverlays(answer);
    [file.rows, file.rowsState] = [answer?.rows, answer ? 'current' : 'failed'];
    // A tree also depends on scenarios, so its files are kept.
    if (answer) file.dependencyUris = new Set([...file.dependencyUris, ...dependenciesOf(file, answer)]);
    this.changes.fire();
  }
}

function dependenciesOf({ uri }: ClusterFile, { files }: Pick<ClustersAnswer, 'files'>): Set<string> {
  return new Set([uri.toString(), ...Object.values(files).map((fileUri) => Uri.parse(fileUri).toString())]);
}
