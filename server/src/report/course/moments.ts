/** This module computes what the timeline of a simulation shows at one point in time. */

import { type Language, printShare, punctuation, remembered, render } from '#core/base';
import {
  beforeMs,
  type ClusterReport,
  eventSentence,
  idsIn,
  instancesIn,
  isInS3,
  type SimulateResult,
  type ZoneRemark,
} from '#core/model';
import {
  deadLinksIn,
  hasRegionTable,
  regionTable,
  replicaMarks,
  type Value,
  zoneRemarkAt,
} from '#core/present';
import { nodeNumbersById } from '../choice';
import { diskShares, type ShareCurve } from '../curves';
import { type NodeAppearance, percentOf } from '../picture/appearance';
import { overloadedIdsAt, tidbCpuAt } from '../picture/cpu';
import { axisPositionOf, timeLabel } from '../time-axis';

/** What changes in the table of example Regions. */
export interface TableMoment {
  /** The shape in each cell, row by row, or a space. */
  readonly marks: string;
  /** The indexes of the columns whose store is down. */
  readonly down: readonly number[];
  readonly up: readonly Value[];
  /** The disk use of each column in per cent. The list is empty if no disk is known. */
  readonly disks: readonly (readonly [text: string, trend: 'grown' | ''])[];
}

/** A cut is `fresh` while more requests fail than will keep failing, and then `settled`. */
type CutPhase = 'fresh' | 'settled';

/** The state of the cluster at a step, or at a position of the slider. */
export interface CourseMoment {
  readonly tMs: number;
  /** The index of the last step so far. `isStep` is true at that step's own time. */
  readonly step: number;
  readonly isStep: boolean;
  readonly cut: CutPhase | undefined;
  /** The nearest position of the slider. */
  readonly stop: number;
  /** The remark of each zone in the drawing. */
  readonly remarks: readonly ZoneRemark[];
  readonly table: TableMoment | undefined;
  readonly time: string;
  /** The events at this time. If there are none, the most recent events, followed by their time. */
  readonly text: string;
  /** The value of each curve. */
  readonly values: readonly string[];
  /** The state of each instance and of S3, keyed by its number in the cluster's drawing. Healthy ones are omitted. */
  readonly states: Readonly<Record<number, NodeAppearance>>;
  /** How full the disk of each instance is, in per cent. The list is empty if no disk is known. */
  readonly fills: readonly (number | null)[];
  /** The use of TiDB's CPU in per cent, if it is known. */
  readonly cpu: number | undefined;
  /** The names of the links whose nodes at one end are all down. */
  readonly deadLinks: readonly string[];
}

/** The maximum number of events named for one moment. The table of events lists all. */
const maxNamedEvents = 2;

/** The share of failing requests above the lasting one that still counts as settled, because recovery has a long tail. */
const settledMargin = 0.05;

const numbersOf = remembered(nodeNumbersById);

/** Returns the state at the time `tMs`, counted from the first event. */
export function momentAt(
  tMs: number,
  result: SimulateResult,
  { stops, curves }: { readonly stops: readonly number[]; readonly curves: readonly ShareCurve[] },
  { picture, seen: realNodes = [] }: ClusterReport,
  language: Language,
): CourseMoment {
  const { events, steps, stores, absences, lowSpaceRatio } = result;
  const instances = instancesIn(picture.topology);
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
  const diskShareById = new Map<string, number>();
  stores.forEach((store, index) => {
    const isFull = idsWithFullDisk.has(store.address);
    if (lowSpaceRatio === undefined || store.isCapacityAssumed || (isInS3(store) && !isFull)) return;
    diskShareById.set(store.address, isFull ? 1 : (usedShareByStore[index] ?? 0));
  });
  // The nodes at the ends of a cut link run as before, and those behind a partition run too.
  const ofNodes = absences.filter((absence) => !isOfNetwork(absence));
  const idsByState: { state: NodeAppearance; ids: ReadonlySet<string> }[] = [
    { state: 'failed', ids: idsIn(ofNodes, 'failed', tMs) },
    // A node that joins later is also outside before the first event.
    { state: 'outside', ids: idsIn(ofNodes, 'outside', Math.max(0, tMs)) },
    { state: 'cutOff', ids: idsIn(absences.filter(isOfNetwork), 'failed', tMs) },
    { state: 'impaired', ids: idsIn(ofNodes, 'impaired', tMs) },
    { state: 'overloaded', ids: overloadedIdsAt(result, picture, tMs) },
  ];
  // A node that was down before stays down, until the simulation brings it back.
  const returnedIds = new Set(absences.flatMap(({ id, toMs }) => (toMs !== null && toMs <= tMs ? id : [])));
  const stillDownIds = new Set(
    realNodes.flatMap(({ id, state }) => (state === 'down' && !returnedIds.has(id) ? id : [])),
  );
  idsByState.unshift({ state: 'failed', ids: stillDownIds });
  // A node gets the first state in `idsByState` that lists it. Otherwise it is `low` if its disk is low on space.
  const states: Record<number, NodeAppearance> = {};
  numbersOf(instances).forEach((index, id) => {
    const isLow = (diskShareById.get(id) ?? 0) >= (lowSpaceRatio ?? 1);
    const state = idsByState.find(({ ids }) => ids.has(id))?.state ?? (isLow ? 'low' : undefined);
    if (state !== undefined) states[index] = state;
  });
  const lastEventMs = events.findLast((event) => event.tMs <= tMs)?.tMs;
  const lastEvents = events.filter((event) => event.tMs === lastEventMs);
  const text = [
    ...lastEvents.slice(0, maxNamedEvents).map(eventSentence),
    ...(lastEvents.length > maxNamedEvents ? ['…'] : []),
  ].join(' · ');
  const stepIndex = steps.findLastIndex((one) => one.tMs <= tMs);
  const step = steps[stepIndex];
  const downIds = new Set(idsByState.flatMap(({ state, ids }) => (state === 'failed' ? [...ids] : [])));
  const cpu = tidbCpuAt(result, picture, tMs);
  return {
    tMs,
    step: stepIndex,
    isStep: step?.tMs === tMs,
    cut: cutPhaseAt(result, tMs),
    stop: tMs === beforeMs ? 0 : Math.round(axisPositionOf(stops, tMs) * (stops.length - 1)),
    remarks: picture.cities
      .flatMap(({ zones }) => zones)
      .map((zone) => zoneRemarkAt(zone, result, step, downIds, language)),
    table: hasRegionTable(result) ? tableAt(tMs, result, diskShareById, language) : undefined,
    time: step?.kind === 'before' ? step.name : timeLabel(tMs, result, language),
    text:
      lastEventMs === undefined || lastEventMs === tMs
        ? text
        : text + punctuationMarks.remark(timeLabel(lastEventMs, result, language)),
    values: curves.map((curve) => {
      const point = curve.findLast((one) => one.tMs <= tMs);
      return point ? render(printShare(point.share), language) : '–';
    }),
    states,
    fills: (diskShareById.size > 0 ? instances : []).map(({ id }) =>
      diskShareById.has(id) ? percentOf(Math.min(1, diskShareById.get(id) ?? 0)) : null,
    ),
    cpu: cpu && percentOf(cpu),
    deadLinks: deadLinksIn(picture, downIds),
  };
}

/** Returns true if a node is absent only because links are cut. */
export function isOfNetwork({ why }: SimulateResult['absences'][number]): boolean {
  return why === 'cut' || why === 'partition';
}

/** Returns the phase of the cut that the result describes, or undefined if that cut is not in effect. */
export function cutPhaseAt({ cut, absences, client }: SimulateResult, tMs: number): CutPhase | undefined {
  const cuts = absences.filter(isOfNetwork);
  const hasEnded = cuts.length > 0 && cuts.every(({ toMs }) => toMs !== null && toMs <= tMs);
  if (cut === undefined || tMs < cut.fromMs || hasEnded) return undefined;
  const failing = client.errors.findLast((point) => point.tMs <= tMs)?.share ?? 0;
  return failing > cut.failing.high + settledMargin ? 'fresh' : 'settled';
}

function tableAt(
  tMs: number,
  result: SimulateResult,
  diskShareById: ReadonlyMap<string, number>,
  language: Language,
): TableMoment {
  const { groups, rows } = regionTable(result, tMs, language);
  const stores = groups.flatMap((group) => group.stores);
  const sharesBefore = diskShares(result, beforeMs);
  const hasDisks = stores.some(({ address }) => diskShareById.has(address));
  return {
    marks: rows.flatMap(({ cells }) => cells.map((mark) => (mark ? replicaMarks[mark].shape : ' '))).join(''),
    down: stores.flatMap(({ isDown }, column) => (isDown ? column : [])),
    up: rows.map(({ up }) => up),
    disks: (hasDisks ? stores : []).map(({ address, index, isDown }) => {
      if (isDown || !diskShareById.has(address)) return ['', ''];
      const percent = percentOf(diskShareById.get(address) ?? 0);
      return [String(percent), percent > percentOf(sharesBefore[index] ?? 0) ? 'grown' : ''];
    }),
  };
}
