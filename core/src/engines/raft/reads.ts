import type { Message } from './message';

/** A read that waits until a quorum has confirmed the leader. */
export interface PendingRead {
  readonly request: Message;
  /** The commit index at the time of the request. */
  readonly index: number;
  readonly acks: Map<number, boolean>;
}

/** A read that may be served once the state machine has reached `index`. */
export interface ReadState {
  readonly index: number;
  readonly context: string;
}

/** The pending reads in request order. Confirming a read confirms all earlier ones. Source: etcd-io/raft read_only.go. */
export class ReadQueue {
  /** Reads that came before the first commit of the term. */
  early: Message[] = [];
  private readonly pending = new Map<string, PendingRead>();

  /** Adds a read, unless one with the same context is already pending. */
  add(context: string, index: number, request: Message): void {
    if (!this.pending.has(context)) this.pending.set(context, { request, index, acks: new Map() });
  }

  /** Records a member's confirmation of a read. Returns all its confirmations, or undefined if it is not pending. */
  acknowledge(id: number, context: string): ReadonlyMap<number, boolean> | undefined {
    return this.pending.get(context)?.acks.set(id, true);
  }

  /** Removes and returns the read with this context and all earlier reads. */
  advance(context: string): readonly PendingRead[] {
    if (!this.pending.has(context)) return [];
    const done: PendingRead[] = [];
    for (const [key, read] of this.pending) {
      done.push(read);
      this.pending.delete(key);
      if (key === context) break;
    }
    return done;
  }

  /** The context of the newest read. Every heartbeat carries it, so a lost confirmation is requested again. */
  get newest(): string | null {
    let newest: string | null = null;
    for (const context of this.pending.keys()) newest = context;
    return newest;
  }
}
