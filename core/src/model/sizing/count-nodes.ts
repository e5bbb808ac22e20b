/** From the load to the counts, and from the counts to the machines: the formulas of a profile with all that they need. */

import type { Language } from '../../base/messages/message';
import { exactly } from '../../base/units/quantity';
import type { Profile } from '../../engines/formula/catalogue';
import { type Sampling, usualSampling } from '../../engines/formula/sampling';
import type { GivenValue } from '../../engines/formula/sheet';
import type { Need } from '../results/size-result';
import { sources } from './assumptions';
import { demandsOf } from './demands';
import { type Load, loadOf } from './load';
import { machineInputs } from './machines';
import { countedInputs, needsOf } from './needs';
import { type FilledSheet, fillSheet } from './sheet';
import { isDisaggregated, type Subject } from './subject';

/** Months. */
export const usualHorizon = 12;

export interface Counted extends FilledSheet {
  readonly load: Load;
  readonly needs: readonly Need[];
  readonly counted: readonly (readonly [string, GivenValue])[];
}

export function countNodes(
  subject: Subject,
  profile: Profile,
  horizon: number,
  language: Language,
  sampling: Sampling = usualSampling,
): Counted {
  const load = loadOf(subject, fillSheet(subject, profile, [], sampling).sheet);
  const demands = demandsOf(subject, load);
  const counted = countedInputs(demands, horizon);
  const filled = fillSheet(subject, profile, counted, sampling);
  const needs = needsOf(subject, filled.sheet, { demands, load, horizon, language });
  return { ...filled, load, needs, counted };
}

/** The same with the machines and what they cost, which takes a look at every one of them. */
export function withMachines(
  subject: Subject,
  profile: Profile,
  horizon: number,
  { sheet, load, needs, counted }: Counted,
): FilledSheet {
  const objects = isDisaggregated(subject.cluster) ? (sheet.value('tiflash_storage')?.mid ?? 0) : 0;
  const inS3: GivenValue = {
    value: exactly(objects * load.growing.data(horizon, 'mid')),
    source: sources.grown,
    from: ['tiflash_storage'],
  };
  return fillSheet(subject, profile, [...counted, ...machineInputs(subject, needs), ['object_bytes', inS3]]);
}
