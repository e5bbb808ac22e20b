/** Work that the nodes of a component share: of CPUs, disks and networks. */

import type { Interval } from '../../base/units/quantity';
import type { Resource } from '../results/resource';
import { leftOf, type Survived } from './failure';
import { fewest } from './fewest';
import { type End, type Grower, type Growing, grown } from './growing';

export interface Work {
  readonly resource: Resource;
  /** The nodes that are busy with it today, each up to `limit`. */
  readonly nodes: Interval;
  /** Share of a node up to which it may be busy. */
  readonly limit: number;
  readonly grows: Grower;
  /** Part of it that each copy of a Region causes: with fewer copies there is less of it. */
  readonly copied: number;
}

export interface Crew {
  readonly survived: Survived;
  /** Nodes of the component on one machine. */
  readonly onMachine: number;
  /** Copies of each Region; 1 where there are none. */
  readonly copies: number;
}

/** The nodes that are busy with it after some months. */
export function busyNodes({ nodes, grows }: Work, growing: Growing, month: number, end: End): number {
  return grown(nodes, growing[grows], month, end);
}

/** The share of it that remains with `left` nodes: no node holds two copies of a Region. */
export function workLeft({ copied }: Pick<Work, 'copied'>, left: number, copies: number): number {
  return 1 - copied * (1 - Math.min(1, left / copies));
}

/** The fewest nodes with which the rest does the work below its limit after any one failure. */
export function nodesFor(work: Work, crew: Crew, growing: Growing, month: number, end: End): number {
  const { survived, onMachine, copies } = crew;
  const busy = busyNodes(work, growing, month, end);
  const does = (left: number) => left >= busy * workLeft(work, left, copies);
  const isEnough = (count: number) =>
    count >= busy &&
    survived.failures.every((failure) => does(leftOf(count, failure, survived.domains ?? count, onMachine)));
  return Number.isFinite(busy) ? fewest(isEnough, 1) : 0;
}
