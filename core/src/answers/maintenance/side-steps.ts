/** Lists what `maintenance` advises outside its waves: the cures of obstacles, and the steps that undo leftovers. */

import { wordingKey } from '../../base/messages/message';
import type { Unrendered } from '../../base/messages/rendered';
import type { NextStep } from '../../model/results/next-step';
import { setupLines } from '../actions/setup';
import type { MaintenanceFacts } from './findings';
import { leftoverSteps } from './obstacles/leftovers';
import type { SideStep } from './obstacles/obstacle';
import { reachOf } from './steps/reach';
import type { MaintenanceWork } from './work';

/** Returns the steps. A cure has `when: 'now'`, because it comes before the waves. */
export function sideStepsOf(
  { blocked, waves }: MaintenanceFacts,
  work: MaintenanceWork,
): Unrendered<NextStep>[] {
  const cures = [...blocked, ...waves].flatMap(({ breaches }) => breaches.flatMap(({ cure }) => cure ?? []));
  const stopped = waves.flatMap(({ machines }) => machines.flatMap(({ nodes }) => nodes));
  const stepOf = ({ title, commands: commandsFor }: SideStep): Unrendered<NextStep> => {
    const access = reachOf(work).without([]);
    const commands = commandsFor?.(access) ?? [];
    const setup = setupLines({ commands, access });
    return { title, commands, ...(setup.length > 0 && { setup }), isVital: true };
  };
  return [
    ...[...new Map(cures.map((cure) => [wordingKey(cure.title), cure])).values()].map(
      (cure) => ({ ...stepOf(cure), when: 'now' }) as const,
    ),
    ...leftoverSteps(work.described, stopped).map(stepOf),
  ];
}
