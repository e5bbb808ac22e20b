import { type Language, printShare, punctuation, render } from '#core/base';
import { idsIn, isInS3, type SeenNode, type SimulateResult, type TopologyInstance } from '#core/model';
import { eventSentence } from '#core/present';
import { partNumbers } from './choice';
import { diskShares, type Shares } from './curves';
import { fillStep, type NodeState } from './drawing';
import { timeLabel } from './time-axis';

/** The state of the cluster at one position of the timeline's slider. */
export interface Moment {
  readonly time: string;
  /** The events at this time or, between events, the latest events with their time. */
  readonly text: string;
  /** The value of each curve. */
  readonly values: readonly string[];
  /** The state of each instance and of S3, by `data-node` number. Healthy ones are omitted. */
  readonly states: Readonly<Record<number, NodeState>>;
  /** The fill level of each instance as one base-36 digit, or `-` if it has none. */
  readonly fills: string;
}

/** The maximum number of events named for one moment. The table of events lists all. */
const eventsMost = 2;

/**
 * Returns the moment `tMs` after the first event. `instances` are in drawing order. `seen` has the real states before
 * the run.
 */
export function momentAt(
  tMs: number,
  result: SimulateResult,
  curves: readonly Shares[],
  instances: readonly TopologyInstance[],
  language: Language,
  seen: readonly SeenNode[] = [],
): Moment {
  const { events, stores, absences, lowSpaceRatio } = result;
  const signs = punctuation(language);
  const used = diskShares(result, tMs);
  const full = idsIn(
    absences.filter(({ why }) => why === 'fullDisk'),
    'impaired',
    tMs,
  );
  // Show no fill level if the amount of data or the disk's size is only assumed, or if the data is in S3.
  const known = stores.flatMap((store, at) => {
    const isFull = full.has(store.address);
    return lowSpaceRatio === undefined || store.isCapacityAssumed || (isInS3(store) && !isFull)
      ? []
      : [[store.address, isFull ? 1 : (used[at] ?? 0)] as const];
  });
  const shares = new Map(known);
  const conditions = (['failed', 'outside', 'impaired'] as const).map((state) => ({
    state,
    ids: idsIn(absences, state, tMs),
  }));
  // A node that was down before stays down, until the simulation brings it back.
  const back = new Set(absences.flatMap(({ id, toMs }) => (toMs !== null && toMs <= tMs ? id : [])));
  const down = new Set(seen.flatMap(({ id, state }) => (state === 'down' && !back.has(id) ? id : [])));
  conditions.unshift({ state: 'failed', ids: down });
  const states = [...partNumbers(instances)].flatMap(([id, at]) => {
    const isLow = (shares.get(id) ?? 0) >= (lowSpaceRatio ?? 1);
    const state = conditions.find(({ ids }) => ids.has(id))?.state ?? (isLow ? 'low' : undefined);
    return state === undefined ? [] : [[at, state] as const];
  });
  const lastMs = events.findLast((event) => event.tMs <= tMs)?.tMs;
  const happened = events.filter((event) => event.tMs === lastMs).map(eventSentence);
  const text = [...happened.slice(0, eventsMost), ...(happened.length > eventsMost ? ['…'] : [])].join(' · ');
  return {
    time: timeLabel(tMs, result, language),
    text:
      lastMs === undefined || lastMs === tMs
        ? text
        : text + signs.remark(timeLabel(lastMs, result, language)),
    values: curves.map((one) =>
      render(printShare(one.findLast((each) => each.tMs <= tMs)?.share ?? 0), language),
    ),
    states: Object.fromEntries(states),
    fills: instances
      .map(({ id }) => (shares.has(id) ? fillStep(shares.get(id) ?? 0).toString(36) : '-'))
      .join(''),
  };
}
