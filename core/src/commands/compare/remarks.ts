/** Turns the notes on an option into remarks, and fills the option's `notes`, `details` and `caveats` from them. */

import { type Language, render, withoutRepeats } from '../../base/messages/message';
import { type Unrendered, unpublished } from '../../base/messages/rendered';
import type { ComparedOption } from '../../model/results/proposal/compare-result';
import { type Remark, type RemarkRow, remarksFrom } from '../../model/results/statements/remark';
import type { Note, ProposalNoteKind } from '../../workspace/proposal/note';

type Key = 'notes' | 'details' | 'caveats';

const places: Readonly<Record<ProposalNoteKind, Pick<Remark, 'part' | 'rank' | 'status'>>> = {
  danger: { part: 'also', rank: 'vital', status: 'warning' },
  problem: { part: 'also', rank: 'main', status: 'warning' },
  step: { part: 'todo', rank: 'main' },
  'file-step': { part: 'todo', rank: 'main' },
  assumption: { part: 'assumed', rank: 'main' },
  record: { part: 'assumed', rank: 'detail' },
};

/** Returns the remarks on the option at `index`, and its keys. A caveat can reverse the answer, so it is always shown. */
export function optionRemarks(
  index: number,
  notes: readonly Note[],
  caveats: readonly Note[],
  language: Language,
): { readonly remarks: readonly Unrendered<Remark>[]; readonly lists: Pick<ComparedOption, Key> } {
  const rowOf = (
    id: string,
    kind: ProposalNoteKind,
    note: Note,
    at: number,
    ...keys: Key[]
  ): RemarkRow<Key> => ({
    id: `${id}-${kind}`,
    topic: `option:${index}-${id}-${at}`,
    ...places[kind],
    ...(typeof note.args?.edit === 'string' && { edit: note.args.edit }),
    keys,
    texts: [note],
  });
  const rows = [
    ...caveats.map((note, at) =>
      note.kind === 'record'
        ? rowOf('caveat', note.kind, note, at, 'caveats')
        : { ...rowOf('caveat', note.kind ?? 'assumption', note, at, 'caveats'), rank: 'vital' as const },
    ),
    ...notes.map((note, at) =>
      (note.kind ?? 'record') === 'record'
        ? rowOf('note', 'record', note, at, 'notes', 'details')
        : rowOf('note', note.kind ?? 'record', note, at, 'notes'),
    ),
  ];
  const { field, textsOf } = remarksFrom(rows);
  const lists = (['notes', 'details', 'caveats'] as const).flatMap((key) => {
    const texts = withoutRepeats(textsOf(key)).map((text) => render(text, language));
    return texts.length > 0 ? [[key, texts]] : [];
  });
  return {
    remarks: field[unpublished],
    lists: Object.fromEntries(lists),
  };
}
