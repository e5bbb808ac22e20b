import { atLeast } from '../../../../base/facts/versions';
import { type Message, message, type Template } from '../../../../base/messages/message';
import type { Action } from '../../../actions/action';
import { setStoreLimit } from '../../../actions/pd-scheduling';
import { setPdSetting } from '../../../actions/pd-settings';
import type { Advice, Case } from '../advice';

const said = {
  halted: {
    en: 'Switch halt-scheduling off. While it is on, PD repairs nothing.',
    'zh-cn': '恢复 PD 调度：halt-scheduling 已开启，PD 不做任何修复。',
  },
  limit: {
    en: 'Set {setting} to its default: at 0 PD does none of this work.',
    'zh-cn': '将 {setting} 恢复为默认值：为 0 时 PD 不会进行相应调度。',
  },
  rulesOff: {
    en: 'Enable placement rules. Without them PD places nothing on TiFlash.',
    'zh-cn': '开启 Placement Rules：否则 PD 不会向 TiFlash 放置任何副本。',
  },
  acrossTables: {
    en: 'Let PD merge Regions of different tables, as it does by default. Otherwise the empty Regions of \
dropped tables stay.',
    'zh-cn': '允许 PD 跨表合并 Region（默认行为）：否则已删除的表留下的空 Region 会一直存在。',
  },
  ratio: {
    en: 'Set low-space-ratio back to its default, so that {stores} can take copies up to there.',
    'zh-cn': '将 low-space-ratio 恢复为默认值：{stores} 的磁盘仍有空间。',
  },
  keptEmpty: {
    en: 'Not if the rest of the disk is needed for something else.',
    'zh-cn': '若磁盘的其余空间另有用途，请勿更改。',
  },
  onPurpose: {
    en: 'Not while a backup, a restore or maintenance needs this setting.',
    'zh-cn': '若备份、恢复或维护操作正需要此设置，请勿更改。',
  },
} satisfies Record<string, Template>;

/** Defaults since v4.0 (`config.go` of tikv/pd); a store's limit counts peers a minute. */
const defaults: ReadonlyMap<string, number> = new Map([
  ['replica-schedule-limit', 64],
  ['region-schedule-limit', 2048],
  ['leader-schedule-limit', 4],
  ['merge-schedule-limit', 8],
  ['store-limit', 15],
]);

function toDefault(setting: string, version: string): Action | undefined {
  // The default followed the size of Regions in v8.4.
  const value =
    setting === 'max-merge-region-size' ? (atLeast(version, 'v8.4.0') ? 54 : 20) : defaults.get(setting);
  if (value === undefined) return undefined;
  return setting === 'store-limit' ? setStoreLimit(value) : setPdSetting(`schedule.${setting}`, `${value}`);
}

/** One command each, so they come before everything that takes a machine. */
export const settings: Case = ({ trouble, names }) => {
  if (trouble.pd === 'lost') return [];
  const step = (title: Message, command: Action): Advice => {
    return { title, commands: [command], unless: message(said.onPurpose) };
  };
  const halted = trouble.obstacles.filter(({ reason }) => reason === 'halted');
  const apart = trouble.obstacles.filter(({ reason }) => reason === 'merge-within-tables');
  const ratios = trouble.obstacles.filter(({ reason }) => reason === 'low-space-ratio');
  const off = trouble.obstacles.filter(({ reason }) => reason === 'rules-off');
  const limits = trouble.obstacles.filter(({ reason }) => reason === 'limit-zero');
  return [
    ...halted.map(() => step(message(said.halted), setPdSetting('schedule.halt-scheduling', 'false'))),
    ...ratios.map(({ stores }) => ({
      title: message(said.ratio, { stores: names(stores) }),
      commands: [setPdSetting('schedule.low-space-ratio', '0.8')],
      unless: message(said.keptEmpty),
    })),
    ...off.map(() =>
      step(message(said.rulesOff), setPdSetting('replication.enable-placement-rules', 'true')),
    ),
    ...apart.map(() =>
      step(message(said.acrossTables), setPdSetting('schedule.enable-cross-table-merge', 'true')),
    ),
    ...limits.flatMap(({ setting = 'replica-schedule-limit' }) => {
      const command = toDefault(setting, trouble.version);
      return command === undefined ? [] : [step(message(said.limit, { setting }), command)];
    }),
  ];
};
