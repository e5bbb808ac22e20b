/** Drawn scenarios against what every result must keep, judged from the result alone. */

import { simulateScenario } from '#core/commands/simulate';
import type { SimulateResult } from '#core/model/results/results';
import { type Drawn, drawScenario, scenarioPath } from './draw';
import { writtenInvariants } from './written';

type Invariant = (result: SimulateResult, drawn: Drawn) => boolean;

const sum = (values: readonly number[]) => values.reduce((all, value) => all + value, 0);

/** Where the data stays as it is. */
const unwrittenInvariants: Readonly<Record<string, Invariant>> = {
  'peers are conserved': ({ stores }, { peers }) => sum(stores.map(({ after }) => after.peers)) === peers,
  'bytes are conserved': ({ stores }) =>
    Math.abs(sum(stores.map(({ before, after }) => after.usedBytes - before.usedBytes))) < 1,
  'every Region that is available has one leader': ({ stores, unavailable }) => {
    const available =
      sum(stores.map(({ before }) => before.leaders)) * (1 - (unavailable.at(-1)?.share ?? 0));
    // An expected share is no whole number of Regions, and each store's count is rounded.
    return Math.abs(sum(stores.map(({ after }) => after.leaders)) - available) <= stores.length / 2;
  },
  'no store takes copies faster than its limit': ({ stores, curve, absences }, { peers, peersPerMinute }) => {
    const copyBytes = sum(stores.map(({ before }) => before.usedBytes)) / peers;
    // A point of the curve may show the copies of its whole slice of time.
    const slack = 12;
    return curve.every((from, at) =>
      curve.slice(at, at + 40).every((to) =>
        stores.every(({ address, capacityBytes }, place) => {
          // What fills a disk at once is no copy.
          if (absences.some(({ id, why }) => id === address && why === 'fullDisk')) return true;
          const taken =
            (((to.usedShare[place] ?? 0) - (from.usedShare[place] ?? 0)) * capacityBytes) / copyBytes;
          return taken <= ((to.tMs - from.tMs) / 60_000) * peersPerMinute + slack;
        }),
      ),
    );
  },
  'service is back once all has healed': ({ healsMs, client }) =>
    healsMs === undefined || client.errors.at(-1)?.share === 0,
};

const invariants: Readonly<Record<string, Invariant>> = {
  'curves run forward, between 0 and 1': ({ unavailable, client }) =>
    [unavailable, client.errors].every((points) =>
      points.every(({ tMs, share }, at) => tMs > (points[at - 1]?.tMs ?? -1) && share >= 0 && share <= 1),
    ),
  'the share that lacks a copy is no remainder of rounding': ({ curve }) =>
    curve.every(({ underReplicated: share }) => share === 0 || (share > 1e-14 && share <= 1)),
  'ranges are in order': ({ client: { recoveredMs: range } }) =>
    range === null || (range.low <= range.mid && range.mid <= range.high),
  'the play comes to rest': ({ horizonMs }) => horizonMs < 7 * 86_400_000,
  'the verdict has words': ({ verdict }) =>
    verdict.sentence !== '' && !/NaN|undefined|∞|\{/.test(verdict.sentence),
};

/** What the scenario of a seed violates. The play itself checks Raft's safety and PD's books. */
export function violationsOf(seed: number): string[] {
  const drawn = drawScenario(seed);
  const play = () => simulateScenario(drawn.files, { scenario: scenarioPath, language: 'en' });
  const answer = play();
  if (!answer.ok) return [`it can be played: ${JSON.stringify(answer.problem.args)}`];
  const { result } = answer;
  const brokenOf = <T>(all: Readonly<Record<string, (result: T, drawn: Drawn) => boolean>>, judged: T) =>
    Object.entries(all).flatMap(([name, holds]) => (holds(judged, drawn) ? [] : [name]));
  const { series, writes, splits = 0, merges = 0 } = result;
  const broken = [
    ...brokenOf(invariants, result),
    ...(drawn.writes === undefined ? brokenOf(unwrittenInvariants, result) : []),
    ...(series && writes ? brokenOf(writtenInvariants, { ...result, series, writes, splits, merges }) : []),
  ];
  return JSON.stringify(play()) === JSON.stringify(answer)
    ? broken
    : [...broken, 'the same seed gives the same bytes'];
}

/** Prints each violation with its scenario, and returns the exit code. */
export function runScenarios(from: number, seeds: number, print: (line: string) => void): number {
  let failed = 0;
  for (let seed = from; seed < from + seeds; seed++) {
    const violations = violationsOf(seed);
    if (violations.length === 0) continue;
    failed++;
    print(`seed ${seed} violates: ${violations.join('; ')}`);
    for (const { path, text } of drawScenario(seed).files)
      if (seeds === 1 || path === scenarioPath) print(`# ${path}\n${text}`);
  }
  print(`${seeds} scenarios, ${failed} with violations`);
  return failed === 0 ? 0 : 1;
}
