import { differenceOf, type Phrase, phrasesOf } from '#core/answers';
import { render } from '#core/base';
import type { Analysis } from '#core/check';
import { type ChangeFiles, changing, openBoth } from '#core/commands';
import type { ChangeResult } from '#core/model';
import { type InputFile, withNeighbours } from '#core/workspace';
import type { Asked } from './asked';

/** The deployed files, or the document's folder as it was then. */
export type Today =
  | { readonly files: readonly InputFile[]; readonly isFromDumps?: true }
  | { readonly folder: readonly InputFile[] };

export interface ChangeAsked extends Asked {
  readonly today: Today;
  readonly wanted: readonly InputFile[];
}

/** What `regionwise change` answers. */
export function* change(
  _: Analysis,
  asked: ChangeAsked,
): Generator<unknown, ChangeResult | { readonly problem: string }> {
  const { language } = asked;
  const answer = yield* changing(sidesOf(asked), { language });
  return answer.ok ? answer.result : { problem: render(answer.problem, language) };
}

/**
 * The words of its summary, without a play. None where the two cannot be compared, and none where the files are as in git:
 * what dumps beside them show otherwise is drift, and has findings.
 */
export function* difference(_: Analysis, asked: ChangeAsked): Generator<unknown, Phrase[]> {
  const { today, wanted } = asked;
  const written = wanted.filter(({ state }) => state !== true);
  if ('folder' in today && written.length < wanted.length) {
    const edits = yield* phrases({ ...asked, wanted: written });
    if (edits.length === 0) return edits;
  }
  return yield* phrases(asked);
}

function* phrases(asked: ChangeAsked): Generator<unknown, Phrase[]> {
  const { language } = asked;
  const both = openBoth(sidesOf(asked), { language });
  if (!both.ok) return [];
  yield;
  const { today, wanted } = both.result.sides;
  return phrasesOf(differenceOf(today.cluster, wanted.cluster), language);
}

function sidesOf({ path, today, wanted }: ChangeAsked): ChangeFiles {
  return 'files' in today
    ? { today: today.files, wanted, isFromDumps: today.isFromDumps === true }
    : { today: withNeighbours(path, today.folder), wanted };
}
