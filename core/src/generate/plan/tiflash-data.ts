/**
 * Asks the user which data is replicated to TiFlash. If the plan lists tables, the answer names some of them. Otherwise
 * it is an amount of data. The answer is turned into *entries*: plan keys with their values. The forms of `size` and
 * `design` share this code.
 */

import { message, tr } from '../../base/messages/message';
import type { Result } from '../../base/result';
import { parseQuantity } from '../../base/units/parse-quantity';
import { printBytes } from '../../base/units/print';
import { quantityText } from '../../input/formats/plan/edit';
import type { Plan, PlannedTable } from '../../input/formats/plan/plan';
import { describeCluster } from '../../model/description/describe';
import { isPlaceholder, placeholderTable } from '../../model/description/tables';
import type { Subject } from '../../model/sizing/subject';
import { refusedData } from '../new/answers';
import { type FieldDefinition, removals } from './field';
import { acceptWithEntries, type PlanAnswers, type PlannedCluster } from './question';

export const tiflashWords = {
  data: tr('Data in TiFlash'),
  tables: tr('Tables in TiFlash'),
  names: tr('Names, separated by commas'),
};

const messages = {
  raw: tr('The tables with a TiFlash replica: one replica, before compression.'),
  replicas: tr('with replicas:'),
  noData: tr('Enter the data of the whole cluster first.'),
  tooMuch: tr('TiFlash replicates a part of the data. Enter at most {data}.'),
  noTable: tr('The plan file has no table {name}. It has {names}.'),
};

/** The id of the question, and of the form field, for the data in TiFlash. */
export const tiflashKey = 'workload.tables[].tiflash';

/** The default number of TiFlash replicas. A table needs two to stay available if a node fails. */
export const tiflashReplicas = 2;

const tiflashSizeSql =
  "SELECT CONCAT(CEIL(SUM(data_length) / 1e9), ' GB') FROM information_schema.tables JOIN information_schema.tiflash_replica USING (table_schema, table_name);";

/**
 * Returns the keys and values of the placeholder table for an amount in TiFlash. Refuses an amount above
 * `totalBytes`, which is all the data of the cluster.
 */
export function amountTable(
  answer: string,
  totalBytes: number,
  replicas: string,
): Result<[string, string][]> {
  const amount = parseQuantity(answer, 'bytes');
  const bytes = amount.ok ? amount.value.mid : 0;
  if (bytes <= 0) return refusedData(answer);
  if (bytes > totalBytes)
    return { ok: false, problem: message(messages.tooMuch, { data: printBytes(totalBytes) }) };
  const { name, rowBytes } = placeholderTable;
  const rows = `${Math.max(1, Math.floor(bytes / rowBytes))}`;
  return { ok: true, result: Object.entries({ name, rows, row: `${rowBytes} B`, tiflash: replicas }) };
}

/** Returns the entries that write the placeholder table as the plan's first table. */
export function amountEntries({ plan, measured }: Subject, answer: string, replicas: string) {
  const totalBytes = plan?.workload.data?.value.high ?? measured.dataBytes;
  // The total must be entered first. Without it, sizing would assume that the placeholder table is all the data.
  if (totalBytes === undefined) return { ok: false, problem: message(messages.noData) } as const;
  const table = amountTable(answer, totalBytes, replicas);
  if (!table.ok) return table;
  return acceptWithEntries(
    ...table.result.map(([key, yaml]) => ({ path: ['workload', 'tables', 0, key], yaml })),
  );
}

const nameOf = ({ name }: PlannedTable, index: number) => name?.value ?? `#${index + 1}`;

/** Returns the names of the tables that have TiFlash replicas, as a field shows them. */
export function copiedTables({ workload: { tables } }: Plan): string {
  return tables.flatMap((table, index) => (table.tiflash?.value ? nameOf(table, index) : [])).join(', ');
}

/**
 * Returns the TiFlash replica count of each table. A table that `answer` names keeps its count, or gets
 * `defaultReplicas` if it has no replicas yet. Other tables get 0.
 */
export function replicasFor(
  answer: string,
  tables: readonly PlannedTable[],
  defaultReplicas: number,
): Result<number[]> {
  const names = tables.map(nameOf);
  const wanted = answer.split(/[,，]/).flatMap((name) => name.trim() || []);
  const unknownName = wanted.find((one) => !names.includes(one));
  const nameList = names.slice(0, 5).join(', ') + (names.length > 5 ? ', …' : '');
  if (unknownName !== undefined)
    return { ok: false, problem: message(messages.noTable, { name: unknownName, names: nameList }) };
  const isWanted = (table: PlannedTable, index: number) => wanted.includes(nameOf(table, index));
  const result = tables.map((table, index) =>
    isWanted(table, index) ? table.tiflash?.value || defaultReplicas : 0,
  );
  return { ok: true, result };
}

/** Returns the TiFlash fields of the sizing form. A cluster without TiFlash has none. */
export function tiflashFields({ cluster, plan }: PlannedCluster, answers: PlanAnswers): FieldDefinition[] {
  const stores = cluster.instances.filter((one) => one.role === 'tiflash' && one.tiflashMode !== 'compute');
  if (stores.length === 0) return [];
  const defaultReplicas = Math.min(tiflashReplicas, stores.length);
  const { tables = [] } = plan?.workload ?? {};
  const [first] = tables;
  if (plan !== undefined && listsTables(tables)) return [tableNamesField(plan, defaultReplicas)];
  const amount = first?.rows ? printBytes(first.rows.value.mid * placeholderTable.rowBytes) : '';
  const replicas = `${first?.tiflash?.value ?? defaultReplicas}`;
  const entries = () => {
    const typed = (answers[tiflashKey] ?? amount).trim();
    if (typed === '') return acceptWithEntries(...removals('workload.tables'));
    const { subject } = describeCluster(cluster, plan).demand;
    return amountEntries(subject, typed, quantityText(answers.tiflashReplicas?.trim() || replicas));
  };
  const common = { choices: [], entries };
  const amountHelp = { example: '500 GB', hint: messages.raw, sql: tiflashSizeSql };
  return [
    { ...common, ...amountHelp, id: tiflashKey, title: tiflashWords.data, suggested: amount },
    { ...common, id: 'tiflashReplicas', title: messages.replicas, suggested: replicas, isJoined: true },
  ];
}

/** Returns true if the plan has tables of its own, and not only the placeholder for an amount. */
export function listsTables(tables: readonly PlannedTable[]): boolean {
  return tables.length > 1 || !tables.every(isPlaceholder);
}

/** Returns the entries with which exactly the named tables have TiFlash replicas. */
export function tableEntries(answer: string, tables: readonly PlannedTable[], defaultReplicas: number) {
  const replicaCounts = replicasFor(answer, tables, defaultReplicas);
  if (!replicaCounts.ok) return replicaCounts;
  return acceptWithEntries(
    ...replicaCounts.result.flatMap((count, index) =>
      count === (tables[index]?.tiflash?.value ?? 0)
        ? []
        : { path: ['workload', 'tables', index, 'tiflash'], yaml: `${count}` },
    ),
  );
}

function tableNamesField(plan: Plan, defaultReplicas: number): FieldDefinition {
  const entries = (answer: string) => tableEntries(answer, plan.workload.tables, defaultReplicas);
  const { tables: title, names: hint } = tiflashWords;
  return { id: tiflashKey, title, hint, choices: [], suggested: copiedTables(plan), entries };
}
