/**
 * Defines the fields of the sizing form, which edits a plan. The fields for TiFlash's data and the prices are defined
 * elsewhere. Each field has:
 * - `suggested`: the plan's present value.
 * - `entries`: a function that turns the user's answer into plan keys and values.
 */

import { roleName } from '../../base/facts/roles';
import { filled, message, type Template, tr } from '../../base/messages/message';
import { isMachineLevel } from '../../input/cluster/level-names';
import { quantityText } from '../../input/formats/plan/edit';
import { otherSizeKeys } from '../../input/formats/plan/other-sizes';
import { choice } from '../new/question';
import { allQuestions } from './ask';
import { type FieldDefinition, removals, textField, writtenAt } from './field';
import { hardwareFields } from './hardware';
import {
  type Answers,
  acceptWithEntries,
  acceptWithKey,
  type PlannedCluster,
  typedSize,
  unknownAnswer,
} from './question';
import { dataQuestion, growthQuestion, qpsQuestion } from './workload';

const messages = {
  data: tr('Data'),
  kind: tr('Kind of size'),
  sizeOnDisk: tr('used on TiKV'),
  innodbSize: tr('in MySQL'),
  raw: tr('raw, one copy'),
  exportSize: tr('as an export'),
  qps: tr('Peak QPS'),
  growth: tr('Growth'),
  year: tr('a year'),
  survive: tr('Must survive'),
  host: tr('a machine'),
  zone: tr('a zone'),
  region: tr('a region'),
  analytics: tr('How many analytic queries run in the busiest hour?'),
  scans: tr('each scans'),
  rows: tr('rows'),
  both: tr('Enter both the queries and their rows.'),
  memory: tr('How much memory does the busiest {name} use?'),
  panel: tr('Grafana: {panel}'),
};

const grafana = (panel: string) => filled(messages.panel, { panel });

/** Where to find each figure. The panel names are from TiDB's `grafana-*-dashboard` pages. */
const whereToFind: Readonly<Record<string, Template>> = {
  sizeOnDisk: tr('Grafana: TiKV-Details › Cluster › Store size, the sum of all stores.'),
  innodbSize: tr('Data and indexes of all tables in MySQL.'),
  data: tr('Data and indexes before compression, as TiDB’s statistics have them.'),
  'workload.qps': tr('Grafana: TiDB › Query Summary › QPS, at the busiest hour.'),
  'workload.growth': tr('Compare Store size with a year ago. An amount such as 5 GB/day works too.'),
  'workload.reads': grafana('TiDB › Query Summary › QPS'),
  'observed.storeUsed': grafana('TiKV-Details › Cluster › Store size'),
  'observed.tidbCpu': grafana('Overview › System Info › CPU Usage'),
  'observed.tikvCpu': grafana('Overview › System Info › CPU Usage'),
  'observed.tiflashCpu': grafana('Overview › System Info › CPU Usage'),
  'observed.tikvMemory': grafana('TiKV-Details › Cluster › Memory'),
  'observed.tidbMemory': grafana('TiDB › Server › Memory Usage'),
};

const tablesSql =
  "SELECT CONCAT(CEIL(SUM(data_length + index_length) / 1e9), ' GB') FROM information_schema.tables WHERE table_type = 'BASE TABLE';";

const sizeSql: Readonly<Record<string, string>> = {
  sizeOnDisk:
    "SELECT CONCAT(CEIL(SUM(value) / 1e9), ' GB') FROM metrics_schema.tikv_store_size WHERE type = 'used' AND time = NOW();",
  innodbSize: tablesSql,
  data: tablesSql,
};

function hintFor(key: string): { hint?: Template } {
  const hint = whereToFind[key];
  return hint === undefined ? {} : { hint };
}

/** Returns the fields for the workload, the failure to survive and the machines. */
export function mainFields(planned: PlannedCluster, answers: Answers): FieldDefinition[] {
  const { plan } = planned;
  const growth = writtenAt(plan, growthQuestion.id).replace(/(?<=%)\s*\/\s*year$/, '');
  return [
    ...dataFields(planned, answers),
    textField(qpsQuestion, {
      title: messages.qps,
      suggested: writtenAt(plan, qpsQuestion.id),
      example: '40k',
      ...hintFor(qpsQuestion.id),
    }),
    textField(growthQuestion, {
      title: messages.growth,
      suggested: growth,
      example: '30 %',
      // "a year" follows the field, unless the value has its own period, as in `5 GB/day`.
      ...(!(answers[growthQuestion.id] ?? growth).includes('/') && { after: messages.year }),
      ...hintFor(growthQuestion.id),
    }),
    surviveField(planned),
    ...hardwareFields(planned),
  ];
}

/**
 * Returns the fields for the amount of data and for its kind, such as "in MySQL". They are written together, because
 * the kind is the plan key under which the amount is written.
 */
function dataFields({ cluster, plan }: PlannedCluster, answers: Answers): FieldDefinition[] {
  const keys = ['data', ...otherSizeKeys] as const;
  const statedKind = keys.find((key) => writtenAt(plan, `workload.${key}`) !== '');
  // A plan's `sizeOnDisk` is taken to cover three replicas, so it is the default only for a cluster with three.
  const defaultKind = cluster.replication.maxReplicas.value === 3 ? 'sizeOnDisk' : 'data';
  const kinds = [...new Set([defaultKind, 'innodbSize', 'data', statedKind ?? defaultKind] as const)];
  const kind = kinds.find((one) => one === answers.dataKind) ?? statedKind ?? defaultKind;
  const statedSize = statedKind === undefined ? '' : writtenAt(plan, `workload.${statedKind}`);
  const entries = () => {
    const typed = (answers[dataQuestion.id] ?? statedSize).normalize('NFKC').trim();
    const otherKindRemovals = removals(
      ...keys.flatMap((key) => (typed && key === kind ? [] : `workload.${key}`)),
    );
    if (typed === '') return acceptWithEntries(...otherKindRemovals);
    const sizeEntries =
      typed === statedSize ? acceptWithKey(dataQuestion.id, statedSize) : dataQuestion.entries(typed);
    if (!sizeEntries.ok) return sizeEntries;
    const entry = { path: ['workload', kind], ...(statedKind && { insteadOf: statedKind }) };
    return acceptWithEntries(
      ...sizeEntries.result.map(({ yaml }) => ({ ...entry, yaml })),
      ...otherKindRemovals,
    );
  };
  return [
    {
      id: dataQuestion.id,
      title: messages.data,
      choices: [],
      suggested: statedSize,
      example: '2 TB',
      entries,
    },
    {
      id: 'dataKind',
      title: messages.kind,
      kind: 'buttons',
      choices: kinds.map((one) => choice(one, messages[one === 'data' ? 'raw' : one])),
      suggested: statedKind ?? defaultKind,
      isJoined: true,
      sql: sizeSql[kind],
      entries,
      ...hintFor(kind),
    },
  ];
}

function surviveField({ cluster, plan }: PlannedCluster): FieldDefinition {
  const id = 'objectives.survive';
  const suggested = writtenAt(plan, id);
  const labels = cluster.replication.locationLabels.value.filter((label) => !isMachineLevel(label));
  const levels = new Set(['host', 'zone', ...labels.map((label) => label.replace(/.*\//, '')), suggested]);
  const translatedLevels = ['host', 'zone', 'region'] as const;
  return {
    id,
    title: messages.survive,
    kind: 'buttons',
    choices: [...levels].flatMap((level) => {
      const messageKey = translatedLevels.find((one) => one === level);
      return level === '' ? [] : choice(level, messageKey && messages[messageKey]);
    }),
    suggested,
    entries: (answer) => acceptWithKey(id, quantityText(answer)),
  };
}

/**
 * Returns the fields under *More*: the analytic queries, the measured memory, and the remaining questions. A question
 * is shown if it is still open, or if its answer is in the plan and so can be edited.
 */
export function rareFields(planned: PlannedCluster, answers: Answers): FieldDefinition[] {
  const { plan } = planned;
  const keysWithOtherFields =
    /^(?:workload\.(?:data|qps|growth)|hardware\.\w+\.(?:disk|memory|cpu)|prices\.node)$|\]\.tiflash/;
  const questionFields = allQuestions(planned, answers).flatMap((question): FieldDefinition[] => {
    const { id, isOpen, hint, example } = question;
    // These keys hold lists and maps. An answer only adds an entry, so the field starts empty.
    const suggested = /^(?:hosts|sites|hardware)\b/.test(id) ? '' : writtenAt(plan, id);
    if (keysWithOtherFields.test(id) || !(isOpen || suggested)) return [];
    const choices = question.choices.filter(({ value }) => value !== unknownAnswer);
    // A question without a hint accepts only its choices.
    if (hint === undefined) return [{ ...question, kind: 'buttons', choices, suggested }];
    return [textField(question, { suggested, example: example ?? choices[0]?.value, ...hintFor(id) })];
  });
  const memoryFields = (['tikv', 'tidb'] as const).map((role) => {
    const id = `observed.${role}Memory`;
    const title = filled(messages.memory, { name: roleName(role) });
    const entries = (answer: string) => acceptWithKey(id, typedSize(answer, 'iB'));
    const overrides = { suggested: writtenAt(plan, id), example: '30 GiB', ...hintFor(id) };
    return textField({ id, title, choices: [], suggested: '', entries }, overrides);
  });
  return [...analyticsFields(planned, answers), ...questionFields, ...memoryFields].map((field) => ({
    ...field,
    isRare: true,
  }));
}

/**
 * Returns the fields for one kind of analytic query: how often it runs and how many rows it scans. Returns none if
 * the plan describes its queries in more detail, because the fields could not show that.
 */
function analyticsFields({ cluster, plan }: PlannedCluster, answers: Answers): FieldDefinition[] {
  const { analytics = [] } = plan?.workload ?? {};
  const isSimple = analytics.length < 2 && analytics.every(({ rows, perHour }) => rows && perHour);
  if (!isSimple || !cluster.instances.some(({ role }) => role === 'tiflash')) return [];
  const field = (key: string) => {
    const id = `workload.analytics.0.${key}`;
    const suggested = writtenAt(plan, id);
    return { id, suggested, choices: [], key, typed: (answers[id] ?? suggested).trim() };
  };
  const fields = [field('perHour'), field('rows')] as const;
  const entries = () => {
    if (fields.every(({ typed }) => typed === ''))
      return acceptWithEntries(...removals('workload.analytics'));
    if (fields.some(({ typed }) => typed === ''))
      return { ok: false, problem: message(messages.both) } as const;
    return acceptWithEntries(
      ...fields.map(({ key, typed }) => ({
        path: ['workload', 'analytics', 0, key],
        yaml: quantityText(typed),
      })),
    );
  };
  return [
    { ...fields[0], title: messages.analytics, example: '600', entries },
    { ...fields[1], title: messages.scans, after: messages.rows, example: '100M', isJoined: true, entries },
  ];
}
