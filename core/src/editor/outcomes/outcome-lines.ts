import { append } from '../../base/collections/maps';
import { formatIn, type Language, tr } from '../../base/messages/message';
import type { Place } from '../../base/text/tree/node';
import type { Instance } from '../../input/cluster/cluster';
import { idsIn } from '../../model/results/absences';
import type { SimulateResult } from '../../model/results/results';
import { width } from '../../model/results/width';
import { type Outcome, type OutcomeState, outcomesOf } from './outcomes';

/** The simulation outcome for one line of a file, which describes one instance or all Pods of a component. */
export interface LineOutcome {
  readonly head: Place;
  readonly state: OutcomeState;
  /** The text shown after the line, at most 40 columns wide. */
  readonly text: string;
  readonly detail: string;
  /** The ids of the line's instances that are down at the end. */
  readonly down: readonly string[];
}

const messages = {
  all: tr('✕ all {count} Pods down'),
  some: tr('✕ {gone} of {count} Pods down'),
  each: tr('each Pod {text}'),
  few: tr('some Pods {text}'),
};

/** The most columns that the text after a line may take. */
const markColumns = 40;

/** The most Pods that a hover lists by name. */
const listedMost = 12;

/** Returns one outcome for each line, in the order of the instances. Lines with nothing to report are omitted. */
export function outcomeLines(
  result: SimulateResult,
  instances: readonly Instance[],
  language: Language,
): LineOutcome[] {
  const found = outcomesOf(result, instances, language);
  const byHead = new Map<Place, Outcome[]>();
  for (const [index, { head }] of instances.entries()) if (found[index]) append(byHead, head, found[index]);
  const failed = idsIn(result.absences, 'failed', Number.POSITIVE_INFINITY);
  const downOf = (outcomes: readonly Outcome[]) =>
    outcomes.map(({ id }) => id).filter((id) => failed.has(id));
  return [...byHead]
    .map(([head, outcomes]) => ({ head, ...together(outcomes, language), down: downOf(outcomes) }))
    .filter(({ text }) => text !== '')
    .map((line) => ({ ...line, text: fitMark(line.text) }));
}

/** Drops the last ` · ` parts of a text until it fits. The first part is always kept. */
export function fitMark(text: string): string {
  const parts = text.split(' · ');
  while (parts.length > 1 && width(parts.join(' · ')) > markColumns) parts.pop();
  return parts.join(' · ');
}

function together(outcomes: readonly Outcome[], language: Language): Omit<LineOutcome, 'head' | 'down'> {
  const [only, second] = outcomes;
  if (only !== undefined && second === undefined) {
    const { text, detail } = only;
    // If the text will be shortened, the hover shows it in full.
    return fitMark(text) === text || detail === text ? only : { ...only, detail: `${text}  \n${detail}` };
  }
  const format = formatIn(language);
  const count = outcomes.length;
  const gone = outcomes.filter(({ state }) => state === 'failed');
  const other = outcomes.find(({ state, text }) => state !== 'failed' && text !== '');
  const detail = outcomes
    .slice(0, listedMost)
    .map((each) => `${each.id}: ${each.text === '' ? each.detail : each.text}`)
    .concat(count > listedMost ? ['…'] : [])
    .join('  \n');
  if (gone.length === count) return { state: 'failed', text: format(messages.all, { count }), detail };
  const text = other?.text ?? '';
  if (gone.length === 0) {
    // Do not say "each Pod" about something that affects only some Pods, such as a slow disk.
    const troubled = outcomes.find(({ state }) => state === 'filling' || state === 'full') ?? other;
    if (troubled !== undefined && outcomes.some((each) => each.text[0] !== troubled.text[0])) {
      const named = `${troubled.id} ${troubled.text}`;
      const fits = width(fitMark(named)) <= markColumns;
      return {
        state: troubled.state,
        text: fits ? named : format(messages.few, { text: troubled.text }),
        detail,
      };
    }
    return {
      state: other?.state ?? 'same',
      text: text === '' ? '' : format(messages.each, { text }),
      detail,
    };
  }
  const state = other?.state === 'full' ? 'full' : 'filling';
  return { state, text: format(messages.some, { gone: gone.length, count }), detail };
}
