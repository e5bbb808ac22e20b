/** Offers `isolation-level` against a repair that puts two replicas into one zone. */

import { message, tr } from '../../../base/messages/message';
import type { Unrendered } from '../../../base/messages/rendered';
import { levelWord } from '../../../model/results/names';
import type { NextStep } from '../../../model/results/next-step';
import { levelOfPath } from '../../conditions/placement';
import { isEnoughIsolated, isStoppedByIsolation } from '../../judge/unasked-repair';
import type { Ending } from '../ending';

const messages = {
  cure: tr(
    'With `isolation-level: {key}`, PD waits for the {level} instead of putting two replicas in another.',
  ),
  noRoom: tr('Each {level} then needs more TiKV to rebuild a lost store.'),
};

/** Returns the step if the loss that lasts is that of one whole domain, whose repair the setting would stop. */
export function isolationCure({ script: { start }, lastPeriod }: Ending): Unrendered<NextStep> | undefined {
  const [domain, other] = lastPeriod.domains;
  const key = domain && !other ? levelOfPath(domain.path) : '';
  // TiUP writes meta.yaml itself, so that file takes no edit.
  if (start.kind === 'tiup-meta' || key !== start.levels[0] || !isStoppedByIsolation(start, key))
    return undefined;
  const args = { key, level: levelWord(key) };
  return {
    title: message(messages.cure, args),
    commands: [],
    ...(!isEnoughIsolated(start, key) && { unless: message(messages.noRoom, args) }),
    when: 'beforehand',
    edit: `isolation ${key}`,
  };
}
