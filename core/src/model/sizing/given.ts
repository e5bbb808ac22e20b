/** Values that the formulas take from the files. */

import type { Message, Template } from '../../base/messages/message';
import { exactly, type Interval } from '../../base/units/quantity';
import type { GivenValue } from '../../engines/formula/sheet';

export interface Inputs {
  readonly given: readonly (readonly [string, GivenValue])[];
  readonly assumptions: readonly Message[];
}

/** A number or a range in base units, with where it comes from. */
export function value(number: number | Interval, source: Template): GivenValue {
  return { value: typeof number === 'number' ? exactly(number) : number, source };
}
