/** Defines the result of a search for a design: the design that was found, and the options that were rejected. */

import type { Order } from '../../answers/size/order';
import type { Finding } from '../../base/findings/finding';
import { type Message, message, tr } from '../../base/messages/message';
import type { Steps } from '../../base/steps';
import { hoursPerMonth } from '../../base/units/factors';
import { printNumber } from '../../base/units/print';
import type { Description } from '../../model/description/describe';
import type { Design } from '../../model/results/design-result';
import type { SizeResult } from '../../model/results/size-result';
import type { InputFile } from '../../workspace/files';
import type { DesignCandidate } from './candidate';
import type { Wish } from './wish';

export interface Rejection {
  /** The requirement that ruled the option out. `load`: PD cannot carry the load. `cost`: another option is cheaper. */
  readonly cause:
    | 'sites'
    | 'stock'
    | 'machine'
    | 'load'
    | 'p99'
    | 'rto'
    | 'restore'
    | 'budget'
    | 'cost'
    | 'other';
  /** The option that was rejected, such as a machine for a role. */
  readonly what: Message;
  readonly reason: Message;
  /** For a machine type that is too small or too rare: a sentence with its figures, which stands alone. */
  readonly figures?: Message;
  /** For the cause `p99`: the lowest latency that more nodes reached, in ms. */
  readonly lowestMs?: number;
}

/** The files of a design that passed the checks of all commands, with the results of these checks. */
export interface Accepted {
  readonly files: readonly InputFile[];
  readonly described: Description;
  /** The parts of the answer of the `size` command that a design reports. */
  readonly size: Pick<SizeResult, 'outcome' | 'uses' | 'bottleneck'> & { readonly needs: readonly Order[] };
  /** The findings that `check` still reports for the files. */
  readonly findings: readonly Finding[];
}

/** A design that a search has found. The fields in `Omit` are computed later, and only for designs that are shown. */
export interface FoundDesign extends Accepted {
  readonly design: Omit<
    Design,
    | 'name'
    | 'durations'
    | 'holds'
    | 'holdsAtAssumedCost'
    | 'shortages'
    | 'isForProduction'
    | 'risks'
    | 'runsOut'
    | 'purchases'
    | 'simulated'
    | 'waits'
  >;
  /** The arrangement and the machines of a new cluster. Undefined if the design adds nodes to today's cluster. */
  readonly candidate?: DesignCandidate;
  /** Set if the scheduler's engine cannot tell whether all Pods start on the design's pools. */
  readonly undecidedStart?: Message | undefined;
  /** Notes from the search, such as the keys of the plan that it did not use. */
  readonly notes: readonly SearchNote[];
}

/** Says what a note of a search is about. `remarks.ts` gives each kind its place on a screen. */
export type DesignNoteKind =
  | 'analytics'
  | 'compute-pods'
  | 'dropped-keys'
  | 'graceful-wait'
  | 'like-today'
  | 'missing-price'
  | 'measured-disks'
  | 'monitoring'
  | 'one-tiflash-replica'
  | 'pods'
  | 'scaled-load'
  | 'shared-machines'
  | 'unused-keys';

interface SearchNote {
  readonly kind: DesignNoteKind;
  readonly text: Message;
}

/** Returns a note for each of the texts that apply. */
export function notesOf(
  kind: DesignNoteKind,
  ...texts: readonly (Message | false | undefined)[]
): SearchNote[] {
  return texts.flatMap((text) => (text ? { kind, text } : []));
}

/** The result of one search. `found` is absent if no design meets the wish. */
export interface DesignAttempt {
  readonly found?: FoundDesign;
  /** The rejected options. If no design was found, the first one gives the reason. */
  readonly rejected: readonly Rejection[];
}

export type DesignSearch = (wish: Wish) => Steps<DesignAttempt>;

const messages = {
  USD: tr('{cost} USD a month'),
  relative: tr('{cost} points'),
  over: tr('It costs {cost}, and the budget is {budget}'),
};

export function costMessage(cost: number, unit: Design['costUnit']): Message {
  return message(messages[unit], { cost: printNumber(cost) });
}

/** Returns why `cost`, in USD a month, exceeds the budget, or undefined if it does not. */
export function overBudget({ plan }: Wish, cost: number): Message | undefined {
  // The plan holds the budget as a price per hour.
  const budget = (plan.objectives.budget?.value.mid ?? Number.POSITIVE_INFINITY) * hoursPerMonth;
  if (cost <= budget + 1e-6) return undefined;
  return message(messages.over, { cost: costMessage(cost, 'USD'), budget: costMessage(budget, 'USD') });
}
