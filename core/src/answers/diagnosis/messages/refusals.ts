/** Explains why one of PD's filters excludes a store or a Region. `Figures` are the values behind that decision. */

import { type Message, message, type Template, tr, type Wording } from '../../../base/messages/message';
import { naturalByteFamily, printBytes, printDuration, printShare } from '../../../base/units/print';
import type { Figures, RefusalCode } from '../../../engines/placement/trace';

const templates: Readonly<Record<RefusalCode, Template>> = {
  removed: tr('it has left the cluster (Tombstone)'),
  removing: tr('it is being removed from the cluster (Offline)'),
  down: tr('it is down (silent for {downMs}, and max-store-down-time is {maxStoreDownMs})'),
  disconnected: tr(
    'it is disconnected until its next heartbeat (silent for {downMs}, longer than {disconnectedAfterMs})',
  ),
  busy: tr('it is busy for now'),
  'leader-in-paused': tr('{pausedBy} takes its leaders away, and none is sent there'),
  'leader-out-paused': tr(
    '{pausedBy} lists it, so PD does not choose it as a source, but stores with few leaders can still pull them from it',
  ),
  'slow-store-evicted': tr('it is slow, so evict-slow-store takes its leaders away'),
  'stopping-store-evicted': tr('it is about to stop, so its leaders are taken away'),
  'slow-trend-evicted': tr('it becomes slower, so evict-slow-trend takes its leaders away'),
  'reject-leader': tr('one of its labels is in the label property reject-leader'),
  'remove-limit': tr('its store limit for removals is used up for now'),
  'add-limit': tr('its store limit for additions is used up for now'),
  'too-many-snapshots': tr(
    'it has too many snapshots for now, sending {sendingSnapshots} and receiving {receivingSnapshots}, while max-snapshot-count is {maxSnapshotCount}',
  ),
  'too-many-pending-peers': tr(
    'it has {pendingPeerCount} pending peers for now, more than max-pending-peer-count ({maxPendingPeerCount})',
  ),
  'low-space': tr(
    'it has low space, with {usedShare} of {capacityBytes} used and {availableBytes} free, and low-space-ratio allows only {lowSpaceRatio}',
  ),
  'has-peer': tr('it has a peer of the Region'),
  'special-use': tr('it is kept for a special use (label specialUse={specialUse})'),
  'label-constraint': tr('its labels ({labels}) do not fit the rule ({constraints})'),
  engine: tr('it runs another engine ({engine})'),
  isolation: tr(
    '{isolationLevel} {place} has a replica already, and isolation-level {isolationLevel} forbids a second',
  ),
  'location-worse': tr('the replicas would be closer together'),
  'location-not-better': tr('the replicas would not be further apart'),
  'rule-fit': tr('the rules would fit less well, with isolation {replacedScore} instead of {isolationScore}'),
  'no-leader-peer': tr('it has no peer that could lead'),
  'region-pending': tr('a peer of the Region is pending'),
  'region-down': tr('a peer of the Region is down'),
  'region-not-replicated': tr('the Region does not fulfil its rules'),
  'region-empty': tr(
    'the Region is empty (1 MiB or less), and PD merges such Regions instead of moving them',
  ),
  'region-witness': tr('its peer there is a witness'),
  'snapshot-sender': tr('the leader’s store cannot send a snapshot for now'),
};

/** More specific messages, which replace the ones above in special cases. */
const specialTemplates = {
  exclusive: tr('its label {exclusive} is exclusive, and the rule does not name it'),
  reserved: tr(
    'it has low space, with {usedShare} of {capacityBytes} used or reserved and {availableBytes} free, and low-space-ratio allows only {lowSpaceRatio}',
  ),
  gathering: tr('{pausedBy} gathers leaders there, and no other scheduler sends one'),
  nobodyToBeApartFrom: tr(
    'the rule has no replica yet, and with an isolation-level PD then refuses every store',
  ),
};

/** Returns the reason as a clause. `hasReserve` says that the space which is not available includes an assumed reserve. */
export function refusalMessage(code: RefusalCode, figures: Figures, hasReserve = false): Message {
  const args = Object.entries(figures).map(([name, value]) => [name, formatFigure(name, value, figures)]);
  const template = hasReserve && code === 'low-space' ? specialTemplates.reserved : templateOf(code, figures);
  return message(template, Object.fromEntries(args));
}

/** Returns the template for a refusal. `coStores` is the number of stores that already hold a copy for the rule. */
function templateOf(code: RefusalCode, { exclusive, coStores, pausedBy }: Figures): Template {
  if (code === 'leader-in-paused' && pausedBy === 'grant-leader-scheduler') return specialTemplates.gathering;
  if (code === 'label-constraint' && exclusive !== undefined) return specialTemplates.exclusive;
  return code === 'isolation' && coStores === 0 ? specialTemplates.nobodyToBeApartFrom : templates[code];
}

/** Formats a figure according to the unit at the end of its name. */
function formatFigure(name: string, value: Figures[string], { capacityBytes }: Figures): Wording {
  if (value === null || value === '') return '–';
  if (typeof value !== 'number') return String(value);
  if (name.endsWith('Ms')) return printDuration(value);
  if (name.endsWith('Bytes'))
    return printBytes(
      value,
      typeof capacityBytes === 'number' ? naturalByteFamily(capacityBytes) : 'decimal',
    );
  if (name.endsWith('Share') || name.endsWith('Ratio')) return printShare(value);
  return String(value);
}
