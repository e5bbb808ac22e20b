/** This module computes what the timeline of a simulation shows at one point in time. */

import { type Language, printShare, punctuation, render } from '#core/base';
import {
  eventSentence,
  idsIn,
  isInS3,
  type SeenNode,
  type SimulateResult,
  type TopologyInstance,
} from '#core/model';
import { nodeNumbersById } from './choice';
import { diskShares, type Shares } from './curves';
import { fillLevelOf, type NodeState } from './picture/appearance';
import { timeLabel } from './time-axis';

/** The state of the cluster at one position of the timeline's slider. */
export interface Moment {
  readonly time: string;
  /** The events at this time. If there are none, the most recent events, followed by their time. */
  readonly text: string;
  /** The value of each curve. */
  readonly values: readonly string[];
  /** The state of each instance and of S3, keyed by its number in the cluster's drawing. Healthy ones are omitted. */
  readonly states: Readonly<Record<number, NodeState>>;
  /** How full the disk of each instance is, as one base-36 digit per instance, or `-` if that is unknown. */
  readonly fills: string;
}

/** The maximum number of events named for one moment. The table of events lists all. */
const maxNamedEvents = 2;

/**
 * Returns the state at the time `tMs`, counted from the first event. `instances` are in drawing order. `realNodes` has
 * the states of the real cluster before the run.
 */
export function momentAt(
  tMs: number,
  result: SimulateResult,
  curves: readonly Shares[],
  instances: readonly TopologyInstance[],
  language: Language,
  realNodes: readonly SeenNode[] = [],
): Moment {
  const { events, stores, absences, lowSpaceRatio } = result;
  const punctuationMarks = punctuation(language);
  const usedShareByStore = diskShares(result, tMs);
  // An absence is a period in which a node is failed, impaired or outside the cluster.
  const idsWithFullDisk = idsIn(
    absences.filter(({ why }) => why === 'fullDisk'),
    'impaired',
    tMs,
  );
  // Show no fill level if the amount of data is only assumed (`lowSpaceRatio` is then undefined), if the disk's size is
  // only assumed, or if the data is in S3.
  const knownShares = stores.flatMap((store, index) => {
    const isFull = idsWithFullDisk.has(store.address);
    return lowSpaceRatio === undefined || store.isCapacityAssumed || (isInS3(store) && !isFull)
      ? []
      : [[store.address, isFull ? 1 : (usedShareByStore[index] ?? 0)] as const];
  });
  const diskShareById = new Map(knownShares);
  const idsByState = (['failed', 'outside', 'impaired'] as const).map((state) => ({
    state,
    ids: idsIn(absences, state, tMs),
  }));
  // A node that was down before stays down, until the simulation brings it back.
  const returnedIds = new Set(absences.flatMap(({ id, toMs }) => (toMs !== null && toMs <= tMs ? id : [])));
  const stillDownIds = new Set(
    realNodes.flatMap(({ id, state }) => (state === 'down' && !returnedIds.has(id) ? id : [])),
  );
  idsByState.unshift({ state: 'failed', ids: stillDownIds });
  // A node gets the first state in `idsByState` that lists it. Otherwise it is `low` if its disk is low on space.
  const states = [...nodeNumbersById(instances)].flatMap(([id, index]) => {
    const isLow = (diskShareById.get(id) ?? 0) >= (lowSpaceRatio ?? 1);
    const state = idsByState.find(({ ids }) => ids.has(id))?.state ?? (isLow ? 'low' : undefined);
    return state === undefined ? [] : [[index, state] as const];
  });
  const lastEventMs = events.findLast((event) => event.tMs <= tMs)?.tMs;
  const eventTexts = events.filter((event) => event.tMs === lastEventMs).map(eventSentence);
  const text = [
    ...eventTexts.slice(0, maxNamedEvents),
    ...(eventTexts.length > maxNamedEvents ? ['…'] : []),
  ].join(' · ');
  return {
    time: timeLabel(tMs, result, language),
    text:
      lastEventMs === undefined || lastEventMs === tMs
        ? text
        : text + punctuationMarks.remark(timeLabel(lastEventMs, result, language)),
    values: curves.map((curve) =>
      render(printShare(curve.findLast((point) => point.tMs <= tMs)?.share ?? 0), language),
    ),
    states: Object.fromEntries(states),
    fills: instances
      .map(({ id }) => (diskShareById.has(id) ? fillLevelOf(diskShareById.get(id) ?? 0).toString(36) : '-'))
      .join(''),
  };
}
