/** Lists the problems that `size` finds beside that of its headline. */

import { capacityConditions } from '../../../answers/conditions/shortage';
import { type Language, localized, message, tr } from '../../../base/messages/message';
import { type Condition, type ConditionName, markOf } from '../../../model/results/outcome';
import type { SizeResult } from '../../../model/results/size-result';
import type { Rank } from '../../../model/results/statements/remark';
import { isWorse } from '../../../model/results/verdict';
import { roleOf } from '../../../model/sizing/components';
import type { Statement } from '../../summary';
import { repairStatements, statementsOf } from '../parts';
import { noHeadroomText } from './headroom';
import { sentenceOf, warning } from './heads';
import { causeOf, firstShortages, lacksComputeLoad, outageConditions, singlePointOf } from './reason';

const unsized = tr('TiFlash was not sized, because its load is unknown. To size it, set workload.analytics.');

const unsizedCompute = tr(
  'TiFlash’s Compute Nodes were not sized, because their load is unknown. To size them, set workload.analytics.',
);

const unsizedWrite = tr('TiFlash’s Write Nodes were not sized, because the rate of writes is unknown.');

const notCounted = tr('{reason}. The table counts only the Pods that can run.');

/** Every summary reports these conditions in statements of their own. */
const reportedElsewhere: readonly ConditionName[] = ['files', 'patches', 'now'];

export function problemStatements(result: SizeResult, language: Language): Statement[] {
  const { outcome, needs, additions, holdings } = result;
  const isShort = needs.some(({ short }) => short);
  const lacksTiflashLoad =
    holdings === undefined &&
    outcome.decidedBy !== 'tiflash-load' &&
    needs.some(({ component, because }) => roleOf(component) === 'tiflash' && because === null);
  const isOnS3 =
    needs.some(({ component }) => component === 'tiflash-write') &&
    needs.every(({ component, because }) => component !== 'tiflash' || because !== null);
  // A ✓ has room, and a lack of memory is a condition of its own.
  const mayLackRoom = outcome.status !== 'ok' && markOf(result, 'memory') !== 'failed';
  return [
    ...conditionStatements(result),
    // A repair across zones qualifies a ✓, but changes no order.
    ...repairStatements(result, additions.length > 0 ? 'detail' : 'main').map(
      (one): Statement => ({ ...one, status: 'warning' }),
    ),
    ...warning('outage-room', 'disks:outage', !isShort, result.outageRoom?.sentence),
    // The search for the limits is slow, and an order or a small disk says the same.
    ...warning(
      'no-headroom',
      'headroom:none',
      false,
      mayLackRoom && localized(() => noHeadroomText(result, language) ?? ''),
    ),
    ...warning('later-order', 'date:later', true, result.laterOrder),
    // This text begins with its own mark.
    ...statementsOf(
      { id: 'latency', topic: 'objectives.p99', part: 'also', rank: 'main' },
      outcome.decidedBy !== 'objectives.p99' && sentenceOf(result.latency ?? undefined),
    ),
    ...statementsOf(
      { id: 'unsized', topic: 'tiflash-load', part: 'also', rank: 'main', status: 'unknown' },
      lacksTiflashLoad &&
        message(lacksComputeLoad(result) ? unsizedCompute : isOnS3 ? unsizedWrite : unsized),
    ),
  ];
}

/** Returns the conditions that do not hold, unless the headline names them. */
function conditionStatements(result: SizeResult): Statement[] {
  const { decidedBy } = result.outcome;
  // The reason already says that the loss of this role's only node stops the cluster.
  const singlePoint = singlePointOf(firstShortages(result));
  const conditions = result.outcome.conditions.filter(({ what }) => what !== singlePoint);
  const isOrderInHeadline = firstShortages(result).length > 0;
  const isHeadline = ({ what }: Condition) =>
    what === 'nodes' ? isOrderInHeadline || what === decidedBy : what === decidedBy && !isOrderInHeadline;
  // One loss often stops several roles, so the worst of these conditions speaks for all.
  const outages = conditions.filter(({ what }) => outageConditions.includes(what));
  const worstOutage =
    outages.find(isHeadline) ??
    outages.find((one) => !outages.some(({ status }) => isWorse(status, one.status)));
  return conditions.flatMap((condition) => {
    const { what, status, reason } = condition;
    const isRepeat = isHeadline(condition) || (outages.includes(condition) && condition !== worstOutage);
    if (status === 'ok' || isRepeat || reportedElsewhere.includes(what)) return [];
    return statementsOf(
      { id: 'condition', topic: what, part: 'also', rank: rankOf(condition, result), status },
      (what === 'nodes' &&
        causeOf(
          result.needs.filter(({ short }) => short),
          result.today,
        )) ||
        (what === 'pods' && status === 'warning' && reason
          ? message(notCounted, { reason })
          : sentenceOf(reason)),
    );
  });
}

function rankOf({ what, status }: Condition, { needs, outcome: { decidedBy } }: SizeResult): Rank {
  // Too few or too small machines explain the other conditions of capacity, but not a lack of memory.
  const isExplained =
    (decidedBy === 'machines' || needs.some(({ short }) => short)) &&
    (what === 'memory'
      ? needs.some(({ short, because }) => short && because === 'memory')
      : what !== 'nodes' && (capacityConditions.includes(what) || what === 'objectives.survive'));
  if (what === decidedBy) return isExplained ? 'detail' : 'vital';
  if (isExplained || status === 'unknown') return 'detail';
  return status === 'failed' && outageConditions.includes(what) ? 'vital' : 'main';
}
