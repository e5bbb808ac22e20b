/** What a search ends with. */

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
  /** The part of the wish that stands in the way. `load`: it is beyond PD. `cost`: it would do, but another is cheaper. */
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
  /** Of `p99`: the lowest that more nodes gave, in ms. */
  readonly lowestMs?: number;
}

/** Files that all commands accept. */
export interface Accepted {
  readonly files: readonly InputFile[];
  readonly cluster: Description;
  readonly size: Pick<SizeResult, 'outcome' | 'uses' | 'bottleneck'> & { readonly needs: readonly Order[] };
  readonly simulated: Design['simulated'];
  /** What `check` still says of the files. */
  readonly findings: readonly Finding[];
}

export interface Found extends Accepted {
  readonly design: Omit<
    Design,
    'name' | 'durations' | 'holds' | 'shortages' | 'isForProduction' | 'risks' | 'runsOut' | 'purchases'
  >;
  /** Of a new cluster. */
  readonly candidate?: Candidate;
  /** Of the search: the keys that it did not use. */
  readonly notes: readonly Message[];
}

export interface Attempt {
  readonly found?: Found;
  /** Without a design, the first says why. */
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

/** Why the budget does not allow so many USD a month. Undefined where it does. */
export function overBudget({ plan }: Wish, cost: number): Message | undefined {
  const budget = (plan.objectives.budget?.value.mid ?? Number.POSITIVE_INFINITY) * hoursOfMonth;
  if (cost <= budget + 1e-6) return undefined;
  return message(messages.over, { cost: costMessage(cost, 'USD'), budget: costMessage(budget, 'USD') });
}
