import { randomStream } from '#core/base/random';
import { checkRules } from '#core/engines/placement/checker/rule-checker';
import { type Choose, takeFirst } from '#core/engines/placement/choice';
import { fitRegion } from '#core/engines/placement/fit/fit-region';
import { type ClusterView, clusterView } from '#core/engines/placement/model/cluster-view';
import { defaultConfig, type ReplicationConfig } from '#core/engines/placement/model/config';
import type { Operator } from '#core/engines/placement/model/operator';
import type { Peer, Region } from '#core/engines/placement/model/region';
import { blankStore, type Store } from '#core/engines/placement/model/store';
import { Influence } from '#core/engines/placement/operator/influence';
import { defaultRules } from '#core/engines/placement/rules/default-rules';
import { ruleList, ruleView } from '#core/engines/placement/rules/rule-list';
import { balanceLeader, balanceLeaderBatch } from '#core/engines/placement/schedulers/balance-leader';
import { balanceRegion } from '#core/engines/placement/schedulers/balance-region';
import { allKeys, type SchedulerRound, searchSome } from '#core/engines/placement/schedulers/scheduling';
import { DrawnRegions } from '#core/engines/placement/settle/drawn-regions';
import type { Figure } from './figures';

const runs = 9;
const usualStores = 100;
const locationLabels = ['region', 'zone', 'rack', 'host'];
const gib = 1024 ** 3;
const balanceCalls = 50;

/** Of this process since then: what else runs on the machine is left out. */
function processorMs(from: NodeJS.CpuUsage): number {
  const { user, system } = process.cpuUsage(from);
  return (user + system) / 1000;
}

/** A store a host, five hosts a rack, two racks a zone, and the hosts of a region as given. */
function stores(regionHosts = 20, storeCount = usualStores): readonly Store[] {
  return Array.from({ length: storeCount }, (_, at) => ({
    ...blankStore,
    id: at + 1,
    labels: [regionHosts, 10, 5, 1].map((hosts, level) => ({
      key: locationLabels[level] ?? '',
      value: `${level}-${Math.floor(at / hosts)}`,
    })),
    capacityBytes: 1500 * gib,
    availableBytes: 700 * gib,
    averageAvailableBytes: 700 * gib,
    usedBytes: 800 * gib,
    regionCount: 30_000,
    regionSizeMib: 2_000_000,
  }));
}

function view(replicas: number, regionHosts = 20, storeCount = usualStores): ClusterView {
  const replication: ReplicationConfig = {
    ...defaultConfig.replication,
    maxReplicas: replicas,
    locationLabels,
  };
  const list = ruleList(defaultRules(replication, false), new Map());
  if (!list.ok) throw new Error('the default rules make a list');
  return clusterView({
    nowMs: 1,
    config: { ...defaultConfig, replication },
    stores: stores(regionHosts, storeCount),
    rules: ruleView(list.value),
  });
}

/** Peers spread evenly over the stores; `learner` makes the last a learner, so that there is something to choose. */
function region(id: number, peers: number, step: number, learner = false, storeCount = usualStores): Region {
  const list: Peer[] = Array.from({ length: peers }, (_, at) => ({
    id: id * 10 + at + 1,
    storeId: ((id + at * step) % storeCount) + 1,
    role: learner && at === peers - 1 ? 'learner' : 'voter',
    isWitness: false,
  }));
  return {
    id,
    startKey: '',
    endKey: '',
    peers: list,
    leader: list[0] ?? null,
    pendingPeers: [],
    downPeers: [],
    approximateSizeMib: 96,
    approximateKeys: 960_000,
  };
}

interface Fitted {
  readonly replicas: number;
  readonly peers: number;
  /** The last peer is a learner, where voters are wanted. */
  readonly learner?: boolean;
}

/** The fit as checkers and schedulers ask for it: with its peers and stores as objects. */
function wholeFits(name: string, { replicas, peers, learner = false }: Fitted): Figure {
  const of = view(replicas);
  const regions = Array.from({ length: 1000 }, (_, at) => region(at + 1, peers, 20, learner));
  const rounds = 50;
  const values = Array.from({ length: runs }, () => {
    const from = process.cpuUsage();
    for (let round = 0; round < rounds; round++) for (const one of regions) fitRegion(of, one);
    return (rounds * regions.length) / (processorMs(from) / 1000);
  });
  return { name: `whole fit: ${name}`, unit: 'fits/s', values };
}

type State = 'healthy' | 'lacking a copy' | 'with a copy on a store that is down';

/** Regions as the whole rule checker sees them one after the other; each run has a new view. */
function check(state: State, storeCount: number, aim?: number): Figure {
  const before = view(3, storeCount / 5, storeCount);
  const gone = 5;
  const isDown = state === 'with a copy on a store that is down';
  const stores = before.stores.map((store) =>
    isDown && store.id <= gone ? { ...store, lastHeartbeatMs: null } : store,
  );
  const regions = Array.from({ length: 5000 }, (_, at): Region => {
    const id = isDown ? at % gone : at;
    const one = region(id, state === 'lacking a copy' ? 2 : 3, storeCount / 4, false, storeCount);
    const [first, leader = null] = one.peers;
    if (!isDown || first === undefined) return one;
    return { ...one, leader, downPeers: [{ peerId: first.id, downSeconds: 3600 }] };
  });
  const values = Array.from({ length: runs }, () => {
    const of = clusterView({ ...before, stores });
    let operators = 0;
    const from = process.cpuUsage();
    for (const region of regions) {
      if (checkRules({ view: of, region, choose: takeFirst }).operator !== undefined) operators++;
    }
    const perSecond = regions.length / (processorMs(from) / 1000);
    if (operators !== (state === 'healthy' ? 0 : regions.length)) throw new Error(`${operators} operators`);
    return perSecond;
  });
  const name = `rule checks, whole, ${storeCount} stores, ${state}`;
  return { name, unit: 'checks/s', values, ...(aim === undefined ? {} : { aim }) };
}

/** A round of each scheduler that balances: where stores differ, and where they are even and nothing is to be done. */
function measureBalance(even: ClusterView, regions: readonly Region[]): Figure[] {
  const random = randomStream(1, 'balance');
  const choose: Choose = (equals) => (equals.length === 0 ? undefined : equals[random.below(equals.length)]);
  const stores = even.stores.map((store) => ({
    ...store,
    regionSizeMib: store.regionSizeMib + random.below(300_000),
    leaderCount: random.below(10_000),
  }));
  const byId = new Map(stores.map((store) => [store.id, store]));
  const uneven: ClusterView = { ...even, stores, store: (id) => byId.get(id) };
  const index = new DrawnRegions(regions, choose);
  const rounds = [
    { name: 'balance-region', run: balanceRegion },
    { name: 'balance-leader', run: (round: SchedulerRound) => balanceLeader(round, balanceLeaderBatch) },
  ];
  const timed = (view: ClusterView, run: (round: SchedulerRound) => readonly Operator[]) => {
    const from = process.cpuUsage();
    for (let call = 0; call < balanceCalls; call++) {
      run({
        view,
        regions: index,
        choose,
        search: searchSome,
        influence: new Influence(),
        averageRegionSizeMib: index.averageSizeMib,
        ranges: allKeys,
      });
    }
    return processorMs(from) / balanceCalls;
  };
  const size = `${even.stores.length} stores, ${regions.length} Regions`;
  return rounds.flatMap(({ name, run }) =>
    [uneven, even].map((view): Figure => {
      const values = Array.from({ length: runs }, () => timed(view, run));
      return { name: `${name}, ${size}, ${view === even ? 'even' : 'uneven'}`, unit: 'ms', aim: 0.5, values };
    }),
  );
}

/** One Region after the other changes its leader. */
function measureReplace(regions: readonly Region[]): Figure {
  const index = new DrawnRegions(regions, () => undefined);
  const values = Array.from({ length: runs }, (_, run) => {
    const from = process.cpuUsage();
    for (const { id } of regions) {
      const before = index.region(id);
      if (before === undefined) continue;
      index.replace(before, { ...before, leader: before.peers[run % before.peers.length] ?? null });
    }
    return (processorMs(from) / regions.length) * 1e6;
  });
  return { name: `a Region replaced in the index of ${regions.length}`, unit: 'ns', values };
}

export function measurePlacement(): Figure[] {
  const many = Array.from({ length: 10_000 }, (_, id) => region(id + 1, 3, 250, false, 1000));
  return [
    wholeFits('3 peers, 4 labels', { replicas: 3, peers: 3 }),
    wholeFits('5 peers, 4 labels', { replicas: 5, peers: 5 }),
    wholeFits('4 peers for 3, 4 labels', { replicas: 3, peers: 4, learner: true }),
    wholeFits('6 peers for 5, 4 labels', { replicas: 5, peers: 6, learner: true }),
    ...[100, 1000].flatMap((stores) => {
      const aim = stores === 100 ? 150_000 : 15_000;
      return [
        check('healthy', stores, aim),
        check('lacking a copy', stores, aim),
        check('with a copy on a store that is down', stores, aim),
      ];
    }),
    ...measureBalance(view(3, 200, 1000), many),
    measureReplace(many),
  ];
}
