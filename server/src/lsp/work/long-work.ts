import type { CancellationToken } from 'vscode-languageserver';
import type { OpenDocument } from '../documents/document';
import type { Host, Thread } from '../host';
import type { FromWorker, SentFile } from './messages';
import { start } from './program';
import { type OnShare, valueInSlices } from './slices';
import type { AnswerOf, AskedOf, Work } from './works';

/** A worker that nobody asked anything for this long gives its memory back. */
const idleMostMs = 5 * 60_000;

export interface Order<W extends Work> {
  readonly work: W;
  readonly asked: AskedOf<W>;
  /** The work is done on its latest reading. */
  readonly document: OpenDocument;
  /** A newer question ends an older one only where both have the same purpose. */
  readonly purpose?: string;
  /** Without one, nobody gives it up. */
  readonly token?: CancellationToken;
  readonly onShare?: OnShare;
  /** Gets each `PartialAnswer` of the work. */
  readonly onPartial?: (answer: unknown) => void;
}

interface Waiting {
  readonly order: Order<Work>;
  /** Nothing where nobody wants the answer any more, or where the worker was lost. */
  readonly settle: (answer: unknown) => void;
  readonly fail: (fault: Error) => void;
}

/**
 * Does what takes long in a worker, which starts with the first question and is the only one, so that no key and no
 * hover waits for it. Where no worker can be had, it is done here in slices.
 */
export class LongWork {
  private thread: Thread | undefined;
  /** The worker has said that it runs. */
  private isReady = false;
  private isPossible: boolean;
  private readonly waiting = new Map<number, Waiting>();
  /** The texts that the worker has. */
  private sent: ReadonlyMap<string, string> = new Map();
  private lastId = 0;

  constructor(
    private readonly host: Host,
    /** Told why a worker ended that had work, and what that was. */
    private readonly onLoss: (why: string, lost: readonly Order<Work>[]) => void,
  ) {
    this.isPossible = host.startThread !== undefined;
  }

  /**
   * The answer, or nothing where the client gave up, the worker was lost or a newer question of the kind about the
   * document came. Rejects where the work has a fault.
   */
  do<W extends Work>(order: Order<W>): Promise<AnswerOf<W> | undefined> {
    const place = slotOf(order);
    for (const [id, { order: older }] of this.waiting) if (slotOf(older) === place) this.giveUp(id);
    const id = ++this.lastId;
    return new Promise<unknown>((settle, fail) => {
      this.waiting.set(id, { order, settle, fail });
      order.token?.onCancellationRequested(() => this.giveUp(id));
      this.put(id, order);
    }) as Promise<AnswerOf<W> | undefined>;
  }

  /** Ends the worker; a later question starts another. */
  end(): void {
    this.thread?.end();
    this.thread = undefined;
    this.isReady = false;
    this.sent = new Map();
  }

  private put(id: number, order: Order<Work>): void {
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
          // What ends after it was given up is of no interest.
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

  /** A worker that never ran is none that can be had; another is lost with its work. */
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

  /** Takes a question off the list; the last one starts the wait for the worker's end. */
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

  /** On the thread that answers everything else, in slices. */
  private async doHere(
    id: number,
    { work, asked, document, onShare, onPartial }: Order<Work>,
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

/** Of two questions of one place the newer one makes the older one pointless. */
function slotOf({ work, asked, document, purpose }: Order<Work>): string {
  const part = ['cluster' in asked && asked.cluster, 'question' in asked && asked.question];
  return JSON.stringify([work, document.uri, part, purpose]);
}

function toError(fault: unknown): Error {
  return fault instanceof Error ? fault : new Error(String(fault));
}
