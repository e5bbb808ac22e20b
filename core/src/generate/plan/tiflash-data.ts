/**
 * Handles the data that TiFlash copies: an amount for a plan without tables, otherwise table names. The forms for
 * sizing and `design` share this.
 */

import { message, tr } from '../../base/messages/message';
import type { Result } from '../../base/result';
import { parseQuantity } from '../../base/units/parse-quantity';
import { printBytes } from '../../base/units/print';
import { quantityText } from '../../input/formats/plan/edit';
import type { Plan, Table } from '../../input/formats/plan/plan';
import { describeCluster } from '../../model/description/describe';
import type { Subject } from '../../model/sizing/subject';
import { refusedData } from '../new/answers';
import { type FieldRow, removals } from './field';
import { type Answers, type PlannedCluster, typedSize, writes } from './question';

export const tiflashWords = {
  data: tr('Data in TiFlash'),
  tables: tr('Tables in TiFlash'),
  names: tr('Names, separated by commas'),
};

const messages = {
  raw: tr('The tables with a TiFlash replica: one copy, before compression.'),
  replicas: tr('with replicas:'),
  noData: tr('Enter the data of the whole cluster first.'),
  tooMuch: tr('TiFlash copies a part of the data. Enter at most {data}.'),
  noTable: tr('The plan has no table {name}. It has {names}.'),
};

export const tiflashKey = 'workload.tables[].tiflash';

/** The default number of TiFlash replicas. A table needs two to stay available if a node fails. */
export const tiflashReplicas = 2;

/**
 * The placeholder table for an amount, because a plan configures TiFlash by table. Its row size is the one that
 * sizing assumes without tables; a smaller size would lower the traffic and the bill.
 */
const standIn = { name: 'analytics', rowBytes: 1000 };

const sql =
  "SELECT CONCAT(CEIL(SUM(data_length) / 1e9), ' GB') FROM information_schema.tables JOIN information_schema.tiflash_replica USING (table_schema, table_name);";

/** Returns the keys and values of the placeholder table for an amount in TiFlash. Refuses more than `allBytes`. */
export function amountTable(answer: string, allBytes: number, replicas: string): Result<[string, string][]> {
  const amount = parseQuantity(typedSize(answer), 'bytes');
  const bytes = amount.ok ? amount.value.mid : 0;
  if (bytes <= 0) return refusedData(answer);
  if (bytes > allBytes)
    return { ok: false, problem: message(messages.tooMuch, { data: printBytes(allBytes) }) };
  const { name, rowBytes } = standIn;
  const rows = `${Math.max(1, Math.floor(bytes / rowBytes))}`;
  return { ok: true, result: Object.entries({ name, rows, row: `${rowBytes} B`, tiflash: replicas }) };
}

/** Returns the entries that write the placeholder table as the plan's first table. */
export function amountEntries({ plan, measured }: Subject, answer: string, replicas: string) {
  const allBytes = plan?.workload.data?.value.high ?? measured.dataBytes;
  // Without the total amount, the table would count as all the data.
  if (allBytes === undefined) return { ok: false, problem: message(messages.noData) } as const;
  const table = amountTable(answer, allBytes, replicas);
  if (!table.ok) return table;
  return writes(...table.result.map(([key, yaml]) => ({ path: ['workload', 'tables', 0, key], yaml })));
}

const nameOf = ({ name }: Table, at: number) => name?.value ?? `#${at + 1}`;

/** Returns the names of the tables that have TiFlash replicas, as a field shows them. */
export function copiedTables({ workload: { tables } }: Plan): string {
  return tables.flatMap((table, at) => (table.tiflash?.value ? nameOf(table, at) : [])).join(', ');
}

/** Returns the replica count of each table if TiFlash copies the tables named in `answer`. Existing counts are kept. */
export function replicasFor(answer: string, tables: readonly Table[], usual: number): Result<number[]> {
  const names = tables.map(nameOf);
  const wanted = answer.split(/[,，]/).flatMap((name) => name.trim() || []);
  const name = wanted.find((one) => !names.includes(one));
  const known = names.slice(0, 5).join(', ') + (names.length > 5 ? ', …' : '');
  if (name !== undefined) return { ok: false, problem: message(messages.noTable, { name, names: known }) };
  const isWanted = (table: Table, at: number) => wanted.includes(nameOf(table, at));
  const result = tables.map((table, at) => (isWanted(table, at) ? table.tiflash?.value || usual : 0));
  return { ok: true, result };
}

/** Returns the TiFlash fields of the sizing form. A cluster without TiFlash has none. */
export function tiflashFields({ cluster, plan }: PlannedCluster, answers: Answers): FieldRow[] {
  const stores = cluster.instances.filter((one) => one.role === 'tiflash' && one.tiflashMode !== 'compute');
  if (stores.length === 0) return [];
  const usual = Math.min(tiflashReplicas, stores.length);
  const { tables = [] } = plan?.workload ?? {};
  const [first] = tables;
  const isAmount =
    tables.length < 2 &&
    tables.every(({ name, row }) => name?.value === standIn.name && row?.value.mid === standIn.rowBytes);
  if (plan !== undefined && !isAmount) return [namesField(plan, usual)];
  const amount = first?.rows ? printBytes(first.rows.value.mid * standIn.rowBytes) : '';
  const replicas = `${first?.tiflash?.value ?? usual}`;
  const entries = () => {
    const typed = (answers[tiflashKey] ?? amount).normalize('NFKC').trim();
    if (typed === '') return writes(...removals('workload.tables'));
    const { subject } = describeCluster(cluster, plan).demand;
    return amountEntries(subject, typed, quantityText(answers.tiflashReplicas?.trim() || replicas));
  };
  const field = { choices: [], entries };
  const where = { example: '500 GB', hint: messages.raw, sql };
  return [
    { ...field, ...where, id: tiflashKey, title: tiflashWords.data, suggested: amount },
    { ...field, id: 'tiflashReplicas', title: messages.replicas, suggested: replicas, isJoined: true },
  ];
}

function namesField(plan: Plan, usual: number): FieldRow {
  const { tables } = plan.workload;
  const entries = (answer: string) => {
    const read = replicasFor(answer, tables, usual);
    if (!read.ok) return read;
    return writes(
      ...read.result.flatMap((count, at) =>
        count === (tables[at]?.tiflash?.value ?? 0)
          ? []
          : { path: ['workload', 'tables', at, 'tiflash'], yaml: `${count}` },
      ),
    );
  };
  const { tables: title, names: hint } = tiflashWords;
  return { id: tiflashKey, title, hint, choices: [], suggested: copiedTables(plan), entries };
}
