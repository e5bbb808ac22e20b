/** Builds the questions about the plan's tables: how many TiFlash replicas they have, and how large they are. */

import { filled, tr } from '../../base/messages/message';
import type { PlannedTable } from '../../input/formats/plan/plan';
import { typedEntry } from '../../input/formats/plan/typed';
import type { Description } from '../../model/description/describe';
import { hasTiFlashTables } from '../../model/sizing/subject';
import { acceptWithEntries, optionalQuestion, type PlanQuestion } from './question';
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
 * Returns no questions until the total amount of data is known. Otherwise sizing would assume that the few described
 * tables hold all the data.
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
    // Turns the answer into the plan keys and values to write.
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
 * Groups the questions under `key`, so that a client can request them all with that key. The first gets the id `key`,
 * and the others get `key.` as a prefix.
 */
function withIdsUnder(key: string, questions: readonly PlanQuestion[]): PlanQuestion[] {
  return questions.map((question, index) =>
    index === 0 ? { ...question, id: key } : { ...question, id: `${key}.${question.id}` },
  );
}

/** Returns one question for each of the `fields` that a table lacks. */
function missingFieldQuestions(
  tables: readonly PlannedTable[],
  fields: readonly (keyof typeof examples)[],
): PlanQuestion[] {
  const titles = { tiflash: messages.replicas, rows: messages.rows, row: messages.row };
  return tables.flatMap((table, index) =>
    fields
      .filter(
        (field) =>
          table[field] === undefined &&
          !(table.size && (field === 'rows' || (field === 'row' && table.rows))),
      )
      .map((field) => {
        const title = filled(titles[field], { table: table.name?.value ?? `#${index + 1}` });
        const entries = (answer: string) =>
          acceptWithEntries(typedEntry(['workload', 'tables', index, field], answer));
        return optionalQuestion({ id: `${index}.${field}`, title, isOpen: true, entries }, examples[field]);
      }),
  );
}
