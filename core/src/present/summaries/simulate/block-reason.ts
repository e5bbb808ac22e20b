/** Determines whether the repair in a simulation is blocked, and why. The repair is PD's rebuilding of missing copies. */

import { type Template, tr } from '../../../base/messages/message';
import type { SimulateResult } from '../../../model/results/results';
import type { RepairBlock } from '../blocked-repair';

/** `block` is the kind of obstacle, which selects the short phrase in a summary. `why` explains it. */
interface Reason {
  readonly block: RepairBlock;
  readonly why: Template;
}

const noMatch: Reason = {
  block: 'waits',
  why: tr('PD cannot rebuild the missing replicas, because no other store matches the placement rules.'),
};
const noPd: Reason = { block: 'impossible', why: tr('PD can repair nothing until it has a majority again.') };
const noQuorum: Reason = { block: 'impossible', why: tr('PD cannot repair a Region without a quorum.') };
const unknownReason: Reason = { block: 'waits', why: tr('PD finds no store for the missing replicas.') };
const noTiflash: Reason = {
  block: 'waits',
  why: tr('PD cannot rebuild the missing TiFlash replicas, because no other TiFlash can take them.'),
};

/** The reasons, by the code with which the simulation reports them. */
const reasonsByCode: Readonly<Record<string, Reason>> = {
  'isolation-level': {
    block: 'waits',
    why: tr(
      'PD cannot rebuild the missing replicas, because isolation-level allows no other location for them.',
    ),
  },
  'too-few-stores': {
    block: 'waits',
    why: tr(
      'PD cannot rebuild the missing replicas, because each remaining store already has a replica of the affected Regions.',
    ),
  },
  'low-space': {
    block: 'no-room',
    why: tr('PD cannot rebuild all missing replicas, because the disks that could take them are too full.'),
  },
  'label-constraint': noMatch,
  'rule-fit': noMatch,
  halted: { block: 'repair-off', why: tr('PD rebuilds no replica while scheduling is halted.') },
  'replica-limit-zero': {
    block: 'repair-off',
    why: tr('PD rebuilds no replica while replica-schedule-limit is 0.'),
  },
  'add-limit': {
    block: 'repair-off',
    why: tr('PD rebuilds no replica while the store limit allows no new peer.'),
  },
  'no-pd': noPd,
};

/** Returns the fraction of the Regions that are unavailable at the end. */
export function shareWithoutQuorumAtEnd({ unavailable }: SimulateResult): number {
  return unavailable.at(-1)?.share ?? 0;
}

/** Returns why some copies stay missing. Returns undefined if PD rebuilds all of them, or may still do so. */
export function repairBlock(result: SimulateResult): (Reason & { isOfTiflash?: boolean }) | undefined {
  const { repair, healsMs } = result;
  // There is no repair if PD has lost its majority. That is an obstacle only if the failure never ends.
  if (repair === null) return healsMs === undefined ? noPd : undefined;
  if (shareWithoutQuorumAtEnd(result) > 0) return noQuorum;
  const [firstObstacle] = repair.blockedBy;
  if (firstObstacle === undefined) return undefined;
  const { reason, tiflash: isOfTiflash = false } = firstObstacle;
  const known = isOfTiflash && reason === 'too-few-stores' ? noTiflash : reasonsByCode[reason];
  return { ...(known ?? unknownReason), isOfTiflash };
}
