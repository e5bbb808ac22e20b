/** Before and after, in words. */

import { formatIn, type Language, tr, trAs, translate } from '../../base/messages/message';
import { printNumber } from '../../base/units/print';
import { formatShortOutcome, type OutcomeStatus } from '../../model/results/outcome';
import { isWorse } from '../../model/results/verdict';
import { type Lasting, lastingOf } from './lasting';
import type { Prospects } from './prospects';

const messages = {
  survival: tr('Survival'),
  limit: tr('Enough until'),
  cost: trAs('heading', 'USD a month'),
  same: tr('as before'),
  was: tr('was {before}'),
  wasVerdict: tr('was: {before}'),
  rebuilds: tr('can now rebuild a lost store'),
  spare: tr('as before: the added disk space is kept for a repair'),
  unknown: tr('unknown'),
  noPrices: tr('The plan lacks some prices.'),
  oldPrice: tr('at the price of the old hardware'),
};

/** One figure of a cluster after a change. */
export interface WhatIfTile {
  readonly key: 'survival' | 'limit' | 'cost';
  readonly label: string;
  /** `Survives any one zone`, `Mar 2029`, `18,000`. */
  readonly value: string;
  /** Of the value itself. Absent for a cost that is known, and for a date that is only a date. */
  readonly status?: OutcomeStatus;
  /** `as before`, `was Aug 2027`, `+2,400`. */
  readonly change: string;
  /** Is shown in place of `change`, also while nothing is changed. */
  readonly note?: string;
  /** `other` where the two differ and cannot be ranked. */
  readonly trend: 'same' | 'better' | 'worse' | 'other';
  /** The whole sentence behind the value, or why it is unknown. */
  readonly detail?: string;
}

/** Survival, the first limit and the cost. With `isPriceOld`, the machines have changed and their price has not. */
export function tilesOf(
  before: Prospects,
  after: Prospects,
  language: Language,
  isPriceOld: boolean,
): WhatIfTile[] {
  const cost = costTile(before, after, language);
  const doubt = {
    status: 'unknown',
    change: translate(messages.oldPrice, language),
    trend: 'other',
  } as const;
  return [
    survivalTile(before, after, language),
    limitTile(before, after, language),
    isPriceOld && after.costUsd !== null ? { ...cost, ...doubt } : cost,
  ];
}

function survivalTile(before: Prospects, { survival, noSpare }: Prospects, language: Language): WhatIfTile {
  const format = formatIn(language);
  const { survival: was } = before;
  const { status, headline, short = headline } = survival;
  const tile = {
    key: 'survival',
    label: format(messages.survival),
    value: short,
    status,
    detail: headline,
  } as const;
  if (was.status !== status || was.headline !== headline) {
    const isRanked = was.status !== status && ![was.status, status].includes('unknown');
    const trend = isWorse(status, was.status) ? 'worse' : 'better';
    const change = format(messages.wasVerdict, { before: formatShortOutcome(was) });
    return { ...tile, change, trend: isRanked ? trend : 'other' };
  }
  const same = { ...tile, change: format(messages.same), trend: 'same' } as const;
  if (status === 'failed') return same;
  if (noSpare !== undefined) return { ...same, note: noSpare, trend: before.noSpare ? 'same' : 'worse' };
  return before.noSpare ? { ...tile, change: format(messages.rebuilds), trend: 'better' } : same;
}

function limitTile(before: Prospects, after: Prospects, language: Language): WhatIfTile {
  const format = formatIn(language);
  const was = lastingOf(before, language);
  const now = lastingOf(after, language);
  const { text, status, detail } = now;
  const same = before.noSpare && !after.noSpare && now.month ? messages.spare : messages.same;
  return {
    key: 'limit',
    label: format(messages.limit),
    value: text,
    ...(status && { status }),
    detail,
    change: text === was.text ? format(same) : format(messages.was, { before: was.text }),
    trend: text === was.text ? 'same' : trendOf(leastMonths(was, now), leastMonths(now, was)),
  };
}

/** "Enough today" has no month. It is still better than "not enough now". */
function leastMonths({ month, status }: Lasting, other: Lasting): number | undefined {
  return month ?? (status !== 'unknown' && other.month === 0 ? 1 : undefined);
}

function costTile({ costUsd: was }: Prospects, { costUsd }: Prospects, language: Language): WhatIfTile {
  const format = formatIn(language);
  const print = (usd: number | null) => (usd === null ? format(messages.unknown) : printNumber(usd));
  const more = was === null || costUsd === null ? undefined : Math.round(costUsd) - Math.round(was);
  const isSame = more === 0 || was === costUsd;
  const change = more === undefined ? format(messages.was, { before: print(was) }) : signed(more);
  return {
    key: 'cost',
    label: format(messages.cost),
    value: print(costUsd),
    ...(costUsd === null && { status: 'unknown', detail: format(messages.noPrices) }),
    ...(costUsd === null && isSame && { note: format(messages.noPrices) }),
    change: isSame ? format(messages.same) : change,
    trend: isSame ? 'same' : trendOf(more, 0),
  };
}

/** `+2,400`, `−300`. */
export function signed(value: number): string {
  return (value < 0 ? '−' : '+') + printNumber(Math.abs(value));
}

/** More is better. */
function trendOf(before: number | undefined, after: number | undefined): WhatIfTile['trend'] {
  if (before === undefined || after === undefined) return 'other';
  return after > before ? 'better' : 'worse';
}
