/**
 * Asks which tables have TiFlash replicas, and how large the tables are. A question is open (`isOpen`) if the files
 * do not answer it yet. Its `entries` returns the plan keys and values to write for an answer.
 */

import { filled, tr } from '../../base/messages/message';
import type { Table } from '../../input/formats/plan/plan';
import type { Description } from '../../model/description/describe';
import { hasTiFlashTables } from '../../model/sizing/subject';
import { acceptWithEntries, optionalQuestion, type PlanQuestion, typedNumber } from './question';
import { amountEntries, tiflashKey, tiflashReplicas } from './tiflash-data';

const messages = {
  replicas: tr('How many TiFlash replicas does {table} have?'),
  amount: tr('How much of the data is in TiFlash?'),
  rows: tr('How many rows does {table} have?'),
  row: tr('How large is a row of {table} on average?'),
};

/** An example answer for each key of a table: its TiFlash replicas, its number of rows, and the size of a row. */
const examples = { tiflash: '2', rows: '1e9', row: '220 B' } as const;

/**
 * Returns the questions. There are none until the total amount of data is known, because sizing would otherwise take
 * the few described tables for all the data.
 */
export function tableQuestions({ demand: { subject } }: Description): PlanQuestion[] {
  const { plan, shapes, workload } = subject;
  if (!workload.knowsData) return [];
  const tables = plan?.workload.tables ?? [];
  // The cluster has TiFlash nodes, but the plan puts no table on them.
  const isTiflashUnused = shapes.tiflash.count > 0 && !hasTiFlashTables(plan);
  if (tables.length === 0) {
    const isTotalStatedOrMeasured = (plan?.workload.data ?? subject.measured.dataBytes) !== undefined;
    const replicas = `${Math.min(tiflashReplicas, shapes.tiflash.count)}`;
    const entries = (answer: string) => amountEntries(subject, answer, replicas);
    const amountQuestion = { id: tiflashKey, title: messages.amount, isOpen: true, entries };
    return isTiflashUnused && isTotalStatedOrMeasured ? [optionalQuestion(amountQuestion, '100 GB')] : [];
  }
  return [
    ...withIdsUnder(tiflashKey, isTiflashUnused ? missingFieldQuestions(tables, ['tiflash']) : []),
    ...withIdsUnder('workload.tables[].row', missingFieldQuestions(tables, ['rows', 'row'])),
  ];
}

/**
 * Gives the first question the id `key`, and the others ids that start with `key.`, so that a request for that key
 * asks them all.
 */
function withIdsUnder(key: string, questions: readonly PlanQuestion[]): PlanQuestion[] {
  return questions.map((question, index) =>
    index === 0 ? { ...question, id: key } : { ...question, id: `${key}.${question.id}` },
  );
}

/** Returns one question for each of the `fields` that a table lacks. */
function missingFieldQuestions(
  tables: readonly Table[],
  fields: readonly (keyof typeof examples)[],
): PlanQuestion[] {
  const titles = { tiflash: messages.replicas, rows: messages.rows, row: messages.row };
  return tables.flatMap((table, index) =>
    fields
      .filter((field) => table[field] === undefined)
      .map((field) => {
        const title = filled(titles[field], { table: table.name?.value ?? `#${index + 1}` });
        const entries = (answer: string) =>
          acceptWithEntries({ path: ['workload', 'tables', index, field], yaml: typedNumber(answer) });
        return optionalQuestion({ id: `${index}.${field}`, title, isOpen: true, entries }, examples[field]);
      }),
  );
}
