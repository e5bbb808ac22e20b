/** Collects what the symptoms and their causes read of a cluster. */

import { cached } from '../../../base/collections/maps';
import { once } from '../../../base/collections/remembered';
import type { Message } from '../../../base/messages/message';
import type { Unrendered } from '../../../base/messages/rendered';
import { mib } from '../../../base/units/factors';
import type { Store } from '../../../engines/placement/model/store';
import type { RunningState, RunningStatus } from '../../../input/cluster/running';
import type { Description } from '../../../model/description/describe';
import type { DescribedStore } from '../../../model/description/stores';
import type { NextStep } from '../../../model/results/next-step';
import type { Obstacle } from '../../../model/results/why-result';
import { commandTargetOf } from '../../diagnosis/advice/command-target';
import { commandsWithSetup } from '../../diagnosis/advice/next-steps';
import type { TroubleObstacle } from '../../diagnosis/advice/trouble';
import type { StuckGroup } from '../../diagnosis/census';
import { usedShare } from '../../diagnosis/store-state';

/** The figures of a store that are compared with those of the others. */
const figures = {
  leaders: ({ leaderCount }: Store) => leaderCount,
  regions: ({ regionCount }: Store) => regionCount,
  size: ({ regionSizeMib }: Store) => regionSizeMib,
  fill: (store: Store) => usedShare(store) ?? 0,
  capacity: ({ capacityBytes }: Store) => capacityBytes,
  leaderWeight: ({ leaderWeight }: Store) => leaderWeight,
  regionWeight: ({ regionWeight }: Store) => regionWeight,
  /** The size of its Regions for each byte of its disk. */
  density: (store: Store) => (store.regionSizeMib * mib) / (store.capacityBytes || 1),
  /** The used space for each byte of its Regions. */
  compressed: (store: Store) => store.usedBytes / (store.regionSizeMib * mib || 1),
};

type StoreFigure = keyof typeof figures;

export class Evidence {
  /** The TiKV stores that PD knows, and those of them that are up. Only the latter are compared. */
  readonly tikv: readonly DescribedStore[];
  readonly up: readonly Store[];
  /** True if a dump has counted the Regions of the stores. */
  readonly isMeasured: boolean;
  private readonly sortedFigures = new Map<StoreFigure, readonly number[]>();

  constructor(
    readonly cluster: Description,
    /** Returns the settings, rules and stores that obstruct PD. */
    readonly obstacles: () => readonly Unrendered<Obstacle>[],
    /** Returns the Regions that PD cannot repair. That is slow, so only the causes of a stuck repair ask. */
    readonly stuck: () => readonly StuckGroup[],
    /** Returns the steps that remove these obstacles. Without any, it returns those that end an outage. */
    readonly adviceFor: (obstacles: readonly TroubleObstacle[]) => readonly Unrendered<NextStep>[],
  ) {
    const hasDump = cluster.dumps.includes('store');
    this.tikv = cluster.stores.filter(({ node, hasPdId }) => node.role === 'tikv' && (hasPdId || !hasDump));
    this.up = this.tikv.flatMap(({ state, store }) => (state === 'Up' ? store : []));
    this.isMeasured = hasDump && this.up.some(({ regionCount }) => regionCount > 0);
  }

  figure(name: StoreFigure, store: Store): number {
    return figures[name](store);
  }

  /** Returns the figures of the stores that are up, in ascending order. */
  all(name: StoreFigure): readonly number[] {
    return cached(this.sortedFigures, name, () => this.up.map(figures[name]).sort((a, b) => a - b));
  }

  /** Of two middle values, a test takes the one on the healthy side, so that half of the stores can be odd. */
  median(name: StoreFigure, side: 'upper' | 'lower' = 'upper'): number {
    return this.all(name)[(this.up.length - (side === 'lower' ? 1 : 0)) >> 1] ?? 0;
  }

  addressOf({ id }: Store): string {
    return this.cluster.storeById.get(id)?.node.id ?? String(id);
  }

  /** The dumps as they were read. */
  get dumped(): RunningState | undefined {
    return this.cluster.source.cluster.running?.state;
  }

  /** Returns what the dump says of a store. Unlike `Store`, it has no defaults. */
  statusOf({ id }: Store): RunningStatus | undefined {
    return this.statuses().get(id);
  }

  private readonly statuses = once(() => new Map(this.dumped?.stores?.map(({ id, status }) => [id, status])));

  /** Returns the location labels of the rule for most data. */
  readonly levels = once((): readonly string[] => {
    const { classes, view } = this.cluster;
    return classes[0]?.rules[0]?.locationLabels ?? view.config.replication.locationLabels;
  });

  readonly target = once(() => commandTargetOf(this.cluster, []));

  /** Returns a step with the lines that its commands need before them. */
  step(title: Message, ...commands: Parameters<typeof commandsWithSetup>[0]): Unrendered<NextStep>[] {
    return [{ title, ...commandsWithSetup(commands, this.target()) }];
  }
}
