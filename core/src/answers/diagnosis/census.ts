/** Regions by what they want of PD: those that wait in vain in groups, each with its reason. */
import type { ClusterView } from '../../engines/placement/model/cluster-view';
import { isLearner, type Region } from '../../engines/placement/model/region';
import type { RegionCounts } from '../../model/results/why-result';
import { ruleName } from './messages/constraints';
import { type Blocked, type Circumstances, type Want, wantOf } from './want';

export interface Judged {
  readonly region: Region;
  readonly want: Want;
}

/** Regions that wait in vain for one reason. */
export interface Stuck {
  readonly want: Blocked;
  readonly example: Region;
  readonly regions: number;
}

export interface Census {
  readonly counts: Omit<RegionCounts, 'source'>;
  /** The most frequent reason first. */
  readonly stuck: readonly Stuck[];
  /** Regions of which no voter is left. */
  readonly lost: number;
}

/** Looks that are remembered: in a large cluster nearly every Region of a dump has its own. */
const looksMost = 100_000;

/** Regions that look the same to PD are mostly asked about once. */
export function* judged(
  view: ClusterView,
  regions: Iterable<Region>,
  circumstances: Circumstances,
): Generator<Judged, void, undefined> {
  const wants = new Map<string, Want>();
  for (const region of regions) {
    const looks = looksOf(view, region);
    const want = wants.get(looks) ?? wantOf(view, region, circumstances);
    if (wants.size >= looksMost) wants.clear();
    wants.set(looks, want);
    yield { region, want };
  }
}

/** `weight`: Regions of the cluster that each stands for. */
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
  // Rounded one after the other, so that the parts add up.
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

function looksOf(view: ClusterView, region: Region): string {
  const peers = region.peers.map(({ id, storeId, role, isWitness }) => {
    const down = region.downPeers.some(({ peerId }) => peerId === id) ? 'd' : '';
    const lags = region.pendingPeers.includes(id) ? 'p' : '';
    const leads = region.leader?.id === id ? '*' : '';
    return `${storeId}${role}${isWitness ? 'w' : ''}${down}${lags}${leads}`;
  });
  const rules = view.rules.rulesFor(region.startKey, region.endKey);
  return `${rules.map(ruleName).join(',')}|${peers.sort().join(',')}`;
}
