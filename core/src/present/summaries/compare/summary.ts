/** Builds the summary of the `compare` command: its table and its statements. */

import { type Language, message, tr } from '../../../base/messages/message';
import type { CompareResult } from '../../../model/results/proposal/compare-result';
import { hasEqualTrouble, troubleKindOf } from '../../../model/results/proposal/option-trouble';
import { remarksOf } from '../../../model/results/statements/remark';
import type { Summary } from '../../summary';
import { compareKeyFigures } from './key-figures';
import { type CompareSummaryOptions, compareStatements } from './statements';
import { compareTable, tableOf } from './table';

const wholeTable = tr('the whole table');

export function compareSummary(
  result: CompareResult,
  language: Language,
  summaryOptions: CompareSummaryOptions = {},
): Summary {
  const { outcome, options, data } = result;
  const [today, last] = [options[0], options.at(-1)];
  const table = compareTable(result, language, false);
  // A problem that both sides have stands in the reason, so its rows would repeat it. A preview has no reason yet.
  const hasReason = remarksOf(result).some(({ id }) => id === 'mark');
  const told = hasReason && today && last && hasEqualTrouble(today, last) && troubleKindOf(last);
  const rows = table.rows.filter(
    ({ isEqual, isAlike, isImplied, about }) => !isEqual && !isImplied && !(isAlike && about === told),
  );
  const isWhole = rows.length === table.rows.length;
  return {
    outcome,
    subject: [...options.flatMap(({ name, edits }) => edits ?? name), ...(data === undefined ? [] : [data])],
    keyFigures: today && last && (() => compareKeyFigures(today, last)),
    table: rows.length > 0 ? tableOf({ ...table, rows }) : undefined,
    ...(!isWhole && { wholeTable: () => tableOf(table), more: [message(wholeTable)] }),
    statements: compareStatements(result, language, summaryOptions),
    sections: () => [],
  };
}
