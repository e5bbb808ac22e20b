/** Cuts a simulation off at one of its steps, so that the marks of each step are made like those of the end. */

import { sum } from '../../base/collections/sum';
import { idsIn } from '../../model/results/absences';
import type { SimulateResult } from '../../model/results/results';
import type { SimulatedStore } from '../../model/results/simulation/store-result';

/** The part of a simulation's result from which the marks are made. */
export type MarkedRun = Pick<
  SimulateResult,
  | 'absences'
  | 'companions'
  | 'cut'
  | 'likely'
  | 'lowSpaceRatio'
  | 'perhapsFailed'
  | 'series'
  | 'statements'
  | 'stores'
  | 'tiflash'
  | 'writes'
>;

/** Returns the run as if it ended at the step with this index. The last step stands for the end. */
export function untilStep(result: SimulateResult, index: number): MarkedRun {
  const { steps, curve, writes, cut, ...rest } = result;
  const step = steps[index];
  if (step === undefined || step === steps.at(-1)) return result;
  const { tMs } = step;
  const ifPast = (ms: number | null = null) => (ms !== null && ms <= tMs ? ms : null);
  const absences = result.absences
    .filter(({ fromMs, why }) => fromMs <= tMs || why === 'notJoined')
    .map((absence) => ({ ...absence, toMs: ifPast(absence.toMs) }));
  const [down, downAtEnd] = [
    idsIn(absences, 'failed', tMs),
    idsIn(result.absences, 'failed', Number.POSITIVE_INFINITY),
  ];
  // Some facts are recorded only for the end. They also hold earlier, while the same nodes are down.
  const isAsAtEnd = down.size === downAtEnd.size && [...down].every((id) => downAtEnd.has(id));
  const { usedShare } = curve.findLast((point) => point.tMs <= tMs) ?? {};
  const addedBytes = result.stores.map(({ capacityBytes }, at) =>
    usedShare ? ((usedShare[at] ?? 0) - (curve[0]?.usedShare[at] ?? 0)) * capacityBytes : 0,
  );
  const addedTo = (disk: string | undefined) =>
    sum(addedBytes.filter((_, at) => result.stores[at]?.sharedDisk === disk));
  const stores = result.stores.map(
    ({ noQuorum, refusesAtMs, diskBytes, ...store }, at): SimulatedStore => ({
      ...store,
      after: {
        state: store.before.state,
        leaders: step.leaders[at] ?? 0,
        peers: step.peers[at] ?? 0,
        usedBytes: store.before.usedBytes + (addedBytes[at] ?? 0),
      },
      fullAtMs: ifPast(store.fullAtMs),
      ...(refusesAtMs !== undefined && refusesAtMs <= tMs && { refusesAtMs }),
      ...(noQuorum !== undefined && isAsAtEnd && { noQuorum }),
      ...(diskBytes && { diskBytes: { ...diskBytes, after: diskBytes.before + addedTo(store.sharedDisk) } }),
    }),
  );
  return {
    ...rest,
    absences,
    stores,
    ...(cut && cut.fromMs <= tMs && { cut }),
    ...(down.size === 0 && { perhapsFailed: [] }),
    ...((down.size === 0 || !isAsAtEnd) && { companions: [] }),
    ...(writes && index > 0 && { writes, series: result.series?.filter((point) => point.tMs <= tMs) ?? [] }),
  };
}
