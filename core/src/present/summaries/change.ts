/** Builds the summary of `change`: the differences, and one row for each step. The full steps are printed separately. */

import { formatIn, type Language, render, tr, trAs, translate } from '../../base/messages/message';
import { punctuation } from '../../base/messages/punctuation';
import { printDuration } from '../../base/units/print';
import {
  type ChangeResult,
  type ChangeStep,
  type DiffLine,
  interrupts,
} from '../../model/results/change-result';
import type { Summary, Value } from '../summary';
import { left, marked, right } from './parts';

const messages = {
  step: tr('Step'),
  time: trAs('duration', 'Time'),
  impact: tr('Impact'),
  downtime: tr('downtime'),
  deletes: tr('deletes data'),
  final: tr('no rollback'),
  unset: tr('(not set)'),
  more: tr('{sign} {count} more'),
};

/** The most diff lines that are shown for each sign. The JSON has all of them. */
const linesMost = 10;

const statuses = { '+': 'ok', '-': 'failed', '~': 'warning' } as const;

export function changeSummary(result: ChangeResult, language: Language): Summary {
  const format = formatIn(language);
  const { outcome, from, to, diff, steps, now } = result;
  const lines = (['+', '-', '~'] as const).flatMap((sign) => {
    const own = diff.filter((line) => line.sign === sign).map((line) => lineText(line, language));
    const count = own.length - linesMost + 1;
    const shown = count > 1 ? [...own.slice(0, linesMost - 1), format(messages.more, { sign, count })] : own;
    return shown.map((text): Value => ({ text, status: statuses[sign] }));
  });
  const isReversible = outcome.conditions.some(({ what, status }) => what === 'rollback' && status === 'ok');
  const rows = steps.map((step) => [
    `${step.n}. ${step.title}`,
    render(printDuration(step.minutes.mid * 60_000), language),
    impactOf(step, isReversible, language),
  ]);
  const columns = [left(format(messages.step)), right(format(messages.time)), left(format(messages.impact))];
  const width = rows.some((row) => row[2] !== '') ? 3 : 2;
  return {
    outcome,
    subject: [`${from} → ${to}`],
    diff: lines,
    figures: [],
    ...(rows.length > 0 && {
      table: { columns: columns.slice(0, width), rows: rows.map((row) => row.slice(0, width)) },
    }),
    // A refused change already names a current outage, and leaves the rest of the recovery to `why`.
    notes: [
      ...(now === undefined || !result.ok ? [] : [{ text: now.sentence }]),
      ...(outcome.assumes === undefined ? [] : [{ text: outcome.assumes }]),
    ],
    next: now?.next.slice(0, 1) ?? [],
    sections: [],
  };
}

function lineText({ sign, subject, from, to }: DiffLine, language: Language): string {
  const value = (text: string | null) => text ?? translate(messages.unset, language);
  if (to === undefined) return `${sign} ${subject}`;
  return `${sign} ${subject}  ${from === undefined ? '' : `${value(from)} `}→ ${value(to)}`;
}

/** Returns a step's impact. If the change `isReversible`, a step without a rollback only cleans up and is not flagged. */
function impactOf(step: ChangeStep, isReversible: boolean, language: Language): Value | '' {
  const words = [
    ...(interrupts(step) ? [messages.downtime] : []),
    ...(step.deletesData ? [messages.deletes] : step.isFinal && !isReversible ? [messages.final] : []),
  ].map((word) => translate(word, language));
  return words.length === 0 ? '' : marked('warning', words.join(punctuation(language).comma));
}
