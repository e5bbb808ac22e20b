/**
 * Lists the one-step remedies for obstacles. An obstacle is a setting or a state that keeps PD or a store from working.
 */

import { atLeast } from '../../../../base/facts/versions';
import { message, type Template, tr } from '../../../../base/messages/message';
import type { Command } from '../../../actions/action';
import { diskUsage } from '../../../actions/measuring/disk-commands';
import { mysqlCommand } from '../../../actions/mysql';
import { pdCommand } from '../../../actions/pd-ctl';
import { addScheduler, evictLeaders, removeScheduler, setStoreWeight } from '../../../actions/pd-scheduling';
import { setPdSetting } from '../../../actions/pd-settings';
import { showNodes } from '../../../actions/processes';
import type { Adviser } from '../advice';
import {
  type ClusterTrouble,
  type ObstacleReason,
  restartableStores,
  type TroubleObstacle,
} from '../trouble';

/** The remedy for one obstacle. Its templates may use `{stores}`, and the obstacle's setting as `{setting}` or `{name}`. */
interface Remedy {
  readonly reason: ObstacleReason;
  readonly title: Template;
  readonly commands: (obstacle: TroubleObstacle, trouble: ClusterTrouble) => readonly Command[];
  /** The warning that is shown with the step: when to skip it, or what not to do. */
  readonly warning: Template;
}

/** Returns an adviser that gives one step per obstacle, in the obstacles' order. It skips those without a remedy here. */
function adviserFor(...remedyList: readonly Remedy[]): Adviser {
  return ({ trouble, listNames }) =>
    trouble.obstacles.flatMap((obstacle) => {
      const remedy = remedyList.find(({ reason }) => reason === obstacle.reason);
      if (remedy === undefined) return [];
      const { stores, setting = '' } = obstacle;
      return {
        title: message(remedy.title, { stores: listNames(stores), setting, name: setting }),
        commands: remedy.commands(obstacle, trouble),
        nodes: stores,
        unless: message(remedy.warning),
      };
    });
}

/** Advises on failures that PD does not react to, because the processes keep running. */
export const adviseOnPartialFailures = adviserFor(
  {
    reason: 'hanging',
    title: tr(
      'Kill the hanging process of {stores}, or power off its machine. The Regions that still hibernate then wake up and elect new leaders.',
    ),
    commands: () => [],
    warning: tr('Evicting leaders does not work on a hanging store.'),
  },
  {
    reason: 'slow-leaders',
    title: tr('Evict the leaders from {stores}, then replace the slow disks one at a time.'),
    commands: ({ stores }) => stores.map((address) => evictLeaders({ address })),
    warning: tr('Do not stop two of them at once.'),
  },
);

const skipIfIntended = tr('Skip this while a backup, a restore or maintenance needs the current value.');

const settingRemedies: readonly Remedy[] = [
  {
    reason: 'halted',
    title: tr('Turn off halt-scheduling, so that PD can repair.'),
    commands: () => [setPdSetting('schedule.halt-scheduling', 'false')],
    warning: skipIfIntended,
  },
  {
    reason: 'low-space-ratio',
    title: tr('Set low-space-ratio back to its default, so that {stores} can take more replicas.'),
    commands: () => [setPdSetting('schedule.low-space-ratio', '0.8')],
    warning: tr('Skip this if the rest of the disk is needed for something else.'),
  },
  {
    reason: 'rules-off',
    title: tr('Enable placement rules, so that PD places replicas on TiFlash.'),
    commands: () => [setPdSetting('replication.enable-placement-rules', 'true')],
    warning: skipIfIntended,
  },
  {
    reason: 'merge-within-tables',
    title: tr('Let PD merge Regions across tables, so that the empty Regions of dropped tables go away.'),
    commands: () => [setPdSetting('schedule.enable-cross-table-merge', 'true')],
    warning: skipIfIntended,
  },
  {
    reason: 'limit-zero',
    title: tr('Set {setting} back to its default.'),
    commands: ({ setting = '' }, { version }) => backToDefault(setting, version),
    warning: skipIfIntended,
  },
];

/** Advises on schedulers and store weights. Here `setting` holds the arguments for pd-ctl. */
const adviseOnSchedulers = adviserFor(
  {
    reason: 'leaders-held',
    title: tr('Remove {stores} from {name}, which is probably left over from a restart or maintenance.'),
    commands: ({ setting = '' }) => [removeScheduler(setting)],
    warning: tr('Skip this while the store is being restarted, upgraded or emptied.'),
  },
  {
    reason: 'scheduler-off',
    title: tr('Start {name} again.'),
    commands: ({ setting = '' }) => [addScheduler(setting)],
    warning: tr('Skip this while a backup, a restore or maintenance needs it off.'),
  },
  {
    reason: 'weight-zero',
    title: tr('Give {stores} a weight above 0, so that PD balances to it.'),
    commands: ({ setting = '' }) => [setStoreWeight(setting)],
    warning: tr('Skip this if it is kept empty on purpose.'),
  },
);

/**
 * Advises correcting PD's settings in the order of `settingRemedies`, then its schedulers. These commands need PD's
 * majority, so there is no advice without it.
 */
export const adviseOnPdSettings: Adviser = (context) =>
  context.trouble.pd === 'lost'
    ? []
    : [...settingRemedies.flatMap((remedy) => adviserFor(remedy)(context)), ...adviseOnSchedulers(context)];

/** Returns the command that resets a limit of 0, if its default is known. Source: `config.go` of tikv/pd, since v4.0. */
function backToDefault(setting: string, version: string): Command[] {
  const defaultValue = {
    'replica-schedule-limit': 64,
    'region-schedule-limit': 2048,
    'leader-schedule-limit': 4,
    'merge-schedule-limit': 8,
    // The default grew with the default Region size in v8.4.
    'max-merge-region-size': atLeast(version, 'v8.4.0') ? 54 : 20,
  }[setting];
  return defaultValue === undefined ? [] : [setPdSetting(`schedule.${setting}`, `${defaultValue}`)];
}

/** Advises on slow stores. PD's evict-slow-store moves the leaders off one such store (tikv/pd, `evict_slow_store.go`). */
export const adviseOnSlowStores = adviserFor({
  reason: 'slow-store',
  title: tr(
    'Check the slow disk of {stores}. PD moves the leaders back once slow_score has been 1 for a while.',
  ),
  commands: () => [pdCommand('store')],
  warning: tr('Do not remove evict-slow-store-scheduler, or queries wait for the slow disk.'),
});

const largestTables =
  'SELECT table_schema, table_name, data_length + index_length AS bytes FROM information_schema.tables ORDER BY bytes DESC LIMIT 10';

/** TiKV counts its capacity less the length of its files as free, even if the disk has more. Source: pingcap/tidb#58445. */
const adviseComparingWithDf = adviserFor({
  reason: 'disk-full',
  title: tr('Check with `df` on {stores} that the disk is really full.'),
  commands: ({ stores }, trouble) => stores.slice(0, 1).map((id) => diskUsage(trouble, id)),
  warning: tr(
    'TiKV can report a full disk that still has room, if the file system uses compression or `raftstore.capacity` is below the disk’s size.',
  ),
});

const adviseDroppingTables = adviserFor({
  reason: 'disk-full',
  title: tr(
    'Only if `df` shows a full disk too, drop or truncate unused tables. TiKV still accepts DROP and TRUNCATE.',
  ),
  commands: (_, { tidbAddress }) => [
    mysqlCommand(tidbAddress, largestTables),
    mysqlCommand(tidbAddress, `DROP TABLE \${DATABASE}.\${TABLE}`),
  ],
  warning: tr(
    'Do not delete data files or space_placeholder_file. GC frees the space after tidb_gc_life_time.',
  ),
});

/** Advises dropping tables on a full disk. That is quicker than adding space, which `room.ts` advises next. */
export const adviseOnFullDisks: Adviser = (context) => [
  ...adviseComparingWithDf(context),
  ...adviseDroppingTables(context),
];

/** Advises adding a Kubernetes Node if there is no room for the Pods that replace failed stores. */
export const adviseOnPendingFailover = adviserFor({
  reason: 'failover-room',
  title: tr('If TiDB Operator’s failover Pods for {stores} stay Pending, add a Kubernetes Node with room.'),
  // The step that brings back the stores lists the Pods already.
  commands: (_, trouble) => (restartableStores(trouble).length > 0 ? [] : [showNodes(trouble)]),
  warning: tr('Do not delete the volumes of the failed Pods while their Nodes can return.'),
});
