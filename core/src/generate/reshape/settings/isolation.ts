/** The edit `isolation LEVEL`: PD puts no two replicas of a Region into one domain of that level. */

import { message, tr } from '../../../base/messages/message';
import { type Result, refused } from '../../../base/result';
import { fittingIsolation } from '../../../edits/lower-isolation';
import { setReplication } from '../../../edits/set-replication';
import type { Proposal } from '../../../workspace/proposal/proposal';
import { descriptionOf } from '../../../workspace/proposal/proposal';
import { hasOwnRules } from '../leader-rules';
import { changed, unusualStyle } from '../steps';

const messages = {
  setByRules: tr(
    'Placement rules give the isolation level, and they outrank isolation-level. Change the rules.',
  ),
  noLabel: tr('PD accepts only one of its location-labels as isolation-level, and {level} is none of them.'),
  tooFew: tr('The stores are in too few places of the level {level} to keep {count} replicas apart.'),
};

export function isolation(proposal: Proposal, level: string): Result<Proposal> {
  const { cluster } = proposal;
  const { maxReplicas, isolationLevel } = cluster.replication;
  const today = descriptionOf(proposal);
  if (hasOwnRules(proposal)) return { ok: false, problem: message(messages.setByRules) };
  if (!today.levels.includes(level)) return refused(messages.noLabel, { level });
  if (fittingIsolation(today, level, maxReplicas.value) !== level)
    return refused(messages.tooFew, { level, count: maxReplicas.value });
  if (isolationLevel.value === level) return changed(proposal, {});
  const after = changed(proposal, { edits: setReplication(cluster, 'isolation-level', level) });
  return !after.ok || after.result.cluster.replication.isolationLevel.value === level ? after : unusualStyle;
}
