/**
 * Collects what the symptoms and their causes read of a cluster.
 * It decides whether a list of stores shows the fields that a cause names.
 */

import { cached } from '../../../base/collections/maps';
import { once, rememberedPair } from '../../../base/collections/remembered';
import { sum } from '../../../base/collections/sum';
import type { Message } from '../../../base/messages/message';
import type { Unrendered } from '../../../base/messages/rendered';
import type { RunningState } from '../../../input/cluster/running';
import type { Description } from '../../../model/description/describe';
import type { DescribedStore } from '../../../model/description/stores';
import type { NextStep } from '../../../model/results/next-step';
import type { Obstacle } from '../../../model/results/why-result';
import { commandTargetOf } from '../../diagnosis/advice/command-target';
import { commandsWithSetup } from '../../diagnosis/advice/next-steps';
import type { TroubleObstacle } from '../../diagnosis/advice/trouble';
import type { StuckGroup } from '../../diagnosis/census';
import { type FullStore, fieldRows, figures, type StoreField, type StoreWith } from './fields';

type Figure<F extends StoreField> = (store: StoreWith<F>) => number;

/** The evidence as a symptom or a cause gets it: the stores have only the fields that it has named. */
export interface EvidenceOf<F extends StoreField> extends Omit<Evidence, 'tikv' | 'up' | 'all' | 'median'> {
  readonly tikv: readonly { readonly state: DescribedStore['state']; readonly store: StoreWith<F> }[];
  readonly up: readonly StoreWith<F>[];
  readonly all: (figure: Figure<F>) => readonly number[];
  readonly median: (figure: Figure<F>, side?: 'upper' | 'lower') => number;
}

const sortedFigures = rememberedPair((stores: readonly FullStore[], figure: (store: FullStore) => number) =>
  stores.map(figure).sort((a, b) => a - b),
);

export class Evidence {
  /** The TiKV stores that PD knows, and those of them that are up. Only the latter are compared. */
  readonly tikv: readonly (DescribedStore & { readonly store: FullStore })[];
  readonly up: readonly FullStore[];
  /** True if a dump has counted the Regions of the stores. */
  readonly isMeasured: boolean;
  private readonly lackedByField = new Map<StoreField, boolean>();

  constructor(
    readonly described: Description,
    /** Returns the settings, rules and stores that obstruct PD. */
    readonly obstacles: () => readonly Unrendered<Obstacle>[],
    /** Returns the Regions that PD cannot repair. That is slow, so only the causes of a stuck repair ask. */
    readonly stuck: () => readonly StuckGroup[],
    /** Returns the steps that remove these obstacles. Without any, it returns those that end an outage. */
    readonly adviceFor: (obstacles: readonly TroubleObstacle[]) => readonly Unrendered<NextStep>[],
  ) {
    const hasDump = described.dumps.includes('store');
    this.tikv = described.stores
      .filter(({ node, hasPdId }) => node.role === 'tikv' && (hasPdId || !hasDump))
      .map((one) => ({ ...one, store: { uptimeMs: one.reported?.status.uptimeMs ?? 0, ...one.store } }));
    this.up = this.tikv.flatMap(({ state, store }) => (state === 'Up' ? store : []));
    this.isMeasured = hasDump && this.up.some(({ regionCount }) => regionCount > 0);
  }

  /** Returns those of the fields that the input does not show. `suspect` is the odd store. */
  lacking(fields: readonly StoreField[], suspect?: StoreWith<never>): StoreField[] {
    return fields.filter((field) =>
      fieldRows[field].of === 'suspect'
        ? suspect === undefined || !this.has(suspect, field)
        : cached(this.lackedByField, field, () => this.isLacked(field)),
    );
  }

  private isLacked(field: StoreField): boolean {
    // Without a list, the question is what PD would do with the stores of the files.
    if (!this.described.dumps.includes('store')) return false;
    if (field === 'nodeState') return this.described.standings.storeStates !== 'measured';
    if (fieldRows[field].of !== 'leaving') return this.up.some((store) => !this.has(store, field));
    // PD prints Offline for a dead store too. That matters if it and the others that are not up can be a majority.
    return (
      this.tikv.length - this.up.length >= this.described.view.config.replication.maxReplicas / 2 &&
      this.tikv.some(({ state, store }) => state === 'Offline' && !this.has(store, field))
    );
  }

  /** Returns true if the input shows this field of one of the stores in `tikv`. The field can then be read. */
  has<S extends StoreWith<never>, F extends StoreField>(store: S, field: F): store is S & StoreWith<F> {
    const reported = this.described.storeById.get(store.id)?.reported;
    return reported !== undefined && fieldRows[field].read(reported) !== undefined;
  }

  /** Returns the evidence with these fields, or undefined if the input lacks one of them. */
  given<F extends StoreField>(...fields: F[]): EvidenceOf<F> | undefined {
    return this.lacking(fields).length === 0 ? this : undefined;
  }

  /** Returns the figures of the stores that are up, in ascending order. */
  all(figure: (store: FullStore) => number): readonly number[] {
    return sortedFigures(this.up, figure);
  }

  /** Of two middle values, a test takes the one on the healthy side, so that half of the stores can be odd. */
  median(figure: (store: FullStore) => number, side: 'upper' | 'lower' = 'upper'): number {
    // A full disk is worth a word even if the others are empty.
    const sorted = sortedFigures(figure === figures.fill ? this.up : this.usual(), figure);
    return sorted[(sorted.length - (side === 'lower' ? 1 : 0)) >> 1] ?? 0;
  }

  /** Returns the stores that set the standard. If most hold under half an even share, those are the odd ones. */
  private readonly usual = once(() => {
    const held = this.given('regionSizeMib') ? figures.size : figures.regions;
    const even = sum(this.all(held)) / this.up.length;
    const holding = this.up.filter((store) => held(store) >= even / 2);
    return 2 * holding.length < this.up.length ? holding : this.up;
  });

  addressOf({ id }: StoreWith<never>): string {
    return this.described.storeById.get(id)?.node.id ?? String(id);
  }

  /** The dumps as they were read. */
  get dumped(): RunningState | undefined {
    return this.described.source.cluster.running?.state;
  }

  /** Returns the location labels of the rule for most data. */
  readonly levels = once((): readonly string[] => {
    const { classes, view } = this.described;
    return classes[0]?.rules[0]?.locationLabels ?? view.config.replication.locationLabels;
  });

  readonly target = once(() => commandTargetOf(this.described, []));

  /** Returns a step with the lines that its commands need before them. */
  step(title: Message, ...commands: Parameters<typeof commandsWithSetup>[0]): Unrendered<NextStep>[] {
    return [{ title, ...commandsWithSetup(commands, this.target()) }];
  }
}
