/** Detects the data for which survival cannot be computed. */

import { type Message, message, type Template, tr } from '../../base/messages/message';
import type { RulePart } from './copies/rule-parts';
import type { SurvivalClass } from './data-classes';
import { levelsMax, replicasMax, type SurvivalModel } from './model';

const messages = {
  replicas: tr('A Region has {count} copies. Survival can be calculated only for 1 to {max}.'),
  levels: tr('There are {count} location-labels. Survival can be calculated only for up to {max}.'),
};

/** Returns a rule that no store matches, or undefined if there is none. */
export function refusedPart({ where, parts }: SurvivalModel): RulePart | undefined {
  return where.stores.length === 0 ? undefined : parts.find(({ members }) => members.size === 0);
}

/** Returns why survival cannot be computed (too many copies or location labels), or undefined if it can. */
export function beyondReach(classes: readonly SurvivalClass[]): Message | undefined {
  const copies = Math.max(...classes.map(({ rules }) => rules.reduce((sum, { count }) => sum + count, 0)));
  const levels = Math.max(
    ...classes.flatMap(({ rules }) => rules.map(({ locationLabels }) => locationLabels.length)),
  );
  return tooMany(messages.replicas, copies, replicasMax) ?? tooMany(messages.levels, levels, levelsMax);
}

function tooMany(template: Template, count: number, max: number): Message | undefined {
  return count <= max ? undefined : message(template, { count, max });
}
