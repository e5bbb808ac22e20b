/** The judge of one state between the two ends of a change: `check` with its budgets, and `survive`. */

import { rememberedPair } from '../../../base/collections/remembered';
import type { ClusterState } from '../../actions/action';
import type { Runbook } from '../runbook';
import { type Checker, filesJudge } from './files';
import type { Flaw } from './flaw';
import { labelFlaws } from './labels';
import { survivalJudge } from './survival';

export type StateJudge = (state: ClusterState) => readonly Flaw[];

/** Finds the flaws that neither end has. It serves both directions, and remembers equal states. */
export const stateJudge = rememberedPair((book: Runbook, checker: Checker): StateJudge => {
  const files = filesJudge(book, checker);
  const survival = survivalJudge(book);
  return (state) => {
    const ids = files.nodesOf(state);
    const lost = survival(state, ids);
    // The rules on PD's majority say the same as a lost failure.
    return [
      ...files.flawsOf(state).filter(({ key }) => lost.length === 0 || !key.startsWith('pd/')),
      ...labelFlaws(book.sides, state.cluster, ids),
      ...lost,
    ];
  };
});
