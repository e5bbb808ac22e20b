import { message, type Template } from '../../../../base/messages/message';
import { printDuration } from '../../../../model/results/amounts';
import { setPdSetting } from '../../../actions/pd-settings';
import type { Case } from '../advice';

const said = {
  wait: {
    en: 'If this is planned work, raise max-store-down-time first, so that PD waits for the stores. \
Otherwise it copies data that comes back later.',
    'zh-cn': '若为计划内维护，请提前调大 max-store-down-time，让 PD 等待 store 恢复。否则会多余地复制数据。',
  },
  setBack: {
    en: 'Set it back to {down} afterwards. Until then PD waits that long for a failed store too.',
    'zh-cn': '完成后改回 {down}：在此之前，若有 store 故障，PD 也会等待同样长的时间。',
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
      title: message(said.wait),
      commands: [setPdSetting('schedule.max-store-down-time', `${minutes}m`)],
      unless: message(said.setBack, { down: printDuration(away.downMs, language) }),
    },
  ];
};
