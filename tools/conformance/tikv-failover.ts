/** The time until all requests are served again: `client.recoveredMs` of `simulate` against failures of a running TiKV. */
import { quantile } from '../calibrate/errors';
import type { Aim, Note, Suite } from './suite';
import { compareFailovers, type Kind } from './tikv-failover/comparison';

const inRangeLeast = 0.9;
const middleErrorMost = 0.3;
/** The median of fewer runs is not judged. */
const runsLeast = 3;

export const tikvFailover: Suite = {
  kind: 'aims',
  endings: ['.json', '.yaml'],
  run: (files) => judgeFailovers(compareFailovers(files)),
};

/** A line for each run, and then the aims. Disturbed runs are listed, and do not count. */
export function judgeFailovers(kinds: readonly Kind[]): (Aim | Note)[] {
  const counted = kinds.flatMap((kind) => measuredS(kind).map((seconds) => isInRange(kind, seconds)));
  const inRange = counted.filter(Boolean).length;
  return [
    ...kinds.flatMap(runNotes),
    {
      name: 'undisturbed runs in the stated range',
      wanted: `${100 * inRangeLeast} %`,
      got: `${inRange} of ${counted.length}`,
      ok: inRange / counted.length >= inRangeLeast,
    },
    ...kinds.flatMap(middleAim),
  ];
}

function measuredS({ runs }: Kind): number[] {
  return runs.flatMap(({ disturbed, allServedS }) => (disturbed ? [] : allServedS));
}

function isInRange({ predicted: { recoveredMs } }: Kind, seconds: number): boolean {
  return recoveredMs !== null && recoveredMs.low <= 1000 * seconds && 1000 * seconds <= recoveredMs.high;
}

function runNotes(kind: Kind): Note[] {
  const range = kind.predicted.recoveredMs;
  const predicted =
    range === null ? 'never' : `${printed(range.mid)} (${printed(range.low)} to ${printed(range.high)})`;
  return kind.runs.map(({ number, disturbed, allServedS }) => {
    const verdict = isInRange(kind, allServedS) ? 'in the range' : 'outside the range';
    const figures = `predicted ${predicted}, measured ${printed(1000 * allServedS)}`;
    return {
      note: `run ${number}, ${kind.title}: ${figures}, ${disturbed ? 'disturbed and left out' : verdict}`,
    };
  });
}

function middleAim(kind: Kind): Aim[] {
  const measured = measuredS(kind);
  if (measured.length < runsLeast) return [];
  const medianMs = 1000 * quantile(measured, 0.5);
  const midMs = kind.predicted.recoveredMs?.mid ?? Number.POSITIVE_INFINITY;
  const error = midMs / medianMs - 1;
  return [
    {
      name: `the middle for ${kind.title}`,
      wanted: `${printed(medianMs)} ± ${100 * middleErrorMost} %`,
      got: `${printed(midMs)} (${error > 0 ? '+' : ''}${Math.round(100 * error)} %)`,
      ok: Math.abs(error) <= middleErrorMost,
    },
  ];
}

function printed(ms: number): string {
  return `${(ms / 1000).toFixed(1)} s`;
}
