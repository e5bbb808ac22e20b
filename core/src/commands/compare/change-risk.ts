/** Names the risk that keeps the change plan of an option from getting a ✓. */

import { formatIn, type Language, tr } from '../../base/messages/message';
import type { ChangeResult } from '../../model/results/proposal/change-result';

/** `change` words these conditions with figures that a comparison has in another measure, or not at all. */
const ownWords = {
  room: tr('Before you start, check the disk usage, because the data may not fit on the disks.'),
  files: tr('The files have problems<cli>, which `regionwise check` lists</cli>.'),
};

/** Returns the first risk or doubt of a change plan, or undefined if it has none or is refused. */
export function changeRiskOf({ ok, outcome, risks }: ChangeResult, language: Language): string | undefined {
  const { status, conditions } = outcome;
  // The comparison itself says that new stores add no room.
  const decidedBy =
    outcome.decidedBy === 'gain'
      ? conditions.find((one) => one.what !== 'gain' && one.status !== 'ok')?.what
      : outcome.decidedBy;
  if (!ok || status === 'ok') return undefined;
  if (decidedBy === 'room' || decidedBy === 'files') return formatIn(language)(ownWords[decidedBy]);
  // The condition `risks` only counts them.
  return decidedBy === 'risks' ? risks[0] : conditions.find(({ what }) => what === decidedBy)?.reason;
}
