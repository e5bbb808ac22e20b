import { guessNoteOf } from '../../answers/conditions/guesses';
import { proposedOrdersOf } from '../../answers/size/needs';
import { isOrderForSpace } from '../../answers/size/order';
import { unhashed } from '../../base/findings/fingerprint';
import { tr } from '../../base/messages/message';
import { monthDays } from '../../base/units/day';
import { monthMs, printDuration } from '../../base/units/print';
import { atLowEnd, guessedLoadIn } from '../../model/capacity/guesses';
import { diskLimitsOf, printLowSpace } from '../../model/disks/account/limits';
import { isAnyDiskFullerThan } from '../../model/disks/fill-date';
import { deadlineName } from '../../model/results/size/dates';
import { firstTimeOf } from '../../model/sizing/forecast/deadline';
import { firstOrderOf } from '../first-order';
import { unmetObjectives } from '../judged-objectives';
import { related } from '../messages';
import type { Rule } from '../rule';
import { sectionKey } from '../settings';
import { clusterSizingOf } from './sized';

/**
 * How far the rule looks ahead. Disks that fill up later need no action yet, so only the editor's lens shows that date.
 */
const monthsAhead = 12;

export const lowSpaceAhead: Rule = {
  code: 'resources/low-space-ahead',
  severity: 'information',
  title: tr('The disks reach PD’s low-space-ratio within a year'),
  judgesLoad: true,
  usesSample: true,
  check: function* (cluster, context) {
    const sizing = clusterSizingOf(cluster, context);
    if (sizing === undefined) return;
    const { described, maxDiskFill } = sizing;
    const { forecast } = described.demand;
    const { at, measured } = forecast.rates.growth ?? {};
    const growthAt = (measured ? cluster.running?.state.place : at) ?? forecast.data.events[0]?.event.place;
    const isFull = (month: number) => isAnyDiskFullerThan(described, maxDiskFill, { month, end: 'mid' });
    if (growthAt === undefined || !isFull(monthsAhead)) return;
    const filled = firstTimeOf(isFull, forecast);
    // If the disks are already full today, `resources/low-space` reports that.
    if (filled === undefined || filled.month === 0) return;
    const days = Math.max(1, filled.daysLeft);
    const ms = days < 2 * monthDays ? (days / monthDays) * monthMs : Math.floor(days / monthDays) * monthMs;
    const load = guessedLoadIn(described, 'disk-space', 'tikv');
    const isGuess =
      load && !isAnyDiskFullerThan(atLowEnd(described), maxDiskFill, { month: monthsAhead, end: 'mid' });
    // The room for a repair usually ends earlier, and a later date would make the user order too late.
    const isOrdered = proposedOrdersOf(described).some((order) => order.short && isOrderForSpace(order));
    if (isOrdered && unmetObjectives(cluster, context.plan).some(({ cause }) => cause === 'capacity')) return;
    yield {
      at: sectionKey(cluster, 'tikv'),
      guess: isGuess ? guessNoteOf(described, { load }) : undefined,
      // A duration would count from the day of the figures, but a reader counts from today.
      template: forecast.today
        ? tr('The disks stay below {share} until {time}. PD then puts no more replicas on them.')
        : tr('The disks reach {share} in about {time}. PD then puts no more replicas on them.'),
      args: {
        time: unhashed(forecast.today ? deadlineName(days, forecast.today) : printDuration(ms)),
        share: printLowSpace(diskLimitsOf(described)),
      },
      ...(isOrdered && firstOrderOf(described)),
      related: [
        related(
          growthAt,
          measured ? tr('The saved lists of stores give the growth.') : tr('The planned growth.'),
        ),
      ],
    };
  },
};
