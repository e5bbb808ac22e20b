/**
 * Writes the steps that change the settings and fields of running servers: online if the server allows it, and
 * otherwise by a rolling restart of the affected servers.
 */

import { roleName } from '../../../base/facts/roles';
import { message, tr } from '../../../base/messages/message';
import { holdsSecret } from '../../../base/secrets/in-tree';
import { asMap } from '../../../base/text/tree/walk';
import type { Instance, Role } from '../../../input/cluster/cluster';
import { findPath } from '../../../input/formats/keys';
import { snapshotKeys } from '../../../model/description/settings/snapshots';
import { withFigures } from '../../../model/description/with-stores';
import type { Action, Command } from '../../actions/action';
import { hostPort } from '../../actions/shell';
import { setOnline } from '../../actions/sql';
import { listed } from '../../conditions/name-lists';
import { prerequisites } from '../classes/prerequisites';
import { expiredMetrics } from '../classes/retention';
import type { Edits } from '../deployer';
import type { SettingChange } from '../difference/settings';
import { isPersisted, valueInForce } from '../difference/settings';
import { deployedAs } from '../difference/tiup-fields';
import { apiConditions, apiUndo } from '../procedures/api-version';
import { encryptionConditions, encryptionUndo } from '../procedures/encryption';
import { allHealthy, type Runbook, type StepKind } from '../runbook';

export const restarting: StepKind = {
  title: tr('Change {keys}, and restart {role} one by one'),
  before: [allHealthy],
  waitFor: tr('All of them have restarted and are Up.'),
  ifSkipped: tr('The servers keep the old values: they read these only when they start.'),
  undo: tr('Do the same with the old values.'),
  minutes: 2,
};

const online: StepKind = {
  ...restarting,
  title: tr('Change {keys} of {role} without a restart'),
  before: [],
  waitFor: tr(
    'SHOW CONFIG has the new values on every node. A warning means that this version needs a restart for it.',
  ),
  ifSkipped: tr(
    'The old values stay. Without the edit of the topology, the next reload or upgrade brings them back.',
  ),
};

const byRestart = tr(
  'Write the old configuration, and restart {role} one by one. To avoid that, note the old values with SHOW CONFIG first.',
);

const quiet: StepKind = {
  ...online,
  title: tr('Change {keys}; nothing restarts'),
  waitFor: tr('The change is saved.'),
  ifSkipped: tr('The old values stay.'),
};

const binlogEnds = tr(
  'A TiCDC changefeed has taken over from each Drainer, or nothing needs their data. Binlog’s replication ends here.',
);

/** Adds a step for the fields that restart nothing, and then a step for the fields that restart every component. */
export function sharedFields(book: Runbook): void {
  const { fields, manifests, kept } = book.difference;
  add(book, quiet, [], {
    fields: fields.filter(({ way }) => way?.how === 'online'),
    manifests: manifests.filter(({ what }) => what === 'quiet'),
  });
  add(book, restarting, kept, {
    fields: fields.filter(({ way, instance }) => instance === undefined && way?.how === 'restart'),
    manifests: manifests.filter(({ what, sets }) => what === 'pods' && sets.length !== 1),
  });
}

/** Adds a step for the settings and fields of the kept instances of one role. `difference` may be part of the change. */
export function serverSettings(book: Runbook, role: Role, difference = book.difference): void {
  const { deployer } = book;
  // Instances that have already joined started with the old shared values.
  const joined = book.present(difference.added.filter((one) => one.role === role));
  const kept = [...difference.kept.filter((one) => one.role === role), ...joined];
  const settings = difference.settings
    .filter((one) => one.role === role && !isPersisted(one))
    .map((one) => {
      const late = joined.filter(({ config }) => !one.isOwn && !findPath(asMap(config), one.key));
      return { ...one, instances: [...one.instances, ...late] };
    });
  const fields = difference.fields.filter(
    ({ way, instance }) => kept.some((one) => one === instance) && way?.how === 'restart',
  );
  const isIn = (instances: readonly Instance[], ids: readonly string[] = []) =>
    instances.some(({ id }) => ids.includes(id));
  const configured = settings.flatMap(({ instances }) => instances);
  const manifests = difference.manifests.filter(
    ({ what, sets }) =>
      sets.length === 1 &&
      ((what === 'pods' && isIn(kept, sets[0]?.instances)) ||
        (what === 'config' && isIn(configured, sets[0]?.instances))),
  );
  const concerned = kept.filter(
    (one) =>
      configured.includes(one) ||
      fields.some(({ instance }) => instance === one) ||
      manifests.some(({ sets }) => isIn([one], sets[0]?.instances)),
  );
  const statements = settings.map((change) => onlineStatements(book, change, kept.length));
  const restarts =
    fields.length > 0 ||
    manifests.some(({ what }) => what === 'pods') ||
    statements.includes(undefined) ||
    concerned.some(deployer.restartsOnEdit);
  if (restarts) add(book, restarting, concerned, { settings, fields, manifests });
  else
    addOnline(
      book,
      concerned,
      { settings, manifests },
      statements.flatMap((all = []) => all),
    );
}

/**
 * Adds a step for online changes. No statement can restore a default that depends on the machine, so the rollback of
 * such a value restarts the server, which derives the default again.
 */
function addOnline(
  book: Runbook,
  concerned: readonly Instance[],
  edits: Edits,
  statements: readonly Action[],
): void {
  const { settings = [] } = edits;
  const isDerived = (change: SettingChange) =>
    valueInForce(book.cluster.version, change, 'before') === undefined;
  const restartsBack =
    book.state.dead.size === 0 && settings.some(isDerived) && settings.every(({ role }) => role === 'tikv');
  const undoneAs = restartsBack ? book.deployer.edit(edits, concerned) : undefined;
  add(book, restartsBack ? { ...online, undo: byRestart } : online, [], edits, statements, undoneAs);
}

/** Returns the statements for a change, or undefined if it needs a restart. Source: docs.pingcap.com, dynamic-config. */
function onlineStatements(book: Runbook, change: SettingChange, all: number): Action[] | undefined {
  const { role, key, known, instances } = change;
  const [before, text] = (['before', 'after'] as const).map((side) =>
    valueInForce(book.cluster.version, change, side),
  );
  if (known?.presence(book.cluster.version) === 'removed') {
    const variable = /\btidb_\w+/.exec(known.replacedBy ?? '')?.[0];
    return variable === undefined || change.after === undefined
      ? []
      : [setOnline(`GLOBAL ${variable}`, change.after, undefined)];
  }
  const switchesPool = key === 'raftstore.store-io-pool-size' && [before, text].includes('0');
  if (
    change.way?.how !== 'online' ||
    (role !== 'tikv' && role !== 'pd') ||
    text === undefined ||
    switchesPool ||
    [before ?? '', text].some((value) => holdsSecret(key, value)) ||
    change.written?.startsWith('[')
  )
    return undefined;

  const isForAll = instances.length === all && !(change.isOwn && book.difference.removed.length > 0);
  const targets = isForAll ? [role] : instances.map((instance) => statusAddress(book, instance));
  return targets.includes(undefined)
    ? undefined
    : targets.map((target) => setOnline(`CONFIG ${target} \`${key}\``, text, before));
}

function statusAddress({ difference }: Runbook, instance: Instance): string | undefined {
  const deployed = deployedAs(difference.after, instance);
  return (
    deployed &&
    JSON.stringify(hostPort(`${deployed.host}:${deployed.values.status_port ?? deployed.values.client_port}`))
  );
}

function add(
  book: Runbook,
  kind: StepKind,
  restarted: readonly Instance[],
  edits: Edits,
  first: readonly Action[] = [],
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
  const snapshots = settings.some(({ key }) => snapshotKeys.includes(key));
  if (snapshots)
    book.cluster = {
      ...book.cluster,
      snapshotBytesPerSecond: book.sides.wanted.description.snapshotBytesPerSecond,
    };
  const resizes = settings.some(({ key }) => key === 'raftstore.capacity');
  if (resizes) takeWantedCapacities(book);
  book.add({
    kind: { ...kind, undo: encryptionUndo(settings) ?? apiUndo(settings) ?? kind.undo },
    args: { keys: listed([...keys]), role: [...roles].join(', ') },
    before: [
      ...(settings.some(({ key, before }) => key === 'binlog.enable' && before === 'true')
        ? [message(binlogEnds)]
        : []),
      ...encryptionConditions(settings),
      ...apiConditions(settings),
      ...prerequisites(settings, manifests),
    ],
    commands: [...first, ...book.deployer.edit(edits, restarted), ...expiredMetrics(book.difference, edits)],
    undoneAs,
    operations: [...book.restart(restarted), ...(snapshots || resizes ? [book.configured('set')] : [])],
    at: [...settings, ...fields, ...manifests].map(({ at }) => at),
  });
}

function takeWantedCapacities(book: Runbook): void {
  const wanted = new Map(
    book.sides.wanted.description.stores.map(({ node, store }) => [node.id, store.capacityBytes]),
  );
  book.cluster = withFigures(book.cluster, ({ node, store }) => {
    const capacityBytes = wanted.get(node.id) || store.capacityBytes;
    return {
      capacityBytes,
      availableBytes: Math.max(0, store.availableBytes + capacityBytes - store.capacityBytes),
    };
  });
}
