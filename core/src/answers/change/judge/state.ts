/** The judge of one state between the two ends of a change: `check` with its budgets, and `survive`. */

import { rememberedPair } from '../../../base/collections/remembered';
import type { ClusterState } from '../../actions/action';
import type { Runbook } from '../runbook';
import { type Checker, filesJudge } from './files';
import type { Flaw } from './flaw';
import { survivalJudge } from './survival';

export type StateJudge = (state: ClusterState) => readonly Flaw[];

/** Finds the flaws that neither end has. It serves both directions, and remembers equal states. */
export const stateJudge = rememberedPair((book: Runbook, checker: Checker): StateJudge => {
  const files = filesJudge(book, checker);
  const survival = survivalJudge(book);
  return (state) => [...files.flawsOf(state), ...survival(state, files.nodesOf(state))];
});
