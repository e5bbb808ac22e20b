/** Names the harm that the changed settings and fields can do, however they are applied. */

import { append } from '../../../base/collections/maps';
import { message } from '../../../base/messages/message';
import { listOf } from '../../../base/messages/punctuation';
import type { Hazard } from '../../../input/schemas/changes/hazards';
import { hazardExplanations } from '../../../input/schemas/changes/words';
import type { Difference } from '../../../model/difference/difference';
import type { Phase } from '../runbook';

/** Returns the changed keys of each hazard. New nodes take over the clients of the old ones, so their settings count too. */
export function keysByHazard({
  before,
  settings,
  inherited,
  fields,
  manifests,
}: Difference): Map<Hazard, string[]> {
  const changes = [
    ...settings,
    ...inherited.filter(({ role }) => before.instances.some((instance) => instance.role === role)),
    ...fields.map(({ name, hazard }) => ({ key: name, hazard })),
    ...manifests.map(({ path, hazard }) => ({ key: path.join('.'), hazard })),
  ];
  const keys = new Map<Hazard, string[]>();
  for (const { key, hazard } of changes)
    if (hazard && !keys.get(hazard)?.includes(key)) append(keys, hazard, key);
  return keys;
}

/** Adds a risk for each kind of harm. If the kind is unknown, the verdict is unknown instead. */
export const nameHazards: Phase = ({ difference, risks }) => {
  for (const [hazard, keys] of keysByHazard(difference))
    if (hazard !== 'unknown') risks.push(message(hazardExplanations[hazard], { subject: listOf(keys) }));
};
