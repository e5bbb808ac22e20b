import type { CancellationToken } from 'vscode-languageserver';
import type { OpenDocument } from '../documents/document';
import type { Host, Thread } from '../host';
import type { FromWorker, SentFile } from './messages';
import { start } from './program';
import { type OnShare, valueInSlices } from './slices';
import type { AnswerOf, AskedOf, Work } from './works';

/** The idle time after which the worker is stopped to free its memory. */
const idleMostMs = 5 * 60_000;

export interface WorkOrder<W extends Work> {
  readonly work: W;
  readonly asked: AskedOf<W>;
  /** The document whose most recent reading the work uses. */
  readonly document: OpenDocument;
  /** A newer question cancels an older one only if both have the same purpose. */
  readonly purpose?: string;
  /** The token with which the caller can cancel the work. */
  readonly token?: CancellationToken;
  readonly onShare?: OnShare;
  /** Receives each `PartialAnswer` of the work. */
  readonly onPartial?: (answer: unknown) => void;
}

interface Waiting {
  readonly order: WorkOrder<Work>;
  /** Resolves the question. The answer is undefined if the question was cancelled or the worker was lost. */
  readonly settle: (answer: unknown) => void;
  readonly fail: (fault: Error) => void;
}

/**
 * Runs slow work on a single worker, so that keystrokes and hovers never wait for it. The worker starts with the
 * first question. If no worker can be started, the work runs on this thread in time slices.
 */
export class LongWork {
  private thread: Thread | undefined;
  /** True once the worker has reported that it is running. */
  private isReady = false;
  private isPossible: boolean;
  private readonly waiting = new Map<number, Waiting>();
  /** The texts last sent to the worker, by path. */
  private sent: ReadonlyMap<string, string> = new Map();
  private lastId = 0;

  constructor(
    private readonly host: Host,
    /** Called if a worker ends unexpectedly, with the reason and the unfinished orders. */
    private readonly onLoss: (why: string, lost: readonly WorkOrder<Work>[]) => void,
  ) {
    this.isPossible = host.startThread !== undefined;
  }

  /**
   * Runs a work and returns its answer. Returns undefined if the client cancels, if the worker is lost, or if a newer
   * question of the same kind replaces this one. Rejects if the work throws.
   */
  do<W extends Work>(order: WorkOrder<W>): Promise<AnswerOf<W> | undefined> {
    const place = slotOf(order);
    for (const [id, { order: older }] of this.waiting) if (slotOf(older) === place) this.giveUp(id);
    const id = ++this.lastId;
    return new Promise<unknown>((settle, fail) => {
      this.waiting.set(id, { order, settle, fail });
      order.token?.onCancellationRequested(() => this.giveUp(id));
      this.put(id, order);
    }) as Promise<AnswerOf<W> | undefined>;
  }

  /** Stops the worker. A later question starts a new one. */
  end(): void {
    this.thread?.end();
    this.thread = undefined;
    this.isReady = false;
    this.sent = new Map();
  }

  private put(id: number, order: WorkOrder<Work>): void {
    this.thread ??= this.start();
    if (this.thread === undefined) {
      this.doHere(id, order).catch((fault: unknown) => this.close(id)?.fail(toError(fault)));
      return;
    }
    const { work, asked, document } = order;
    const files = document.inputs.map(
      ({ text, ...file }): SentFile => (this.sent.get(file.path) === text ? file : { ...file, text }),
    );
    this.sent = new Map(document.inputs.map(({ path, text }) => [path, text]));
    this.thread.post({ id, work, asked, files, today: document.today });
  }

  private start(): Thread | undefined {
    if (!this.isPossible) return undefined;
    try {
      const thread = this.host.startThread?.(
        (message) => this.hear(message),
        (why) => {
          // Ignore the end of a worker that has already been stopped or replaced.
          if (this.thread === thread) this.lose(why);
        },
      );
      return thread;
    } catch {
      this.isPossible = false;
      return undefined;
    }
  }

  private hear(message: FromWorker): void {
    if ('isReady' in message) this.isReady = true;
    else if ('share' in message)
      this.waiting.get(message.id)?.order.onShare?.(message.share, message.headline);
    else if ('partial' in message) this.waiting.get(message.id)?.order.onPartial?.(message.partial);
    else if ('fault' in message) this.close(message.id)?.fail(new Error(message.fault));
    else this.close(message.id)?.settle(message.answer);
  }

  /** Handles the end of the worker. If it never started, runs the work on this thread. Otherwise its work is lost. */
  private lose(why: string): void {
    const wasReady = this.isReady;
    this.end();
    if (!wasReady) {
      this.isPossible = false;
      for (const [id, { order }] of this.waiting) this.put(id, order);
      return;
    }
    const lost = [...this.waiting.keys()].flatMap((id) => this.close(id) ?? []);
    if (lost.length > 0)
      this.onLoss(
        why,
        lost.map(({ order }) => order),
      );
    for (const { settle } of lost) settle(undefined);
  }

  private giveUp(id: number): void {
    const given = this.close(id);
    if (given === undefined) return;
    this.thread?.post({ id, isGivenUp: true });
    given.settle(undefined);
  }

  /** Removes a question from the waiting list. If it was the last one, starts the worker's idle timer. */
  private close(id: number): Waiting | undefined {
    const waiting = this.waiting.get(id);
    this.waiting.delete(id);
    if (waiting !== undefined && this.waiting.size === 0 && this.thread !== undefined) {
      const { lastId } = this;
      this.host.after(idleMostMs, () => {
        if (this.lastId === lastId && this.waiting.size === 0) this.end();
      });
    }
    return waiting;
  }

  /** Runs a work on the server's own thread, in time slices. */
  private async doHere(
    id: number,
    { work, asked, document, onShare, onPartial }: WorkOrder<Work>,
  ): Promise<void> {
    const { latest } = document;
    if (latest === undefined) return this.close(id)?.settle(undefined);
    const answer = await valueInSlices(
      this.host,
      start(work, latest.analysis, asked),
      () => !this.waiting.has(id),
      (share, headline) => onShare?.(share, headline),
      onPartial,
    );
    this.close(id)?.settle(answer);
  }
}

/** Returns the key under which a newer question replaces an older one. */
function slotOf({ work, asked, document, purpose }: WorkOrder<Work>): string {
  const part = ['cluster' in asked && asked.cluster, 'question' in asked && asked.question];
  return JSON.stringify([work, document.uri, part, purpose]);
}

function toError(fault: unknown): Error {
  return fault instanceof Error ? fault : new Error(String(fault));
}
