/** The data for which no survival is worked out. */

import { type Message, message, type Template } from '../../base/messages/message';
import type { RulePart } from './copies/rule-parts';
import type { SurvivalClass } from './data-classes';
import { levelsMax, replicasMax, type SurvivalModel } from './model';

const messages = {
  replicas: {
    en: 'A Region has {count} copies. Survival can be calculated only for 1 to {max}.',
    'zh-cn': '每个 Region 有 {count} 个副本，仅支持对 1 至 {max} 个副本进行推算。',
  },
  levels: {
    en: 'There are {count} location-labels. Survival can be calculated only for up to {max}.',
    'zh-cn': 'location-labels 有 {count} 个，仅支持对至多 {max} 个进行推算。',
  },
} satisfies Record<string, Template>;

/** A rule without any store that it may use. */
export function refusedPart({ where, parts }: SurvivalModel): RulePart | undefined {
  return where.stores.length === 0 ? undefined : parts.find(({ members }) => members.size === 0);
}

/** Why an answer is not worked out. */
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
