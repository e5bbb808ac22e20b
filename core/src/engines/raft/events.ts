/**
 * Defines the events that a Raft node reports to an optional observer. Each event matches a log line of etcd-io/raft,
 * which lets `tools/conformance/raft` compare the two implementations. Entries are "unstable" until they are on disk,
 * and "stable" afterwards.
 */

import type { EntryType } from './log/entry';
import type { ConfChange } from './membership/conf-change';
import type { Configuration } from './membership/configuration';
import type { MessageType, RaftMessage } from './message';
import type { RaftRole } from './role';
import type { MemberProgress } from './tracker/progress';

/** The indexes of a log at the time of an event. */
export interface LogSummary {
  readonly committed: number;
  readonly applied: number;
  /** The last index that was handed out to be applied. */
  readonly applying: number;
  /** The index of the first unstable entry. */
  readonly offset: number;
  /** The index of the first entry that was not yet handed out to be written. */
  readonly offsetInProgress: number;
  readonly unstableEntries: number;
}

/** The voter's last entry, vote and term, together with the vote request that it received. */
interface VoteEvent {
  readonly lastTerm: number;
  readonly lastIndex: number;
  readonly vote: number;
  readonly term: number;
  readonly message: RaftMessage;
}

/** The follower's commit index, and the index and term of a snapshot that it received. */
interface SnapshotEvent {
  readonly committed: number;
  readonly index: number;
  readonly term: number;
}

/**
 * Why a leader ignores a membership change:
 * - `unapplied-change`: an earlier change is not applied yet.
 * - `joint`: the current joint configuration must end first.
 * - `not-joint`: the change would end a joint configuration, but there is none.
 */
export type ConfChangeObjection = 'unapplied-change' | 'joint' | 'not-joint';

/**
 * An event inside the node `id`. Some events carry a `message`, or a `peer` with the leader's record of a member's
 * progress. Both objects are mutable, so read them at once and do not keep them.
 */
export type RaftEvent = { readonly id: number } & (
  | {
      readonly kind: 'created';
      readonly voters: readonly number[];
      readonly term: number;
      readonly committed: number;
      readonly applied: number;
      readonly lastIndex: number;
      readonly lastTerm: number;
    }
  | { readonly kind: 'became'; readonly role: RaftRole; readonly term: number }
  | { readonly kind: 'configured'; readonly configuration: Configuration }
  // elections
  | { readonly kind: 'campaign-by-leader' | 'campaign-unpromotable' }
  | { readonly kind: 'campaign-unapplied-change' | 'campaign-started'; readonly term: number }
  | {
      readonly kind: 'vote-requested';
      readonly request: MessageType;
      readonly lastTerm: number;
      readonly lastIndex: number;
      readonly to: number;
      readonly term: number;
    }
  | ({ readonly kind: 'vote-cast' | 'vote-refused' } & VoteEvent)
  | ({ readonly kind: 'vote-ignored'; readonly leaseTicks: number } & VoteEvent)
  | {
      readonly kind: 'vote-received';
      readonly answer: MessageType;
      readonly granted: boolean;
      readonly from: number;
      readonly term: number;
    }
  | {
      readonly kind: 'votes-counted';
      readonly answer: MessageType;
      readonly granted: number;
      readonly refused: number;
    }
  | { readonly kind: 'quorum-lost' }
  // terms and messages; a "stranger" is a sender that is not a member
  | { readonly kind: 'higher-term' | 'lower-term'; readonly term: number; readonly message: RaftMessage }
  | { readonly kind: 'lower-term-append'; readonly term: number; readonly messageTerm: number }
  | { readonly kind: 'malformed' | 'stranger'; readonly message: RaftMessage }
  // the log
  | {
      readonly kind: 'conflict';
      readonly index: number;
      readonly existingTerm: number;
      readonly conflictingTerm: number;
    }
  | { readonly kind: 'unstable-replaced' | 'unstable-truncated'; readonly from: number }
  | { readonly kind: 'stable-unknown' | 'stable-is-snapshot'; readonly index: number }
  | {
      readonly kind: 'stable-mismatch';
      readonly index: number;
      readonly term: number;
      readonly unstableTerm: number;
    }
  | {
      readonly kind: 'append-refused';
      readonly localTerm: number;
      readonly index: number;
      readonly logTerm: number;
      readonly from: number;
    }
  // replication
  | { readonly kind: 'append-rejection'; readonly message: RaftMessage }
  | {
      readonly kind: 'progress-decreased' | 'snapshot-recovered' | 'unreachable';
      readonly peer: MemberProgress;
    }
  | {
      readonly kind: 'snapshot-paused' | 'snapshot-to-inactive' | 'snapshot-not-ready';
      readonly peer: MemberProgress;
    }
  | {
      readonly kind: 'snapshot-sent';
      readonly firstIndex: number;
      readonly committed: number;
      readonly index: number;
      readonly term: number;
      readonly peer: MemberProgress;
    }
  | { readonly kind: 'snapshot-reported'; readonly succeeded: boolean; readonly peer: MemberProgress }
  // snapshots at the follower; it "fast-forwards" its commit index if it has the snapshot's entries already
  | { readonly kind: 'restoring'; readonly log: LogSummary; readonly index: number; readonly term: number }
  | ({
      readonly kind: 'restored' | 'fast-forwarded';
      readonly lastIndex: number;
      readonly lastTerm: number;
    } & SnapshotEvent)
  | ({
      readonly kind: 'snapshot-accepted' | 'snapshot-ignored' | 'snapshot-without-self' | 'snapshot-unsound';
    } & SnapshotEvent)
  // proposals and membership
  | { readonly kind: 'proposal-without-leader'; readonly term: number }
  | { readonly kind: 'proposal-not-forwarded'; readonly lead: number; readonly term: number }
  | { readonly kind: 'proposal-during-transfer'; readonly transferee: number; readonly term: number }
  | { readonly kind: 'proposal-over-limit' }
  | {
      readonly kind: 'change-ignored';
      readonly change: ConfChange;
      readonly type: EntryType;
      readonly configuration: Configuration;
      readonly objection: ConfChangeObjection;
      readonly pendingIndex: number;
      readonly applied: number;
    }
  | { readonly kind: 'auto-leave' | 'auto-leave-dropped'; readonly configuration: Configuration }
  // leadership; "timeout now" is the leader's request that the transferee campaign at once
  | { readonly kind: 'leader-forgotten'; readonly lead: number; readonly term: number }
  | { readonly kind: 'forget-refused' }
  | { readonly kind: 'transfer-without-leader'; readonly term: number }
  | { readonly kind: 'transfer-to-learner' | 'transfer-to-self' }
  | {
      readonly kind:
        | 'transfer-started'
        | 'transfer-in-progress'
        | 'transfer-aborted'
        | 'transfer-up-to-date'
        | 'transfer-caught-up';
      readonly transferee: number;
      readonly term: number;
    }
  | { readonly kind: 'timeout-now'; readonly from: number; readonly term: number }
  | {
      readonly kind: 'timeout-now-ignored';
      readonly from: number;
      readonly term: number;
      readonly role: RaftRole;
    }
  // reads
  | { readonly kind: 'read-without-leader'; readonly term: number }
  | { readonly kind: 'read-before-commit' }
);

/** Receives every event as it happens. */
export type Observer = (event: RaftEvent) => void;
