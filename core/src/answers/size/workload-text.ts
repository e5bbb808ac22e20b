/** Describes the workload of a plan in sentences, for a purchase request. */

import { type Message, message, tr } from '../../base/messages/message';
import { paragraph } from '../../base/messages/punctuation';
import { printNumber, printShare } from '../../base/units/print';
import { levelWord } from '../../model/results/names';
import { dataAmount, dataUnitOf, printInDataUnit } from '../../model/sizing/data-unit';
import type { Subject } from '../../model/sizing/subject';

const messages = {
  data: tr('The database has {data}.'),
  dataByShare: tr('The database has {data} and grows by {share} a year.'),
  dataByAmount: tr('The database has {data} and grows by {bytes} a day.'),
  queries: tr('It serves up to {qps} queries per second.'),
  queriesByShare: tr('It serves up to {qps} queries per second, and {share} more each year.'),
  survives: tr('It must keep serving if any one {level} fails.'),
};

/** Returns the sentences on the data, the queries and the failure to survive, as far as the files state them. */
export function workloadText(subject: Subject): Message {
  const { growth, qpsGrowth } = subject.plan?.workload ?? {};
  const { survive } = subject.plan?.objectives ?? {};
  const [data, qps] = ['data', 'qps'].map((name) => subject.workload.given.get(name)?.value.mid);
  const unit = dataUnitOf(subject);
  const [dataRate = 0, qpsRate = 0] = [growth?.value.mid, qpsGrowth?.value.mid];
  const growing = growth?.value.dimension === 'byteRate' ? messages.dataByAmount : messages.dataByShare;
  const sentences = [
    data &&
      message(dataRate > 0 ? growing : messages.data, {
        data: dataAmount(data, unit),
        share: printShare(dataRate),
        bytes: printInDataUnit(dataRate * 86_400, unit),
      }),
    qps &&
      message(qpsRate > 0 ? messages.queriesByShare : messages.queries, {
        qps: printNumber(qps),
        share: printShare(qpsRate),
      }),
    survive && survive.unit !== 'nothing' && message(messages.survives, { level: levelWord(survive.value) }),
  ];
  return paragraph(sentences.flatMap((sentence) => sentence || []));
}
