/** Turns the notes on an option into remarks. */

import type { Unrendered } from '../../base/messages/rendered';
import type { Remark } from '../../model/results/statements/remark';
import type { Note, ProposalNoteKind } from '../../workspace/proposal/note';

const places: Readonly<Record<ProposalNoteKind, Pick<Remark, 'part' | 'rank' | 'status'>>> = {
  danger: { part: 'also', rank: 'vital', status: 'warning' },
  problem: { part: 'also', rank: 'main', status: 'warning' },
  step: { part: 'todo', rank: 'main' },
  'file-step': { part: 'todo', rank: 'main' },
  assumption: { part: 'assumed', rank: 'main' },
  record: { part: 'assumed', rank: 'detail' },
};

/** Returns the remarks on the option at `index`. A caveat can reverse the answer, so it is always shown. */
export function optionRemarks(
  index: number,
  notes: readonly Note[],
  caveats: readonly Note[],
): Unrendered<Remark>[] {
  const remarkOf = (id: string, kind: ProposalNoteKind, note: Note, at: number): Unrendered<Remark> => ({
    id: `${id}-${kind}`,
    topic: `option:${index}-${id}-${at}`,
    ...places[kind],
    ...(typeof note.args?.edit === 'string' && { edit: note.args.edit }),
    text: note,
  });
  return [
    ...caveats.map((note, at) => ({
      ...remarkOf('caveat', note.kind ?? 'assumption', note, at),
      ...(note.kind !== 'record' && { rank: 'vital' as const }),
    })),
    ...notes.map((note, at) => remarkOf('note', note.kind ?? 'record', note, at)),
  ];
}
