/**
 * This module has the background jobs that compare the two *sides* of a change: the deployed cluster (`today`) and
 * the cluster in the editor (`wanted`).
 */

import { type DifferencePhrase, phrasesOf } from '#core/answers';
import { render, rendered } from '#core/base';
import type { Analysis } from '#core/check';
import { type ChangeFiles, changing, type DeployedVersion, openProposal, priceTag } from '#core/commands';
import { writtenPath } from '#core/input';
import { differenceIn, type InputFile, withNeighbours } from '#core/workspace';
import type { JobParams } from './job-params';

/**
 * The files of the deployed cluster, in one of two forms. `files` lists them exactly. `folder` is the document's folder
 * at a git revision, and the document and its related files are picked from it.
 */
export type DeployedFiles =
  | { readonly files: readonly InputFile[]; readonly isFromDumps?: true }
  | { readonly folder: readonly InputFile[] };

export interface ChangeJobParams extends JobParams {
  readonly today: DeployedFiles;
  readonly wanted: readonly InputFile[];
  /** The name of the cluster, if the files have several. */
  readonly cluster?: string;
}

/** Returns the result of `regionwise change` as JSON with its remarks, or the problem that prevents it. */
export function* change(
  _: Analysis,
  params: ChangeJobParams,
): Generator<unknown, { readonly json: string } | { readonly problem: string }> {
  const { language, cluster } = params;
  const answer = yield* changing(sidesOf(params), { language, ...(cluster !== undefined && { cluster }) });
  return answer.ok ? { json: JSON.stringify(answer.result) } : { problem: render(answer.problem, language) };
}

/** The texts that the lenses show for a change. */
export interface ChangeLensTexts {
  /** One phrase for each difference, such as `+2 TiKV`. */
  readonly phrases: readonly DifferencePhrase[];
  /** The effects of the whole change, such as `+1,900 USD a month` and `lasts 9 months longer`. */
  readonly priceTag: readonly string[];
}

export const noChange: ChangeLensTexts = { phrases: [], priceTag: [] };

/**
 * Returns the summary of a change, without simulating it. Returns `noChange` if the two sides cannot be compared or
 * do not differ.
 */
export function* difference(
  { today: day }: Analysis,
  params: ChangeJobParams,
): Generator<unknown, ChangeLensTexts> {
  const { today, wanted, language } = params;
  // If the deployed side comes from git, first compare the sides without the dumps. If they are then equal, the user
  // has edited nothing, and only the running cluster has drifted. The findings report that instead.
  const wantedWithoutDumps = wanted.filter(({ state: isDump }) => isDump !== true);
  const comparesGitWithDumps = 'folder' in today && wantedWithoutDumps.length < wanted.length;
  const comparisonWithoutDumps = comparesGitWithDumps
    ? yield* compareSides({ ...params, wanted: wantedWithoutDumps }, day)
    : undefined;
  const comparison =
    comparesGitWithDumps && comparisonWithoutDumps === undefined
      ? undefined
      : yield* compareSides(params, day);
  if (comparison === undefined) return noChange;
  return { phrases: comparison.phrases, priceTag: yield* priceTag(comparison.proposal, language, day) };
}

/**
 * Compares the two sides. Returns their proposal, with a phrase for each difference. Returns undefined if they cannot
 * be read or do not differ.
 */
function* compareSides(params: ChangeJobParams, day: string | undefined) {
  const { language } = params;
  const opened = openProposal(sidesOf(params), { language, today: day });
  if (!opened.ok) return undefined;
  yield;
  const proposal = opened.result;
  const phrases = rendered<DifferencePhrase[]>(phrasesOf(differenceIn(proposal)), language);
  return phrases.length === 0 ? undefined : { proposal, phrases };
}

function sidesOf({ path, today, wanted }: ChangeJobParams): ChangeFiles {
  const { files, isFromDumps = false } = deployedVersionOf(path, today);
  return { today: files, wanted, isFromDumps };
}

/** Returns the deployed files of the document at `path`. */
export function deployedVersionOf(path: string, deployed: DeployedFiles): DeployedVersion {
  return 'files' in deployed ? deployed : { files: withNeighbours(writtenPath(path), deployed.folder) };
}
