/**
 * Refuses changes that are impossible in any order of steps. It uses only the files and dumps, and runs no simulation.
 */

import { roleName } from '../../base/facts/roles';
import { atLeast } from '../../base/facts/versions';
import { tr } from '../../base/messages/message';
import { labelValueIn } from '../../engines/placement/store/label';
import { operatorChecks } from './by-operator';
import { nameHazards } from './classes/hazards';
import { nameFarMoves } from './classes/limits';
import { refuseByClass } from './classes/refusals';
import { isTlsSwitch } from './phases/tls';
import { refuseManualCertificates } from './procedures/certificates';
import { checkBucketMove } from './procedures/tiflash-bucket';
import type { Phase, RefusalKind } from './runbook';
import { runningStateChecks } from './running/whole-change';
import { ownsDefaultRule } from './state';
import { isVersionPin } from './tiup';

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
      'Keep it. Set directories on single instances, which are then scaled in and out. To change a version, use `tiup cluster upgrade`.',
    ),
  },
  pdMode: {
    reason: tr(
      'A change of pd_mode causes an outage. Once PD restarts, TiDB gets no timestamps until their new source is up.',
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
  noneLeft: {
    reason: tr('No {subject} would be left at some point, so the cluster would stop.'),
    instead: tr(
      'Keep one, or add new ones at other addresses. They join first, and the old ones then leave one by one.',
    ),
  },
  tooFewStores: {
    reason: tr(
      '{count} TiKV cannot hold {replicas} replicas. PD refuses the scale-in, or some replicas stay missing.',
    ),
    instead: tr('Keep or add stores until there are {replicas}, or lower max-replicas.'),
  },
  tooFewDomains: {
    reason: tr(
      'isolation-level {subject} allows one replica in each {subject}. So {replicas} replicas need {replicas} values of that label, and only {count} would be left.',
    ),
    instead: tr('Keep or add stores in another {subject}, or choose a finer isolation-level.'),
  },
} satisfies Record<string, RefusalKind>;

/** Refuses downgrades, and the settings and fields that cannot change in a running cluster. */
const checkFixedValues: Phase = (runbook) => {
  const { before, after, settings, fields } = runbook.difference;
  const [from, to] = [before.version.value, after.version.value];
  if (!atLeast(to, from)) runbook.refuse(refusals.downgrade, to, { from, to }, after.version.at);
  const hasTiflash = before.instances.some(({ role }) => role === 'tiflash');
  const rulesSwitch = settings.find(({ key }) => key === 'replication.enable-placement-rules');
  if (rulesSwitch?.after === 'false' && hasTiflash)
    runbook.refuse(refusals.rulesOff, rulesSwitch.key, {}, rulesSwitch.at);
  if (before.kubernetes === undefined && !atLeast(from, 'v5.3.0') && atLeast(to, 'v5.3.0') && hasTiflash)
    runbook.refuse(refusals.oldTiflash, 'TiFlash', {}, after.version.at);
  for (const field of fields) {
    const { owner, name, instance, isEditable, at } = field;
    // A pin is a version of one component in `component_versions`.
    const [pin, oldPin] = [field.newYaml, runbook.start.topology.maps.get(owner)?.get(name)].map((text) =>
      text?.replaceAll('"', ''),
    );
    if (isVersionPin(field) && pin && oldPin && !atLeast(pin, oldPin))
      runbook.refuse(refusals.downgrade, name, { from: oldPin, to: pin }, at);
    if (name === 'pd_mode') runbook.refuse(refusals.pdMode, name, {}, at);
    // Refuse a change of a cluster-wide field that TiUP's `edit-config` rejects. Pins and the TLS switch are
    // exceptions, because other TiUP commands can change them.
    if (instance === undefined && !isEditable && !isVersionPin(field) && !isTlsSwitch(field))
      runbook.refuse(refusals.immutable, `${owner}.${name}`, {}, at);
  }
};

/** Refuses a change that leaves no PD, TiDB or TiKV, or too few stores or locations for the replicas. */
const checkNodeCounts: Phase = (runbook) => {
  const { before, after, redeployed, removed, relabelled, settings } = runbook.difference;
  const sectionOf = (role: string) => after.sections.find((section) => section.role === role)?.key;
  for (const role of ['pd', 'tidb', 'tikv'] as const) {
    // An instance that is redeployed leaves before its replacement starts. They are redeployed one at a time, so
    // subtract one.
    const fewestRunning =
      after.instances.filter((instance) => instance.role === role).length -
      Number(redeployed.some(([old]) => old.role === role));
    if (fewestRunning === 0 && before.instances.some((instance) => instance.role === role))
      runbook.refuse(refusals.noneLeft, roleName(role), {}, sectionOf(role));
  }
  const affectsPlacement =
    [...removed, ...relabelled].some(({ role }) => role === 'tikv') ||
    settings.some(({ key }) => key.startsWith('replication.'));
  const { maxReplicas: replicas, locationLabels, isolationLevel } = runbook.described.view.config.replication;
  const wanted = runbook.sides.wanted.described;
  const stores = wanted.stores.filter(({ node }) => node.role === 'tikv');
  if (!affectsPlacement || stores.length === 0) return;
  const levels = locationLabels.slice(0, locationLabels.indexOf(isolationLevel) + 1);
  // Count the stores' distinct locations down to the isolation level. Use the labels in PD instead of the nodes'
  // locations. The two can differ in a rollback, which passes through states with renamed labels.
  const locationCount = new Set(
    stores.map(({ store }) => levels.map((level) => labelValueIn(store.labels, level)).join('/')),
  ).size;
  if (stores.length < replicas)
    runbook.refuse(refusals.tooFewStores, 'TiKV', { count: stores.length, replicas }, sectionOf('tikv'));
  // If rules decide the copies, the setting isolates nothing. The simulation finds a rule that PD cannot meet.
  else if (
    !ownsDefaultRule(after) &&
    levels.length > 0 &&
    locationCount < replicas &&
    wanted.unknownLabels.length === 0
  )
    runbook.refuse(
      refusals.tooFewDomains,
      isolationLevel,
      { count: locationCount, replicas },
      sectionOf('tikv'),
    );
};

/** The checks that run after the steps are written. */
export const impossibilityChecks: readonly Phase[] = [
  checkFixedValues,
  refuseByClass,
  nameHazards,
  nameFarMoves,
  refuseManualCertificates,
  checkBucketMove,
  ...operatorChecks,
  checkNodeCounts,
  ...runningStateChecks,
];
