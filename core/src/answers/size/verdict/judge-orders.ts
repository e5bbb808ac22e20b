/** Judges the orders of `size`, and gives its verdict. */

import { message, tr } from '../../../base/messages/message';
import { toEnd } from '../../../base/steps';
import { usesOf } from '../../../model/budgets/uses';
import type { Description } from '../../../model/description/describe';
import {
  type Check,
  isWorse,
  type Trouble,
  trouble,
  type UnrenderedOutcome,
} from '../../../model/results/verdict';
import { needsSampleOf } from '../../judge/losses';
import { judgingObjectives, type NamedObjectiveJudgement } from '../../objectives/objectives';
import { isEnough, isOrderForSpace, type Order } from '../order';
import { nodesTrouble, sizeChecks, sizeOutcome } from '../outcome';
import { asStated } from '../schedule/expected';
import { ordersOf } from './accepted-orders';
import { laterOrderOf } from './later-order';
import { sizeLossChecks } from './losses';
import { measuredShortageOf } from './measured-shortage';
import type { OrderWording } from './option-headline';

const uncountedEvent = {
  ...tr('Cannot tell: an event adds QPS, but today’s QPS is unknown'),
  short: tr('Today’s QPS is unknown'),
};

type ObjectiveNames = readonly ('survive' | 'rpo' | 'p99' | 'restore')[];

/**
 * Returns the verdict for the orders in `needs` and the objectives in `objectiveNames`, without computing ranges or
 * figures. The headline of `outcome` has the whole order, and `outcomeFor` words it for users.
 */
export function judgeOrders(
  described: Description,
  needs: readonly Order[],
  horizon: number,
  objectiveNames: ObjectiveNames = ['survive', 'rpo', 'p99', 'restore'],
  today?: string,
) {
  const { plan } = described.demand.subject;
  const uses = usesOf(described, horizon, needsSampleOf(described));
  // If nodes must be ordered, skip the objectives, because the order provides the headline. `restore` is judged even
  // then, as the order may not fix a slow restore.
  const objectivesToJudge = objectiveNames.filter(
    (name) => plan?.objectives[name] && (isEnough(needs) !== false || name === 'restore'),
  );
  // An order's `short` is null if the present nodes are enough.
  const stores = needs.find(({ component, short }) => component === 'tikv' && short !== null)?.count.mid;
  // If the order adds stores, do not report a restore that they make fast enough, or for which they make room.
  const isCured = ({ objective, cause, fitsWith = Infinity }: NamedObjectiveJudgement) =>
    objective === 'restore' && stores !== undefined && (cause === 'capacity' || fitsWith <= stores);
  const objectives = toEnd(
    judgingObjectives(described, horizon, { only: objectivesToJudge, depth: 'sample' }),
  ).filter((judgement) => !isCured(judgement));
  const losses = sizeLossChecks(described, horizon, today, needs.find(isOrderForSpace)?.short?.daysLeft);
  const checks = withoutProofByEstimate(
    sizeChecks(described, { needs, uses, horizon, today }, objectives, losses),
    described,
    objectiveNames,
  );
  const laterOrder = laterOrderOf(described, needs, horizon, today);
  const ofTime = laterOrder?.isDue
    ? trouble('warning', laterOrder.headline)
    : uncountedEventTrouble(described);
  const allChecks = checks.map((check) =>
    ofTime && check.what === 'nodes' && isWorse(ofTime.status, check.trouble?.status ?? 'ok')
      ? { ...check, trouble: ofTime }
      : check,
  );
  const ofMeasuredQps = measuredShortageOf(described, needs, horizon, today) ?? [];
  const outcome: UnrenderedOutcome = sizeOutcome(described, allChecks.concat(ofMeasuredQps), needs, horizon);
  const outcomeFor = (wording: OrderWording): UnrenderedOutcome => {
    const nodes = allChecks.find(({ what, trouble }) => what === 'nodes' && trouble !== ofTime);
    const { headlines, reason } = (nodes?.trouble && nodesTrouble(described, needs, horizon, wording)) ?? {};
    if (!nodes?.trouble || !headlines) return outcome;
    const worded = { ...nodes, trouble: { ...nodes.trouble, headlines, reason } };
    return sizeOutcome(
      described,
      allChecks.map((check) => (check === nodes ? worded : check)).concat(ofMeasuredQps),
      needs,
      horizon,
    );
  };
  return {
    outcome,
    outcomeFor,
    uses,
    objectives,
    checks,
    losses,
  };
}

/** Returns a doubt if an event adds a number of QPS, but no file says to how many. A measured CPU cannot be scaled then. */
function uncountedEventTrouble({ demand: { forecast, subject } }: Description): Trouble | undefined {
  const addsQps = forecast.queries.events.some(
    ({ event, lastDay }) => lastDay >= 0 && (event.addedQps ?? 0) > 0,
  );
  return addsQps && !subject.workload.knowsQueries ? trouble('unknown', message(uncountedEvent)) : undefined;
}

/** Turns a failure into a warning if the figures themselves do not show it, but only the amount that is expected today. */
function withoutProofByEstimate(
  checks: Check[],
  described: Description,
  objectiveNames: ObjectiveNames,
): Check[] {
  const stated = checks.some(({ trouble }) => trouble?.status === 'failed') ? asStated(described) : undefined;
  if (stated === undefined) return checks;
  const proved = judgeOrders(stated, ordersOf(stated, 0), 0, objectiveNames).checks;
  const isProved = ({ what }: Check) =>
    proved.some((check) => check.what === what && check.trouble?.status === 'failed');
  return checks.map((check) =>
    check.trouble?.status === 'failed' && !isProved(check)
      ? { ...check, trouble: { ...check.trouble, status: 'warning' } }
      : check,
  );
}
