/**
 * Defines the fields of the sizing form, except those for TiFlash's data and the prices. Each says where to find its
 * figure.
 */

import { roleName } from '../../base/facts/roles';
import { filled, message, type Template, tr } from '../../base/messages/message';
import { isMachineLevel } from '../../input/cluster/level-names';
import { quantityText } from '../../input/formats/plan/edit';
import { otherSizeKeys } from '../../input/formats/plan/other-sizes';
import { choice } from '../new/question';
import { allQuestions } from './ask';
import { type FieldRow, removals, textField, writtenAt } from './field';
import { hardwareFields } from './hardware';
import { type Answers, type PlannedCluster, typedSize, unknown, writes, writesKey } from './question';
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

function found(key: string): { hint?: Template } {
  const hint = whereToFind[key];
  return hint === undefined ? {} : { hint };
}

/** Returns the fields for the workload, the failure to survive and the machines. */
export function mainFields(planned: PlannedCluster, answers: Answers): FieldRow[] {
  const { plan } = planned;
  const growth = writtenAt(plan, growthQuestion.id).replace(/(?<=%)\s*\/\s*year$/, '');
  return [
    ...dataFields(planned, answers),
    textField(qpsQuestion, {
      title: messages.qps,
      suggested: writtenAt(plan, qpsQuestion.id),
      example: '40k',
      ...found(qpsQuestion.id),
    }),
    textField(growthQuestion, {
      title: messages.growth,
      suggested: growth,
      example: '30 %',
      ...(!(answers[growthQuestion.id] ?? growth).includes('/') && { after: messages.year }),
      ...found(growthQuestion.id),
    }),
    surviveField(planned),
    ...hardwareFields(planned),
  ];
}

/**
 * Returns the fields for the amount of data and its kind. They are written together, because the kind selects the
 * amount's key.
 */
function dataFields({ cluster, plan }: PlannedCluster, answers: Answers): FieldRow[] {
  const keys = ['data', ...otherSizeKeys] as const;
  const stated = keys.find((key) => writtenAt(plan, `workload.${key}`) !== '');
  // The plan assumes that `sizeOnDisk` covers three replicas.
  const usual = cluster.replication.maxReplicas.value === 3 ? 'sizeOnDisk' : 'data';
  const kinds = [...new Set([usual, 'innodbSize', 'data', stated ?? usual] as const)];
  const kind = kinds.find((one) => one === answers.dataKind) ?? stated ?? usual;
  const size = stated === undefined ? '' : writtenAt(plan, `workload.${stated}`);
  const entries = () => {
    const typed = (answers[dataQuestion.id] ?? size).normalize('NFKC').trim();
    const gone = removals(...keys.flatMap((key) => (typed && key === kind ? [] : `workload.${key}`)));
    if (typed === '') return writes(...gone);
    const read = typed === size ? writesKey(dataQuestion.id, size) : dataQuestion.entries(typed);
    if (!read.ok) return read;
    const entry = { path: ['workload', kind], ...(stated && { insteadOf: stated }) };
    return writes(...read.result.map(({ yaml }) => ({ ...entry, yaml })), ...gone);
  };
  return [
    { id: dataQuestion.id, title: messages.data, choices: [], suggested: size, example: '2 TB', entries },
    {
      id: 'dataKind',
      title: messages.kind,
      kind: 'buttons',
      choices: kinds.map((one) => choice(one, messages[one === 'data' ? 'raw' : one])),
      suggested: stated ?? usual,
      isJoined: true,
      sql: sizeSql[kind],
      entries,
      ...found(kind),
    },
  ];
}

function surviveField({ cluster, plan }: PlannedCluster): FieldRow {
  const id = 'objectives.survive';
  const suggested = writtenAt(plan, id);
  const labels = cluster.replication.locationLabels.value.filter((name) => !isMachineLevel(name));
  const levels = new Set(['host', 'zone', ...labels.map((name) => name.replace(/.*\//, '')), suggested]);
  const known = ['host', 'zone', 'region'] as const;
  return {
    id,
    title: messages.survive,
    kind: 'buttons',
    choices: [...levels].flatMap((level) => {
      const name = known.find((one) => one === level);
      return level === '' ? [] : choice(level, name && messages[name]);
    }),
    suggested,
    entries: (answer) => writesKey(id, quantityText(answer)),
  };
}

/** Returns a field for each remaining question that is open or that the plan has answered, and for measured memory. */
export function rareFields(planned: PlannedCluster, answers: Answers): FieldRow[] {
  const { plan } = planned;
  const elsewhere =
    /^(?:workload\.(?:data|qps|growth)|hardware\.\w+\.(?:disk|memory|cpu)|prices\.node)$|\]\.tiflash/;
  const asked = allQuestions(planned, answers).flatMap((question): FieldRow[] => {
    const { id, isOpen, hint, example } = question;
    // These keys hold lists and maps, which their questions only add to.
    const suggested = /^(?:hosts|sites|hardware)\b/.test(id) ? '' : writtenAt(plan, id);
    if (elsewhere.test(id) || !(isOpen || suggested)) return [];
    const choices = question.choices.filter(({ value }) => value !== unknown);
    if (hint === undefined) return [{ ...question, kind: 'buttons', choices, suggested }];
    return [textField(question, { suggested, example: example ?? choices[0]?.value, ...found(id) })];
  });
  const memory = (['tikv', 'tidb'] as const).map((role) => {
    const id = `observed.${role}Memory`;
    const title = filled(messages.memory, { name: roleName(role) });
    const entries = (answer: string) => writesKey(id, typedSize(answer, 'iB'));
    const own = { suggested: writtenAt(plan, id), example: '30 GiB', ...found(id) };
    return textField({ id, title, choices: [], suggested: '', entries }, own);
  });
  return [...analyticsFields(planned, answers), ...asked, ...memory].map((row) => ({ ...row, isRare: true }));
}

/** Returns the fields for one kind of analytic query. A plan with more detail on its queries must be edited by hand. */
function analyticsFields({ cluster, plan }: PlannedCluster, answers: Answers): FieldRow[] {
  const { analytics = [] } = plan?.workload ?? {};
  const isSimple = analytics.length < 2 && analytics.every(({ rows, perHour }) => rows && perHour);
  if (!isSimple || !cluster.instances.some(({ role }) => role === 'tiflash')) return [];
  const field = (key: string) => {
    const id = `workload.analytics.0.${key}`;
    const suggested = writtenAt(plan, id);
    return { id, suggested, choices: [], key, typed: (answers[id] ?? suggested).trim() };
  };
  const both = [field('perHour'), field('rows')] as const;
  const entries = () => {
    if (both.every(({ typed }) => typed === '')) return writes(...removals('workload.analytics'));
    if (both.some(({ typed }) => typed === ''))
      return { ok: false, problem: message(messages.both) } as const;
    return writes(
      ...both.map(({ key, typed }) => ({
        path: ['workload', 'analytics', 0, key],
        yaml: quantityText(typed),
      })),
    );
  };
  return [
    { ...both[0], title: messages.analytics, example: '600', entries },
    { ...both[1], title: messages.scans, after: messages.rows, example: '100M', isJoined: true, entries },
  ];
}
