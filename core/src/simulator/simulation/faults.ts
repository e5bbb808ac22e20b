/** The failures of a play: which last, and what they mean for each node. */

import type { FailedDomain } from '../../model/description/failures/failed-domain';
import { bucketDomain } from '../../model/description/failures/failure-domain';
import type { Node } from '../../model/description/nodes';
import { isBucket } from '../../model/results/bucket';
import { type Failure, nodesIn, silences } from './script/script';

export interface Fault {
  readonly failure: Failure;
  readonly fromMs: number;
  /** The nodes that still have it. */
  readonly nodes: Set<Node>;
  /** When it ended for the others. */
  readonly endedMs: Map<Node, number>;
  /** A restart: no failure of the script. */
  readonly isPlanned: boolean;
}

/** A time in which no TiFlash node reaches S3. */
export interface BucketOutage {
  readonly fromMs: number;
  toMs: number | undefined;
}

export class Faults {
  readonly all: Fault[] = [];
  /** In the order of time. They do not overlap. */
  readonly bucketOutages: BucketOutage[] = [];
  /** Stores that an unsafe recovery has given up. PD never accepts them again, so their faults do not end. */
  readonly buried = new Set<Node>();

  get lasting(): Fault[] {
    return this.all.filter(({ nodes }) => nodes.size > 0);
  }

  /** The longest time for which a node was failed and then came back. */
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
    if (failure.domains.some(isBucket) && !this.lacksBucket)
      this.bucketOutages.push({ fromMs, toMs: undefined });
    return fault;
  }

  get lacksBucket(): boolean {
    return this.bucketOutages.some(({ toMs }) => toMs === undefined);
  }

  healBucket(nowMs: number): void {
    for (const outage of this.bucketOutages) outage.toMs ??= nowMs;
  }

  end(fault: Fault, nodes: Iterable<Node>, nowMs: number): void {
    for (const node of [...nodes])
      if (!this.buried.has(node) && fault.nodes.delete(node)) fault.endedMs.set(node, nowMs);
  }

  /** A partition whose far side was not named ends as a whole. */
  heal(nodes: readonly Node[], nowMs: number): void {
    for (const fault of this.lasting.filter(({ isPlanned }) => !isPlanned)) {
      const { named } = fault.failure;
      const isWhole =
        nodes.some((node) => named.includes(node)) && [...fault.nodes].some((node) => !named.includes(node));
      this.end(fault, isWhole ? fault.nodes : nodes, nowMs);
    }
  }

  /** The nodes that have a failure of some kind now. */
  nodesWith(isOfKind: (failure: Failure) => boolean): Set<Node> {
    return new Set(this.lasting.flatMap(({ failure, nodes }) => (isOfKind(failure) ? [...nodes] : [])));
  }

  /** What is silent now, as failure domains. */
  get silentDomains(): FailedDomain[] {
    const ofNodes = this.lasting
      .filter(({ failure }) => silences(failure))
      .flatMap(({ failure, nodes }) =>
        failure.domains.map((domain) => ({
          ...domain,
          nodes: domain.nodes.filter((node) => nodes.has(node)),
        })),
      )
      .filter(({ nodes }) => nodes.length > 0);
    return this.lacksBucket ? [...ofNodes, bucketDomain] : ofNodes;
  }

  /** Whether a request and its answer get through between two nodes. Undefined while no line is cut. */
  get reaches(): ((one: Node, other: Node) => boolean) | undefined {
    const cuts = this.lasting.flatMap(({ failure }) => failure.cut ?? []);
    if (cuts.length === 0) return undefined;
    return (one, other) =>
      !cuts.some(({ from, to }) => (from.has(one) && to.has(other)) || (to.has(one) && from.has(other)));
  }
}
