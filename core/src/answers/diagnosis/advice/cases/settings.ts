import { atLeast } from '../../../../base/facts/versions';
import { type Message, message, type Template } from '../../../../base/messages/message';
import type { Action } from '../../../actions/action';
import { setStoreLimit } from '../../../actions/pd-scheduling';
import { setPdSetting } from '../../../actions/pd-settings';
import type { Advice, Case } from '../advice';

const messages = {
  halted: {
    en: 'Turn off halt-scheduling, so that PD can repair.',
    'zh-cn': '关闭 halt-scheduling，让 PD 恢复调度与修复。',
  },
  limit: {
    en: 'Set {setting} back to its default. At 0, PD does none of this work.',
    'zh-cn': '将 {setting} 恢复为默认值。为 0 时 PD 不会进行相应调度。',
  },
  rulesOff: {
    en: 'Enable placement rules, so that PD places copies on TiFlash.',
    'zh-cn': '开启 Placement Rules，PD 才会向 TiFlash 放置副本。',
  },
  acrossTables: {
    en: 'Let PD merge Regions across tables, so that the empty Regions of dropped tables go away.',
    'zh-cn': '允许 PD 跨表合并 Region，以清理已删除的表留下的空 Region。',
  },
  ratio: {
    en: 'Set low-space-ratio back to its default, so that {stores} can take more copies.',
    'zh-cn': '将 low-space-ratio 恢复为默认值，使 {stores} 能接收更多副本。',
  },
  keptEmpty: {
    en: 'Skip this if the rest of the disk is needed for something else.',
    'zh-cn': '若磁盘的其余空间另有用途，请勿更改。',
  },
  onPurpose: {
    en: 'Skip this while a backup, a restore or maintenance needs this setting.',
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
    return { title, commands: [command], unless: message(messages.onPurpose) };
  };
  const halted = trouble.obstacles.filter(({ reason }) => reason === 'halted');
  const apart = trouble.obstacles.filter(({ reason }) => reason === 'merge-within-tables');
  const ratios = trouble.obstacles.filter(({ reason }) => reason === 'low-space-ratio');
  const off = trouble.obstacles.filter(({ reason }) => reason === 'rules-off');
  const limits = trouble.obstacles.filter(({ reason }) => reason === 'limit-zero');
  return [
    ...halted.map(() => step(message(messages.halted), setPdSetting('schedule.halt-scheduling', 'false'))),
    ...ratios.map(({ stores }) => ({
      title: message(messages.ratio, { stores: names(stores) }),
      commands: [setPdSetting('schedule.low-space-ratio', '0.8')],
      unless: message(messages.keptEmpty),
    })),
    ...off.map(() =>
      step(message(messages.rulesOff), setPdSetting('replication.enable-placement-rules', 'true')),
    ),
    ...apart.map(() =>
      step(message(messages.acrossTables), setPdSetting('schedule.enable-cross-table-merge', 'true')),
    ),
    ...limits.flatMap(({ setting = 'replica-schedule-limit' }) => {
      const command = toDefault(setting, trouble.version);
      return command === undefined ? [] : [step(message(messages.limit, { setting }), command)];
    }),
  ];
};
