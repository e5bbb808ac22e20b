/** The error of the disk space for each way to state the data. `measurements/README.md` describes the points. */

import { exactly, type Interval } from '#core/base/units/quantity';
import type { PlannedCluster } from '#core/generate/plan/question';
import { describeCluster } from '#core/model/description/describe';
import { scaled } from '#core/model/sizing/intervals';
import { openWorkspace } from '#core/workspace/workspace';
import { quantile } from '../calibrate/errors';
import type { Aim, CaseFile, Suite } from './suite';

interface Point {
  /** The disk space of one replica. */
  readonly diskBytes: number;
  readonly sizes: Partial<Record<'data' | 'innodbSize' | 'exportSize' | 'regions', number>>;
}

/** A prediction and the measured value. */
export type Trial = readonly [predicted: Interval, measured: number];

/** Each point is scaled to this disk space of one replica, at which the Raft log does not matter. */
export const scaledBytes = 1e12;

const section = (name: string, subnet: number) =>
  `${name}: [${[1, 2, 3].map((at) => `{ host: 10.0.${subnet}.${at} }`).join(', ')}]\n`;

/** Three TiKV, so that each store has one replica. */
const topology: CaseFile = {
  path: 'topology.yaml',
  text: ['pd_servers', 'tidb_servers', 'tikv_servers'].map(section).join(''),
};

/** Returns the cluster with the text of a plan. */
export function planned(text: string): PlannedCluster {
  const {
    clusters: [cluster],
    plans,
  } = openWorkspace([topology, { path: 'topology.plan.yaml', text }]);
  if (cluster === undefined) throw new Error('The topology has no cluster.');
  return { cluster, plan: plans.get(cluster) };
}

/** Returns the value of a formula, from which `size` takes its figure. */
export function figureOf(formula: string, text: string): Interval {
  const { cluster, plan } = planned(text);
  return describeCluster(cluster, plan).demand.sheet.value(formula) ?? exactly(0);
}

/** Returns the aim that the median error is at most `most` percent. */
export function errorAim(name: string, trials: readonly Trial[], most: number): Aim {
  const errors = trials.map(([{ mid }, measured]) => 100 * (mid / measured - 1));
  const median = quantile(errors.map(Math.abs), 0.5);
  const inRange = trials.filter(([{ low, high }, measured]) => low <= measured && measured <= high).length;
  const width = quantile(
    trials.map(([{ low, high }]) => high / low),
    0.5,
  );
  const extremes = `${Math.min(...errors).toFixed(0)} to ${Math.max(...errors).toFixed(0)} %`;
  return {
    name,
    wanted: `a median error of at most ${most} %`,
    got: `${median.toFixed(0)} % (${extremes}), ${inRange} of ${trials.length} in range, width ${width.toFixed(1)}`,
    ok: median <= most,
  };
}

export const disks: Suite = {
  kind: 'aims',
  endings: ['.json'],
  run: (files) => {
    const points = files.flatMap(({ text }) => JSON.parse(text) as Point[]);
    const sizesOf = (kind: keyof Point['sizes']) =>
      points.flatMap(({ diskBytes, sizes: { [kind]: bytes } }) =>
        bytes === undefined ? [] : Math.round((bytes * scaledBytes) / diskBytes),
      );
    const diskTrials = (kind: keyof Point['sizes'], key: string = kind) =>
      sizesOf(kind).map(
        (bytes): Trial => [figureOf('storage_per_store', `workload: { ${key}: ${bytes} B }`), scaledBytes],
      );
    const onDisk = `version: v8.5.0\nworkload: { sizeOnDisk: ${3 * scaledBytes} B }`;
    const regionBytes = scaled(figureOf('regions_count', onDisk), figureOf('region_size', onDisk).mid);
    const misuse = errorAim(
      'PD’s size of the Regions, mistaken for data',
      diskTrials('regions', 'data'),
      100,
    );
    return [
      errorAim('disk space from a size in MySQL', diskTrials('innodbSize'), 40),
      errorAim('disk space from an export', diskTrials('exportSize'), 40),
      errorAim('disk space from keys and values', diskTrials('data'), 40),
      errorAim(
        'size of the Regions from the space on disk',
        sizesOf('regions').map((bytes) => [regionBytes, bytes]),
        25,
      ),
      { note: `${misuse.name}: ${misuse.got}` },
    ];
  },
};
