/** Detects the placement rules for which `survive` cannot compute an answer. */

import { type Message, message, type Template, tr } from '../../base/messages/message';
import type { RulePart } from './copies/rule-parts';
import type { SurvivalClass } from './data-classes';
import { levelsMax, replicasMax, type SurvivalModel } from './model';

const messages = {
  replicas: tr('A Region has {count} replicas. Survival can be calculated only for 1 to {max}.'),
  levels: tr('There are {count} location-labels. Survival can be calculated only for up to {max}.'),
};

/**
 * Returns a placement rule that PD refuses because it matches no store. Returns undefined if there is no such rule, or
 * if the cluster has no stores.
 */
export function refusedRulePart({ byRole, ruleParts }: SurvivalModel): RulePart | undefined {
  return byRole.stores.length === 0
    ? undefined
    : ruleParts.find(({ members: matchingStores }) => matchingStores.size === 0);
}

/** Returns why survival cannot be computed (too many copies or location labels), or undefined if it can. */
export function whyNotComputable(classes: readonly SurvivalClass[]): Message | undefined {
  const copyCount = Math.max(...classes.map(({ rules }) => rules.reduce((sum, { count }) => sum + count, 0)));
  const labelCount = Math.max(
    ...classes.flatMap(({ rules }) => rules.map(({ locationLabels }) => locationLabels.length)),
  );
  return (
    tooMany(messages.replicas, copyCount, replicasMax) ?? tooMany(messages.levels, labelCount, levelsMax)
  );
}

function tooMany(template: Template, count: number, max: number): Message | undefined {
  return count <= max ? undefined : message(template, { count, max });
}
