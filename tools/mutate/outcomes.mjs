// What can become of a planted bug, and how the outcomes are counted.

export const isCaught = (result) => result?.outcome === 'caught' || result?.outcome === 'endless';

/**
 * Returns the score in sentences. Each bug has the result of the `landing`, and if that missed it, that of the `rest` of
 * the suite. A bug that the rest catches counts against the landing, also if the landing's tests were stopped early.
 */
export function scoreOf(bugs) {
  const byLanding = bugs.filter(({ landing }) => isCaught(landing)).length;
  const byAll = byLanding + bugs.filter(({ rest }) => isCaught(rest)).length;
  const undecided = bugs.filter(
    ({ landing, rest }) => !isCaught(rest) && [landing, rest].some((result) => result?.outcome === 'capped'),
  ).length;
  const share = byAll === 0 ? '' : `, which is ${((100 * byLanding) / byAll).toFixed(1)} %`;
  const score = `The suite caught ${byAll} of ${bugs.length} bugs. The landing caught ${byLanding} of those${share}.`;
  return undecided === 0
    ? score
    : `${score} For ${undecided} others, not all tests ran: raise --cap to decide.`;
}
