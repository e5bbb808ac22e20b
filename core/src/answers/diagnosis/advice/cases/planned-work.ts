import { message, type Template } from '../../../../base/messages/message';
import { printDuration } from '../../../../model/results/amounts';
import { setPdSetting } from '../../../actions/pd-settings';
import type { Case } from '../advice';

const messages = {
  wait: {
    en: 'For planned work, raise max-store-down-time first, so that PD does not copy the data.',
    'zh-cn': '若为计划内维护，请先调大 max-store-down-time，避免 PD 多余地复制数据。',
  },
  setBack: {
    en: 'Set it back to {down} afterwards, because it also delays real repairs.',
    'zh-cn': '完成后请改回 {down}，否则真正故障时的修复也会推迟。',
  },
} satisfies Record<string, Template>;

/** Work takes longer than planned: PD waits half as long again. */
const margin = 1.5;
const tenMinutesMs = 600_000;

/** Source: docs.pingcap.com, pd-configuration-file, max-store-down-time: PD replaces the copies of a store after it. */
export const plannedWork: Case = ({ trouble, language }) => {
  const { away } = trouble;
  if (away === undefined) return [];
  const minutes = Math.ceil((away.forMs * margin) / tenMinutesMs) * 10;
  return [
    {
      title: message(messages.wait),
      commands: [setPdSetting('schedule.max-store-down-time', `${minutes}m`)],
      unless: message(messages.setBack, { down: printDuration(away.downMs, language) }),
    },
  ];
};
