/**
 * Judges the condition `hot-region`. In a table with increasing keys, all inserts go to the last Region, which can take
 * only a limited rate: its ceiling.
 */

import { type Message, message, type Template, tr, type Wording } from '../../base/messages/message';
import { printNumber, printShare } from '../../base/units/print';
import { type HotRegion, hotLeaderUse, hotRegionOf } from '../../model/capacity/limit/hot-region';
import { isBeyond } from '../../model/capacity/usage';
import type { Description } from '../../model/description/describe';
import { busyShare } from '../../model/results/overload';
import type { Check, Trouble } from '../../model/results/verdict';
import { deadlineText, firstTimeOf } from '../../model/sizing/forecast/deadline';
import { isClustered } from '../../model/sizing/tables/bytes';

const messages = {
  beyond: tr('One Region of {table} gets {rows} inserts a second but can take only {ceiling}. Use {cure}'),
  failed: tr('The inserts into {table} overload one Region. Use {cure}'),
  unknown: tr('The inserts into {table} may overload one Region. Use {cure}'),
  later: tr('The inserts into {table} outgrow one Region from {when}: use {cure}'),
  cpu: tr('The inserts into {table} use up the CPU of one store: use {cure}'),
  brief: { ...tr('{table} is hot: use {cure}'), short: tr('{table} has a hot Region') },
  ifInserts: tr(
    'If the writes to {table} are inserts, one Region gets {rows} a second and can take {ceiling}, with {use} of its store’s CPU',
  ),
  ask: {
    ...tr('Are the writes to {table} inserts? One Region may not take {rows} a second'),
    short: tr('{table} may have a hot Region'),
  },
};

/**
 * Checks the Region's inserts a second (`rows`) against the middle and the high estimate of its ceiling. Returns
 * undefined if no table with increasing keys is written. The status is unknown in two cases:
 * - The insert rate lies between the two estimates.
 * - The plan does not state the share of inserts among the writes, and a share of 100 % would overload the Region.
 */
export function hotRegionCheck({ demand }: Description, months: number, day?: string): Check | undefined {
  const [today, atHorizon] = [hotRegionOf(demand, 0), hotRegionOf(demand, months)];
  // The third argument is the share of inserts among the writes.
  const ifAllInserts = hotRegionOf(demand, 0, 1);
  if (today === undefined || atHorizon === undefined || !ifAllInserts?.rows) return undefined;
  const what = 'hot-region';
  const assumptions =
    atHorizon.highCeiling > atHorizon.ceiling ? [{ sources: ['formulas.hot_region_rows'] }] : [];
  const troubledCheck = (
    status: Trouble['status'],
    hot: HotRegion,
    when: Wording,
    ...templates: Template[]
  ): Check => {
    const headlines = [...templates, messages.brief].map((template) => hotMessage(template, hot, { when }));
    // More nodes do not help, so a failure or warning gets a weight that puts it before the advice to add nodes.
    return { what, trouble: { status, headlines, weight: status === 'unknown' ? 0 : 1 }, rests: assumptions };
  };
  if (isBeyond(today.rows / today.highCeiling, 1))
    return troubledCheck('failed', today, '', messages.beyond, messages.failed);
  if (isOverCeiling(today)) return troubledCheck('unknown', today, '', messages.unknown);
  const isInsertShareStated = demand.subject.plan?.formulas.some(({ name }) => name === 'insert_share');
  // The fraction of its store's cores that the Region's leader uses if all writes are inserts.
  const leaderCpuUse = hotLeaderUse(demand, 0, 1);
  if (
    !isInsertShareStated &&
    ifAllInserts.rows > today.rows &&
    (isOverCeiling(ifAllInserts) || isBeyond(leaderCpuUse, 1))
  ) {
    const headlines = [messages.ifInserts, messages.ask].map((template) =>
      hotMessage(template, ifAllInserts, { use: printShare(leaderCpuUse) }),
    );
    return {
      what,
      trouble: { status: 'unknown', headlines },
      rests: [{ sources: ['formulas.insert_share'] }, ...assumptions],
    };
  }
  // Find the first month in which the Region is over its ceiling.
  const isOver = (time: number) => isOverCeiling(hotRegionOf(demand, time));
  const first = firstTimeOf(isOver, demand.forecast, months);
  if (first !== undefined)
    return troubledCheck('warning', atHorizon, deadlineText(first, demand.forecast, day), messages.later);
  if (isBeyond(hotLeaderUse(demand, months), busyShare))
    return troubledCheck('warning', atHorizon, '', messages.cpu);
  return { what, rests: assumptions };
}

function isOverCeiling(hot: HotRegion | undefined): boolean {
  return hot !== undefined && isBeyond(hot.rows / hot.ceiling, 1);
}

/** Returns a message about a hot Region with its remedy. Source: TiDB documentation, troubleshoot-hot-spot-issues. */
function hotMessage(
  template: Template,
  { table: { name, table }, rows, ceiling }: HotRegion,
  args: Message['args'],
): Message {
  const cure = isClustered(table) ? 'AUTO_RANDOM' : 'SHARD_ROW_ID_BITS';
  return message(template, {
    ...args,
    table: name,
    cure,
    rows: printNumber(rows),
    ceiling: printNumber(ceiling),
  });
}
