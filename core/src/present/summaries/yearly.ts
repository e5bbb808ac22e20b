/** Puts a year of failures into words, for `survive` and `design`. */

import { type Format, tr } from '../../base/messages/message';
import { printDuration, printShare } from '../../base/units/print';
import type { Yearly } from '../../model/results/results';
import type { Section, SummaryFigure, Value } from '../summary';
import { leftColumn, rightColumn } from './parts';

const messages = {
  year: tr(
    'An average year has {outage} of outage and {failover} of failovers, from independent hardware failures alone.',
  ),
  mainCause: tr('{year} Main cause: {what} ({share}).'),
  label: tr('Outage a year'),
  causes: tr('Causes of outage'),
  contents: tr('causes of outage'),
  scope: tr(
    'Bugs, mistakes, overload and failures with a common cause come on top. Most years have less outage than the mean, and a few have much more.',
  ),
  cause: tr('Cause'),
};

/** Returns the line on the year, if its outage is known, and its caveats. */
export function yearlyNotes(yearly: Yearly | undefined, format: Format): Value[] {
  if (yearly === undefined) return [];
  const {
    outageMs,
    failoverMs,
    causes: [main],
  } = yearly;
  const caveats = yearly.caveats.map((text) => ({ text }));
  if (outageMs === null || failoverMs === null) return caveats;
  const year = format(messages.year, {
    outage: printDuration(outageMs),
    failover: printDuration(failoverMs),
  });
  const withCause =
    main && format(messages.mainCause, { year, what: main.what, share: printShare(main.share, 'rough') });
  return [{ text: withCause ?? year }, ...caveats];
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
      contents: format(messages.contents),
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
