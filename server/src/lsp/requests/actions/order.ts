import { tr, translate } from '#core/base';
import { orderFix } from '#core/commands';
import type { OrderAction, ReportActionAnswer } from '../../../protocol/report-action';
import { editsDigest } from '../../../report/acts/fix-digest';
import { editAnswer, outdated, type Target } from './target';

const added = tr('The new nodes have example addresses. Replace them in {files}.');

/** *Add to topology*, if the current texts still lead to the order that the page shows. */
export function orderAction(target: Target, { digest }: OrderAction): ReportActionAnswer {
  const { cluster, reading, language } = target;
  const order = cluster && orderFix(cluster, reading.analysis);
  if (order === undefined || editsDigest(order.fix) !== digest)
    return { message: translate(outdated, language) };
  return editAnswer(target, order.changes, cluster?.kubernetes === undefined ? { done: added } : {});
}
