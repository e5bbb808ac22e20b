/**
 * Tracks the failures of a simulation: which are active, and which nodes they affect. A `Failure` is a step of the
 * scenario, and a `Fault` is a failure that has started. "Bucket" means TiFlash's S3 storage.
 */

import type { FailedDomain } from '../../model/description/failures/failed-domain';
import { bucketDomain } from '../../model/description/failures/failure-domain';
import type { Node } from '../../model/description/nodes';
import type { Cut } from '../../model/network/cuts';
import { isBucket } from '../../model/results/bucket';
import { type Failure, nodesIn, silences } from './script/script';

export interface Fault {
  readonly failure: Failure;
  readonly fromMs: number;
  /** The nodes that are still affected. */
  readonly nodes: Set<Node>;
  /** The time at which the fault ended for each recovered node. */
  readonly endedMs: Map<Node, number>;
  /** True for a planned restart, which is not a failure of the script. */
  readonly isPlanned: boolean;
}

/** A period in which no TiFlash node reaches S3. */
export interface BucketOutage {
  readonly fromMs: number;
  toMs: number | undefined;
}

export class Faults {
  readonly all: Fault[] = [];
  /** The outages of S3 in chronological order. They do not overlap. */
  readonly bucketOutages: BucketOutage[] = [];
  /** The stores that an unsafe recovery has removed. PD never accepts them again, so their faults do not end. */
  readonly removedByRecovery = new Set<Node>();

  get active(): Fault[] {
    return this.all.filter(({ nodes }) => nodes.size > 0);
  }

  /** The longest unplanned outage of a node that has come back. */
  get longestMs(): number {
    return Math.max(
      0,
      ...this.all.flatMap(({ fromMs, endedMs, isPlanned }) =>
        isPlanned ? [] : Math.max(...endedMs.values()) - fromMs,
      ),
    );
  }

  begin(failure: Failure, fromMs: number, isPlanned = false): Fault {
    const fault = {
      failure,
      fromMs,
      nodes: new Set(nodesIn(failure.domains)),
      endedMs: new Map(),
      isPlanned,
    };
    this.all.push(fault);
    if (failure.domains.some(isBucket) && !this.isBucketDown)
      this.bucketOutages.push({ fromMs, toMs: undefined });
    return fault;
  }

  get isBucketDown(): boolean {
    return this.bucketOutages.some(({ toMs }) => toMs === undefined);
  }

  healBucket(nowMs: number): void {
    for (const outage of this.bucketOutages) outage.toMs ??= nowMs;
  }

  end(fault: Fault, nodes: Iterable<Node>, nowMs: number): void {
    for (const node of [...nodes])
      if (!this.removedByRecovery.has(node) && fault.nodes.delete(node)) fault.endedMs.set(node, nowMs);
  }

  /** Ends the unplanned faults of `nodes`. */
  heal(nodes: readonly Node[], nowMs: number): void {
    for (const fault of this.active.filter(({ isPlanned, failure }) => !isPlanned && !failure.links)) {
      const { named } = fault.failure;
      // A partition affects the side without PD's majority, but the user may have named the other side. Healing a named
      // node then ends the whole partition.
      const endsWholeFault =
        nodes.some((node) => named.includes(node)) && [...fault.nodes].some((node) => !named.includes(node));
      this.end(fault, endsWholeFault ? fault.nodes : nodes, nowMs);
    }
  }

  /** Ends the fault with this subject that cut links have caused. */
  mend(subject: string, nowMs: number): void {
    for (const fault of this.active)
      if (fault.failure.links && fault.failure.subject === subject) this.end(fault, fault.nodes, nowMs);
  }

  /** Returns the nodes with an active failure that matches `isOfKind`. */
  nodesWith(isOfKind: (failure: Failure) => boolean): Set<Node> {
    return new Set(this.active.flatMap(({ failure, nodes }) => (isOfKind(failure) ? [...nodes] : [])));
  }

  /** The nodes that do not respond now, as failure domains. */
  get silentDomains(): FailedDomain[] {
    const nodeDomains = this.active
      .filter(({ failure }) => silences(failure))
      .flatMap(({ failure, nodes }) =>
        failure.domains.map((domain) => ({
          ...domain,
          nodes: domain.nodes.filter((node) => nodes.has(node)),
        })),
      )
      .filter(({ nodes }) => nodes.length > 0);
    return this.isBucketDown ? [...nodeDomains, bucketDomain] : nodeDomains;
  }

  /** The partial partitions, in which both sides still reach the rest of the cluster. */
  get cuts(): Cut[] {
    return this.active.flatMap(({ failure: { cut } }) => (cut ? [cut] : []));
  }
}
