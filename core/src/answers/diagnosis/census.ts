/**
 * Counts Regions by their state: `well` (nothing is missing), `helped` (PD creates an operator) or `stuck` (PD cannot
 * repair the Region). Stuck Regions are grouped by their reason.
 */

import type { ClusterView } from '../../engines/placement/model/cluster-view';
import { isLearner, type Region } from '../../engines/placement/model/region';
import type { RegionCounts } from '../../model/results/why-result';
import { ruleName } from './messages/constraints';
import { type BlockedNeed, type Circumstances, type RegionNeed, regionNeedOf } from './region-need';

/** A Region together with what it needs from PD. */
export interface RegionWithNeed {
  readonly region: Region;
  readonly need: RegionNeed;
}

/** A group of Regions that are blocked for the same reason. `regions` is their number. */
export interface StuckGroup {
  readonly want: BlockedNeed;
  readonly example: Region;
  readonly regions: number;
}

export interface RegionCensus {
  readonly counts: Omit<RegionCounts, 'source'>;
  /** The groups of blocked Regions, the most frequent reason first. */
  readonly stuck: readonly StuckGroup[];
  /** The number of Regions without any voter left. */
  readonly lost: number;
}

/**
 * Needs are cached by signature, a string that encodes a Region's rules and peers. In a large cluster nearly all
 * signatures differ, so the size of the cache is limited.
 */
const maxCachedSignatures = 100_000;

/** Yields each Region with what it needs from PD. The result is cached for Regions that look the same to PD. */
export function* regionsWithNeeds(
  view: ClusterView,
  regions: Iterable<Region>,
  circumstances: Circumstances,
): Generator<RegionWithNeed, void, undefined> {
  const needCache = new Map<string, RegionNeed>();
  for (const region of regions) {
    const signature = signatureOf(view, region);
    const need = needCache.get(signature) ?? regionNeedOf(view, region, circumstances);
    if (needCache.size >= maxCachedSignatures) needCache.clear();
    needCache.set(signature, need);
    yield { region, need };
  }
}

/** Counts the Regions by their needs. `weight` is the number of real Regions that each given Region represents. */
export function censusOf(regions: Iterable<RegionWithNeed>, weight = 1): RegionCensus {
  const groups = new Map<string, { readonly want: BlockedNeed; readonly example: Region; regions: number }>();
  const counts = { count: 0, well: 0, helped: 0, stuck: 0, lost: 0 };
  for (const { region, need } of regions) {
    counts.count++;
    if (need.what !== 'blocked') {
      counts[need.what]++;
      continue;
    }
    counts.stuck++;
    if (isLost(region)) counts.lost++;
    const key = `${need.reason}\n${need.rule === undefined ? '' : ruleName(need.rule)}`;
    const group = groups.get(key);
    if (group === undefined) groups.set(key, { want: need, example: region, regions: 1 });
    else group.regions++;
  }
  const scaled = (sampledCount: number) => Math.round(sampledCount * weight);
  // Round the sums of the counts rather than each count, so that `well`, `helped` and `stuck` add up to `count`.
  const [count, helped] = [scaled(counts.count), scaled(counts.helped)];
  const helpedOrStuck = scaled(counts.helped + counts.stuck);
  return {
    counts: { count, well: count - helpedOrStuck, helped, stuck: helpedOrStuck - helped },
    stuck: [...groups.values()]
      .sort((a, b) => b.regions - a.regions)
      .map((group) => ({ ...group, regions: scaled(group.regions) })),
    lost: scaled(counts.lost),
  };
}

function isLost({ peers, downPeers }: Region): boolean {
  const down = new Set(downPeers.map(({ peerId }) => peerId));
  return peers.every((peer) => isLearner(peer) || peer.isWitness || down.has(peer.id));
}

function signatureOf(view: ClusterView, region: Region): string {
  const peers = region.peers.map(({ id, storeId, role, isWitness }) => {
    const downFlag = region.downPeers.some(({ peerId }) => peerId === id) ? 'd' : '';
    const pendingFlag = region.pendingPeers.includes(id) ? 'p' : '';
    const leaderFlag = region.leader?.id === id ? '*' : '';
    return `${storeId}${role}${isWitness ? 'w' : ''}${downFlag}${pendingFlag}${leaderFlag}`;
  });
  const rules = view.rules.rulesFor(region.startKey, region.endKey);
  return `${rules.map(ruleName).join(',')}|${peers.sort().join(',')}`;
}
