/** How long the nodes of a cluster are enough. */

import { dateAfter, monthName } from '../../answers/size/dates';
import { formatIn, type Language, render, tr } from '../../base/messages/message';
import { monthsMost } from '../../model/capacity/limit/deciding';
import type { OutcomeStatus } from '../../model/results/outcome';
import type { Capacity } from './prospects';

const messages = {
  unknown: tr('unknown'),
  short: tr('not enough now'),
  today: tr('enough today'),
  far: tr('over {years} years'),
  noGrowth: tr('The plan gives no growth, so nothing is known of later months.'),
};

/** The conditions of `size` that are about the nodes being enough. */
const ofCapacity = ['nodes', 'machines', 'memory', 'disks', 'repair'];

export interface Lasting {
  /** The first month beyond a limit: 0 today, and Infinity if none is found. Undefined where it is unknown. */
  readonly month: number | undefined;
  readonly text: string;
  /** The whole sentence, or why the month is unknown. */
  readonly detail: string;
  /** Absent for a date that is only a date. */
  readonly status?: OutcomeStatus;
  /** More nodes are needed today. */
  readonly lacksNodes?: boolean;
}

/** Returns the month of the first order of `size`. A condition of the verdict that is worse than the curve outranks it. */
export function lastingOf({ size, sizeProblem = '' }: Capacity, language: Language): Lasting {
  const format = formatIn(language);
  const short = { month: 0, text: format(messages.short), status: 'failed' } as const;
  if (size === null) return { ...short, detail: sizeProblem };
  const { curve, outcome, uses } = size;
  if (curve?.orderMonth === 0) return { ...short, detail: curve.sentence, lacksNodes: true };
  const conditions = outcome.conditions.filter(({ what }) => ofCapacity.includes(what));
  const failed = conditions.find(({ status }) => status === 'failed');
  if (failed !== undefined)
    return { ...short, detail: failed.reason ?? '', lacksNodes: failed.what === 'nodes' };
  const unknown = conditions.find(({ status }) => status === 'unknown');
  if (curve === null || unknown !== undefined) {
    const detail = unknown?.reason ?? outcome.headline;
    return { month: undefined, text: format(messages.unknown), status: 'unknown', detail };
  }
  // The curve has only what more nodes would mend, so a hot Region or the PD leader may be at its limit earlier.
  const month = Math.min(
    curve.orderMonth ?? Number.POSITIVE_INFINITY,
    ...uses.flatMap((use) => (use.resource === 'memory' ? [] : (use.month ?? []))),
  );
  const warning = conditions.find(({ what, status }) => status === 'warning' && what !== 'nodes');
  const detail = warning?.reason ?? curve.sentence;
  if (month === 0) return { ...short, detail };
  const rest = { detail, ...(warning && { status: warning.status }) };
  if (Number.isFinite(month)) {
    const name = monthName({ month, date: dateAfter(curve.points[0]?.date ?? undefined, month) });
    // Three letters of an English month are enough.
    return { month, text: render(name, language).replace(/^([A-Z]..)\w*/, '$1'), ...rest };
  }
  return curve.points.length > 1
    ? { month, text: format(messages.far, { years: monthsMost / 12 }), ...rest }
    : {
        month: undefined,
        text: format(messages.today),
        ...rest,
        detail: warning?.reason ?? format(messages.noGrowth),
      };
}
