/** This module chooses the titles of the lenses above one line, so that they fit beside an open report. */
import type { CodeLens, Command, Range } from 'vscode-languageserver';
import { groupBy } from '#core/base';
import { width } from '#core/model';
import type { LensNote } from '../../protocol/lens-note';

/** The width of a line of lenses in columns, including the separators that editors add. */
export const lineColumns = 70;

const separatorColumns = ' | '.length;

/** A lens whose available width is not known yet. */
export type LensText =
  | {
      /** Alternative titles, from longest to shortest. If the last title is empty, the lens may be dropped. */
      readonly titles: readonly string[];
      readonly command: Omit<Command, 'title'>;
      readonly note?: LensNote;
      /** True if the lens only opens the report. It comes last and reserves no columns, so an open report may hide it. */
      readonly isSpare?: true;
    }
  /** An unresolved lens. Its data receives a `room` of `columns` plus its share of the unused columns. */
  | { readonly data: object; readonly columns: number };

export type LensDraft = LensText & { readonly range: Range };

/** Chooses a title for each lens. The lenses of a line take turns to grow while there is room. No title is truncated. */
export function fitLenses(drafts: readonly LensDraft[]): CodeLens[] {
  return [...groupBy(drafts, ({ range }) => range.start.line).values()].flatMap(fitLine);
}

/** Returns the first title that fits into `columns`, or else the last title. */
export function fitTitle(titles: readonly string[], columns: number): string {
  return titles.find((title) => width(title) <= columns) ?? titles.at(-1) ?? '';
}

function fitLine(drafts: readonly LensDraft[]): CodeLens[] {
  const cost = (title = '') => (title === '' ? 0 : width(title) + separatorColumns);
  const titled = drafts.filter((draft) => 'titles' in draft);
  const titles = new Map<LensDraft, string | undefined>(titled.map((draft) => [draft, draft.titles.at(-1)]));
  const least = (draft: LensDraft) =>
    'data' in draft ? draft.columns + separatorColumns : draft.isSpare ? 0 : cost(titles.get(draft));
  let free = drafts.reduce((left, draft) => left - least(draft), lineColumns + separatorColumns);
  for (let step = 2; titled.some((draft) => draft.titles.length >= step); step++) {
    for (const draft of titled) {
      const longer = draft.titles.at(-step);
      const more = cost(longer) - cost(titles.get(draft));
      if (longer === undefined || more > free) continue;
      titles.set(draft, longer);
      free -= more;
    }
  }
  const share = Math.floor(free / (drafts.length - titled.length));
  return drafts.flatMap((draft): CodeLens[] => {
    const { range } = draft;
    if ('data' in draft) return [{ range, data: { ...draft.data, room: draft.columns + share } }];
    const title = titles.get(draft) ?? '';
    const { command, note } = draft;
    return title === '' ? [] : [{ range, command: { title, ...command }, ...(note && { data: { note } }) }];
  });
}
