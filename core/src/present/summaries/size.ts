/** Builds the summary of the `size` command: its table, its statements and its sections. */

import { withFields } from '../../base/collections/lazy-fields';
import { formatIn, message, tr, trAs } from '../../base/messages/message';
import { hasRemedy } from '../../model/results/remedy';
import type { SizeResult } from '../../model/results/size-result';
import type { Summary } from '../summary';
import { diskContentsTable } from './disk-contents/account';
import { type SummaryOptions, summaryOf } from './parts';
import { costFigure, sizeKeyFigures } from './size/key-figures';
import { horizonMonthsOf } from './size/lines';
import { sizeSections } from './size/sections';
import { settledTopics, sizeStatements, unreadStatements } from './size/statements';
import { needsTable } from './size/table';

const messages = {
  horizon: trAs('planning period', 'for {horizon} months'),
  profile: tr('profile {profile}'),
  everyFigure: tr('every figure'),
};

/** Returns what the cluster has and needs, with the cost if the plan has prices. */
export function sizeSummary(result: SizeResult, options: SummaryOptions): Summary {
  const { language } = options;
  const format = formatIn(language);
  const { cluster, profile, diskContents } = result;
  if (result.unread !== undefined)
    return summaryOf(withFields(result, { assumptions: [] }), options, {
      subject: [cluster],
      statements: unreadStatements(result.unread, result),
      // The only error is that value.
      isUrgent: result.errors === 1,
    });
  const months = horizonMonthsOf(result);
  const grows = result.forecast.length > 0 || result.additions.some(({ month }) => month > 0);
  // If only other files make the disks short, their parts say more than the roles do.
  const parts = diskContents?.withoutOtherFiles?.isEnoughToday && diskContentsTable(diskContents, language);
  return summaryOf(result, options, {
    subject: [
      cluster,
      ...(months > 0 && grows ? [format(messages.horizon, { horizon: months })] : []),
      ...(profile === 'physical' ? [] : [format(messages.profile, { profile })]),
    ],
    keyFigures: () => [...sizeKeyFigures(result), costFigure(result)].flatMap((figure) => figure ?? []),
    table: parts || needsTable(result, language, 'first'),
    wholeTable: () => needsTable(result, language, 'all'),
    statements: sizeStatements(result, options),
    isUrgent: comesBeforeErrors(result),
    settled: settledTopics(result),
    more: [message(messages.everyFigure)],
    sections: () => sizeSections(result, language),
  });
}

/** Returns true if the actions answer the headline, so that errors in the files must not replace them. */
function comesBeforeErrors(result: SizeResult): boolean {
  const { cure, needs, outcome } = result;
  const { decidedBy } = outcome;
  const isOfLoad = decidedBy === 'memory' || decidedBy === 'query-load' || decidedBy === 'tiflash-load';
  return isOfLoad || cure !== undefined || hasRemedy(result) || needs.some(({ short }) => short);
}
