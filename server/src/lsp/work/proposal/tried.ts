/** Opens a proposal for the report, so that it can be read and failed before it is applied. */

import { type Language, type Result, remembered } from '#core/base';
import { type Analysis, analyse } from '#core/check';
import { editedVersion } from '#core/commands';
import type { Wanted } from '#core/generate';
import type { Proposal } from '#core/workspace';
import { titlesOf } from '../../../report/compare/alternatives';
import { trialOf } from '../what-if';

/** A proposal for the cluster with this id, in the file at `path`. */
export interface Tried {
  readonly path: string;
  readonly cluster: string;
  readonly wanted: Wanted;
}

/** The workspace replaces what the files alone say, because it has what the proposal takes over from today. */
const analysisOf = remembered(
  ({ files, options: { today: _, ...options }, workspace }: Proposal, today: string): Analysis => ({
    ...analyse(files, { ...options, language: 'en', ...(today && { today }) }),
    ...workspace,
  }),
);

/** Returns the analysis of the cluster that the column *Proposal* shows, or undefined if the files lack the cluster. */
export function* openTried(
  analysis: Analysis,
  { wanted, ...target }: Tried,
  language: Language,
): Generator<
  unknown,
  Result<{ readonly analysis: Analysis; readonly titles: readonly string[] }> | undefined
> {
  const trial = trialOf(analysis, { ...target, language })?.trial;
  if (trial === undefined) return undefined;
  const proposed = yield* trial.listing(wanted);
  if (!proposed.ok) return proposed;
  const { proposal } = editedVersion(trial.uneditedProposal(), proposed.result.proposal, [], language);
  if (!proposal.ok) return proposal;
  const titles = titlesOf(proposed.result.parts, language);
  return { ok: true, result: { analysis: analysisOf(proposal.result, analysis.today ?? ''), titles } };
}
