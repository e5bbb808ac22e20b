/** The parts of a change, each after those that it needs. */

import { groupBy } from '../../base/collections/maps';
import { atLeast } from '../../base/facts/versions';
import type { Instance } from '../../input/cluster/cluster';
import type { SettingChange } from './difference/settings';
import { revertedLabels } from './phases/labels';
import { pdSettings, recordPdSettings } from './phases/pd-settings';
import { placement } from './phases/placement';
import { replicationMode } from './phases/replication-mode';
import { leave } from './phases/scale-in';
import { isStore, join } from './phases/scale-out';
import { serverSettings, sharedFields } from './phases/server-settings';
import { tiflash } from './phases/tiflash';
import { upgrade } from './phases/upgrade';
import { volumes } from './phases/volumes';
import { tls } from './procedures/tls';
import type { Phase, RefusalKind, Runbook } from './runbook';
import { needsForce } from './tiup';

interface Task {
  readonly name: string;
  readonly run: Phase;
}

const circular: RefusalKind = {
  reason: {
    en: 'These parts of the change each need another one first: {subject}.',
    'zh-cn': '变更的这些部分相互依赖，无法排序：{subject}。',
  },
  instead: {
    en: 'Make it two changes, with the upgrade as one of them.',
    'zh-cn': '请拆分为两次变更，将升级单独进行。',
  },
};

/** Where nothing else is needed: make room, restart while no data moves, and add before anything is taken away. */
function tasksOf({ state, difference: { kept, added, removed } }: Runbook): Task[] {
  const each = (
    verb: string,
    instances: readonly Instance[],
    run: (book: Runbook, own: readonly [Instance, ...Instance[]]) => void,
  ) =>
    [...groupBy(instances, ({ role }) => role)].map(
      ([role, own]): Task => ({ name: `${verb} ${role}`, run: (book) => run(book, own) }),
    );
  const servers = (instances: readonly Instance[]) => instances.filter((one) => !isStore(one));
  // Each later command of TiUP would end with an error at a dead machine that still has one of these.
  const stranded = removed.filter((one) => one.role !== 'pd' && needsForce(state, one));
  return [
    { name: 'volumes', run: volumes },
    { name: 'shared fields', run: sharedFields },
    ...each('configure', kept, (book, [{ role }]) => serverSettings(book, role)),
    { name: 'upgrade', run: upgrade },
    { name: 'PD settings', run: pdSettings },
    { name: 'replication mode', run: replicationMode },
    ...each('add', servers(added), join),
    ...each('force out', stranded, leave),
    { name: 'placement', run: placement },
    { name: 'TiFlash', run: tiflash },
    ...each(
      'remove',
      servers(removed).filter((one) => !stranded.includes(one)),
      leave,
    ),
    { name: 'TLS', run: tls },
    { name: 'record', run: recordPdSettings },
    { name: 'drift', run: revertedLabels },
  ];
}

/** Pairs of a task and one that must come before it. */
function needsOf({ difference, state, sides }: Runbook): (readonly [task: string, needs: string])[] {
  const { before, after, settings, removed } = difference;
  const isNew = ({ known, after: value }: SettingChange) =>
    value !== undefined && known?.presence(before.version.value) !== 'present';
  const switches = ({ key }: SettingChange) => key === 'binlog.enable' || key === 'disaggregated-tiflash';
  const newKeys =
    before.version.value === after.version.value
      ? []
      : settings.filter((one) => !switches(one) && isNew(one));
  const sets = (key: string) => settings.some((one) => one.key === key);
  const isOnlyTidb = before.instances.filter(({ role }) => role === 'tidb').length === 1;
  const dropsBinlog = atLeast(after.version.value, 'v8.4.0');
  const rows: readonly (readonly [string, string, boolean])[] = [
    ...newKeys.map(({ role }) => [`configure ${role}`, 'upgrade', true] as const),
    ['configure tidb', 'TiFlash', sets('disaggregated-tiflash')],
    // TiDB does not start with Binlog and no Pump. And replication must not stop before its successor is there.
    ['configure tidb', 'add pump', sets('binlog.enable')],
    ['configure tidb', 'add ticdc', sets('binlog.enable')],
    // TiUP cannot write Grafana's files without a Prometheus, and every scale-in or scale-out writes them.
    ['add grafana', 'add monitoring', true],
    ['remove monitoring', 'remove grafana', true],
    ['add drainer', 'add pump', true],
    ['remove pump', 'configure tidb', true],
    ['remove drainer', 'remove pump', true],
    // An upgrade fetches the new version of every instance, and Binlog has none since v8.4.
    ['upgrade', 'remove pump', dropsBinlog],
    ['upgrade', 'remove drainer', dropsBinlog],
    // A second server takes the connections while the first restarts.
    ...['shared fields', 'configure tidb', 'upgrade'].map((task) => [task, 'add tidb', isOnlyTidb] as const),
    // A new member raises the majority, and a dead one never votes.
    [
      'add pd',
      'remove pd',
      removed.some(({ id }) => state.dead.has(id)) &&
        removed.every(({ id, role }) => role !== 'pd' || state.dead.has(id)),
    ],
    ['placement', 'remove pd', removed.some(({ id, role }) => role === 'pd' && state.dead.has(id))],
    // DR auto-sync needs the stores and the rules of both sites.
    ['replication mode', 'placement', sides.wanted.description.requests.drAutoSync !== undefined],
  ];
  return rows.flatMap(([task, needs, applies]) => (applies ? [[task, needs] as const] : []));
}

/** Writes all steps. Of the tasks whose needs are met, the first in the usual order goes next. */
export const writeSteps: Phase = (book) => {
  const needs = needsOf(book);
  const open = new Map(tasksOf(book).map(({ name, run }) => [name, run]));
  while (open.size > 0) {
    const next = [...open].find(
      ([name]) => !needs.some(([task, needed]) => task === name && open.has(needed)),
    );
    if (next === undefined) return book.refuse(circular, [...open.keys()].join(', '));
    open.delete(next[0]);
    next[1](book);
  }
};
