/** The lenses above one line must fit beside an open report. */
import type { CodeLens, Command, Range } from 'vscode-languageserver';
import { groupBy } from '#core/base';
import { width } from '#core/model';
import type { LensNote } from '../../protocol/lens-note';

/** Columns of a line of lenses, with the separators that editors put between them. */
export const lineColumns = 70;

const separatorColumns = ' | '.length;

/** A lens before it is known how much room it has. */
export type LensText =
  | {
      /** The same in ever fewer words. A last title that is empty lets the lens go. */
      readonly titles: readonly string[];
      readonly command: Omit<Command, 'title'>;
      readonly note?: LensNote;
      /** It only opens the report, so it ends the line and takes no columns: beside an open report it may be cut off. */
      readonly isSpare?: true;
    }
  /** Its title comes later. It is told its `room`: at least `columns`, and its share of what the others leave. */
  | { readonly data: object; readonly columns: number };

export type LensDraft = LensText & { readonly range: Range };

/** The lenses of a line take turns at their next longer title, while the line has room. No title is ever cut. */
export function fitLenses(drafts: readonly LensDraft[]): CodeLens[] {
  return [...groupBy(drafts, ({ range }) => range.start.line).values()].flatMap(fitLine);
}

/** The first title with at most so many columns, else the last. */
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
