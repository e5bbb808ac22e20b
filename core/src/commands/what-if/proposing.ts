/**
 * Makes the one proposal of an editor from its list of parts: a remedy or the values of the controls, and then the edits
 * of the tab *Design*.
 */

import { once } from '../../base/collections/remembered';
import { type Language, localized, type Message, message, tr, verbatim } from '../../base/messages/message';
import { type Result, refused } from '../../base/result';
import type { Steps } from '../../base/steps';
import { editTitle, parseEdit } from '../../generate/reshape/cluster-edit';
import { refusedEdit } from '../../generate/reshape/refused-edit';
import { editableProposal, withEdit } from '../../generate/reshape/reshape';
import type { Wanted } from '../../generate/what-if/control-definition';
import { controlFor } from '../../generate/what-if/control-for';
import { changedControlValues, withControlValue } from '../../generate/what-if/rewrite';
import { dumpedKeys, withoutDumps } from '../../generate/what-if/without-dumps';
import type { Proposal } from '../../workspace/proposal/proposal';
import type { FirstOrder } from './first-order';

const valueTitle = tr('{label}: {value}');

const placesTitle = tr('Where the machines are');

const minJoinedPlaces = 3;

const failedPart = tr(
  'Nothing was changed, because “{title}” cannot be made. {problem} Take that edit out of the proposal first.',
);

/** One entry of the list. The user can take each back alone. */
export interface ProposalPart {
  /** The name of a control, `remedy`, the index of an edit, or several indexes with commas. */
  readonly key: string | number;
  readonly title: Message;
  /** Why an edit does not fit the files. The proposal is then shown without it, and cannot be applied. */
  readonly problem?: Message;
}

export interface ProposalWithParts {
  readonly proposal: Proposal;
  readonly parts: readonly ProposalPart[];
}

/** Returns the proposal only if all its parts were made. Half of it may do harm, as a removal without its replacement does. */
export function withAllParts({ proposal, parts }: ProposalWithParts): Result<Proposal> {
  const failed = parts.find(({ problem }) => problem !== undefined);
  if (failed?.problem === undefined) return { ok: true, result: proposal };
  // An edit that stands alone may come from a dialog, which shows no proposal.
  return parts.length === 1
    ? { ok: false, problem: failed.problem }
    : refused(failedPart, { title: failed.title, problem: failed.problem });
}

/** Makes the proposals for one version of the files. */
export class Proposer {
  /** The results of the last request. The next one usually differs in only one part, and reuses the results before it. */
  private lastSteps: readonly {
    readonly from: Proposal;
    readonly key: string;
    readonly made: Result<Proposal>;
  }[] = [];

  constructor(
    readonly unedited: () => Proposal,
    private readonly language: Language,
  ) {}

  /**
   * Returns the unedited proposal without the dumps of the stores, because they would override some tried values. Their
   * measurements move into the plan. If the files cannot express what the dumps show, the dumps stay.
   */
  readonly withoutDumps = once(() => withoutDumps(this.unedited()) ?? this.unedited());

  /**
   * Returns the proposal with all parts. If a dump would override one of them, its `today` loses the dumps too, so that
   * the two differ only in those parts. Fails if a value cannot be written.
   */
  *proposing(wanted: Wanted, remedy: FirstOrder | undefined): Steps<Result<ProposalWithParts>> {
    const { language, lastSteps } = this;
    const { edits = [] } = wanted;
    const values = remedy ? [] : changedControlValues(this.withoutDumps(), wanted);
    const ignoresDumps = edits.length > 0 || values.some(([key]) => dumpedKeys.includes(key));
    let proposal = remedy?.proposal ?? (ignoresDumps ? this.withoutDumps() : this.unedited());
    const steps: (typeof lastSteps)[number][] = [];
    const step = (key: string, make: (from: Proposal) => Result<Proposal>) => {
      const from = proposal;
      const made = lastSteps.find((last) => last.from === from && last.key === key)?.made ?? make(from);
      steps.push({ from, key, made });
      if (made.ok) proposal = made.result;
      return made;
    };
    const edited = (edit: Parameters<typeof withEdit>[1]) => (from: Proposal) => {
      const start = editableProposal(from);
      return start.ok ? withEdit(start.result, edit, language) : start;
    };
    const parts: ProposalPart[] = remedy
      ? [{ key: 'remedy', title: localized(() => remedy.order.title) }]
      : [];
    for (const [key, value] of values) {
      const control = controlFor(this.withoutDumps(), key);
      const made = step(
        `${key} ${value}`,
        key === 'replicas'
          ? edited({ kind: key, count: value })
          : (from) => withControlValue(from, [key, value]),
      );
      if (!made.ok) return made;
      if (control)
        parts.push({
          key,
          title: message(valueTitle, { label: message(control.label), value: control.print(value) }),
        });
      yield;
    }
    for (const [key, text] of edits.entries()) {
      const edit = parseEdit(text);
      const made = edit.ok ? step(text, edited(edit.result)) : edit;
      const refusal = made.ok ? undefined : refusedEdit(text, made.problem);
      const shown = refusal?.edit ?? text;
      const title =
        edit.ok && shown === text ? editTitle(edit.result) : message(verbatim('{shown}'), { shown });
      parts.push({ key, title, ...(refusal && { problem: refusal.problem }) });
      yield;
    }
    this.lastSteps = steps;
    return { ok: true, result: { proposal, parts: withPlacesJoined(parts, edits) } };
  }
}

/** One form can state the places of many machines. Those edits are one part, so that they do not bury the others. */
function withPlacesJoined(parts: readonly ProposalPart[], edits: readonly string[]): readonly ProposalPart[] {
  const places = parts.filter(({ key, problem }) => !problem && edits[Number(key)]?.startsWith('place '));
  if (places.length < minJoinedPlaces) return parts;
  const joined = { key: places.map(({ key }) => key).join(), title: message(placesTitle) };
  return parts.flatMap((part) => (part === places[0] ? joined : places.includes(part) ? [] : part));
}
