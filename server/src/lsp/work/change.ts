import { differenceOf, type Phrase, phrasesOf } from '#core/answers';
import { render, rendered } from '#core/base';
import type { Analysis } from '#core/check';
import { type ChangeFiles, changing, openBoth, priceTag } from '#core/commands';
import { type ChangeResult, describeCluster } from '#core/model';
import { type InputFile, withNeighbours } from '#core/workspace';
import { forEditor } from '../../report/sentences';
import type { Asked } from './asked';

/** The deployed version: either its files, or the document's folder at a git revision. */
export type DeployedFiles =
  | { readonly files: readonly InputFile[]; readonly isFromDumps?: true }
  | { readonly folder: readonly InputFile[] };

export interface ChangeAsked extends Asked {
  readonly today: DeployedFiles;
  readonly wanted: readonly InputFile[];
  /** The name of the cluster, if the files have several. */
  readonly cluster?: string;
}

/** Returns the result of `regionwise change`, or the problem that prevents it. */
export function* change(
  _: Analysis,
  asked: ChangeAsked,
): Generator<unknown, ChangeResult | { readonly problem: string }> {
  const { language, cluster } = asked;
  const answer = yield* changing(sidesOf(asked), { language, ...(cluster !== undefined && { cluster }) });
  return answer.ok ? answer.result : { problem: forEditor(render(answer.problem, language)) };
}

/** The texts that the lenses show for a change. */
export interface ChangeWords {
  readonly phrases: readonly Phrase[];
  /** The cost of the whole change, and how much longer the cluster's capacity lasts. */
  readonly priceTag: readonly string[];
}

export const noChange: ChangeWords = { phrases: [], priceTag: [] };

/**
 * Returns the summary of a change, without simulating it. Returns no change if the two sides cannot be compared, or
 * if the files are the same as in git. In that case a difference from the dumps is drift, which findings report.
 */
export function* difference(_: Analysis, asked: ChangeAsked): Generator<unknown, ChangeWords> {
  const { today, wanted, language } = asked;
  const written = wanted.filter(({ state }) => state !== true);
  const hasDumps = 'folder' in today && written.length < wanted.length;
  const edited = hasDumps ? yield* compared({ ...asked, wanted: written }) : undefined;
  const found = hasDumps && edited === undefined ? undefined : yield* compared(asked);
  if (found === undefined) return noChange;
  // Each side uses its own plan, as in *What if*, because a plan's measurements belong to that side's nodes.
  const { sides, today: old, wanted: now } = (edited ?? found).both;
  const before = describeCluster(sides.today.cluster, old.plan ?? now.plan);
  const after = describeCluster(sides.wanted.cluster, now.plan ?? old.plan);
  return { phrases: found.phrases, priceTag: yield* priceTag(before, after, language) };
}

/** Compares the two sides. Returns undefined if they cannot be read or do not differ. */
function* compared(asked: ChangeAsked) {
  const { language } = asked;
  const opened = openBoth(sidesOf(asked), { language });
  if (!opened.ok) return undefined;
  yield;
  const both = opened.result;
  const phrases = rendered<Phrase[]>(
    phrasesOf(differenceOf(both.sides.today.cluster, both.sides.wanted.cluster)),
    language,
  );
  return phrases.length === 0 ? undefined : { both, phrases };
}

function sidesOf({ path, today, wanted }: ChangeAsked): ChangeFiles {
  return 'files' in today
    ? { today: today.files, wanted, isFromDumps: today.isFromDumps === true }
    : { today: withNeighbours(path, today.folder), wanted };
}
