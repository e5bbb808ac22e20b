/** This module runs slow *jobs*, such as simulations and reports, on a second thread, the *worker*. */

import type { CancellationToken } from 'vscode-languageserver';
import type { OpenDocument } from '../documents/document';
import type { Host, Thread } from '../host';
import type { JobAnswerOf, JobName, JobParamsOf } from './jobs';
import type { FromWorker, SentFile } from './messages';
import { WorkerProgram } from './program';
import type { OnProgress } from './slices';

/** The idle time after which the worker is stopped to free its memory. */
const maxIdleMs = 5 * 60_000;

/** A request to run one job. */
export interface JobRequest<W extends JobName> {
  readonly job: W;
  readonly params: JobParamsOf<W>;
  /** The document whose most recent reading the job uses. */
  readonly document: OpenDocument;
  /** A new request cancels an older one for the same job and document, unless their purposes differ. */
  readonly purpose?: string | undefined;
  /** True for a job that nobody waits for yet. It starts once no other job runs, and any new job cancels it. */
  readonly yieldsToOthers?: boolean;
  /** The token with which the caller can cancel the job. */
  readonly token?: CancellationToken;
  /** Receives the completed fraction. */
  readonly onProgress?: OnProgress;
  /** Receives each incomplete answer that the job reports before it finishes. */
  readonly onPartial?: (answer: unknown) => void;
}

interface PendingJob {
  readonly request: JobRequest<JobName>;
  /** The revision of the document when the job began. */
  readonly revision: number;
  /** Resolves the caller's promise. The answer is undefined if the job was cancelled or the worker ended unexpectedly. */
  readonly settle: (answer: unknown) => void;
  readonly fail: (error: Error) => void;
}

/**
 * Runs slow jobs on a single worker, so that keystrokes and hovers never wait for them. The worker starts with the
 * first job or with `prepare`. If no worker can be started, the jobs run on this thread in time slices.
 */
export class JobRunner {
  private thread: Thread | undefined;
  /** True once the worker has reported that it is running. */
  private isReady = false;
  private canStartWorker: boolean;
  private readonly pendingJobs = new Map<number, PendingJob>();
  /** The texts last sent to the worker, by path. */
  private sentTexts: ReadonlyMap<string, string> = new Map();
  private lastId = 0;
  /** The callbacks of the yielding jobs that wait for an idle worker. */
  private readonly waitingForIdle: (() => void)[] = [];

  constructor(
    private readonly host: Host,
    /** Called if a worker ends unexpectedly, with the reason and the unfinished jobs. */
    private readonly onWorkerLost: (why: string, lostJobs: readonly JobRequest<JobName>[]) => void,
  ) {
    this.canStartWorker = host.startThread !== undefined;
  }

  /**
   * Runs a job and returns its answer. Returns undefined if the client cancels, if the worker ends unexpectedly, or
   * if a newer request replaces this one. Rejects if the job throws.
   */
  run<W extends JobName>(request: JobRequest<W>): Promise<JobAnswerOf<W> | undefined> {
    // A request that was cancelled on its way here must not replace the newer one for which the client is waiting.
    if (request.token?.isCancellationRequested) return Promise.resolve(undefined);
    if (request.yieldsToOthers && this.pendingJobs.size > 0)
      return this.whenIdle().then(() => this.run(request));
    const key = replacementKey(request);
    for (const [id, older] of this.pendingJobs)
      if (older.request.yieldsToOthers || replacementKey(older.request) === key || isInTheWay(older, request))
        this.cancel(id);
    const id = ++this.lastId;
    return new Promise<unknown>((settle, fail) => {
      this.pendingJobs.set(id, { request, revision: request.document.revision, settle, fail });
      request.token?.onCancellationRequested(() => this.cancel(id));
      this.dispatch(id, request);
    }) as Promise<JobAnswerOf<W> | undefined>;
  }

  /** Waits until no job runs. */
  async whenIdle(): Promise<void> {
    if (this.pendingJobs.size > 0) await new Promise<void>((wake) => this.waitingForIdle.push(wake));
  }

  /** Starts the worker ahead of a job that is about to come. */
  prepare(): void {
    if (this.thread !== undefined) return;
    this.thread = this.start();
    this.endWhenIdle();
  }

  /** Stops the worker. A later job starts a new one. */
  end(): void {
    this.thread?.end();
    this.thread = undefined;
    this.isReady = false;
    this.sentTexts = new Map();
  }

  /**
   * Sends a job to the worker, or runs it here if there is no worker. Texts that the worker already has are not sent
   * again.
   */
  private dispatch(id: number, request: JobRequest<JobName>): void {
    this.thread ??= this.start() ?? this.startOnThisThread();
    const { job, params, document } = request;
    const files = document.inputFiles.map(
      ({ text, ...file }): SentFile => (this.sentTexts.get(file.path) === text ? file : { ...file, text }),
    );
    this.sentTexts = new Map(document.inputFiles.map(({ path, text }) => [path, text]));
    this.thread.post({ id, job, params, files, today: document.today });
  }

  private start(): Thread | undefined {
    if (!this.canStartWorker) return undefined;
    try {
      const thread = this.host.startThread?.(
        (message) => this.handleMessage(message),
        (why) => {
          // Ignore the end of a worker that has already been stopped or replaced.
          if (this.thread === thread) this.handleWorkerEnd(why);
        },
      );
      return thread;
    } catch {
      this.canStartWorker = false;
      return undefined;
    }
  }

  private handleMessage(message: FromWorker): void {
    if ('isReady' in message) this.isReady = true;
    else if ('share' in message)
      this.pendingJobs.get(message.id)?.request.onProgress?.(message.share, message.headline);
    else if ('partial' in message) this.pendingJobs.get(message.id)?.request.onPartial?.(message.partial);
    else if ('fault' in message) this.takePending(message.id)?.fail(new Error(message.fault));
    else this.takePending(message.id)?.settle(message.answer);
  }

  /** Handles the end of the worker. If it never started, runs the pending jobs on this thread. Otherwise they are lost. */
  private handleWorkerEnd(why: string): void {
    const wasReady = this.isReady;
    this.end();
    if (!wasReady) {
      this.canStartWorker = false;
      for (const [id, { request }] of this.pendingJobs) this.dispatch(id, request);
      return;
    }
    const lostJobs = [...this.pendingJobs.keys()].flatMap((id) => this.takePending(id) ?? []);
    if (lostJobs.length > 0)
      this.onWorkerLost(
        why,
        lostJobs.map(({ request }) => request),
      );
    for (const { settle } of lostJobs) settle(undefined);
  }

  private cancel(id: number): void {
    const cancelledJob = this.takePending(id);
    if (cancelledJob === undefined) return;
    this.thread?.post({ id, isGivenUp: true });
    cancelledJob.settle(undefined);
  }

  /** Removes a job from the pending ones and returns it. If it was the last one, starts the worker's idle timer. */
  private takePending(id: number): PendingJob | undefined {
    const pendingJob = this.pendingJobs.get(id);
    this.pendingJobs.delete(id);
    if (this.pendingJobs.size === 0) for (const wake of this.waitingForIdle.splice(0)) wake();
    if (pendingJob !== undefined) this.endWhenIdle();
    return pendingJob;
  }

  private endWhenIdle(): void {
    if (this.pendingJobs.size > 0 || this.thread === undefined) return;
    const { lastId } = this;
    this.host.after(maxIdleMs, () => {
      if (this.lastId === lastId && this.pendingJobs.size === 0) this.end();
    });
  }

  /** Runs the worker's program on the server's own thread, in time slices. */
  private startOnThisThread(): Thread {
    const program = new WorkerProgram(this.host, (message) => this.handleMessage(message));
    return { post: (message) => program.handleMessage(message), end: () => {} };
  }
}

/** The hover of an older text's verdict would slow down the new verdict, and is replaced only after that. */
function isInTheWay({ request, revision }: PendingJob, { job, document }: JobRequest<JobName>): boolean {
  return (
    job === 'verdict' &&
    request.job === 'survival' &&
    request.document === document &&
    revision !== document.revision
  );
}

/**
 * Returns a key for a request. A new request replaces an older one with the same key. Requests about different
 * clusters, or about different lenses of a plan, have different keys.
 */
function replacementKey({ job, params, document, purpose }: JobRequest<JobName>): string {
  const scope = ['cluster' in params && params.cluster, 'question' in params && params.question];
  return JSON.stringify([job, document.uri, scope, purpose]);
}
