/** Defines the result of a search for a design: the design that was found, and the options that were rejected. */

import { hoursOfMonth } from '../../answers/size/machines';
import type { Order } from '../../answers/size/order';
import type { Finding } from '../../base/findings/finding';
import { type Message, message, tr } from '../../base/messages/message';
import type { Steps } from '../../base/steps';
import { printNumber } from '../../base/units/print';
import type { Description } from '../../model/description/describe';
import type { Design } from '../../model/results/design-result';
import type { SizeResult } from '../../model/results/size-result';
import type { InputFile } from '../../workspace/files';
import type { Candidate } from './candidate';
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
  readonly what: Message;
  readonly reason: Message;
  /** For the cause `p99`: the lowest latency that more nodes reached, in ms. */
  readonly lowestMs?: number;
}

/** Files that all commands accept. */
export interface Accepted {
  readonly files: readonly InputFile[];
  readonly cluster: Description;
  readonly size: Pick<SizeResult, 'outcome' | 'uses' | 'bottleneck'> & { readonly needs: readonly Order[] };
  readonly simulated: Design['simulated'];
  /** The findings that `check` still reports for the files. */
  readonly findings: readonly Finding[];
}

export interface Found extends Accepted {
  readonly design: Omit<
    Design,
    'name' | 'durations' | 'holds' | 'shortages' | 'isForProduction' | 'risks' | 'runsOut' | 'purchases'
  >;
  /** Undefined unless the design is for a new cluster. */
  readonly candidate?: Candidate;
  /** Notes from the search, such as the keys of the plan that it did not use. */
  readonly notes: readonly Message[];
}

export interface Attempt {
  readonly found?: Found;
  /** The rejected options. If no design was found, the first one gives the reason. */
  readonly rejected: readonly Rejection[];
}

export type Search = (wish: Wish) => Steps<Attempt>;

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
  const budget = (plan.objectives.budget?.value.mid ?? Number.POSITIVE_INFINITY) * hoursOfMonth;
  if (cost <= budget + 1e-6) return undefined;
  return message(messages.over, { cost: costMessage(cost, 'USD'), budget: costMessage(budget, 'USD') });
}
