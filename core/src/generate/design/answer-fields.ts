/** The answers that stand beside the designs in an editor, and what they change in the plan. */

import { syntaxFindings } from '../../base/findings/syntax';
import {
  formatIn,
  type Language,
  type Message,
  message,
  render,
  type Template,
  tr,
  verbatim,
} from '../../base/messages/message';
import type { Result } from '../../base/result';
import { copyInFlow } from '../../base/text/edit/copy-yaml';
import { parseFile } from '../../base/text/parse';
import { asMap, asScalar, asSequence, entries, find } from '../../base/text/tree/walk';
import { parseQuantity } from '../../base/units/parse-quantity';
import { unstatedSurvival } from '../../input/cluster/survive-objective';
import { quantityText } from '../../input/formats/plan/edit';
import { firstPlanError } from '../../input/formats/plan/first-error';
import { otherSizeKeys } from '../../input/formats/plan/other-sizes';
import type { Plan } from '../../input/formats/plan/plan';
import { readPlan } from '../../input/formats/plan/read';
import type { InputFile } from '../../workspace/files';
import { readData, readPlatform } from '../new/answers';
import type { Platform } from '../new/wishes';
import { growthText } from '../plan/workload';
import { type PlanChanges, planLines } from './plan-lines';

/** One answer as a form shows it. A switch has the value `on` or is empty. */
export interface AnswerField {
  readonly id: string;
  readonly label: string;
  readonly kind: 'text' | 'choice' | 'switch';
  /** What the plan says, whatever was answered. */
  readonly value: string;
  readonly choices: readonly { readonly value: string; readonly label: string }[];
  readonly hint?: string;
  /** Why the answer is refused. */
  readonly problem?: string;
}

export interface AnsweredPlan {
  readonly fields: readonly AnswerField[];
  /** The options of `designing` that the answers come to. Absent where one is refused. */
  readonly options?: { readonly platform: Platform; readonly changes: PlanChanges };
}

interface Row {
  readonly id: string;
  readonly label: Template;
  readonly value: string;
  readonly hint?: Template | undefined;
  readonly choices?: Readonly<Record<string, Template>>;
  readonly isSwitch?: boolean;
  readonly changes: (answer: string) => Result<PlanChanges>;
}

const messages = {
  platform: tr('Platform'),
  tiup: tr('TiUP'),
  kubernetes: tr('Kubernetes'),
  data: tr('Data'),
  oneCopy: tr('One copy with indexes'),
  otherSize: tr('Empty: estimated from the plan'),
  noData: tr('Enter an amount, such as 500 GB.'),
  qps: tr('QPS at the peak'),
  growth: tr('Growth of the data'),
  qpsGrowth: tr('Growth of the QPS'),
  survive: tr('Survive the loss of'),
  none: tr('Nothing'),
  host: tr('Any one machine'),
  zone: tr('Any one zone'),
  region: tr('Any one region'),
  flashData: tr('Data in TiFlash'),
  flashHint: tr('For analytics, such as 500 GB'),
  tooMuch: tr('TiFlash copies a part of the data. Enter at most {data}.'),
  flashTables: tr('Tables in TiFlash'),
  tablesHint: tr('Names, separated by commas'),
  noTable: tr('The plan has no table {name}. It has {names}.'),
  prices: tr('Prices in USD'),
  pricesHint: tr('AWS machines at list prices'),
};

/** TiFlash keeps serving a table when a node fails only with a second replica. */
const tiflashReplicas = 2;

/**
 * A plan has TiFlash by table, so an amount becomes a table with rows of this size.
 * It is the size that sizing assumes without tables. A smaller one would lower the traffic and the bill.
 */
const rowBytes = 1000;

/**
 * The fields for a plan, with `answers` by their ids. A field without an answer keeps what the plan says. Undefined where the
 * plan has an error of its own, which `designing` reports with its line.
 */
export function answerPlan(
  file: InputFile,
  answers: Readonly<Record<string, string>>,
  { language, platform = 'tiup' }: { readonly language: Language; readonly platform?: Platform | undefined },
): AnsweredPlan | undefined {
  const parsed = parseFile(file.path, file.text);
  const { plan, findings } = readPlan(parsed);
  if ([...syntaxFindings(parsed, false), ...findings].some(({ severity }) => severity === 'error'))
    return undefined;
  const format = formatIn(language);
  let changes: PlanChanges = {};
  const fields = rowsOf(plan, platform, answers).map((row): AnswerField => {
    const answer = answers[row.id]?.trim() ?? row.value;
    const read = row.changes(answer);
    const own = read.ok && answer !== row.value ? read.result : {};
    const problem = read.ok ? problemOf(own) : read.problem;
    changes = { ...changes, ...own };
    return {
      id: row.id,
      label: format(row.label),
      kind: row.isSwitch ? 'switch' : row.choices ? 'choice' : 'text',
      value: row.value,
      choices: Object.entries(row.choices ?? {}).map(([value, label]) => ({ value, label: format(label) })),
      ...(row.hint && { hint: format(row.hint) }),
      ...(problem && { problem: render(problem, language) }),
    };
  });
  const chosen = readPlatform(answers.platform ?? platform);
  return chosen.ok && fields.every(({ problem }) => problem === undefined)
    ? { fields, options: { platform: chosen.result, changes } }
    : { fields };
}

function problemOf(changes: PlanChanges): Message | undefined {
  return firstPlanError(`${planLines(undefined, changes).join('\n')}\n`);
}

function rowsOf(plan: Plan, platform: Platform, answers: Readonly<Record<string, string>>): Row[] {
  const quantity = (key: string, label: Template, toYaml = quantityText): Row => ({
    id: `workload.${key}`,
    label,
    value: asScalar(inWorkload(plan, key))?.text ?? '',
    changes: (answer) => sets({ [`workload.${key}`]: answer === '' ? undefined : toYaml(answer) }),
  });
  const data = dataRow(plan);
  const level = (plan.objectives.survive ?? unstatedSurvival.machines).value;
  const { none, host, zone, region } = messages;
  const levels = { none, host, zone, region };
  const prices: Row = {
    id: 'prices',
    label: messages.prices,
    hint: messages.pricesHint,
    isSwitch: true,
    value: plan.catalogueName?.value === 'aws' ? 'on' : '',
    changes: (answer) => sets({ catalogue: answer === '' ? undefined : 'aws' }),
  };
  return [
    // A list of the user's own machines has its own prices, or none.
    ...(plan.catalogue.length > 0 ? [] : [prices]),
    {
      id: 'platform',
      label: messages.platform,
      value: platform,
      choices: { tiup: messages.tiup, kubernetes: messages.kubernetes },
      changes: (answer) => {
        const read = readPlatform(answer);
        return read.ok ? sets({}) : read;
      },
    },
    data,
    quantity('qps', messages.qps),
    quantity('growth', messages.growth, growthText),
    quantity('qpsGrowth', messages.qpsGrowth, growthText),
    {
      id: 'objectives.survive',
      label: messages.survive,
      value: level,
      choices: {
        ...levels,
        ...(!Object.hasOwn(levels, level) && { [level]: verbatim(level) }),
      },
      changes: (answer) => sets({ 'objectives.survive': quantityText(answer) }),
    },
    plan.workload.tables.length > 0 ? tablesRow(plan) : amountRow(answers[data.id] ?? data.value),
  ];
}

function dataRow(plan: Plan): Row {
  const { dataFrom, tables } = plan.workload;
  const hasOtherSize = dataFrom !== undefined || tables.some(({ rows, row }) => rows && row);
  const others = Object.fromEntries(otherSizeKeys.map((key) => [`workload.${key}`, undefined]));
  return {
    id: 'workload.data',
    label: messages.data,
    hint: hasOtherSize ? messages.otherSize : messages.oneCopy,
    value: asScalar(inWorkload(plan, 'data'))?.text ?? '',
    changes: (answer) => {
      if (answer === '')
        return hasOtherSize
          ? sets({ 'workload.data': undefined })
          : { ok: false, problem: message(messages.noData) };
      const read = readData(answer);
      return read.ok ? sets({ ...others, 'workload.data': quantityText(answer) }) : read;
    },
  };
}

/** TiFlash for a plan without tables: how much of the `data` it copies. */
function amountRow(data: string): Row {
  return {
    id: 'tiflash',
    label: messages.flashData,
    hint: messages.flashHint,
    value: '',
    changes: (answer) => {
      if (/^0?$/.test(answer)) return sets({});
      const read = readData(answer);
      if (!read.ok) return read;
      const [bytes = 0, all = bytes] = [answer, data].map(bytesOf);
      if (bytes > all) return { ok: false, problem: message(messages.tooMuch, { data }) };
      const rows = Math.max(1, Math.floor(bytes / rowBytes));
      return sets({
        'workload.tables': `[{ name: analytics, rows: ${rows}, row: ${rowBytes} B, tiflash: ${tiflashReplicas} }]`,
      });
    },
  };
}

/** TiFlash for a plan with tables: which of them it copies. A table that has replicas keeps their number. */
function tablesRow(plan: Plan): Row {
  const tables = (asSequence(inWorkload(plan, 'tables'))?.items ?? []).flatMap((item, at) => {
    const [map, table] = [asMap(item), plan.workload.tables[at]];
    const keys = (map ? entries(map) : []).filter(({ key }) => key.text !== 'tiflash');
    return {
      name: table?.name?.value ?? `#${at + 1}`,
      replicas: table?.tiflash?.value ?? 0,
      pairs: keys.map(({ key, value }) => `${copyInFlow(key)}: ${copyInFlow(value)}`),
    };
  });
  const names = tables.map(({ name }) => name);
  return {
    id: 'tiflash',
    label: messages.flashTables,
    hint: messages.tablesHint,
    value: tables.flatMap(({ name, replicas }) => (replicas > 0 ? name : [])).join(', '),
    changes: (answer) => {
      const wanted = answer.split(/[,，]/).flatMap((name) => name.trim() || []);
      const name = wanted.find((one) => !names.includes(one));
      if (name !== undefined)
        return {
          ok: false,
          problem: message(messages.noTable, {
            name,
            names: names.slice(0, 5).join(', ') + (names.length > 5 ? ', …' : ''),
          }),
        };
      const items = tables.map(({ name: own, replicas, pairs }) =>
        wanted.includes(own) ? [...pairs, `tiflash: ${replicas || tiflashReplicas}`] : pairs,
      );
      return sets({ 'workload.tables': `[${items.map((pairs) => `{ ${pairs.join(', ')} }`).join(', ')}]` });
    },
  };
}

function inWorkload({ root }: Plan, key: string) {
  const workload = asMap(root && find(root, 'workload')?.value);
  return workload && find(workload, key)?.value;
}

function bytesOf(text: string): number | undefined {
  const read = parseQuantity(text, 'bytes');
  return read.ok ? read.value.mid : undefined;
}

function sets(result: PlanChanges): Result<PlanChanges> {
  return { ok: true, result };
}
