/** The questions about tables: which have TiFlash replicas, and how large they are. */

import { filled, type Template, tr } from '../../base/messages/message';
import { stringText } from '../../base/text/edit/render';
import { quantityText } from '../../input/formats/plan/edit';
import type { Table } from '../../input/formats/plan/plan';
import type { Description } from '../../model/description/describe';
import { hasTiFlashTables } from '../../model/sizing/subject';
import { choice, type QuestionRow } from '../new/question';
import { type Answers, orType, type PlanQuestion, unknown, unknownChoice, writes } from './question';

const messages = {
  replicas: tr('How many TiFlash replicas does {table} have?'),
  replicasOfAny: tr('How many TiFlash replicas do the tables in TiFlash have?'),
  rows: tr('How many rows does {table} have?'),
  rowsOfAll: tr('How many rows do those tables have together?'),
  row: tr('How large is a row of {table} on average?'),
  rowOfAll: tr('How large is one of their rows on average?'),
};

const fields = {
  tiflash: { values: ['1', '2', '3'], example: '4' },
  rows: { values: ['1e7', '1e8', '1e9', '1e10'], example: '2.5e9' },
  row: { values: ['100 B', '250 B', '1 KB'], example: '220 B' },
} as const;

type Field = keyof typeof fields;

const tiflashKey = 'workload.tables[].tiflash';

/** Empty until the amount of data is known: without it, a few tables would be taken for all the data. */
export function tableQuestions({ demand: { subject } }: Description, answers: Answers): PlanQuestion[] {
  const { plan, shapes, workload } = subject;
  if (!workload.knowsData) return [];
  const tables = plan?.workload.tables ?? [];
  const lacksTiflash = shapes.tiflash.count > 0 && !hasTiFlashTables(plan);
  if (tables.length === 0) {
    const isSure = (plan?.workload.data ?? subject.measured.dataBytes) !== undefined;
    return lacksTiflash && isSure ? led(tiflashKey, newTableQuestions(answers)) : [];
  }
  return [
    ...led(tiflashKey, lacksTiflash ? ofTables(tables, ['tiflash']) : []),
    ...led('workload.tables[].row', ofTables(tables, ['rows', 'row'])),
  ];
}

/** The first question gets the key. The others follow it. */
function led(key: string, questions: readonly PlanQuestion[]): PlanQuestion[] {
  return questions.map((one, at) => (at === 0 ? { ...one, id: key } : { ...one, id: `${key}.${one.id}` }));
}

function rowOf(id: string, field: Field, title: Template, more: readonly string[] = []) {
  const { values, example } = fields[field];
  const choices = [...[...more, ...values].map((value) => choice(value)), unknownChoice()];
  const row: QuestionRow = { id, title, choices, suggested: unknown, hint: orType(example) };
  return { ...row, isOpen: true, isOptional: true };
}

function ofTables(tables: readonly Table[], wanted: readonly Field[]): PlanQuestion[] {
  const titles = { tiflash: messages.replicas, rows: messages.rows, row: messages.row };
  return tables.flatMap((table, at) =>
    wanted
      .filter((field) => table[field] === undefined)
      .map((field) => ({
        ...rowOf(
          `${at}.${field}`,
          field,
          filled(titles[field], { table: table.name?.value ?? `#${at + 1}` }),
          field === 'tiflash' ? ['0'] : [],
        ),
        entries: (answer: string) =>
          writes({ path: ['workload', 'tables', at, field], yaml: quantityText(answer) }),
      })),
  );
}

/** A plan without tables gets one that stands for all in TiFlash. Without its size, it would be taken for all the data. */
function newTableQuestions(answers: Answers): PlanQuestion[] {
  const [replicas, rows] = [answers[tiflashKey], answers[`${tiflashKey}.rows`]];
  const isWhole = answers[`${tiflashKey}.row`] !== undefined;
  const entry = (field: string, yaml: string) => ({ path: ['workload', 'tables', 0, field], yaml });
  const isGivenUp = [replicas, rows, answers[`${tiflashKey}.row`]].includes(unknown);
  const question = (field: Field, title: Template, isOpen: boolean): PlanQuestion => ({
    ...rowOf(field, field, title),
    isOpen,
    isDraft: isGivenUp || !isWhole,
    entries: (answer) =>
      writes(
        ...(field === 'tiflash' ? [entry('name', stringText('in_tiflash'))] : []),
        entry(field, quantityText(answer)),
      ),
  });
  return [
    question('tiflash', messages.replicasOfAny, true),
    question('rows', messages.rowsOfAll, replicas !== unknown),
    question('row', messages.rowOfAll, replicas !== unknown && rows !== unknown),
  ];
}
