/** The load that one PD leader cannot carry, however large its machine is. */

import { type Message, message, type Template } from '../../base/messages/message';
import { printShare } from '../../base/units/print';
import { isBeyond } from '../../model/capacity/usage';
import type { Demand } from '../../model/sizing/demand';

const timestamps: Template = {
  en: 'The load needs {use} of the timestamps that one PD leader gives',
  'zh-cn': '该负载需要的时间戳为单个 PD leader 上限的 {use}',
};

/** Undefined where PD gives enough timestamps in that month, by the middle figures. */
export function beyondPd({ works, subject }: Demand, month: number): Message | undefined {
  const work = works.find(({ resource }) => resource === 'timestamps');
  const use = work === undefined ? 0 : work.amount({ month, end: 'mid' }, subject.stores) / work.limit;
  return isBeyond(use, 1) ? message(timestamps, { use: printShare(use) }) : undefined;
}
