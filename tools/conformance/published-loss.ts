/**
 * The chance that nodes that fail together hold all copies of some chunk. Source: Cidon et al., Copysets (ATC 2013), as
 * jaynavar/Copysets reproduces it. These are the paper's schemes, none of which is PD's.
 */
import type { Point } from '../calibrate/points';

/** Not a number where the inputs do not name a scheme. */
export function lossProbability({
  N = Number.NaN,
  failed = Number.NaN,
  params = '',
}: Point['inputs']): number {
  const read = (pattern: RegExp) => Number(pattern.exec(params)?.[1]);
  const [copies, chunks, scatter] = [read(/R=(\d+)/), read(/(\d+) chunks/), read(/S=(\d+)/)];
  const [all, lost] = [choose(N, copies), choose(failed, copies)];
  if (Number.isNaN(scatter)) return 1 - (1 - lost / all) ** ((N * chunks) / copies);
  // The reproduction's window is one node wider than the paper's.
  const copysets = params.includes('window')
    ? N * choose(scatter + 1, copies - 1)
    : Math.floor((N * scatter) / (copies - 1) / copies);
  return 1 - (1 - copysets / all) ** lost;
}

function choose(n: number, k: number): number {
  return k > 0 ? (choose(n - 1, k - 1) * n) / k : 1;
}
