import { message, type Template } from '../../../../base/messages/message';
import { addScheduler, removeScheduler, setStoreWeight } from '../../../actions/pd-scheduling';
import type { Case } from '../advice';

const messages = {
  add: {
    en: 'Start {name} again. No other scheduler does its work.',
    'zh-cn': '重新启用 {name}，没有其他调度器能代替它。',
  },
  onPurpose: {
    en: 'Skip this while a backup, a restore or maintenance needs it off.',
    'zh-cn': '若备份、恢复或维护操作正需要停用它，请勿启用。',
  },
  weigh: {
    en: 'Give {stores} a weight above 0, so that PD balances to it.',
    'zh-cn': '将 {stores} 的权重调到 0 以上，PD 才会向其均衡。',
  },
  emptied: {
    en: 'Skip this if it is kept empty on purpose.',
    'zh-cn': '若是有意使其保持为空，请勿更改。',
  },
  remove: {
    en: 'Remove {stores} from {name}. A restart or maintenance left it there.',
    'zh-cn': '将 {stores} 从 {name} 中移除，它是重启或维护操作遗留的。',
  },
  underWay: {
    en: 'Skip this while the store is being restarted, upgraded or emptied.',
    'zh-cn': '若该 store 正在重启、升级或腾空，请勿执行。',
  },
} satisfies Record<string, Template>;

export const schedulers: Case = ({ trouble, names }) => {
  if (trouble.pd === 'lost') return [];
  return trouble.obstacles.flatMap(({ reason, stores, setting: name = '' }) => {
    if (reason === 'scheduler-off') {
      const commands = [addScheduler(name)];
      return [{ title: message(messages.add, { name }), commands, unless: message(messages.onPurpose) }];
    }
    if (reason === 'weight-zero') {
      const title = message(messages.weigh, { stores: names(stores) });
      return [{ title, commands: [setStoreWeight(name)], unless: message(messages.emptied) }];
    }
    if (reason !== 'leaders-held') return [];
    const title = message(messages.remove, { stores: names(stores), name });
    return [{ title, commands: [removeScheduler(name)], unless: message(messages.underWay) }];
  });
};
