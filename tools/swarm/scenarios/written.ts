/** What every result of a scenario with writes must keep. */

import type { SimulateResult } from '#core/model/results/results';
import type { WrittenResult } from '#core/model/results/simulation/writes-result';
import type { Drawn } from './draw';

type Invariant = (result: SimulateResult & WrittenResult, drawn: Drawn) => boolean;

const has = ({ files }: Drawn, pattern: RegExp) => files.some(({ text }) => pattern.test(text));

/** The Raft log and the placeholder file of a store, at most. */
const filesBytes = 15 * 1024 ** 3;

function numbersIn(value: unknown): number[] {
  if (typeof value === 'number') return [value];
  return typeof value === 'object' && value !== null ? Object.values(value).flatMap(numbersIn) : [];
}

export const writtenInvariants: Readonly<Record<string, Invariant>> = {
  'no more is accepted than offered': ({ writes, series }) =>
    writes.acceptedBytes <= writes.offeredBytes && series.every(({ written, offered }) => written <= offered),
  'what is refused has a limit': ({ writes }) =>
    writes.limit !== null || writes.offeredBytes - writes.acceptedBytes <= 1 + 1e-6 * writes.offeredBytes,
  'figures are finite and not negative': ({ series, writes, splits, merges, stores, curve }) =>
    numbersIn([series, writes, splits, merges, stores, curve]).every(
      (one) => one >= 0 && Number.isFinite(one),
    ),
  'no disk grows above 100 %': ({ series, stores }) =>
    series.every(({ fullest }) => fullest <= Math.max(1, series[0]?.fullest ?? 0) + 1e-9) &&
    stores.every(
      ({ before, after, capacityBytes }) => after.usedBytes <= Math.max(capacityBytes, before.usedBytes) + 1,
    ),
  'disk use follows the accepted bytes': ({ series, writes, stores }, drawn) => {
    const grown = (series.at(-1)?.usedBytes ?? 0) - (series[0]?.usedBytes ?? 0);
    const expected = writes.acceptedBytes * drawn.replicas * (drawn.writes?.diskPerByte ?? 0);
    const slack = 0.01 * expected + stores.length * filesBytes;
    const keepsAll = !has(drawn, /fail:|do: (drop|delete|recover|split|scaleIn)/) && writes.fullMs === null;
    return (
      (has(drawn, /do: delete/) || grown <= expected + slack) && (!keepsAll || grown >= 0.99 * expected - 1e6)
    );
  },
  'Regions change by splits and merges': ({ series, stores, splits, merges }) => {
    // The point at 0 shows the events at 0 already. Each store rounds its count.
    const start = stores.reduce((all, { before }) => all + before.leaders, 0);
    return Math.abs(start + splits - merges - (series.at(-1)?.regions ?? 0)) <= 2 + stores.length / 2;
  },
  'the series runs forward, in at most 500 points': ({ series }) =>
    series.length <= 500 && series.every(({ tMs }, at) => tMs > (series[at - 1]?.tMs ?? -1)),
  'the series has a point at 0, at each event and at the end': ({ series, horizonMs }, { writes }) =>
    [0, ...(writes?.eventsMs ?? []), horizonMs].every((ms) => series.some(({ tMs }) => tMs === ms)),
};
