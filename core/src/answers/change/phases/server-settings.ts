/** Settings and fields of running servers: online where the server allows it, else by a rolling restart of those concerned. */

import { roleName } from '../../../base/facts/roles';
import type { Instance, Role } from '../../../input/cluster/cluster';
import { snapshotKeys } from '../../../model/description/snapshots';
import { withFigures } from '../../../model/description/with-stores';
import { type Edits, shownValue } from '../deployer';
import type { SettingChange } from '../difference/settings';
import { deployedAs } from '../difference/tiup-fields';
import { allHealthy, type Phase, type Runbook, type StepKind } from '../runbook';
import { isPersisted, valueInForce } from './pd-settings';

export const restarting: StepKind = {
  title: { en: 'Change {keys}, and restart {role} one by one', 'zh-cn': '修改 {keys}，并滚动重启 {role}' },
  before: [allHealthy],
  waitFor: { en: 'All of them have restarted and are Up.', 'zh-cn': '所有相关节点均已重启并变为 Up。' },
  ifSkipped: {
    en: 'The servers keep the old values: they read these only when they start.',
    'zh-cn': '仍使用旧值：这些配置只在启动时读取。',
  },
  undo: { en: 'Do the same with the old values.', 'zh-cn': '用原值再执行一次。' },
  minutes: 2,
};

const online: StepKind = {
  ...restarting,
  title: { en: 'Change {keys} of {role} without a restart', 'zh-cn': '在线修改 {role} 的 {keys}' },
  before: [],
  waitFor: {
    en: 'SHOW CONFIG has the new values on every node. A warning means that this version needs a restart for it.',
    'zh-cn': 'SHOW CONFIG 在每个节点上均显示新值。若出现 warning，说明此版本需要重启才能生效。',
  },
  ifSkipped: {
    en: 'The old values stay. Without the edit of the topology, the next reload or upgrade brings them back.',
    'zh-cn': '仍使用旧值。若不同步修改拓扑，下次 reload 或升级会恢复旧值。',
  },
};

const quiet: StepKind = {
  ...online,
  title: { en: 'Change {keys}; nothing restarts', 'zh-cn': '修改 {keys}，无需重启' },
  waitFor: { en: 'The change is saved.', 'zh-cn': '修改已保存。' },
  ifSkipped: { en: 'The old values stay.', 'zh-cn': '仍使用旧值。' },
};

/** Fields that only TiUP itself reads. */
const ofTiup = ['ssh_port', 'ssh_type', 'manage_host', 'custom'];

/** `first`: what today's version knows, before an upgrade. `last`: TiDB's switch to the new TiFlash, once that is there. */
type Moment = 'first' | 'upgraded' | 'last';

function momentOf({ difference }: Runbook, role: Role): Moment {
  const own = difference.settings.filter((one) => one.role === role);
  if (own.some(({ key }) => key === 'disaggregated-tiflash')) return 'last';
  const isNew = ({ known, after }: SettingChange) =>
    after !== undefined && known?.presence(difference.before.version.value) !== 'present';
  return own.some(isNew) ? 'upgraded' : 'first';
}

export function serverSettings(moment: Moment): Phase {
  return (book) => {
    const roles = [...new Set(book.difference.kept.map(({ role }) => role))];
    if (moment === 'first') sharedFields(book);
    for (const role of roles) if (momentOf(book, role) === moment) ofRole(book, role);
  };
}

/** What restarts nothing, then what restarts every component. */
function sharedFields(book: Runbook): void {
  const { fields, manifests, kept } = book.difference;
  add(book, quiet, [], {
    fields: fields.filter(({ name }) => ofTiup.includes(name)),
    manifests: manifests.filter(({ what }) => what === 'quiet'),
  });
  add(book, restarting, kept, {
    fields: fields.filter(({ name, instance }) => instance === undefined && !ofTiup.includes(name)),
    manifests: manifests.filter(({ what, sets }) => what === 'pods' && sets.length !== 1),
  });
}

function ofRole(book: Runbook, role: Role): void {
  const { difference, deployer } = book;
  const kept = difference.kept.filter((one) => one.role === role);
  const settings = difference.settings.filter((one) => one.role === role && !isPersisted(one));
  const fields = difference.fields.filter(
    ({ name, instance }) => kept.some((one) => one === instance) && !ofTiup.includes(name),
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
    add(
      book,
      online,
      [],
      { settings, manifests },
      statements.flatMap((all = []) => all.map((statement) => book.sql(`${statement}; SHOW WARNINGS`))),
    );
}

/** Undefined where it takes a restart. Source: docs.pingcap.com, dynamic-config. */
function onlineStatements(book: Runbook, change: SettingChange, all: number): string[] | undefined {
  const { role, key, known, instances } = change;
  const [before, text] = [valueInForce(book, change, 'before'), valueInForce(book, change, 'after')];
  const switchesPool = key === 'raftstore.store-io-pool-size' && [before, text].includes('0');
  if (
    known?.online !== true ||
    (role !== 'tikv' && role !== 'pd') ||
    text === undefined ||
    switchesPool ||
    change.written?.startsWith('[')
  )
    return undefined;
  const value = /^(?:[\d.]+|true|false)$/.test(text) ? text : JSON.stringify(shownValue(key, text));
  const isForAll = instances.length === all && !(change.isOwn && book.difference.removed.length > 0);
  const targets = isForAll ? [role] : instances.map((instance) => statusAddress(book, instance));
  return targets.includes(undefined)
    ? undefined
    : targets.map((target) => `SET CONFIG ${target} \`${key}\` = ${value}`);
}

function statusAddress({ difference }: Runbook, instance: Instance): string | undefined {
  const deployed = deployedAs(difference.after, instance);
  return (
    deployed &&
    JSON.stringify(`${deployed.host}:${deployed.values.status_port ?? deployed.values.client_port}`)
  );
}

function add(
  book: Runbook,
  kind: StepKind,
  restarted: readonly Instance[],
  edits: Edits,
  first: readonly string[] = [],
): void {
  const { settings = [], fields = [], manifests = [] } = edits;
  const keys = new Set([
    ...settings.map(({ key }) => key),
    ...fields.map(({ name }) => name),
    ...manifests.flatMap(({ what, path, manifest }) =>
      what === 'config' ? [] : [path.join('.') || manifest.name],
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
    kind,
    args: { keys: book.names([...keys].map((id) => ({ id }))), role: [...roles].join(', ') },
    commands: [...first, ...book.deployer.edit(edits, restarted)],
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
