import { message, type Template } from '../../../../base/messages/message';
import { pdRead } from '../../../actions/pd-ctl';
import type { Case } from '../advice';

const messages = {
  apart: {
    en: 'For planned work, stop {stores} one at a time. Together they hold the majority of some Regions.',
    'zh-cn': '若为计划内维护，请逐个停止 {stores}。它们合起来持有部分 Region 的多数派。',
  },
  wait: {
    en: 'Wait until each is Up again and has no pending peers.',
    'zh-cn': '待上一个恢复为 Up 且没有 pending peer 之后，再继续下一个。',
  },
} satisfies Record<string, Template>;

/** What comes back by itself could have stayed in service. */
export const oneByOne: Case = ({ trouble, names }) => {
  const { together = [] } = trouble;
  if (together.length < 2) return [];
  const title = message(messages.apart, { stores: names(together) });
  return [{ title, commands: [pdRead(trouble, 'store')], unless: message(messages.wait) }];
};
