/** Puts a year of failures into words, for `survive` and `design`. */

import { type Format, message, tr } from '../../base/messages/message';
import { paragraph } from '../../base/messages/punctuation';
import { printDuration, printShare } from '../../base/units/print';
import type { Yearly } from '../../model/results/results';
import type { Section, Statement, SummaryFigure } from '../summary';
import { leftColumn, rightColumn, statementsOf } from './parts';

const messages = {
  outage: tr('Outage in an average year'),
  failover: tr('Failover time in an average year'),
  only: tr('The yearly figures count only independent hardware failures.'),
  mainCause: tr('The main cause of outage is {what}. It accounts for {share} of the outage time.'),
  label: tr('Outage a year'),
  causes: tr('Causes of outage'),
  scope: tr(
    'Bugs, mistakes, overload and failures with a common cause come on top. Most years have less outage than the mean, and a few have much more.',
  ),
  cause: tr('Cause'),
};

/** Returns the figures of the year, if its outage is known, and their caveats. */
export function yearlyStatements(yearly: Yearly | undefined): Statement[] {
  if (yearly === undefined) return [];
  const {
    outageMs,
    failoverMs,
    causes: [main],
  } = yearly;
  const caveats = yearly.caveats.flatMap((text, index) =>
    statementsOf(
      { id: 'year-caveat', topic: `downtime:caveat-${index}`, part: 'assumed', rank: 'main' },
      text,
    ),
  );
  if (outageMs === null || failoverMs === null) return caveats;
  const figure = (id: 'outage' | 'failover', ms: number) =>
    statementsOf(
      {
        id: `year-${id}`,
        topic: `downtime:${id}`,
        part: 'figures',
        rank: 'main',
        label: message(messages[id]),
      },
      printDuration(ms),
    );
  const cause = main
    ? [message(messages.mainCause, { what: main.what, share: printShare(main.share, 'rough') })]
    : [];
  return [
    ...figure('outage', outageMs),
    ...figure('failover', failoverMs),
    ...statementsOf(
      { id: 'year', topic: 'downtime', part: 'why', rank: 'main' },
      paragraph([message(messages.only), ...cause]),
    ),
    ...caveats,
  ];
}

/** Returns the table of the causes, if there are any. */
export function yearlySections(yearly: Yearly | undefined, format: Format): Section[] {
  if (!yearly?.outageMs) return [];
  const { outageMs, causes } = yearly;
  const columns = [leftColumn(format(messages.cause)), rightColumn(format(messages.label))];
  const rows = causes.map(({ what, share }) => [what, durationText(share * outageMs, format)]);
  return [
    {
      id: 'yearly',
      title: format(messages.causes),
      text: format(messages.scope),
      table: { columns, rows },
    },
  ];
}

/** Returns the outage as a figure, if it is known. */
export function yearlyFigures(yearly: Yearly | undefined, format: Format): SummaryFigure[] {
  const ms = yearly?.outageMs ?? null;
  return ms === null ? [] : [{ label: format(messages.label), text: durationText(ms, format) }];
}

function durationText(ms: number, format: Format): string {
  const { template, args } = printDuration(ms);
  return format(template, args);
}
