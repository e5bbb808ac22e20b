/** Judges the condition `hot-region`. In a table with increasing keys, all inserts go to the last Region. */

import { fewest } from '../../base/collections/fewest';
import { type Message, message, type Template, tr } from '../../base/messages/message';
import { printNumber, printShare } from '../../base/units/print';
import { type HotRegion, hotLeaderUse, hotRegionOf } from '../../model/capacity/limit/hot-region';
import { isBeyond } from '../../model/capacity/usage';
import type { Description } from '../../model/description/describe';
import { busyShare } from '../../model/results/overload';
import type { Check, Trouble } from '../../model/results/verdict';
import { isClustered } from '../../model/sizing/tables/bytes';

const messages = {
  beyond: tr('One Region of {table} gets {rows} inserts a second and takes {ceiling}. Use {cure}'),
  failed: tr('One Region cannot take the inserts into {table}: use {cure}'),
  unknown: tr('One Region may not take the inserts into {table}: use {cure}'),
  later: tr('The inserts into {table} outgrow one Region in month {month}: use {cure}'),
  cpu: tr('The inserts into {table} use up the CPU of one store: use {cure}'),
  brief: { ...tr('{table} is hot: use {cure}'), short: tr('{table} has a hot Region') },
  ifInserts: tr(
    'If the writes to {table} are inserts, one Region gets {rows} a second and takes {ceiling}, with {use} of its store’s CPU',
  ),
  ask: {
    ...tr('Are the writes to {table} inserts? One Region may not take {rows} a second'),
    short: tr('{table} may have a hot Region'),
  },
};

/**
 * Returns the condition, or undefined if no table with increasing keys is written. The status is unknown if the
 * insert rate lies between the middle and the upper estimate of a Region's capacity. It is also unknown if the
 * condition holds only when some writes are updates, and the plan does not say that they are.
 */
export function hotRegionCheck({ demand }: Description, months: number): Check | undefined {
  const [today, last] = [hotRegionOf(demand, 0), hotRegionOf(demand, months)];
  const ifInserts = hotRegionOf(demand, 0, 1);
  if (today === undefined || last === undefined || !ifInserts?.rows) return undefined;
  const what = 'hot-region';
  const rests = last.ceilingMost > last.ceiling ? [{ sources: ['formulas.hot_region_rows'] }] : [];
  const found = (
    status: Trouble['status'],
    hot: HotRegion,
    month: number,
    ...templates: Template[]
  ): Check => {
    const headlines = [...templates, messages.brief].map((template) => hotMessage(template, hot, { month }));
    // More nodes do not help, so this headline outweighs an order for nodes.
    return { what, trouble: { status, headlines, weight: status === 'unknown' ? 0 : 1 }, rests };
  };
  if (isBeyond(today.rows / today.ceilingMost, 1))
    return found('failed', today, 0, messages.beyond, messages.failed);
  if (isOver(today)) return found('unknown', today, 0, messages.unknown);
  const isStated = demand.subject.plan?.formulas.some(({ name }) => name === 'insert_share');
  const use = hotLeaderUse(demand, 0, 1);
  if (!isStated && ifInserts.rows > today.rows && (isOver(ifInserts) || isBeyond(use, 1))) {
    const headlines = [messages.ifInserts, messages.ask].map((template) =>
      hotMessage(template, ifInserts, { use: printShare(use) }),
    );
    return {
      what,
      trouble: { status: 'unknown', headlines },
      rests: [{ sources: ['formulas.insert_share'] }, ...rests],
    };
  }
  const month = fewest((tried) => isOver(hotRegionOf(demand, tried)), months, months);
  if (month !== undefined) return found('warning', last, month, messages.later);
  if (isBeyond(hotLeaderUse(demand, months), busyShare)) return found('warning', last, 0, messages.cpu);
  return { what, rests };
}

function isOver(hot: HotRegion | undefined): boolean {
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
