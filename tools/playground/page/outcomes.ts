import { StateEffect, StateField } from '@codemirror/state';
import { Decoration, type DecorationSet, EditorView } from '@codemirror/view';
import type { OutcomeLine } from '../../../server/src/protocol/requests';

const setOutcomes = StateEffect.define<DecorationSet>();

/** What became of the instances in a simulation. The style sheet draws each behind its line. An edit outdates them all. */
export const outcomes = StateField.define<DecorationSet>({
  create: () => Decoration.none,
  update: (shown, { docChanged, effects }) =>
    effects.find((effect) => effect.is(setOutcomes))?.value ?? (docChanged ? Decoration.none : shown),
  provide: (field) => EditorView.decorations.from(field),
});

export function showOutcomes(view: EditorView, lines: readonly OutcomeLine[]): void {
  const { doc } = view.state;
  const marks = lines
    .filter(({ line }) => line < doc.lines)
    .map(({ line, text, state }) =>
      Decoration.line({ attributes: { 'data-outcome': text, 'data-state': state } }).range(
        doc.line(line + 1).from,
      ),
    );
  view.dispatch({ effects: setOutcomes.of(Decoration.set(marks, true)) });
}
