/** Defines what a simulation says about each site, and about links that are cut. */

import type { Words } from '../../../base/messages/rendered';
import type { Interval } from '../../../base/units/quantity';
import type { Waits } from '../../network/waits';
import type { OutcomeStatus } from '../outcome';

/** What the clients of one site's TiDB see at the end of a simulation. */
export interface SiteClients {
  readonly site: string;
  /** The share of their requests that still fail, from the best to the worst place of PD's leader and of the schema's Region. */
  readonly failing: Interval;
  /** The mean waits on the network, in ms, of the requests that succeed. Null if no write succeeds. */
  readonly waits: Waits | null;
}

/** The application's mean waits on the network, if a failure makes them noticeably longer. */
export interface Slowdown {
  readonly before: Waits;
  readonly after: Waits;
  /** True if the waits are still longer at the end. Otherwise a repair or the end of the failure shortens them again. */
  readonly lasts: boolean;
  readonly sentence: Words;
}

/** What the TiDB of one site reaches while the network is cut, with PD's leader where `CutResult.pdLeader` has it. */
export interface SiteReach {
  readonly site: string;
  /** The ids of the TiDB servers that this is about. If a cut divides the site, those are the ones that lose most. */
  readonly servers: readonly string[];
  /** True if the application uses them. */
  readonly isUsed: boolean;
  /** What they lack. `commits` is the other centre of DR auto-sync, and `majority` that of PD or of some Regions. */
  readonly lacks: 'nothing' | 'everything' | 'pd' | 'leaders' | 'commits' | 'majority';
  readonly status: OutcomeStatus;
  /** The share of their requests that fail, from the best to the worst place of the schema's Region. */
  readonly failing: Interval;
  /** A few words for the drawing, such as `a third or more fail`. */
  readonly effect: Words;
  /** A few words for the line of a server, such as `cannot reach 33 % of the leaders`. */
  readonly cause: Words;
  /** The errors that their clients get, such as `9005 (Region is unavailable)`. */
  readonly errors: readonly string[];
}

/** The last state in which a link or a part of the cluster is cut off. */
export interface CutResult {
  /** A clause on everything that fails, such as `the link east–west is cut` or `z3 is cut off`. */
  readonly title: Words;
  /** The links that the user has cut, such as `east:west`. */
  readonly links: readonly string[];
  /** The failure domains that do not respond, such as `zone=z3`. Of a partition, that is the side that does not continue. */
  readonly domains: readonly string[];
  /** The ids of the nodes that run, but are cut off from the majority. */
  readonly cutOff: readonly string[];
  /** The time at which this state begins. */
  readonly fromMs: number;
  /** `failed` if requests of the application fail for as long as the cut lasts. `unknown` if that rests on a guessed location. */
  readonly status: 'ok' | 'failed' | 'unknown';
  /** The share of the application's requests that fail while the cut lasts. */
  readonly failing: Interval;
  readonly sites: readonly SiteReach[];
  /** Present if the place of PD's leader changes what some site sees. */
  readonly pdLeader?: PdLeaderChoice;
  /** Says why the cluster does or does not fail over. It may be empty. */
  readonly sentence: Words;
  /** Present if forwarded requests make a link busy. `why` is a clause that names it. */
  readonly busyDetour?: { readonly why: Words; readonly sentence: Words };
  /** Present if a cut outlasts `max-store-down-time`, unless the simulated repair tells what PD does. */
  readonly repair?: CutRepair;
}

/** The repair that PD starts because some stores cannot report to its leader. Its moves are not simulated. */
export interface CutRepair {
  /** Null if every store still reports, or if no other store may take the replicas. */
  readonly startsMs: number | null;
  /** False if it depends on the place of PD's leader, or on a location that no file gives. */
  readonly isCertain: boolean;
  readonly sentence: Words;
}

export interface PdLeaderChoice {
  readonly site: string;
  /** `worst` if the leader is unknown, so that the worst place for the application is shown. */
  readonly standing: 'known' | 'worst';
  /** The sites that the option `pdLeader` takes. */
  readonly choices: readonly string[];
}

/** The part of `client` that is by site. */
export interface BySite {
  /** Each site with a TiDB that runs at the end, also one that is cut off. */
  readonly sites: readonly SiteClients[];
  readonly slowdown?: Slowdown;
}

/** The part of a simulation's result that is present if a link or a part of the cluster is cut off. */
export interface WithCut {
  readonly cut?: CutResult;
}
