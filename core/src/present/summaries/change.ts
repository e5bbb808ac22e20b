/**
 * Builds the summary of the `change` command: the differences, and one row for each step. The full steps are printed
 * separately.
 */

import { assumedDataNote } from '../../answers/conditions/assumed-data';
import { formatIn, type Language, message, render, tr, trAs, translate } from '../../base/messages/message';
import { paragraph, punctuation } from '../../base/messages/punctuation';
import { printDuration } from '../../base/units/print';
import {
  type ChangeResult,
  type ChangeStep,
  type DiffLine,
  interrupts,
  timeAssumedBy,
} from '../../model/results/proposal/change-result';
import { remarksOf } from '../../model/results/statements/remark';
import { assumedText } from '../../model/results/verdict';
import type { Statement, Summary, Value } from '../summary';
import {
  figureDayStatements,
  leftColumn,
  markedValue,
  rightColumn,
  statementsOf,
  stepStatements,
} from './parts';

const messages = {
  step: tr('Step'),
  time: trAs('duration', 'Time'),
  impact: tr('Impact'),
  downtime: tr('downtime'),
  deletes: tr('deletes data'),
  noRollback: tr('no rollback'),
  unset: tr('(not set)'),
  onlySpace: tr(
    'This change only adds space, so it is safe during the outage.<cli> If nodes stay down after it, run `regionwise why`.</cli>',
  ),
  redeployed: tr('~ {subject}  (removed, and then added again)'),
  onlyRisk: tr('The change has a risk. {risk}'),
  invalid: tr('The change cannot be carried out as it is written.'),
  fixFirst: tr('Fix the errors in the files first.<cli> `regionwise check` shows them.</cli>'),
  more: tr('{sign} {count} more'),
};

/** The maximum number of diff lines that are shown for each sign. The JSON has all of them. */
const maxLinesPerSign = 10;

const onlyRiskId = 'only-risk';

/** Each sign of the diff borrows the colour of a status. */
const colourBySign = { '+': 'ok', '-': 'failed', '~': 'warning' } as const;

export function changeSummary(result: ChangeResult, language: Language): Summary {
  const format = formatIn(language);
  const { outcome, from, to, diff, steps } = result;
  const subjectsOf = (sign: DiffLine['sign']) =>
    diff.flatMap((line) => (line.sign === sign ? line.subject : []));
  // A node that leaves and joins again has one line instead of two.
  const removed = new Set(subjectsOf('-'));
  const redeployed = new Set(subjectsOf('+').filter((subject) => removed.has(subject)));
  const lines = (['+', '-', '~'] as const).flatMap((sign) => {
    const linesOfSign = [
      ...diff
        .filter((line) => line.sign === sign && !redeployed.has(line.subject))
        .map((line) => lineText(line, language)),
      ...(sign === '~' ? [...redeployed].map((subject) => format(messages.redeployed, { subject })) : []),
    ];
    // If there are too many lines, the last one that fits is replaced by a count of the omitted lines.
    const omittedCount = linesOfSign.length - maxLinesPerSign + 1;
    const shownLines =
      omittedCount > 1
        ? [...linesOfSign.slice(0, maxLinesPerSign - 1), format(messages.more, { sign, count: omittedCount })]
        : linesOfSign;
    return shownLines.map((text): Value => ({ text, status: colourBySign[sign] }));
  });
  const isReversible = outcome.conditions.some(({ what, status }) => what === 'rollback' && status === 'ok');
  const rows = steps.map((step) => [
    `${step.n}. ${step.title}`,
    render(printDuration(step.minutes.mid * 60_000), language),
    impactOf(step, isReversible, language),
  ]);
  const columns = [
    leftColumn(format(messages.step)),
    rightColumn(format(messages.time)),
    leftColumn(format(messages.impact)),
  ];
  // The third column, the impact, is left out if no step has one.
  const columnCount = rows.some((row) => row[2] !== '') ? 3 : 2;
  return {
    outcome,
    subject: [`${from} → ${to}`],
    diff: lines,
    ...(rows.length > 0 && {
      table: { columns: columns.slice(0, columnCount), rows: rows.map((row) => row.slice(0, columnCount)) },
    }),
    statements: changeStatements(result),
    sections: () => [],
  };
}

/** Returns the risks that the reason below the headline does not state. */
export function listedRisks(result: ChangeResult): ChangeResult['risks'] {
  return changeStatements(result).some(({ id }) => id === onlyRiskId) ? [] : result.risks;
}

/** Returns what to do about each refusal, for the terminal. The reason of the first stands below the headline. */
export function refusalActions({ refused }: ChangeResult): Statement[] {
  return refused.map(({ reason, instead }, index) => ({
    id: 'instead',
    topic: `order:${index}`,
    part: 'todo',
    rank: 'vital',
    text: index === 0 ? instead : paragraph([reason, instead]),
  }));
}

/** The command has no `--all`, so every statement is vital. The risks and the refusals have lists of their own. */
function changeStatements(result: ChangeResult): Statement[] {
  const { outcome, ok, now, steps } = result;
  const timeAssumes = timeAssumedBy(steps);
  const allReasons = remarksOf(result).filter(({ part }) => part === 'reason');
  const remarks = allReasons.filter(({ topic }) => topic !== 'step:commit');
  // Errors in the files or an unread value take over the headline, and the remarks do not explain that.
  const isOwn =
    outcome.status === 'ok' ||
    !ok ||
    remarks.some(({ topic, status }) => status && topic === outcome.decidedBy);
  // Only steps that add space are planned during an outage.
  const addsSpace = now !== undefined && steps.length > 0;
  // The reason states an only risk in full.
  const risk = steps.length > 0 && result.risks.length === 1 ? result.risks[0] : undefined;
  const reasons = (isOwn ? remarks.slice(0, 2) : []).map(
    (one): Statement =>
      one.topic === 'risks' && risk
        ? { ...one, id: onlyRiskId, text: message(messages.onlyRisk, { risk }) }
        : one,
  );
  const rest = remarks.slice(reasons.length);
  const others = rest.filter(({ status, topic }) => status && topic !== 'risks');
  const isInvalid = ok && outcome.status === 'failed' && outcome.decidedBy === 'files';
  const statements: Statement[] = [
    ...reasons,
    ...statementsOf(
      { id: 'invalid', topic: 'cause:errors', part: 'reason' },
      isInvalid && message(messages.invalid),
    ),
    ...statementsOf(
      { id: 'fix-errors', topic: 'cause:errors', part: 'todo' },
      isInvalid && message(messages.fixFirst),
    ),
    ...rest.flatMap((one) => (one.topic === 'gain' && !one.status ? { ...one, part: 'why' as const } : [])),
    ...remarksOf(result).filter(({ part }) => part !== 'reason'),
    // The verdict of a refused change already mentions an outage.
    ...statementsOf(
      {
        id: 'outage-now',
        topic: 'now',
        ...(addsSpace ? { part: 'reason' } : { part: 'also', status: 'failed' }),
      },
      ok && now?.sentence,
    ),
    ...statementsOf(
      { id: 'only-space', topic: 'order', part: 'reason' },
      addsSpace && message(messages.onlySpace),
    ),
    ...others.map((one) => ({ ...one, part: 'also' as const })),
    ...stepStatements('end-outage', (!addsSpace && now?.next.slice(0, 1)) || []),
    ...statementsOf(
      { id: 'assumed-data', topic: 'data', part: 'assumed' },
      timeAssumes && assumedDataNote(timeAssumes),
    ),
    // The actions are the steps of the change, so the correction of a file follows its reason.
    ...remarksOf(outcome)
      .filter(({ topic }) => topic.startsWith('files:'))
      .map((one) => (one.part === 'todo' ? { ...one, part: 'reason' as const } : one)),
    // The request to commit each step explains no mark, so it follows all reasons that do.
    ...allReasons.filter((one) => !remarks.includes(one)),
    ...statementsOf({ id: 'assumes', topic: 'cause:assumed', part: 'assumed' }, assumedText(outcome)),
    ...figureDayStatements(result),
  ];
  return statements.map((one) => ({ ...one, rank: 'vital' }));
}

function lineText({ sign, subject, from, to }: DiffLine, language: Language): string {
  const valueText = (text: string | null) => text ?? translate(messages.unset, language);
  if (to === undefined) return `${sign} ${subject}`;
  return `${sign} ${subject}  ${from === undefined ? '' : `${valueText(from)} `}→ ${valueText(to)}`;
}

/**
 * Returns a step's impact. `step.isFinal` means that the step has no rollback. If the change as a whole is reversible,
 * such a step only cleans up, so it is not flagged.
 */
function impactOf(step: ChangeStep, isReversible: boolean, language: Language): Value | '' {
  const words = [
    ...(interrupts(step) ? [messages.downtime] : []),
    ...(step.deletesData ? [messages.deletes] : step.isFinal && !isReversible ? [messages.noRollback] : []),
  ].map((word) => translate(word, language));
  return words.length === 0 ? '' : markedValue('warning', words.join(punctuation(language).comma));
}
