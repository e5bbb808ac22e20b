/**
 * Counts Regions by their state: `well` (nothing is missing), `helped` (PD creates an operator) or `stuck` (PD cannot
 * repair the Region). Stuck Regions are grouped by their reason.
 */

/** A Region together with what it needs from PD. */
import type { ClusterView } from '../../engines/placement/model/cluster-view';
import { isLearner, type Region } from '../../engines/placement/model/region';
import type { RegionCounts } from '../../model/results/why-result';
import { ruleName } from './messages/constraints';
import { type Blocked, type Circumstances, type RegionNeed, regionNeedOf } from './want';

export interface Judged {
  readonly region: Region;
  readonly want: RegionNeed;
}

/** A group of Regions that are blocked for the same reason. */
export interface Stuck {
  readonly want: Blocked;
  readonly example: Region;
  readonly regions: number;
}

export interface Census {
  readonly counts: Omit<RegionCounts, 'source'>;
  /** The groups of blocked Regions, the most frequent reason first. */
  readonly stuck: readonly Stuck[];
  /** The number of Regions without any voter left. */
  readonly lost: number;
}

/** The maximum size of the cache of Region signatures. In a large cluster nearly every Region has its own signature. */
const signaturesMost = 100_000;

/** Yields each Region with what it needs from PD. The result is cached for Regions that look the same to PD. */
export function* judged(
  view: ClusterView,
  regions: Iterable<Region>,
  circumstances: Circumstances,
): Generator<Judged, void, undefined> {
  const wants = new Map<string, RegionNeed>();
  for (const region of regions) {
    const looks = signatureOf(view, region);
    const want = wants.get(looks) ?? regionNeedOf(view, region, circumstances);
    if (wants.size >= signaturesMost) wants.clear();
    wants.set(looks, want);
    yield { region, want };
  }
}

/** Counts the Regions by their needs. `weight` is the number of real Regions that each given Region represents. */
export function censusOf(regions: Iterable<Judged>, weight = 1): Census {
  const groups = new Map<string, { readonly want: Blocked; readonly example: Region; regions: number }>();
  const counts = { count: 0, well: 0, helped: 0, stuck: 0, lost: 0 };
  for (const { region, want } of regions) {
    counts.count++;
    if (want.what !== 'blocked') {
      counts[want.what]++;
      continue;
    }
    counts.stuck++;
    if (isLost(region)) counts.lost++;
    const key = `${want.reason}\n${want.rule === undefined ? '' : ruleName(want.rule)}`;
    const group = groups.get(key);
    if (group === undefined) groups.set(key, { want, example: region, regions: 1 });
    else group.regions++;
  }
  const scaled = (played: number) => Math.round(played * weight);
  // Round the running totals, so that the parts add up.
  const [count, helped] = [scaled(counts.count), scaled(counts.helped)];
  const wanting = scaled(counts.helped + counts.stuck);
  return {
    counts: { count, well: count - wanting, helped, stuck: wanting - helped },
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
    const down = region.downPeers.some(({ peerId }) => peerId === id) ? 'd' : '';
    const lags = region.pendingPeers.includes(id) ? 'p' : '';
    const leads = region.leader?.id === id ? '*' : '';
    return `${storeId}${role}${isWitness ? 'w' : ''}${down}${lags}${leads}`;
  });
  const rules = view.rules.rulesFor(region.startKey, region.endKey);
  return `${rules.map(ruleName).join(',')}|${peers.sort().join(',')}`;
}
