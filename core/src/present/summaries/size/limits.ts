/** Lists the statements of `size` on the limits that the nodes reach first. */

import { message, tr } from '../../../base/messages/message';
import { paragraph } from '../../../base/messages/punctuation';
import { printMostShare } from '../../../base/units/print';
import type { ConditionName } from '../../../model/results/outcome';
import type { Bottleneck, SizeResult } from '../../../model/results/size-result';
import type { Statement } from '../../summary';
import { horizonMonthsOf } from './lines';

const repairLimit = tr('To leave room for such a repair, the limit with all nodes up is {fill}.');

/** A use above this fraction of its limit is news, even if it does not grow. */
export const nearShare = 0.8;

const loadConditions: readonly ConditionName[] = ['machines', 'pd-load', 'tidb-cpu', 'network', 'disk-speed'];

/**
 * Returns a statement for each limit. The nearest one explains a ✓, and a limit that is passed explains a mark that
 * more nodes do not change. A limit that an order already shows is a detail.
 */
export function limitStatements(result: SizeResult): Statement[] {
  const { needs, saving, outcome } = result;
  const { status, decidedBy } = outcome;
  const isOfLoad = decidedBy !== undefined && loadConditions.includes(decidedBy) && status !== 'unknown';
  return limitsOf(result).flatMap(({ component, resource, month, sentence, share }, index) => {
    const order = needs.find((need) => need.component === component && need.short);
    const isOrdered = order !== undefined;
    // The table has the fill of a disk that is too full today, and a second estimate would only blur it.
    if (resource === 'disk-space' && month === 0 && result.curve?.failure === null && order?.short?.allUp)
      return [];
    // Under another mark, a limit beyond the horizon explains nothing.
    const isDue = month !== null && (status === 'ok' || month <= horizonMonthsOf(result));
    const isNews = isDue || (saving ? share >= nearShare : status === 'ok' && index === 0);
    // The table has the limit with all nodes up. If the disks decide the mark, another statement derives it.
    const isOfRepair =
      component === 'tikv' && resource === 'disk-space' && !isOrdered && decidedBy !== 'disks';
    const fill = isOfRepair ? limitBeforeRepair(result, sentence) : undefined;
    return {
      id: 'limit',
      topic: `limits:${component}-${resource}`,
      part: isOfLoad && month !== null && index === 0 && !isOrdered ? 'reason' : 'why',
      // A limit of another year explains no shortage of today.
      rank: isNews && !isOrdered && (status !== 'failed' || month === 0) ? 'main' : 'detail',
      text:
        fill === undefined
          ? sentence
          : paragraph([sentence, message(repairLimit, { fill: printMostShare(fill) })]),
    };
  });
}

/** Returns the limit of TiKV's disks, if the sentence gives their fill after a repair that still fits. */
function limitBeforeRepair(result: SizeResult, sentence: Bottleneck['sentence']): number | undefined {
  const { curve } = result;
  if (curve?.sentence !== sentence || curve.failure === null || curve.month === 0) return undefined;
  const fill = result.diskLimit?.fill;
  return fill !== undefined && fill < curve.limit - 0.01 ? fill : undefined;
}

/**
 * Returns the limits to mention, the earliest first. `bottleneck` is the resource that reaches its limit first, and
 * `curve` is the limit that decides when nodes must be added. If both are about one resource, only the earlier is
 * kept.
 */
function limitsOf(
  result: SizeResult,
): Pick<Bottleneck, 'component' | 'resource' | 'month' | 'sentence' | 'share'>[] {
  const { curve: decidingLimit, bottleneck } = result;
  const curve = decidingLimit && {
    ...decidingLimit,
    share: (decidingLimit.points.at(-1)?.use.mid ?? 0) / decidingLimit.limit,
  };
  // A disk that holds nothing has no limit worth a figure. The search for the headroom is slow, so it comes last.
  if (
    curve?.resource === 'disk-space' &&
    curve.month === 0 &&
    result.headroom.data?.resource === 'disk-space' &&
    result.headroom.data.most.mid === 0
  )
    return [];
  // The headline and the table already show a machine whose memory is short today.
  if (bottleneck?.resource === 'memory' && bottleneck.month === 0) return curve?.month === 0 ? [curve] : [];
  if (curve === null) return bottleneck === null ? [] : [bottleneck];
  if (bottleneck === null || bottleneck.month === null) return [curve];
  const isSame = bottleneck.component === curve.component && bottleneck.resource === curve.resource;
  if (curve.month !== null && curve.month <= bottleneck.month) return isSame ? [curve] : [curve, bottleneck];
  return isSame ? [bottleneck] : [bottleneck, curve];
}
