/** Describes the workload of a design for a reader who does not know TiDB. */

import { type Message, message, tr } from '../../base/messages/message';
import { paragraph } from '../../base/messages/punctuation';
import { printNumber, printShare } from '../../base/units/print';
import { dataAmount, dataUnitOf } from '../../model/sizing/data-unit';
import type { Demand } from '../../model/sizing/demand';

const messages = {
  data: tr('The database starts with {data}.'),
  qps: tr('It serves up to {qps} queries a second.'),
  dataGrowth: tr('The data grows by {share} in the first year.'),
  qpsGrowth: tr('The queries grow by {share} in the first year.'),
  noGrowth: tr('No growth is planned.'),
};

/** Returns sentences on the data, the queries and their growth, by the middle figures. */
export function workloadText({ subject, sheet, growing }: Demand): Message {
  const qps = subject.workload.knowsQueries ? sheet.value('qps')?.mid : undefined;
  const growths = [
    { template: messages.dataGrowth, factor: growing.data(12, 'mid') },
    { template: messages.qpsGrowth, factor: growing.queries(12, 'mid') },
  ].flatMap(({ template, factor }) =>
    factor > 1 ? message(template, { share: printShare(factor - 1) }) : [],
  );
  return paragraph([
    message(messages.data, { data: dataAmount(sheet.value('data')?.mid ?? 0, dataUnitOf(subject)) }),
    ...(qps ? [message(messages.qps, { qps: printNumber(qps) })] : []),
    ...(growths.length > 0 ? growths : [message(messages.noGrowth)]),
  ]);
}
