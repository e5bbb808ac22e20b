/**
 * Queues the reads of a Raft leader. Before it answers a read, the leader must confirm that it still leads, by getting
 * heartbeat responses from a quorum. Each read is identified by its *context*, a string that the requester chooses.
 */

import type { RaftMessage } from './message';

/** A read that waits until a quorum has confirmed the leader. */
export interface PendingRead {
  readonly request: RaftMessage;
  /** The commit index at the time of the request. */
  readonly index: number;
  /**
   * The ids of the members that have confirmed the leader. The values are always true, so that the map can be counted
   * like the votes of an election.
   */
  readonly acks: Map<number, boolean>;
}

/** The answer to a read request: the read may be served once the entries up to `index` are applied. */
export interface ReadState {
  readonly index: number;
  readonly context: string;
}

/** The pending reads in request order. Confirming a read confirms all earlier ones. Source: etcd-io/raft read_only.go. */
export class ReadQueue {
  /** The requests that came before the leader's first commit in its term. They become pending only after that commit. */
  earlyRequests: RaftMessage[] = [];
  private readonly pending = new Map<string, PendingRead>();

  /** Adds a read, unless one with the same context is already pending. */
  add(context: string, index: number, request: RaftMessage): void {
    if (!this.pending.has(context)) this.pending.set(context, { request, index, acks: new Map() });
  }

  /** Records a member's confirmation of a read. Returns all its confirmations, or undefined if it is not pending. */
  acknowledge(id: number, context: string): ReadonlyMap<number, boolean> | undefined {
    return this.pending.get(context)?.acks.set(id, true);
  }

  /** Removes and returns the read with this context and all earlier reads. */
  takeThrough(context: string): readonly PendingRead[] {
    if (!this.pending.has(context)) return [];
    const confirmedReads: PendingRead[] = [];
    for (const [key, read] of this.pending) {
      confirmedReads.push(read);
      this.pending.delete(key);
      if (key === context) break;
    }
    return confirmedReads;
  }

  /** The context of the newest read. Every heartbeat carries it, so a lost confirmation is requested again. */
  get newest(): string | null {
    let newest: string | null = null;
    for (const context of this.pending.keys()) newest = context;
    return newest;
  }
}
