/** Defines a script: the steps of a simulation, with every name resolved. Times are in ms from the first step. */

import type { Expectation, FailureMode, ScenarioOperation } from '../../../input/formats/scenario/scenario';
import type { Description } from '../../../model/description/describe';
import type { FailedDomain } from '../../../model/description/failures/failed-domain';
import type { Node } from '../../../model/description/nodes';
import type { Cut } from '../../../model/network/cuts';
import type { Link } from '../../../model/network/links';
import type { Writing } from '../../writes/writes';

export interface Script {
  /** The cluster before the first step. */
  readonly start: Description;
  /** The same cluster as `start`, but with the nodes that join later added at the end. */
  readonly described: Description;
  /** The steps in chronological order. */
  readonly steps: readonly ScriptStep[];
  /** The end time. If undefined, the simulation ends when nothing happens any more. */
  readonly untilMs: number | undefined;
  readonly expectations: readonly ScriptExpectation[];
  readonly seed: number;
  /** Present if data is written, deleted or recovered. */
  readonly writing?: Writing;
  /** True to record what happens to each Region, for the examples. */
  readonly regions?: boolean | undefined;
  /** True to add the marks that hold if the guessed zones are right. */
  readonly withLikely?: boolean | undefined;
  /** The id of the PD member that the user has chosen as the leader, in place of what the files say. */
  readonly pdLeader?: string | undefined;
  /** The scenario file, and the time of the first step in that file. */
  readonly file?: { readonly path: string; readonly firstMs: number };
}

export type ScriptStep = Failure | Heal | Operation;

interface Timed {
  /** The start time. `next` means as soon as the previous operation has ended, and never if it does not end. */
  readonly atMs: number | 'next';
  /** The target of the step, as the user wrote it. */
  readonly subject: string;
  /** The zero-based line in the scenario file. */
  readonly line?: number;
}

export interface Failure extends Timed {
  readonly kind: 'fail';
  /** The failed domains. For a partition that splits the cluster in two, the side without PD's majority. */
  readonly domains: readonly FailedDomain[];
  readonly how: FailureMode;
  /** True for a crash that a full disk causes. It leaves the data intact. */
  readonly isOutOfSpace?: true;
  /** The nodes that `subject` names. Healing one of them ends a partition. */
  readonly named: readonly Node[];
  /** Present for a partial partition: its two sides cannot reach each other, but both reach the other nodes. */
  readonly cut?: Cut;
  /** The links that cause this failure, if the user named links. Only mending one of them ends it. */
  readonly links?: readonly Link[];
  /** True if the partition is one-way, so that the failed nodes still send but receive nothing. */
  readonly isDeaf?: boolean | undefined;
  /**
   * A variant of this failure, in which the zones of unlabelled machines are guessed from their subnets. It is absent
   * if no zone is guessed.
   */
  readonly likely?: Pick<Failure, 'domains' | 'named' | 'isDeaf'>;
}

export interface Heal extends Timed {
  readonly kind: 'heal';
  readonly nodes: readonly Node[];
  /** True if S3 comes back too. */
  readonly hasBucket?: boolean;
  /** True if a link is mended. The step then ends the failure with the same subject, and no other. */
  readonly mends?: true;
}

/** An administrator's operation, or a change of data. */
export interface Operation extends Timed {
  readonly kind: 'do';
  readonly what: ScenarioOperation;
  /** The nodes that join the cluster, and those that leave it. */
  readonly joins: readonly Node[];
  readonly leaves: readonly Node[];
  /** The nodes that the operation acts on: in a restart, an upgrade, an eviction of leaders or a recovery. */
  readonly nodes: readonly Node[];
  /** The cluster from this step on. It supplies PD's settings and rules, and the stores' labels, disks and weights. */
  readonly settings?: Description;
  readonly data?: ScriptedDataChange;
  /** True if the next step does not wait until new stores are filled. */
  readonly endsAtOnce?: boolean;
  /** True for `pd-ctl store limit all`, which also limits the stores that are leaving. */
  readonly limitsAll?: boolean;
}

/** A change of data. Tables are identified by their names in the plan. */
export type ScriptedDataChange =
  | {
      readonly kind: 'write';
      readonly table: string | undefined;
      readonly bytesPerSecond: number;
      readonly forMs: number;
    }
  | { readonly kind: 'delete'; readonly table: string; readonly share: number }
  | { readonly kind: 'drop'; readonly table: string }
  | { readonly kind: 'split'; readonly table: string; readonly regions: number };

export interface ScriptExpectation extends Omit<Expectation, 'place' | 'store'> {
  readonly line: number;
  /** The stores to check, if the expectation is about how full their disks are. */
  readonly stores: readonly Node[];
}

/** Returns the nodes of the domains, without duplicates. */
export function nodesIn(domains: readonly FailedDomain[]): Node[] {
  return [...new Set(domains.flatMap(({ nodes }) => nodes))];
}

/** Returns true if the rest of the cluster receives nothing from the failed nodes. */
export function silences({ how, cut }: Failure): boolean {
  return cut === undefined && ['crash', 'power', 'hang', 'pause', 'partition'].includes(how.kind);
}

/** Returns a failure whose subject is what it hits. A partition hits the side that does not continue, whichever the user names. */
export function hitSide(failure: Failure): Failure {
  const { how, cut, domains } = failure;
  if (how.kind !== 'partition' || cut) return failure;
  return { ...failure, subject: domains.map(({ path }) => path).join(',') };
}

/** Returns the id of the PD member that leads at the start, if that is known. */
export function pdLeaderAtStart({ pdLeader, start }: Script): string | undefined {
  return pdLeader ?? start.requests.pdLeader;
}

/** Returns the longest duration for which a script can be simulated, in days. */
export function maxSimulatedDays({ writing }: Pick<Script, 'writing'>): number {
  return writing === undefined ? 30 : 3653;
}

/** The default duration of a simulation in which nothing happens except the plan's writes. */
export const defaultGrowthMs = 365 * 86_400_000;
