/**
 * Writes the steps that change the *settings* (configuration keys) and *fields* (other topology keys) of running
 * servers. A change is made online if the server allows it, and otherwise by a rolling restart.
 */

import { roleName } from '../../../base/facts/roles';
import { message, tr } from '../../../base/messages/message';
import { abbreviatedList } from '../../../base/messages/name-lists';
import { holdsSecret } from '../../../base/secrets/in-tree';
import { asMap } from '../../../base/text/tree/walk';
import type { Instance, Role } from '../../../input/cluster/cluster';
import { findPath } from '../../../input/formats/keys';
import { tiflashCapacityKey } from '../../../input/formats/tiflash-capacity';
import { type ConfigKey, configKey } from '../../../input/schemas/config/catalogue';
import { snapshotKeys } from '../../../model/description/settings/snapshots';
import { withFigures } from '../../../model/description/with-stores';
import { changesInPlace } from '../../../model/difference/pod-moves';
import { isPersistedByPd, type SettingChange, valueInForce } from '../../../model/difference/settings';
import { deployedAs } from '../../../model/difference/tiup-fields';
import type { Action, Command } from '../../actions/action';
import { hostPort } from '../../actions/shell';
import { setOnline } from '../../actions/sql';
import { prerequisites } from '../classes/prerequisites';
import { inAcceptedOrder, refuseSplitAboveMaximum } from '../classes/region-limits';
import { expiredMetrics } from '../classes/retention';
import type { Edits } from '../deployer';
import { restartReasons } from '../kubectl';
import { apiConditions, apiUndo } from '../procedures/api-version';
import { encryptionConditions, encryptionUndo } from '../procedures/encryption';
import { withChangefeedsPaused } from '../procedures/ticdc-architecture';
import { allHealthy, type Runbook, type StepKind } from '../runbook';

export const restartStep: StepKind = {
  title: tr('Change {keys}, and restart {role} one by one'),
  before: [allHealthy],
  waitFor: tr('All of them have restarted and are Up.'),
  ifSkipped: tr('The servers keep the old values: they read these only when they start.'),
  undo: tr('Do the same with the old values.'),
  minutes: 2,
};

const onlineStep: StepKind = {
  ...restartStep,
  title: tr('Change {keys} of {role} without a restart'),
  before: [],
  waitFor: tr(
    'SHOW CONFIG has the new values on every node. If SET CONFIG gives a warning, this version needs a restart for the setting.',
  ),
  ifSkipped: tr(
    'The old values stay. If you skip only the edit of the topology, the next reload or upgrade brings them back.',
  ),
};

const undoByRestart = tr(
  'Write the old configuration, and restart {role} one by one. To roll back without a restart, note the old values with SHOW CONFIG before this step.',
);

const noRestartStep: StepKind = {
  ...onlineStep,
  title: tr('Change {keys}; nothing restarts'),
  waitFor: tr('The change is saved.'),
  ifSkipped: tr('The old values stay.'),
};

const binlogEnds = tr(
  'A TiCDC changefeed has taken over from each Drainer, or nothing needs their data. Binlog’s replication ends here.',
);

/** Adds two steps: one for the fields that need no restart, and one for the fields that restart every component. */
export function addSharedFieldSteps(runbook: Runbook): void {
  const { fields, kept } = runbook.difference;
  const manifests = changesInPlace(runbook.difference);
  // `manifests` lists the changes to Kubernetes manifests. In each, `sets` has the affected sets of Pods, and `what` is
  // the effect: `quiet` (no restart), `pods` (a restart) or `config` (a new configuration).
  addEditStep(runbook, noRestartStep, [], {
    fields: fields.filter(({ changeClass }) => changeClass?.how === 'online'),
    manifests: manifests.filter(({ what }) => what === 'quiet'),
  });
  addEditStep(runbook, restartStep, kept, {
    fields: fields.filter(
      ({ changeClass, instance }) => instance === undefined && changeClass?.how === 'restart',
    ),
    manifests: manifests.filter(({ what, sets }) => what === 'pods' && sets.length !== 1),
  });
}

/**
 * Adds a step that changes the settings and fields of one role, on the instances that stay in the cluster. Pass
 * `difference` to cover only a part of the change.
 */
export function addServerSettingsStep(runbook: Runbook, role: Role, difference = runbook.difference): void {
  const { deployer } = runbook;
  // If an earlier step added instances, they started with the old shared values and need the change too.
  const joined = runbook.presentInstances(difference.added.filter((instance) => instance.role === role));
  const kept = [...difference.kept.filter((instance) => instance.role === role), ...joined];
  const settings = difference.settings
    .filter((setting) => setting.role === role && !isPersistedByPd(setting))
    .map((setting) => {
      // A joined instance needs a shared setting unless its own configuration overrides the key.
      const joinedWithSharedValue = joined.filter(
        ({ config }) => !setting.isOnInstance && !findPath(asMap(config), setting.key),
      );
      return { ...setting, instances: [...setting.instances, ...joinedWithSharedValue] };
    });
  const fields = difference.fields.filter(
    ({ changeClass, instance }) =>
      kept.some((keptInstance) => keptInstance === instance) && changeClass?.how === 'restart',
  );
  const includesAny = (instances: readonly Instance[], ids: readonly string[] = []) =>
    instances.some(({ id }) => ids.includes(id));
  const configured = settings.flatMap(({ instances }) => instances);
  const manifests = changesInPlace(runbook.difference, difference.manifests).filter(
    ({ what, sets }) =>
      sets.length === 1 &&
      ((what === 'pods' && includesAny(kept, sets[0]?.instances)) ||
        (what === 'config' && includesAny(configured, sets[0]?.instances))),
  );
  const affected = kept.filter(
    (keptInstance) =>
      configured.includes(keptInstance) ||
      fields.some(({ instance }) => instance === keptInstance) ||
      manifests.some(({ sets }) => includesAny([keptInstance], sets[0]?.instances)),
  );
  const statements = inAcceptedOrder(settings, runbook.described.version).map((change) =>
    onlineStatements(runbook, change, kept.length),
  );
  const needsRestart =
    fields.length > 0 ||
    manifests.some(({ what }) => what === 'pods') ||
    statements.includes(undefined) ||
    affected.some(deployer.restartsOnEdit);
  refuseSplitAboveMaximum(runbook, settings, needsRestart);
  // A restart does not set a system variable, so those statements are needed in any case.
  if (needsRestart)
    withChangefeedsPaused(runbook, settings, () =>
      addEditStep(
        runbook,
        restartStep,
        affected,
        { settings, fields, manifests },
        settings.flatMap((change) => variableStatements(runbook, change) ?? []),
      ),
    );
  else
    addOnline(
      runbook,
      affected,
      { settings, manifests },
      statements.flatMap((actions = []) => actions),
    );
}

/**
 * Adds a step for online changes. Its rollback is normally online too. But SQL cannot restore a TiKV default that
 * depends on the machine. In that case, provided no node is down, the rollback restarts the servers so that they derive
 * the default again.
 */
function addOnline(
  runbook: Runbook,
  affected: readonly Instance[],
  edits: Edits,
  statements: readonly Action[],
): void {
  const { settings = [] } = edits;
  const hasDerivedOldValue = (change: SettingChange) =>
    valueInForce(runbook.described.version, change, 'before') === undefined;
  const rollsBackByRestart =
    runbook.state.dead.size === 0 &&
    settings.some(hasDerivedOldValue) &&
    settings.every(({ role }) => role === 'tikv');
  const undoneAs = rollsBackByRestart ? runbook.deployer.edit(edits, affected) : undefined;
  addEditStep(
    runbook,
    rollsBackByRestart ? { ...onlineStep, undo: undoByRestart } : onlineStep,
    [],
    edits,
    statements,
    undoneAs,
  );
}

/**
 * Returns the SQL statements for a change, or undefined if it needs a restart. `roleCount` is the number of instances
 * of the role. Source: docs.pingcap.com, dynamic-config.
 */
function onlineStatements(runbook: Runbook, change: SettingChange, roleCount: number): Action[] | undefined {
  const { role, key, catalogueEntry, instances } = change;
  const [before, after] = (['before', 'after'] as const).map((side) =>
    valueInForce(runbook.described.version, change, side),
  );
  const setsVariable = variableStatements(runbook, change);
  if (setsVariable !== undefined) return setsVariable;
  if (catalogueEntry?.presence(runbook.described.version) === 'removed') return [];
  // TiKV can resize this pool online, but cannot switch it on or off.
  const switchesPool = key === 'raftstore.store-io-pool-size' && [before, after].includes('0');
  // A statement can change only an online setting of TiKV or PD. It is not used for a secret or a list.
  if (
    change.changeClass?.how !== 'online' ||
    (role !== 'tikv' && role !== 'pd') ||
    after === undefined ||
    switchesPool ||
    [before ?? '', after].some((value) => holdsSecret(key, value)) ||
    change.newYaml?.startsWith('[')
  )
    return undefined;

  // If all instances of the role change, one statement can cover them. It would also reach nodes that are yet to be
  // removed, which is acceptable only for a shared setting.
  const isForAll =
    instances.length === roleCount && !(change.isOnInstance && runbook.difference.removed.length > 0);
  const targets = isForAll ? [role] : instances.map((instance) => statusAddress(runbook, instance));
  return targets.includes(undefined)
    ? undefined
    : targets.map((target) => setOnline(`CONFIG ${target} \`${key}\``, after, before));
}

/** Returns the statement for a setting that has become a system variable, or undefined for any other setting. */
function variableStatements(
  { described }: Runbook,
  { catalogueEntry, after }: SettingChange,
): Action[] | undefined {
  const variable = systemVariableOf(catalogueEntry, described.version);
  if (variable === undefined) return undefined;
  return after === undefined ? [] : [setOnline(`GLOBAL ${variable}`, after, undefined)];
}

/**
 * Returns the system variable that has replaced a setting in this version. The catalogue marks it with `(sysvar)`. Source:
 * pingcap/tidb pkg/config/config.go, removedConfig.
 */
function systemVariableOf(entry: ConfigKey | undefined, version: string): string | undefined {
  if (entry?.component !== 'tidb' || entry.replacedBy === undefined) return undefined;
  const isReplacedLater =
    (entry.removed ?? entry.deprecated('')) !== undefined &&
    entry.presence(version) !== 'removed' &&
    entry.deprecated(version) === undefined;
  if (isReplacedLater) return undefined;
  const isRenamed = entry.replacedBy.startsWith('instance.');
  return isRenamed
    ? systemVariableOf(configKey('tidb', entry.replacedBy), version)
    : /^(\w+) \(sysvar\)/.exec(entry.replacedBy)?.[1];
}

/** Returns the quoted address by which `SET CONFIG` names one instance: TiKV's status port, or PD's client port. */
function statusAddress({ difference }: Runbook, instance: Instance): string | undefined {
  const deployed = deployedAs(difference.after, instance);
  return (
    deployed &&
    JSON.stringify(hostPort(`${deployed.host}:${deployed.values.status_port ?? deployed.values.client_port}`))
  );
}

/**
 * Adds a step that runs `statements`, writes the edits and restarts the instances in `restarted`. If `undoneAs` is
 * given, the rollback undoes those commands instead of the step's own.
 */
function addEditStep(
  runbook: Runbook,
  kind: StepKind,
  restarted: readonly Instance[],
  edits: Edits,
  statements: readonly Action[] = [],
  undoneAs?: readonly Command[],
): void {
  const { settings = [], fields = [], manifests = [] } = edits;
  const keys = new Set([
    ...settings.map(({ key }) => key),
    ...fields.map(({ name }) => name),
    ...manifests.flatMap(({ what, path, manifest }) =>
      what === 'config' ? [] : [path.join('.') || `${manifest.kind} ${manifest.name}`],
    ),
  ]);
  if (keys.size === 0) return;
  const roles = new Set([...restarted, ...settings].map(({ role }) => roleName(role)));
  // Update the runbook's cluster for the two settings that the simulation models: the speed of snapshots and the
  // capacity of stores.
  const changesSnapshotSpeed = settings.some(({ key }) => snapshotKeys.includes(key));
  if (changesSnapshotSpeed)
    runbook.described = {
      ...runbook.described,
      snapshotBytesPerSecond: runbook.sides.wanted.described.snapshotBytesPerSecond,
    };
  const changesCapacity = settings.some(({ key }) =>
    ['raftstore.capacity', tiflashCapacityKey].includes(key),
  );
  if (changesCapacity) takeWantedCapacities(runbook);
  runbook.add({
    kind: { ...kind, undo: encryptionUndo(settings) ?? apiUndo(settings) ?? kind.undo },
    args: { keys: abbreviatedList([...keys]), role: [...roles].join(', ') },
    before: [
      ...(settings.some(({ key, before }) => key === 'binlog.enable' && before === 'true')
        ? [message(binlogEnds)]
        : []),
      ...encryptionConditions(settings),
      ...apiConditions(settings),
      ...prerequisites(settings, manifests),
      ...restartReasons(runbook.difference.after, manifests, restarted),
    ],
    commands: [
      ...statements,
      ...runbook.deployer.edit(edits, restarted),
      ...expiredMetrics(runbook.difference, edits),
    ],
    undoneAs,
    operations: [
      ...runbook.restart(restarted),
      ...(changesSnapshotSpeed || changesCapacity ? [runbook.configureOperation('set')] : []),
    ],
    at: [...settings, ...fields, ...manifests].map(({ at }) => at),
  });
}

/** Gives the stores in the runbook's cluster their wanted capacities: those with these `ids`, or else all. */
export function takeWantedCapacities(runbook: Runbook, ids?: ReadonlySet<string>): void {
  const wanted = new Map(
    runbook.sides.wanted.described.stores.map(({ node, store }) => [node.id, store.capacityBytes]),
  );
  runbook.described = withFigures(runbook.described, ({ node, store }) => {
    const capacityBytes = ((ids?.has(node.id) ?? true) && wanted.get(node.id)) || store.capacityBytes;
    return {
      capacityBytes,
      availableBytes: Math.max(0, store.availableBytes + capacityBytes - store.capacityBytes),
    };
  });
}
