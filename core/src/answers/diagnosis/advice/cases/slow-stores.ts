import { message, type Template } from '../../../../base/messages/message';
import { pdRead } from '../../../actions/pd-ctl';
import type { Case } from '../advice';

const messages = {
  look: {
    en: 'Check the slow disk of {stores}. PD moves the leaders back once slow_score has been 1 for a while.',
    'zh-cn': '检查 {stores} 的慢盘。slow_score 恢复为 1 并保持一段时间后，PD 会自动迁回 leader。',
  },
  force: {
    en: 'Do not remove evict-slow-store-scheduler, or queries wait for the slow disk.',
    'zh-cn': '不要移除 evict-slow-store-scheduler，否则查询会受慢盘拖累。',
  },
} satisfies Record<string, Template>;

/** PD's evict-slow-store takes the leaders off one such store (`evict_slow_store.go` of tikv/pd). */
export const slowStores: Case = ({ trouble, names }) =>
  trouble.obstacles
    .filter(({ reason }) => reason === 'slow-store')
    .map(({ stores }) => ({
      title: message(messages.look, { stores: names(stores) }),
      commands: [pdRead(trouble, 'store')],
      unless: message(messages.force),
    }));
