/** How long PD waits for a store before it makes its copies anew. */
import type { Description } from './describe';

/**
 * PD replaces a peer whose store has been silent for max-store-down-time, and not before TiKV reports the peer as down, after
 * raftstore.max-peer-down-duration. Source: tikv/pd pkg/schedule/checker/rule_checker.go, isDownPeer.
 */
export function patienceMs({ view, raftstore }: Pick<Description, 'view' | 'raftstore'>): number {
  return Math.max(view.config.schedule.maxStoreDownMs, raftstore.maxPeerDownMs);
}
