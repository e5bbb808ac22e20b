/** Defines the parsed form of a plan's `network`. Round trips are in ms, and bandwidths in bytes per second. */

import type { MapNode } from '../../../base/text/tree/node';
import type { Quantity } from '../../../base/units/quantity';
import type { Sourced } from '../../cluster/source';

type RoundTrip = Sourced<Quantity<'duration'>>;
type Bandwidth = Sourced<Quantity<'byteRate'>>;

export interface PlannedNetwork {
  readonly host?: RoundTrip;
  readonly zone?: RoundTrip;
  readonly region?: RoundTrip;
  /** The bandwidth of one machine. */
  readonly bandwidth?: Bandwidth;
  readonly links: readonly PlannedLink[];
}

/** An entry of `network.links`, as it is written. `model/network/links.ts` decides which sites it means. */
export interface PlannedLink {
  readonly at: MapNode;
  /** The names of its ends. A usable entry has two. */
  readonly between: readonly Sourced<string>[];
  readonly roundTrip?: RoundTrip;
  /** The bandwidth in each direction. */
  readonly bandwidth?: Bandwidth;
}
