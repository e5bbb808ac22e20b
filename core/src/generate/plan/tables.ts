/** Asks which tables have TiFlash replicas, and how large the tables are. */

import { filled, tr } from '../../base/messages/message';
import type { Table } from '../../input/formats/plan/plan';
import type { Description } from '../../model/description/describe';
import { hasTiFlashTables } from '../../model/sizing/subject';
import { optionalQuestion, type PlanQuestion, typedNumber, writes } from './question';
import { amountEntries, tiflashKey, tiflashReplicas } from './tiflash-data';

const messages = {
  replicas: tr('How many TiFlash replicas does {table} have?'),
  amount: tr('How much of the data is in TiFlash?'),
  rows: tr('How many rows does {table} have?'),
  row: tr('How large is a row of {table} on average?'),
};

const examples = { tiflash: '2', rows: '1e9', row: '220 B' } as const;

/**
 * Returns the questions. There are none until the amount of data is known, because a few tables would then count as
 * all the data.
 */
export function tableQuestions({ demand: { subject } }: Description): PlanQuestion[] {
  const { plan, shapes, workload } = subject;
  if (!workload.knowsData) return [];
  const tables = plan?.workload.tables ?? [];
  const lacksTiflash = shapes.tiflash.count > 0 && !hasTiFlashTables(plan);
  if (tables.length === 0) {
    const isSure = (plan?.workload.data ?? subject.measured.dataBytes) !== undefined;
    const replicas = `${Math.min(tiflashReplicas, shapes.tiflash.count)}`;
    const entries = (answer: string) => amountEntries(subject, answer, replicas);
    const amount = { id: tiflashKey, title: messages.amount, isOpen: true, entries };
    return lacksTiflash && isSure ? [optionalQuestion(amount, '100 GB')] : [];
  }
  return [
    ...withIdsUnder(tiflashKey, lacksTiflash ? ofTables(tables, ['tiflash']) : []),
    ...withIdsUnder('workload.tables[].row', ofTables(tables, ['rows', 'row'])),
  ];
}

/** Gives the first question the id `key`, and nests the ids of the others below it. */
function withIdsUnder(key: string, questions: readonly PlanQuestion[]): PlanQuestion[] {
  return questions.map((one, at) => (at === 0 ? { ...one, id: key } : { ...one, id: `${key}.${one.id}` }));
}

function ofTables(tables: readonly Table[], wanted: readonly (keyof typeof examples)[]): PlanQuestion[] {
  const titles = { tiflash: messages.replicas, rows: messages.rows, row: messages.row };
  return tables.flatMap((table, at) =>
    wanted
      .filter((field) => table[field] === undefined)
      .map((field) => {
        const title = filled(titles[field], { table: table.name?.value ?? `#${at + 1}` });
        const entries = (answer: string) =>
          writes({ path: ['workload', 'tables', at, field], yaml: typedNumber(answer) });
        return optionalQuestion({ id: `${at}.${field}`, title, isOpen: true, entries }, examples[field]);
      }),
  );
}
