import { atLeast } from '../../../../base/facts/versions';
import { type Message, message, tr } from '../../../../base/messages/message';
import type { Action } from '../../../actions/action';
import { setStoreLimit } from '../../../actions/pd-scheduling';
import { setPdSetting } from '../../../actions/pd-settings';
import type { Advice, Case } from '../advice';

const messages = {
  halted: tr('Turn off halt-scheduling, so that PD can repair.'),
  limit: tr('Set {setting} back to its default. At 0, PD does none of this work.'),
  rulesOff: tr('Enable placement rules, so that PD places copies on TiFlash.'),
  acrossTables: tr(
    'Let PD merge Regions across tables, so that the empty Regions of dropped tables go away.',
  ),
  ratio: tr('Set low-space-ratio back to its default, so that {stores} can take more copies.'),
  keptEmpty: tr('Skip this if the rest of the disk is needed for something else.'),
  onPurpose: tr('Skip this while a backup, a restore or maintenance needs this setting.'),
};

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
