/** Turns the tab *Overview* into a screen of the command line, where a command takes the place of each link. */

import { correctionId } from '../../../answers/conditions/ignored';
import { formatIn, message, tr } from '../../../base/messages/message';
import { punctuation } from '../../../base/messages/punctuation';
import type { ClusterRow, OverviewResult } from '../../../model/results/overview/overview-result';
import type { ClusterAnswers } from '../../../model/results/report';
import { wordedFigure } from '../../key-figure';
import { type Cell, type Statement, type Summary, type Table, toValue } from '../../summary';
import { figureDayStatements, leftColumn, markedValue, statementsOf } from '../parts';
import { clusterActions, commandFor, type OverviewSummaryOptions } from './actions';
import { growthStatements, leftOutStatements } from './all-clusters';
import { overviewSummary } from './summary';
import { diskLimitNote, findingsCell } from './table';

const messages = {
  cluster: tr('Cluster {name}'),
  today: tr('Today'),
  more: tr('For the details'),
  findings: tr('Findings'),
  none: tr('no errors or warnings'),
  figure: tr('{value} {suffix}'),
  stores: tr('See why the stores differ:'),
};

/** Returns the summary of an overview that has one cluster. `answers` are those behind its row. */
export function oneClusterSummary(
  result: OverviewResult,
  answers: ClusterAnswers,
  options: OverviewSummaryOptions,
): Summary {
  const tab = overviewSummary(answers, options.language);
  const [row] = result.clusters;
  if (row === undefined) return tab;
  const actions = clusterActions(result, options);
  const head = { subject: [row.label, row.path], sections: () => [] };
  if (row.problem !== null) {
    const reason = statementsOf({ id: 'cause', topic: 'cause', part: 'reason', rank: 'vital' }, row.problem);
    return { ...head, outcome: row.outcome, statements: [...reason, ...actions] };
  }
  // The tab's own action says more than that of a row. The table has the command for its details.
  const hasStep = tab.statements.some(({ part }) => part === 'todo');
  const hasCorrection = tab.statements.some(({ id }) => id === correctionId);
  const isKept = ({ id }: Statement) =>
    !hasStep ||
    (id === 'findings' && (row.errors > 0 || !hasCorrection)) ||
    id === 'workload' ||
    id === 'growth';
  const [errors, rest] = [true, false].map((isFix) =>
    actions.filter((one) => isKept(one) && (one.id === 'findings') === isFix),
  );
  const why = answers.why && answers.why.outcome.status !== 'ok' && message(messages.stores);
  const { asOf } = row;
  return {
    ...head,
    outcome: tab.outcome,
    table: figureTable(tab, row, answers, options),
    statements: [
      ...(errors ?? []),
      ...tab.statements.filter(({ id }) => id !== 'workload'),
      ...statementsOf(
        {
          id: 'stores',
          topic: 'step:stores',
          part: 'todo',
          rank: 'main',
          step: { commands: [commandFor(row, options, 'why')] },
        },
        why,
      ),
      ...(rest ?? []),
      ...leftOutStatements(result),
      ...growthStatements(result),
      ...(asOf !== null && result.today !== null && asOf < result.today
        ? figureDayStatements({ asOf, expectedOn: result.today })
        : []),
    ],
  };
}

/** Returns the large figures of the tab and the findings. Each command stands beside the first figure that it explains. */
function figureTable(
  tab: Summary,
  row: ClusterRow,
  answers: ClusterAnswers,
  options: OverviewSummaryOptions,
): Table {
  const { language } = options;
  const format = formatIn(language);
  const figures = (tab.keyFigures?.() ?? []).map((figure) => {
    const { id, label, value, suffix, note, status } = wordedFigure(figure, language);
    const text = suffix ? format(messages.figure, { value, suffix }) : value;
    // The note of the cost is its period, and so a part of the figure.
    const plain =
      id === 'cost' && note ? format(messages.figure, { value: text, suffix: note }) : { text, note };
    const notes = [note, id === 'disks' && diskLimitNote(row, language)].filter(Boolean);
    const cell: Cell = status
      ? markedValue(status, text, notes.join(punctuation(language).comma) || undefined)
      : plain;
    return { label, cell, command: commandFor(row, options, id === 'survival' ? 'survive' : 'size') };
  });
  const { text, status } = toValue(findingsCell(row, language));
  const findings = status ? markedValue(status, text) : text || format(messages.none);
  // `check` has no finding on a setting to review. The answer that does not count the setting lists it.
  const isReview = text !== '' && row.errors + row.warnings === 0;
  const listing = answers.survive?.uncounted?.some(({ isWorse }) => isWorse) ? 'survive' : 'size';
  const command = isReview ? commandFor(row, options, listing, '--all') : commandFor(row, options, 'check');
  const lines = [...figures, { label: format(messages.findings), cell: findings, command }];
  return {
    columns: [
      leftColumn(format(messages.cluster, { name: row.label })),
      leftColumn(format(messages.today)),
      { ...leftColumn(format(messages.more)), isCommand: true },
    ],
    rows: lines.map(({ label, cell, command }, index) => [
      label,
      cell,
      lines[index - 1]?.command === command ? '' : command,
    ]),
  };
}
