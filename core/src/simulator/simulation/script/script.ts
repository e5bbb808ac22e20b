/** What is to be played, with every name resolved. Times are in ms from the first step. */

import type { Action, Expectation, FailureMode } from '../../../input/formats/scenario/scenario';
import type { Description } from '../../../model/description/describe';
import type { FailedDomain } from '../../../model/description/failures/failed-domain';
import type { Node } from '../../../model/description/nodes';
import type { Writing } from '../../writes/writes';

export interface Script {
  /** The cluster before the first step. */
  readonly start: Description;
  /** The same with all nodes that join later, after its own. */
  readonly cluster: Description;
  /** In the order of their times. */
  readonly steps: readonly Step[];
  /** Without it the play ends when nothing happens any more. */
  readonly untilMs: number | undefined;
  readonly expectations: readonly ScriptExpectation[];
  readonly seed: number;
  /** Present where data is written, deleted or recovered. */
  readonly writing?: Writing;
  /** The scenario file, and the time that it gives to the first step. */
  readonly file?: { readonly path: string; readonly firstMs: number };
}

export type Step = Failure | Heal | Operation;

interface Timed {
  /** `next`: as soon as the operation before it has ended; never where that does not. */
  readonly atMs: number | 'next';
  /** As the user wrote it. */
  readonly subject: string;
  /** In the scenario file, from 0. */
  readonly line?: number;
}

export interface Failure extends Timed {
  readonly kind: 'fail';
  /** Of a partition that splits the cluster in two: the side without PD's majority. */
  readonly domains: readonly FailedDomain[];
  readonly how: FailureMode;
  /** The nodes that `subject` names; a heal of one of them ends a partition. */
  readonly named: readonly Node[];
  /** A partition that leaves both sides connected to a third. */
  readonly cut?: { readonly from: ReadonlySet<Node>; readonly to: ReadonlySet<Node> } | undefined;
  /** Behind a one-way partition: the nodes still send, and hear nothing. */
  readonly isDeaf?: boolean | undefined;
  /** What differs if machines are in the zones of their subnets. Absent where the failure involves no such guess. */
  readonly likely?: Pick<Failure, 'domains' | 'named' | 'cut' | 'isDeaf'>;
}

export interface Heal extends Timed {
  readonly kind: 'heal';
  readonly nodes: readonly Node[];
  /** S3 is back too. */
  readonly hasBucket?: boolean;
}

export interface Operation extends Timed {
  readonly kind: 'do';
  readonly what: Action;
  readonly joins: readonly Node[];
  readonly leaves: readonly Node[];
  /** Those that are restarted, also by an upgrade, whose leaders are evicted, or that a recovery gives up. */
  readonly nodes: readonly Node[];
  /** PD's settings and rules, and the labels and disks of the stores, from now on. */
  readonly settings?: Description;
  readonly data?: DataChange;
  /** The next step does not wait until new stores are filled. */
  readonly endsAtOnce?: boolean;
  /** `store limit all` also limits the stores that are leaving. */
  readonly limitsAll?: boolean;
}

/** Tables go by the plan's names. */
export type DataChange =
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
  /** The stores that `usedShare` is about. */
  readonly stores: readonly Node[];
}

/** The nodes of some domains, each once. */
export function nodesIn(domains: readonly FailedDomain[]): Node[] {
  return [...new Set(domains.flatMap(({ nodes }) => nodes))];
}

/** Whether the rest of the cluster hears nothing from the failed nodes. */
export function silences({ how, cut }: Failure): boolean {
  return cut === undefined && ['crash', 'power', 'hang', 'pause', 'partition'].includes(how.kind);
}

/** How far a script can be simulated, in days. */
export function daysMost({ writing }: Pick<Script, 'writing'>): number {
  return writing === undefined ? 30 : 3653;
}

/** Where the plan's writes go on and nothing else happens, a year is simulated unless the user says otherwise. */
export const usualGrowthMs = 365 * 86_400_000;
