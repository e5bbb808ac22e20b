/** Writes the steps of each wave, with their commands. */

import type { Unrendered } from '../../../base/messages/rendered';
import type { NextStep } from '../../../model/results/next-step';
import type { Work } from '../work';

/** Returns one list of steps for each wave. */
export function waveSteps({ waves }: Work): Unrendered<NextStep>[][] {
  return waves.map(() => []);
}
