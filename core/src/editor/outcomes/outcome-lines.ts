/** Builds the texts that the editor shows after the lines of a file. They say what a simulation did to each instance. */

import { append } from '../../base/collections/maps';
import { formatIn, type Language, tr } from '../../base/messages/message';
import { punctuation } from '../../base/messages/punctuation';
import type { Place } from '../../base/text/tree/node';
import type { Instance } from '../../input/cluster/cluster';
import { idsIn } from '../../model/results/absences';
import type { SimulateResult } from '../../model/results/results';
import { width } from '../../model/results/width';
import { idsCutOff } from './cut-outcomes';
import { type OutcomeState, outcomesOf, type ProcessOutcome } from './outcomes';

/** The simulation outcome for one line of a file, which describes one instance or all Pods of a component. */
export interface LineOutcome {
  /** The token that stands for the instance or component, such as the host's value. It determines the line. */
  readonly head: Place;
  /** The whole entry of the instance. Absent if the line stands for several. */
  readonly entry?: Place | undefined;
  /** Selects the colour of the text. `filling` is a warning, `full` a severe warning, and `same` neutral. */
  readonly state: OutcomeState;
  /** The text shown after the line, with one figure. */
  readonly text: string;
  /** The text of the hover. */
  readonly detail: string;
  /** The ids of the line's instances that are down at the end. */
  readonly down: readonly string[];
  /** The ids of those that keep running, but are cut off from the majority. */
  readonly cutOff: readonly string[];
}

const messages = {
  allDown: tr('✕ all Pods down'),
  someDown: tr('✕ {pods} down'),
  someCutOff: tr('✕ {pods} cut off'),
  othersToo: tr('{down} · others {text}'),
  several: tr('several Pods'),
  eachPod: tr('each Pod {text}'),
  somePods: tr('some Pods {text}'),
};

/** The width of the text after an instance's line that is visible between the explorer and the report. */
const maxColumns = 28;

/** The line of a group of Pods is short, so it leaves more room. */
const maxGroupColumns = 40;

/** The most Pods that a line names. The lens above it counts them. */
const maxNamedPods = 2;

/** The maximum number of Pods that a hover lists by name. */
const maxListedPods = 12;

/**
 * Returns one outcome for each line, in the order of the instances. Lines with nothing to report are omitted. `step` is
 * an index into the result's steps, by default the last.
 */
export function outcomeLines(
  result: SimulateResult,
  instances: readonly Instance[],
  language: Language,
  step?: number,
): LineOutcome[] {
  const instanceOutcomes = outcomesOf(result, instances, language, step);
  const byHead = new Map<Place, ProcessOutcome[]>();
  for (const [index, { head }] of instances.entries())
    if (instanceOutcomes[index]) append(byHead, head, instanceOutcomes[index]);
  const entries = new Map(instances.map(({ head, place }) => [head, place]));
  const idsDownAtEnd = idsIn(result.absences, 'failed', Number.POSITIVE_INFINITY);
  const cutOffAtEnd = idsCutOff(result.absences);
  const silentIdsOf = (outcomes: readonly ProcessOutcome[]) => {
    const ids = outcomes.map(({ id }) => id).filter((id) => idsDownAtEnd.has(id));
    return {
      down: ids.filter((id) => !cutOffAtEnd.has(id)),
      cutOff: ids.filter((id) => cutOffAtEnd.has(id)),
    };
  };
  return [...byHead]
    .map(([head, outcomes]) => {
      const { text, ...merged } = mergeOutcomes(outcomes, language);
      const isGroup = outcomes.length > 1;
      return {
        head,
        entry: isGroup ? undefined : entries.get(head),
        ...merged,
        text: shortenToFit(text, isGroup ? maxGroupColumns : maxColumns),
        ...silentIdsOf(outcomes),
      };
    })
    .filter(({ text }) => text !== '');
}

/** Drops the last ` · ` parts of a text until it fits. The first part is always kept. */
export function shortenToFit(text: string, columns = maxColumns): string {
  const parts = text.split(' · ');
  while (parts.length > 1 && width(parts.join(' · ')) > columns) parts.pop();
  return parts.join(' · ');
}

/** Returns the outcome of a line. Several outcomes on one line are the Pods of a component. */
function mergeOutcomes(
  outcomes: readonly ProcessOutcome[],
  language: Language,
): Omit<LineOutcome, 'head' | 'down' | 'cutOff'> {
  const [first, second] = outcomes;
  if (first !== undefined && second === undefined) {
    const { text, detail } = first;
    // If the text will be shortened, the hover shows it in full.
    if (detail === '' || detail === text) return { ...first, detail: text };
    return shortenToFit(text) === text ? first : { ...first, detail: `${text}  \n${detail}` };
  }
  const format = formatIn(language);
  const count = outcomes.length;
  const failedPods = outcomes.filter(({ state }) => state === 'failed');
  const mostAffected = (['full', 'filling', 'grows', 'same', 'met'] as const)
    .map((worst) => outcomes.find(({ state, text }) => state === worst && text !== ''))
    .find(Boolean);
  const detail = outcomes
    .slice(0, maxListedPods)
    .map((outcome) => `${outcome.id}: ${outcome.text === '' ? outcome.detail : outcome.text}`)
    .concat(count > maxListedPods ? ['…'] : [])
    .join('  \n');
  if (failedPods.length === count) return { state: 'failed', text: format(messages.allDown), detail };
  // A Pod's name begins with that of its cluster, which the file already says.
  const named = (pods: readonly ProcessOutcome[]) => {
    const names = pods.map(({ id }) => /[^-]+-\d+$/.exec(id)?.[0] ?? id).join(punctuation(language).comma);
    return {
      pods: pods.length > maxNamedPods || width(names) > maxColumns ? format(messages.several) : names,
    };
  };
  const text = mostAffected?.text ?? '';
  if (failedPods.length === 0) {
    const cutOff = outcomes.filter(({ cut }) => cut === 'off');
    if (cutOff.length > 0) return { state: 'full', text: format(messages.someCutOff, named(cutOff)), detail };
    // Pods at different sites lack different things, and the cause leaves no room for a name.
    if (mostAffected?.cut !== undefined) {
      const worst = outcomes.filter((outcome) => outcome.text === text).length;
      return { state: mostAffected.state, text: `${text} (${worst}/${count})`, detail };
    }
    // Do not say "each Pod" if only some Pods are affected, for example by a slow disk. Each text starts with a symbol
    // such as ▲ or ↑, so comparing the first characters shows whether the effects differ.
    if (mostAffected !== undefined && outcomes.some((outcome) => outcome.text[0] !== mostAffected.text[0])) {
      const textWithId = `${mostAffected.id} ${mostAffected.text}`;
      const fits = width(shortenToFit(textWithId)) <= maxColumns;
      return {
        state: mostAffected.state,
        text: fits ? textWithId : format(messages.somePods, { text: mostAffected.text }),
        detail,
      };
    }
    return {
      state: mostAffected?.state ?? 'same',
      text: text === '' ? '' : format(messages.eachPod, { text }),
      detail,
    };
  }
  const down = format(messages.someDown, named(failedPods));
  return { state: 'full', text: text === '' ? down : format(messages.othersToo, { down, text }), detail };
}
