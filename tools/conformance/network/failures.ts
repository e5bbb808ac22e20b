/** Compares `simulate` with recorded partitions and with recorded failures under DR auto-sync. */

import { simulate } from '#core/index';
import type { SimulateResult } from '#core/model/results/results';
import type { Aim, Note } from '../suite';
import { failureOf, filesOf } from './failure-inputs';
import { failingShare, type Run, recoverySeconds } from './failure-records';

/** A measured figure beside ours. */
interface Row {
  readonly kind: 'share' | 'recovery' | 'state';
  readonly text: string;
  readonly isMet: boolean;
}

/** `simulate` gives one time for a state of DR auto-sync, and no range. PD learns of a store only this often. */
const storeHeartbeatSeconds = 10;

/** The aims allow the misses that docs/reference/accuracy.md names, and no more. */
const aims = [
  { kind: 'share', name: 'shares of failing requests within the range', misses: 0 },
  { kind: 'recovery', name: 'times of recovery within the range', misses: 4 },
  { kind: 'state', name: `states of DR auto-sync within ${storeHeartbeatSeconds} s`, misses: 1 },
] as const;

/** Returns a line for each figure of each run, and the aims. */
export function failureResults(text: string): (Aim | Note)[] {
  const rows = (JSON.parse(text) as { failures: Run[] }).failures.flatMap((run, index) => {
    const title = `run ${index + 1}, ${run.failure}${run.forwarding ? ' with forwarding' : ''}, PD’s leader in ${run.pdLeader}`;
    const { client } = simulated(run);
    return [...shareRows(run, client), recoveryRow(run, client), ...stateRows(run)].map((row) => ({
      ...row,
      text: `${title}: ${row.text}${row.isMet ? '' : ', missed'}`,
    }));
  });
  return [
    ...rows.map(({ text: note }) => ({ note })),
    ...aims.map(({ kind, name, misses }) => {
      const all = rows.filter((row) => row.kind === kind);
      const met = all.filter(({ isMet }) => isMet).length;
      const least = all.length - misses;
      return { name, wanted: `at least ${least}`, got: `${met} of ${all.length}`, ok: met >= least };
    }),
  ];
}

/** Without `healsMs` the failure lasts, so that the result ends in the state that the real failure had reached. */
function simulated(run: Run, healsMs?: number): SimulateResult {
  const answer = simulate(filesOf(run), { ...failureOf(run), pdLeader: run.pdLeader, healsMs });
  if (!answer.ok) throw new Error(`simulate refuses ${run.failure}: ${JSON.stringify(answer)}`);
  return answer.result;
}

function shareRows(run: Run, { sites }: SimulateResult['client']): Row[] {
  const percent = (share: number) => Math.round(100 * share);
  return Object.keys(run.disturbed).map((site) => {
    const failing = sites.find((one) => one.site === site)?.failing;
    if (failing === undefined) throw new Error(`simulate says nothing of the site ${site}.`);
    const [low, high, measured] = [
      percent(failing.low),
      percent(failing.high),
      percent(failingShare(run, site)),
    ];
    const text = `${low === high ? low : `${low} to ${high}`} % fail in ${site}, for ${measured} %`;
    return { kind: 'share', text, isMet: low <= measured && measured <= high };
  });
}

function recoveryRow(run: Run, { recoveredMs }: SimulateResult['client']): Row {
  const measured = recoverySeconds(run);
  const seconds = (ms: number) => (ms / 1000).toFixed(1);
  const modelled = recoveredMs
    ? `after ${seconds(recoveredMs.mid)} s (${seconds(recoveredMs.low)} to ${seconds(recoveredMs.high)})`
    : 'never';
  const isMet =
    recoveredMs === null || measured === null
      ? recoveredMs === measured
      : recoveredMs.low <= 1000 * measured && 1000 * measured <= recoveredMs.high;
  return {
    kind: 'recovery',
    text: `recovery ${modelled}, for ${measured === null ? 'never' : `${measured} s`}`,
    isMet,
  };
}

function stateRows(run: Run): Row[] {
  if (!run.failure.startsWith('dr-')) return [];
  // The first state is `sync`, before the failure.
  const modelled = simulated(run, 1000 * run.seconds).drAutoSync?.states.slice(1) ?? [];
  return run.states.slice(1).map(([measured, state]) => {
    const seconds = (modelled.find((one) => one.state === state)?.tMs ?? Number.POSITIVE_INFINITY) / 1000;
    const isMet = Math.abs(seconds - measured) <= storeHeartbeatSeconds;
    return { kind: 'state', text: `${state} after ${Math.round(seconds)} s, for ${measured} s`, isMet };
  });
}
