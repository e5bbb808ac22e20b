import { differenceOf, type Phrase, phrasesOf } from '#core/answers';
import { render, rendered } from '#core/base';
import type { Analysis } from '#core/check';
import { type ChangeFiles, changing, openBoth, priceTag } from '#core/commands';
import { type ChangeResult, describeCluster } from '#core/model';
import { type InputFile, withNeighbours } from '#core/workspace';
import { forEditor } from '../../report/sentences';
import type { Asked } from './asked';

/** The deployed files, or the document's folder as it was then. */
export type Today =
  | { readonly files: readonly InputFile[]; readonly isFromDumps?: true }
  | { readonly folder: readonly InputFile[] };

export interface ChangeAsked extends Asked {
  readonly today: Today;
  readonly wanted: readonly InputFile[];
  /** The name of the cluster, where the files have several. */
  readonly cluster?: string;
}

/** What `regionwise change` answers. */
export function* change(
  _: Analysis,
  asked: ChangeAsked,
): Generator<unknown, ChangeResult | { readonly problem: string }> {
  const { language, cluster } = asked;
  const answer = yield* changing(sidesOf(asked), { language, ...(cluster !== undefined && { cluster }) });
  return answer.ok ? answer.result : { problem: forEditor(render(answer.problem, language)) };
}

/** A change as its lenses show it. */
export interface ChangeWords {
  readonly phrases: readonly Phrase[];
  /** What the whole change costs, and how much longer the cluster lasts. */
  readonly priceTag: readonly string[];
}

export const noChange: ChangeWords = { phrases: [], priceTag: [] };

/**
 * The words of its summary, without a play. None where the two cannot be compared, and none where the files are as in git:
 * what dumps beside them show otherwise is drift, and has findings.
 */
export function* difference(_: Analysis, asked: ChangeAsked): Generator<unknown, ChangeWords> {
  const { today, wanted, language } = asked;
  const written = wanted.filter(({ state }) => state !== true);
  const hasDumps = 'folder' in today && written.length < wanted.length;
  const edited = hasDumps ? yield* compared({ ...asked, wanted: written }) : undefined;
  const found = hasDumps && edited === undefined ? undefined : yield* compared(asked);
  if (found === undefined) return noChange;
  // Each side has its own plan, as in *What if*: the measurements in it are those of its nodes.
  const { sides, today: old, wanted: now } = (edited ?? found).both;
  const before = describeCluster(sides.today.cluster, old.plan ?? now.plan);
  const after = describeCluster(sides.wanted.cluster, now.plan ?? old.plan);
  return { phrases: found.phrases, priceTag: yield* priceTag(before, after, language) };
}

/** Undefined where nothing differs. */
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
