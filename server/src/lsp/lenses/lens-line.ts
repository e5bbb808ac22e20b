/**
 * This module chooses the titles of the lenses above one line. They must fit into an editor that has the report open
 * beside it.
 */
import type { CodeLens, Command, Range } from 'vscode-languageserver';
import { groupBy } from '#core/base';
import { width } from '#core/model';
import type { LensNote } from '../../protocol/lens-note';

/** The width of a line of lenses in columns, including the separators that editors add. */
export const maxLensLineColumns = 70;

/** The width of a cluster's name, where a kustomization has the lenses of several. */
export const maxNameColumns = 10;
const separatorColumns = ' | '.length;

/**
 * A lens whose available width is not known yet. It has either a list of titles, or data from which its title is
 * computed later.
 */
export type LensText =
  | {
      /** Alternative titles, from longest to shortest. If the last title is empty, the lens may be dropped. */
      readonly titles: readonly string[];
      /** True if the last title is only for a line that the other titles would overflow. */
      readonly hasLastResort?: boolean | undefined;
      readonly command: Omit<Command, 'title'>;
      readonly note?: LensNote;
    }
  /**
   * An unresolved lens, whose title is computed later. It reserves `columns`. Its final width, which adds a share of
   * the unused columns, is stored in `data.room`.
   */
  | { readonly data: object; readonly columns: number };

export type LensDraft = LensText & { readonly range: Range };

/**
 * Chooses a title for each lens. The lenses of a line start with their shortest titles, and take turns to get a
 * longer one while there is room. A lens leaves its last resort before any other grows. No title is truncated.
 */
export function fitLenses(drafts: readonly LensDraft[]): CodeLens[] {
  return [...groupBy(drafts, ({ range }) => range.start.line).values()].flatMap(fitLine);
}

/** Returns the first title that fits into `columns`, or else the last title. */
export function fitTitle(titles: readonly string[], columns: number): string {
  return titles.find((title) => width(title) <= columns) ?? titles.at(-1) ?? '';
}

function fitLine(drafts: readonly LensDraft[]): CodeLens[] {
  const columnsOf = (title = '') => (title === '' ? 0 : width(title) + separatorColumns);
  const titledDrafts = drafts.filter((draft) => 'titles' in draft);
  const chosenTitles = new Map<LensDraft, string | undefined>(
    titledDrafts.map((draft) => [draft, draft.titles.at(-1)]),
  );
  const minColumns = (draft: LensDraft) =>
    'data' in draft ? draft.columns + separatorColumns : columnsOf(chosenTitles.get(draft));
  // Each lens is counted with a separator, but the last lens has none. Add that width back.
  let freeColumns = drafts.reduce(
    (remaining, draft) => remaining - minColumns(draft),
    maxLensLineColumns + separatorColumns,
  );
  const lengthen = (draft: (typeof titledDrafts)[number], indexFromEnd: number) => {
    const longer = draft.titles.at(-indexFromEnd);
    const extraColumns = columnsOf(longer) - columnsOf(chosenTitles.get(draft));
    if (longer === undefined || extraColumns > freeColumns) return;
    chosenTitles.set(draft, longer);
    freeColumns -= extraColumns;
  };
  for (const draft of titledDrafts) if (draft.hasLastResort) lengthen(draft, 2);
  for (
    let indexFromEnd = 2;
    titledDrafts.some((draft) => draft.titles.length >= indexFromEnd);
    indexFromEnd++
  )
    for (const draft of titledDrafts) lengthen(draft, indexFromEnd + (draft.hasLastResort ? 1 : 0));
  const extraPerUnresolvedLens = Math.floor(freeColumns / (drafts.length - titledDrafts.length));
  return drafts.flatMap((draft): CodeLens[] => {
    const { range } = draft;
    if ('data' in draft)
      return [{ range, data: { ...draft.data, room: draft.columns + extraPerUnresolvedLens } }];
    const title = chosenTitles.get(draft) ?? '';
    const { command, note } = draft;
    return title === '' ? [] : [{ range, command: { title, ...command }, ...(note && { data: { note } }) }];
  });
}
