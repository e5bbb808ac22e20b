import { absolute, type FileChange, render } from '#core/base';
import type { Analysis } from '#core/check';
import type { Wanted } from '#core/generate';
import type { JobParams } from '../job-params';
import { trialOf } from '../what-if';

export interface ProposalChangesParams extends JobParams {
  /** The id of a cluster in the file at `path`. */
  readonly cluster: string;
  readonly wanted: Wanted;
}

export interface ProposalChanges {
  readonly changes: readonly FileChange[];
  readonly changesHardware: boolean;
}

/** The background job of *Apply*. Returns the changes that write a proposal, or undefined if the files lack the cluster. */
export function* proposalChanges(
  analysis: Analysis,
  { wanted, ...params }: ProposalChangesParams,
): Generator<unknown, ProposalChanges | { readonly problem: string } | undefined> {
  const trial = trialOf(analysis, params)?.trial;
  if (trial === undefined) return undefined;
  // This takes the slow steps in slices. The calls below find its result in the cache.
  yield* trial.listing(wanted);
  const changes = trial.changes(wanted);
  if (!changes.ok) return { problem: render(changes.problem, params.language) };
  return { changes: changes.result.map(detached), changesHardware: trial.changesHardware(wanted) };
}

/** Returns the change without its links into the parsed file, which would be copied to the other thread with it. */
export function detached(change: FileChange): FileChange {
  const block = { path: change.path, text: change.before, start: 0 };
  return {
    ...change,
    edits: change.edits.map(({ at, newText }) => ({ at: { ...absolute(at), block }, newText })),
  };
}
