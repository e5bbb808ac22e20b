/**
 * Writes the upgrade step, and lists the defaults that change. Source: docs.pingcap.com, upgrade-tidb-using-tiup and
 * upgrade-a-tidb-cluster.
 */

import { keepsRegionSizeSince } from '../../../base/facts/region-size';
import { roleName } from '../../../base/facts/roles';
import { atLeast } from '../../../base/facts/versions';
import { type Message, message, tr } from '../../../base/messages/message';
import { asScalar } from '../../../base/text/tree/walk';
import { type Cluster, isTiKV } from '../../../input/cluster/cluster';
import { componentMaps } from '../../../input/config/component-maps';
import { instanceSettings } from '../../../input/config/instance-settings';
import { raftdbPathKey, raftdbPathUse } from '../../../input/config/raft-log';
import { findPath } from '../../../input/formats/keys';
import { configKeys } from '../../../input/schemas/config/catalogue';
import type { Difference } from '../../../model/difference/difference';
import type { ManifestChange } from '../../../model/difference/manifests';
import { allHealthy, type Phase, type StepKind } from '../runbook';
import { isVersionPin, versionKeyOf } from '../tiup';
import { restartStep } from './server-settings';

const upgradeStep: StepKind = {
  title: tr('Upgrade from {from} to {to}'),
  before: [
    tr('You have a full backup (br backup full), and have tried to restore it.'),
    tr('No DDL, backup, restore or import is running (ADMIN SHOW DDL).'),
    tr(
      'You have checked in the release notes that the new version supports your operating system and your SQL.',
    ),
    allHealthy,
  ],
  waitFor: tr('All nodes are Up, and information_schema.cluster_info shows the new version.'),
  ifSkipped: tr('The cluster stays at {from}, and settings that only {to} knows are refused.'),
  undo: tr('There is no downgrade. Restore the backup into a new cluster of {from}.'),
  isFinal: true,
  minutes: 10,
};

/** A change of the version of some components, while the cluster's version stays. */
const componentVersionStep: StepKind = {
  ...upgradeStep,
  title: tr('Change the version of {roles}'),
};

/** The same programs come from another registry, so no stored data changes. */
const registryStep: StepKind = {
  ...restartStep,
  title: tr('Pull the images of {roles} from another registry, and restart the Pods one by one'),
  before: [tr('The registry has the images of {to}, and every Node can pull them.'), allHealthy],
  ifSkipped: tr('The old values stay.'),
};

/** The oldest release from which the upgrade guide leads to each release and the later ones, newest first. */
const oldestStarts = [
  { to: 'v8.5.0', oldest: 'v6.1.0' },
  { to: 'v5.0.0', oldest: 'v4.0.0' },
];

const messages = {
  raftLogMoves: {
    ...tr(
      'The upgrade moves the Raft log from {path} to the data disk, because Raft Engine ignores `raftstore.raftdb-path` in {to}. To keep it on its disk, first set `raft-engine.dir` to a folder beside {path}, as a change of its own.',
    ),
    short: tr('The upgrade moves the Raft log to the data disk'),
  },
  raftLogMissed: tr(
    'In {to}, Raft Engine’s folder defaults to one inside {path}, but today’s log is in the data directory. TiKV can then refuse to start. First set `raft-engine.dir` by hand to the folder `raft-engine` in each store’s data directory.',
  ),
  tooOld: tr(
    'The upgrade guide leads to {to} only from {oldest} or later. Upgrade from {from} to such a release first.',
  ),
  serverVersion: tr(
    'TiDB servers read each other’s version from server-version, so a custom value can block the upgrade. Clear it and restart TiDB before the upgrade.',
  ),
  noServerVersion: tr(
    'Every TiDB runs with an empty server-version: SELECT VERSION() shows the real version.',
  ),
  defaults: tr(
    'The upgrade changes these defaults of {role}: {list}. To keep an old value, set it before the upgrade.',
  ),
  kept: tr('{role} keeps its old values, although new clusters have other defaults: {list}.'),
};

export const upgradePhase: Phase = (runbook) => {
  const { before, after, manifests, kept, added, fields } = runbook.difference;
  const [from, to] = [before.version.value, after.version.value];
  const versionChanges = manifests.filter(({ what }) => what === 'version');
  // The instances whose own version in TiUP's `component_versions` changes.
  const pinned = kept.filter((instance) =>
    fields.some((field) => isVersionPin(field) && field.name === versionKeyOf(instance)),
  );
  const isUnchanged = runbook.described.isKubernetes
    ? versionChanges.length === 0
    : from === to && pinned.length === 0;
  if (isUnchanged) return;
  // The roles whose version changes in a Kubernetes manifest. If there are none, as on TiUP, all instances restart.
  const roles = new Set(versionChanges.flatMap(({ sets }) => sets.map(({ role }) => role)));
  runbook.risks.push(...raftLogRisks(runbook.difference), ...changedDefaults(runbook.difference));
  const oldest = oldestStarts.find((start) => atLeast(to, start.to))?.oldest;
  if (oldest !== undefined && !atLeast(from, oldest))
    runbook.risks.push(message(messages.tooOld, { from, to, oldest }));
  const [hidesVersionToday, hidesVersionLater] = [before, after].map(
    (side) => from !== to && hasCustomServerVersion(side, from),
  );
  if (hidesVersionLater) runbook.risks.push(message(messages.serverVersion));
  const isSameProgram = versionChanges.length > 0 && versionChanges.every(changesOnlyRegistry);
  runbook.add({
    kind: from !== to ? upgradeStep : isSameProgram ? registryStep : componentVersionStep,
    before: hidesVersionToday || hidesVersionLater ? [message(messages.noServerVersion)] : [],
    args: {
      from,
      to,
      roles: [...new Set([...roles, ...pinned.map(({ role }) => role)])].map(roleName).join(', '),
    },
    commands: [...runbook.deployer.upgrade(), runbook.deployer.show],
    operations: runbook.restart(
      [...before.instances, ...added].filter(({ role }) => roles.size === 0 || roles.has(role)),
    ),
    at: [after.version.at, ...versionChanges.map(({ at }) => at)],
  });
  // On TiUP the upgrade action has already recorded the new version.
  if (runbook.described.isKubernetes) runbook.described = { ...runbook.described, version: to };
};

/** Returns a risk if the upgrade changes where a store looks for its Raft log. */
function raftLogRisks({ before, after }: Difference): Message[] {
  const [today, later] = [instanceSettings(before, 'tikv'), instanceSettings(after, 'tikv')];
  const risks = after.instances.filter(isTiKV).flatMap((store) => {
    const old = before.instances.find(({ id }) => id === store.id);
    const settings = later(store);
    const [was, is] = [old && raftdbPathUse(today(old)), raftdbPathUse(settings)];
    const args = { path: settings.stated(raftdbPathKey) ?? '', to: settings.version };
    if (was === 'used' && is === 'ignored') return message(messages.raftLogMoves, args);
    return was === 'ignored' && is === 'inherited' ? message(messages.raftLogMissed, args) : [];
  });
  return risks.slice(0, 1);
}

/** Returns true if some TiDB reports another version than the one that it runs. */
function hasCustomServerVersion(cluster: Cluster, version: string): boolean {
  return componentMaps(cluster, 'tidb').some((map) => {
    const text = asScalar(findPath(map, 'server-version')?.value)?.text;
    return text && !text.endsWith(`TiDB-${version}`);
  });
}

/** Returns true if an image keeps its name and its tag. An image that is not written is named after its component. */
function changesOnlyRegistry({ path, old, value, sets }: ManifestChange): boolean {
  const [oldName, newName] = [old, value].map((image) => `${image ?? sets[0]?.role}`.split('/').at(-1));
  return path.at(-1) !== 'version' && oldName === newName;
}

/**
 * Returns messages about the defaults that differ after the upgrade. Skips a key if it is undocumented or set in the
 * wanted files.
 */
function changedDefaults({ before, after }: Difference): Message[] {
  const [from, to] = [before.version.value, after.version.value];
  return (['tikv', 'pd', 'tidb', 'tiflash'] as const).flatMap((role) => {
    if (!after.instances.some((instance) => instance.role === role)) return [];
    const maps = componentMaps(after, role);
    const isSet = (key: string) => maps.some((map) => findPath(map, key) !== undefined);
    const changed = [...new Set(configKeys(role).values())].flatMap(
      ({ key, hidden: isUndocumented, persisted, presence, defaultIn }) => {
        const [oldDefault, newDefault] = [from, to].map((version) =>
          presence(version) === 'present' ? defaultIn(version)?.toString() : undefined,
        );
        const isRegionSize = key.startsWith('coprocessor.region-');
        const isIrrelevant =
          isUndocumented ||
          (key.includes('.titan.') && !isSet('rocksdb.titan.enabled')) ||
          (isRegionSize && isSet('coprocessor.region-split-size'));
        if (
          oldDefault === undefined ||
          newDefault === undefined ||
          oldDefault === newDefault ||
          isIrrelevant ||
          isSet(key)
        )
          return [];
        // An existing cluster keeps the old value if PD stores the setting itself (`persisted`). In recent releases, it
        // also keeps its Region size.
        const stays = persisted || (isRegionSize && atLeast(to, keepsRegionSizeSince));
        return { text: `${key} ${oldDefault} → ${newDefault}`, stays };
      },
    );
    // One message lists the values that change, and a second lists those that stay.
    return [false, true].flatMap((stays) => {
      const list = changed.flatMap((change) => (change.stays === stays ? [change.text] : [])).join(', ');
      return list === ''
        ? []
        : [message(stays ? messages.kept : messages.defaults, { role: roleName(role), list })];
    });
  });
}
