/** Refuses the changes that no order of steps can make, as far as the files and dumps show without a simulation. */

import { roleName } from '../../base/facts/roles';
import { atLeast } from '../../base/facts/versions';
import { tr } from '../../base/messages/message';
import { labelValueIn } from '../../engines/placement/store/label';
import { outageWords } from '../judge/outage-first';
import { outageNow } from '../judge/outage-now';
import { byOperator } from './by-operator';
import { refuseByClass } from './classes/refusals';
import { isTlsSwitch } from './phases/tls';
import { certificatesByHand } from './procedures/certificates';
import { bucketMove } from './procedures/tiflash-bucket';
import type { Phase, RefusalKind } from './runbook';
import { byRunningState } from './running/whole-change';
import { isPin } from './tiup';

const refusals = {
  downgrade: {
    reason: tr('{to} is older than {from}, and TiDB supports no downgrade.'),
    instead: tr(
      'Stay at {from}, or create a new cluster of {to} and fill it from an export, or from a backup of that version.',
    ),
  },
  immutable: {
    reason: tr('TiUP refuses to change {subject} of a deployed cluster.'),
    instead: tr(
      'Keep it. Set directories on single instances, which are then scaled in and out. Versions have tiup cluster upgrade.',
    ),
  },
  pdMode: {
    reason: tr(
      'A change of pd_mode is an outage: there are no timestamps from PD’s restart until their new source is up.',
    ),
    instead: tr(
      'Do it by hand in a maintenance window: reload only PD, and scale the TSO nodes at once. Restart nothing else meanwhile.',
    ),
  },
  oldTiflash: {
    reason: tr('TiFlash cannot be upgraded online from a version before v5.3.'),
    instead: tr(
      'Do it by hand in a maintenance window: stop TiFlash, upgrade with --offline, then reload the cluster.',
    ),
  },
  rulesOff: {
    reason: tr('PD does not switch placement rules off while TiFlash is in the cluster.'),
    instead: tr('Keep them on, or remove TiFlash first, as a change of its own.'),
  },
  last: {
    reason: tr('No {subject} would be left at some point, so the cluster would stop.'),
    instead: tr(
      'Keep one, or add new ones at other addresses. They join first, and the old ones then leave one by one.',
    ),
  },
  stores: {
    reason: tr(
      '{count} TiKV cannot hold {replicas} replicas. PD refuses the scale-in, or the copies stay missing.',
    ),
    instead: tr('Keep or add stores until there are {replicas}, or lower max-replicas.'),
  },
  domains: {
    reason: tr(
      'isolation-level {subject} allows one copy in each {subject}, and there would be {count} for {replicas} replicas.',
    ),
    instead: tr('Keep or add stores in another {subject}, or choose a finer isolation-level.'),
  },
  outage: {
    reason: tr('{cause} No change is safe before the service is back.'),
    instead: tr(
      'Bring back what can still start, and scale in nothing. For nodes that can never start again, follow the recovery that `regionwise why` prints. Then take new dumps.',
    ),
  },
} satisfies Record<string, RefusalKind>;

const fixedValues: Phase = (book) => {
  const { before, after, settings, fields } = book.difference;
  const [from, to] = [before.version.value, after.version.value];
  if (!atLeast(to, from)) book.refuse(refusals.downgrade, to, { from, to }, after.version.at);
  const hasTiflash = before.instances.some(({ role }) => role === 'tiflash');
  const off = settings.find(({ key }) => key === 'replication.enable-placement-rules');
  if (off?.after === 'false' && hasTiflash) book.refuse(refusals.rulesOff, off.key, {}, off.at);
  if (before.kubernetes === undefined && !atLeast(from, 'v5.3.0') && atLeast(to, 'v5.3.0') && hasTiflash)
    book.refuse(refusals.oldTiflash, 'TiFlash', {}, after.version.at);
  for (const field of fields) {
    const { owner, name, instance, isEditable, at } = field;
    const [pin, oldPin] = [field.written, book.start.topology.maps.get(owner)?.get(name)].map((text) =>
      text?.replaceAll('"', ''),
    );
    if (isPin(field) && pin && oldPin && !atLeast(pin, oldPin))
      book.refuse(refusals.downgrade, name, { from: oldPin, to: pin }, at);
    if (name === 'pd_mode') book.refuse(refusals.pdMode, name, {}, at);
    if (instance === undefined && !isEditable && !isPin(field) && !isTlsSwitch(field))
      book.refuse(refusals.immutable, `${owner}.${name}`, {}, at);
  }
};

const counts: Phase = (book) => {
  const { before, after, redeployed, removed, relabelled, settings } = book.difference;
  const sectionOf = (role: string) => after.sections.find((section) => section.role === role)?.key;
  for (const role of ['pd', 'tidb', 'tikv'] as const) {
    const left =
      after.instances.filter((one) => one.role === role).length -
      Number(redeployed.some(([old]) => old.role === role));
    if (left === 0 && before.instances.some((one) => one.role === role))
      book.refuse(refusals.last, roleName(role), {}, sectionOf(role));
  }
  const touches =
    [...removed, ...relabelled].some(({ role }) => role === 'tikv') ||
    settings.some(({ key }) => key.startsWith('replication.'));
  const { maxReplicas: replicas, locationLabels, isolationLevel } = book.cluster.view.config.replication;
  const wanted = book.sides.wanted.description;
  const stores = wanted.stores.filter(({ node }) => node.role === 'tikv');
  if (!touches || stores.length === 0) return;
  const levels = locationLabels.slice(0, locationLabels.indexOf(isolationLevel) + 1);
  // PD uses the labels that the stores have in this state. A rollback passes through states with renamed labels.
  const count = new Set(
    stores.map(({ store }) => levels.map((level) => labelValueIn(store.labels, level)).join('/')),
  ).size;
  if (stores.length < replicas)
    book.refuse(refusals.stores, 'TiKV', { count: stores.length, replicas }, sectionOf('tikv'));
  else if (levels.length > 0 && count < replicas && wanted.unknownLabels.length === 0)
    book.refuse(refusals.domains, isolationLevel, { count, replicas }, sectionOf('tikv'));
};

/** Replaces all refusals during an outage. The others may advise a scale-in, which deletes copies that a quorum needs. */
export const duringOutage: Phase = (book) => {
  const outage = outageNow(book.sides.today.description);
  if (outage === undefined || book.steps.length + book.refusals.length === 0) return;
  book.refusals.length = 0;
  book.refuse(refusals.outage, outage.members.length > 0 ? 'PD' : 'TiKV', {
    cause: outageWords(outage).cause,
  });
};

/** The checks that run after the steps are written. */
export const impossible: readonly Phase[] = [
  fixedValues,
  refuseByClass,
  certificatesByHand,
  bucketMove,
  ...byOperator,
  counts,
  ...byRunningState,
];
