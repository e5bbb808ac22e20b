/** Builds the inputs of the sizing formulas. A `GivenValue` is a value from the files, together with its source. */

import type { Message, Template } from '../../base/messages/message';
import { exactly, type Interval } from '../../base/units/quantity';
import { earlierOverrides } from '../../engines/formula/catalogue/earlier-names';
import type { GivenValue, Override } from '../../engines/formula/sheet';
import type { Plan } from '../../input/formats/plan/plan';
import { sources } from './assumptions';

export interface GivenInputs {
  /** The values, each with its name in the formulas. */
  readonly given: readonly (readonly [string, GivenValue])[];
  readonly assumptions: readonly Message[];
}

/** Returns a number or a range in base units, together with its source. */
export function givenValue(number: number | Interval, source: Template): GivenValue {
  return { value: typeof number === 'number' ? exactly(number) : number, source };
}

/** Returns the plan's overrides of the built-in formulas. */
export function planOverrides(plan: Plan | undefined): Override[] {
  const stated = plan?.formulas ?? [];
  const connected = earlierOverrides(stated.map(({ name }) => name)).map(([name, expression]) => ({
    name,
    expression,
  }));
  return [...stated, ...connected].map(({ name, expression }) => ({
    name,
    expression,
    source: sources.formulas,
  }));
}
