/**
 * Writes the upgrade step, and lists the defaults that change. Source: docs.pingcap.com, upgrade-tidb-using-tiup and
 * upgrade-a-tidb-cluster.
 */

import { roleName } from '../../../base/facts/roles';
import { atLeast } from '../../../base/facts/versions';
import { type Message, message, tr } from '../../../base/messages/message';
import { componentMaps } from '../../../input/config/component-maps';
import { findPath } from '../../../input/formats/keys';
import { configKeys } from '../../../input/schemas/config/catalogue';
import type { Difference } from '../difference/difference';
import { allHealthy, type Phase, type StepKind } from '../runbook';
import { isPin, versionKeyOf } from '../tiup';

const upgrading: StepKind = {
  title: tr('Upgrade from {from} to {to}'),
  before: [
    tr('You have a full backup (br backup full), and have tried to restore it.'),
    tr('No DDL, backup, restore or import is running (ADMIN SHOW DDL).'),
    tr('The release notes allow this step for your operating system and SQL.'),
    allHealthy,
  ],
  waitFor: tr('All nodes are Up, and information_schema.cluster_info shows the new version.'),
  ifSkipped: tr('The cluster stays at {from}, and settings that only {to} knows are refused.'),
  undo: tr('There is no downgrade. Restore the backup into a new cluster of {from}.'),
  isFinal: true,
  minutes: 10,
};

const images: StepKind = {
  ...upgrading,
  title: tr('Change the version of {roles}'),
};

const messages = {
  defaults: tr('These defaults of {role} change with the upgrade. Set them before it to keep them: {list}.'),
  kept: tr('{role} keeps its old values, although new clusters have other defaults: {list}.'),
};

/** From this release on TiKV keeps the Region size that it last ran with. Source: tikv/tikv#18503. */
const keepsRegionSizeSince = 'v8.5.3';

export const upgrade: Phase = (book) => {
  const { before, after, manifests, kept, added, fields } = book.difference;
  const [from, to] = [before.version.value, after.version.value];
  const changes = manifests.filter(({ what }) => what === 'version');
  const pinned = kept.filter((one) =>
    fields.some((field) => isPin(field) && field.name === versionKeyOf(one)),
  );
  if (book.cluster.isKubernetes ? changes.length === 0 : from === to && pinned.length === 0) return;
  const roles = new Set(changes.flatMap(({ sets }) => sets.map(({ role }) => role)));
  book.risks.push(...changedDefaults(book.difference));
  book.add({
    kind: from === to ? images : upgrading,
    args: {
      from,
      to,
      roles: [...new Set([...roles, ...pinned.map(({ role }) => role)])].map(roleName).join(', '),
    },
    commands: [...book.deployer.upgrade(), book.deployer.show],
    operations: book.restart(
      [...before.instances, ...added].filter(({ role }) => roles.size === 0 || roles.has(role)),
    ),
    at: [after.version.at, ...changes.map(({ at }) => at)],
  });
  if (book.cluster.isKubernetes) book.cluster = { ...book.cluster, version: to };
};

/** Returns messages on the changed defaults of the documented keys that the wanted files leave unset. */
function changedDefaults({ before, after }: Difference): Message[] {
  const [from, to] = [before.version.value, after.version.value];
  return (['tikv', 'pd', 'tidb', 'tiflash'] as const).flatMap((role) => {
    if (!after.instances.some((one) => one.role === role)) return [];
    const maps = componentMaps(after, role);
    const isSet = (key: string) => maps.some((map) => findPath(map, key) !== undefined);
    const changed = [...new Set(configKeys(role).values())].flatMap(
      ({ key, hidden, persisted, presence, fallback }) => {
        const [was, is] = [from, to].map((version) =>
          presence(version) === 'present' ? fallback(version)?.toString() : undefined,
        );
        const isRegionSize = key.startsWith('coprocessor.region-');
        const isIdle =
          hidden ||
          (key.includes('.titan.') && !isSet('rocksdb.titan.enabled')) ||
          (isRegionSize && isSet('coprocessor.region-split-size'));
        if (was === undefined || is === undefined || was === is || isIdle || isSet(key)) return [];
        const stays = persisted || (isRegionSize && atLeast(to, keepsRegionSizeSince));
        return { text: `${key} ${was} → ${is}`, stays };
      },
    );
    return [false, true].flatMap((stays) => {
      const list = changed.flatMap((one) => (one.stays === stays ? [one.text] : [])).join(', ');
      return list === ''
        ? []
        : [message(stays ? messages.kept : messages.defaults, { role: roleName(role), list })];
    });
  });
}
