/** LEGACY: turns the notes of a summary into statements, until every command lists its own. */

import type { NextStep } from '../model/results/next-step';
import { stepStatements, summaryOf } from './summaries/parts';
import {
  type Cell,
  type Section,
  type Statement,
  type Summary,
  type SummaryFigure,
  type Table,
  toValue,
  type Value,
} from './summary';

export function legacyStatements({
  explanation,
  figures = [],
  notes = [],
  next = [],
}: {
  readonly explanation?: string | undefined;
  readonly figures?: readonly SummaryFigure[];
  readonly notes?: readonly Value[];
  readonly next?: readonly NextStep[];
}): Statement[] {
  const rankOf = ({ isDetail, isEssential }: Value) => (isDetail ? 'detail' : isEssential ? 'vital' : 'main');
  return [
    ...(explanation
      ? [{ id: 'reason', topic: 'cause', part: 'reason', rank: 'main', text: explanation } as const]
      : []),
    ...figures.map(
      (one, at) =>
        ({ ...one, id: 'figure', topic: `data:${at}`, part: 'figures', rank: rankOf(one) }) as const,
    ),
    ...notes.map(
      (one, at) =>
        ({
          ...one,
          id: 'note',
          topic: `cause:${at}`,
          part: one.isCaveat ? 'assumed' : 'also',
          rank: rankOf(one),
        }) as const,
    ),
    ...stepStatements('next', next),
  ];
}

export function detailCell(cell: Cell): Cell {
  return { ...toValue(cell), isDetail: true };
}

export function isDetailCell(cell: Cell = ''): boolean {
  return toValue(cell).isDetail === true;
}

export function legacySummaryOf(
  result: Parameters<typeof summaryOf>[0],
  options: Parameters<typeof summaryOf>[1],
  {
    explanation,
    figures = [],
    notes = [],
    next = [],
    comparison,
    reasons = [],
    sections = [],
    ...rest
  }: Parameters<typeof legacyStatements>[0] & {
    readonly subject: readonly string[];
    readonly table?: Table;
    readonly comparison?: Table;
    readonly reasons?: readonly Section[];
    readonly sections?: readonly Section[];
    readonly isUrgent?: boolean;
  },
): Summary {
  return summaryOf(result, options, {
    ...rest,
    statements: legacyStatements({ explanation, figures, notes, next }),
    sections: () => [
      ...(comparison ? [{ id: 'comparison', title: '', table: comparison }] : []),
      ...reasons,
      ...sections,
    ],
  });
}
