/** Builds the form that an editor shows beside the designs, and turns its answers into changes of the plan. */

import { syntaxFindings } from '../../base/findings/syntax';
import { type Language, message, type Template, tr } from '../../base/messages/message';
import { copyInFlow } from '../../base/text/edit/copy-yaml';
import { parseFile } from '../../base/text/parse';
import { asMap, asScalar, asSequence, entries, find } from '../../base/text/tree/walk';
import { parseQuantity } from '../../base/units/parse-quantity';
import { unstatedSurvival } from '../../input/cluster/survive-objective';
import { quantityText } from '../../input/formats/plan/edit';
import type { PlanEntry } from '../../input/formats/plan/entries';
import { otherSizeKeys } from '../../input/formats/plan/other-sizes';
import type { Plan } from '../../input/formats/plan/plan';
import { firstPlanError, readPlan } from '../../input/formats/plan/read';
import type { InputFile } from '../../workspace/files';
import { readPlatform } from '../new/answers';
import { choice } from '../new/question';
import { type Platform, platforms } from '../new/wishes';
import { type AnswerField, type FieldRow, toField } from '../plan/field';
import { type KeyQuestion, typedNumber, typedSize, writes, writesKey } from '../plan/question';
import { amountTable, copiedTables, replicasFor, tiflashReplicas, tiflashWords } from '../plan/tiflash-data';
import { dataQuestion, growthText, platformQuestion } from '../plan/workload';
import { type PlanChanges, planLines } from './plan-lines';

export interface AnsweredPlan {
  readonly fields: readonly AnswerField[];
  /** The options for `designing` that follow from the answers. Undefined if an answer is invalid. */
  readonly options?: { readonly platform: Platform; readonly changes: PlanChanges };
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
  flashHint: tr('For analytics, such as 500 GB'),
  prices: tr('Prices in USD'),
  pricesHint: tr('AWS machines at list prices'),
};

/**
 * Returns the form's fields for a plan. `answers` is keyed by field id; a field without an answer keeps the plan's
 * value. Returns undefined if the plan itself has an error, which `designing` reports with its line.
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
  const rows = rowsOf(plan, platform, answers);
  let changes: PlanChanges = {};
  const fields = rows.map((row): AnswerField => {
    const answer = answers[row.id]?.trim() ?? row.suggested;
    const read = row.entries(answer);
    const own = changesOf(read.ok && answer !== row.suggested ? read.result : []);
    const problem = read.ok ? firstPlanError(`${planLines(undefined, own).join('\n')}\n`) : read.problem;
    changes = { ...changes, ...own };
    return toField(row, problem, language);
  });
  const chosen = readPlatform(answers.platform ?? platform);
  return chosen.ok && fields.every(({ problem }) => problem === undefined)
    ? { fields, options: { platform: chosen.result, changes } }
    : { fields };
}

/** Converts plan entries to changes. An entry without a value removes its key. */
function changesOf(written: readonly PlanEntry[]): PlanChanges {
  return Object.fromEntries(written.map(({ path, yaml }) => [path.join('.'), yaml || undefined]));
}

function rowsOf(plan: Plan, platform: Platform, answers: Readonly<Record<string, string>>): FieldRow[] {
  const quantity = (key: string, title: Template, toYaml = typedNumber): KeyQuestion => ({
    id: `workload.${key}`,
    title,
    choices: [],
    suggested: asScalar(inWorkload(plan, key))?.text ?? '',
    entries: (answer) => writesKey(`workload.${key}`, answer && toYaml(answer)),
  });
  const data = dataRow(plan);
  const level = (plan.objectives.survive ?? unstatedSurvival.machines).value;
  const levels = (['none', 'host', 'zone', 'region'] as const).map((one) => choice(one, messages[one]));
  const prices: FieldRow = {
    id: 'prices',
    kind: 'switch',
    title: messages.prices,
    hint: messages.pricesHint,
    choices: [],
    suggested: plan.catalogueName?.value === 'aws' ? 'on' : '',
    entries: (answer) => writesKey('catalogue', answer && 'aws'),
  };
  return [
    // A catalogue of the user's own machines has its own prices, or none, so the switch is hidden.
    ...(plan.catalogue.length > 0 ? [] : [prices]),
    {
      ...platformQuestion,
      title: messages.platform,
      choices: platforms.map((one) => choice(one, messages[one])),
      suggested: platform,
    },
    data,
    quantity('qps', messages.qps),
    quantity('growth', messages.growth, growthText),
    quantity('qpsGrowth', messages.qpsGrowth, growthText),
    {
      id: 'objectives.survive',
      title: messages.survive,
      choices: levels.some(({ value }) => value === level) ? levels : [...levels, choice(level)],
      suggested: level,
      entries: (answer) => writesKey('objectives.survive', quantityText(answer)),
    },
    plan.workload.tables.length > 0 ? tablesRow(plan) : amountRow(answers[data.id] ?? data.suggested),
  ];
}

function dataRow(plan: Plan): KeyQuestion {
  const { dataFrom, tables } = plan.workload;
  const hasOtherSize = dataFrom !== undefined || tables.some(({ rows, row }) => rows && row);
  const others = otherSizeKeys.map((key) => ({ path: ['workload', key], yaml: '' }));
  return {
    id: dataQuestion.id,
    title: messages.data,
    hint: hasOtherSize ? messages.otherSize : messages.oneCopy,
    choices: [],
    suggested: asScalar(inWorkload(plan, 'data'))?.text ?? '',
    entries: (answer) => {
      if (answer === '')
        return hasOtherSize
          ? writesKey(dataQuestion.id, '')
          : { ok: false, problem: message(messages.noData) };
      const read = dataQuestion.entries(answer);
      return read.ok ? writes(...others, ...read.result) : read;
    },
  };
}

/** Returns the TiFlash question for a plan without tables: how much of the `data` TiFlash copies. */
function amountRow(data: string): KeyQuestion {
  return {
    id: 'tiflash',
    title: tiflashWords.data,
    hint: messages.flashHint,
    choices: [],
    suggested: '',
    entries: (answer) => {
      if (/^0?$/.test(answer)) return writes();
      const all = parseQuantity(typedSize(data), 'bytes');
      const table = amountTable(answer, all.ok ? all.value.mid : Infinity, `${tiflashReplicas}`);
      if (!table.ok) return table;
      return writesKey('workload.tables', `[{ ${table.result.map((pair) => pair.join(': ')).join(', ')} }]`);
    },
  };
}

/** Returns the TiFlash question for a plan with tables: which tables TiFlash copies. Existing replica counts are kept. */
function tablesRow(plan: Plan): KeyQuestion {
  const pairs = (asSequence(inWorkload(plan, 'tables'))?.items ?? []).map((item) =>
    entries(asMap(item))
      .filter(({ key }) => key.text !== 'tiflash')
      .map(({ key, value }) => `${copyInFlow(key)}: ${copyInFlow(value)}`),
  );
  return {
    id: 'tiflash',
    title: tiflashWords.tables,
    hint: tiflashWords.names,
    choices: [],
    suggested: copiedTables(plan),
    entries: (answer) => {
      const read = replicasFor(answer, plan.workload.tables, tiflashReplicas);
      if (!read.ok) return read;
      const items = pairs.map((own, at) => (read.result[at] ? [...own, `tiflash: ${read.result[at]}`] : own));
      return writesKey('workload.tables', `[${items.map((own) => `{ ${own.join(', ')} }`).join(', ')}]`);
    },
  };
}

function inWorkload({ root }: Plan, key: string) {
  const workload = asMap(root && find(root, 'workload')?.value);
  return workload && find(workload, key)?.value;
}
