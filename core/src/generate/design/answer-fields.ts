/**
 * Builds the form that an editor shows beside the designs, and turns the user's answers into changes of the plan. Each
 * field is defined by a *row*: a `FieldDefinition` or a `KeyQuestion`. A row has a function named `entries`, which
 * converts an answer to the keys and values to write into the plan.
 */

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
import { type AnswerField, type FieldDefinition, toField } from '../plan/field';
import { acceptWithEntries, acceptWithKey, type KeyQuestion, typedNumber, typedSize } from '../plan/question';
import { amountTable, copiedTables, replicasFor, tiflashReplicas, tiflashWords } from '../plan/tiflash-data';
import { dataQuestion, growthText, platformQuestion } from '../plan/workload';
import { type PlanChanges, planLines } from './plan-lines';

export interface AnsweredPlan {
  readonly fields: readonly AnswerField[];
  /** The options for the design search, as given by the answers. Undefined if an answer is invalid. */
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
 * value. Returns undefined if the plan itself has an error; the design search reports that error with its line.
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
    const parsedAnswer = row.entries(answer);
    const fieldChanges = changesOf(parsedAnswer.ok && answer !== row.suggested ? parsedAnswer.result : []);
    const problem = parsedAnswer.ok
      ? firstPlanError(`${planLines(undefined, fieldChanges).join('\n')}\n`)
      : parsedAnswer.problem;
    changes = { ...changes, ...fieldChanges };
    return toField(row, problem, language);
  });
  const chosenPlatform = readPlatform(answers.platform ?? platform);
  return chosenPlatform.ok && fields.every(({ problem }) => problem === undefined)
    ? { fields, options: { platform: chosenPlatform.result, changes } }
    : { fields };
}

/** Converts plan entries to changes. An entry without a value removes its key. */
function changesOf(planEntries: readonly PlanEntry[]): PlanChanges {
  return Object.fromEntries(planEntries.map(({ path, yaml }) => [path.join('.'), yaml || undefined]));
}

/** Returns the definitions of the fields, in the order of the form. Each suggests the plan's present value. */
function rowsOf(
  plan: Plan,
  platform: Platform,
  answers: Readonly<Record<string, string>>,
): FieldDefinition[] {
  const quantityRow = (key: string, title: Template, toYaml = typedNumber): KeyQuestion => ({
    id: `workload.${key}`,
    title,
    choices: [],
    suggested: asScalar(inWorkload(plan, key))?.text ?? '',
    entries: (answer) => acceptWithKey(`workload.${key}`, answer && toYaml(answer)),
  });
  const dataField = dataRow(plan);
  const level = (plan.objectives.survive ?? unstatedSurvival.machines).value;
  const levelChoices = (['none', 'host', 'zone', 'region'] as const).map((key) => choice(key, messages[key]));
  const prices: FieldDefinition = {
    id: 'prices',
    kind: 'switch',
    title: messages.prices,
    hint: messages.pricesHint,
    choices: [],
    suggested: plan.catalogueName?.value === 'aws' ? 'on' : '',
    entries: (answer) => acceptWithKey('catalogue', answer && 'aws'),
  };
  return [
    // Hide the switch for prices if the plan has a catalogue of the user's own machines. Such a catalogue has its own
    // prices, or none.
    ...(plan.catalogue.length > 0 ? [] : [prices]),
    {
      ...platformQuestion,
      title: messages.platform,
      choices: platforms.map((key) => choice(key, messages[key])),
      suggested: platform,
    },
    dataField,
    quantityRow('qps', messages.qps),
    quantityRow('growth', messages.growth, growthText),
    quantityRow('qpsGrowth', messages.qpsGrowth, growthText),
    {
      id: 'objectives.survive',
      title: messages.survive,
      choices: levelChoices.some(({ value }) => value === level)
        ? levelChoices
        : [...levelChoices, choice(level)],
      suggested: level,
      entries: (answer) => acceptWithKey('objectives.survive', quantityText(answer)),
    },
    plan.workload.tables.length > 0
      ? tiflashTablesRow(plan)
      : tiflashAmountRow(answers[dataField.id] ?? dataField.suggested),
  ];
}

/**
 * Returns the question for the amount of data. The answer may stay empty if the plan gives the size in another way:
 * by its tables, or by another key (`dataFrom`).
 */
function dataRow(plan: Plan): KeyQuestion {
  const { dataFrom, tables } = plan.workload;
  const hasOtherSize = dataFrom !== undefined || tables.some(({ rows, row }) => rows && row);
  const otherSizeRemovals = otherSizeKeys.map((key) => ({ path: ['workload', key], yaml: '' }));
  return {
    id: dataQuestion.id,
    title: messages.data,
    hint: hasOtherSize ? messages.otherSize : messages.oneCopy,
    choices: [],
    suggested: asScalar(inWorkload(plan, 'data'))?.text ?? '',
    entries: (answer) => {
      if (answer === '')
        return hasOtherSize
          ? acceptWithKey(dataQuestion.id, '')
          : { ok: false, problem: message(messages.noData) };
      const parsedAnswer = dataQuestion.entries(answer);
      return parsedAnswer.ok ? acceptWithEntries(...otherSizeRemovals, ...parsedAnswer.result) : parsedAnswer;
    },
  };
}

/**
 * Returns the TiFlash question for a plan without tables: how much of the data TiFlash copies. `totalData` is the
 * answer in the field for the data.
 */
function tiflashAmountRow(totalData: string): KeyQuestion {
  return {
    id: 'tiflash',
    title: tiflashWords.data,
    hint: messages.flashHint,
    choices: [],
    suggested: '',
    entries: (answer) => {
      if (/^0?$/.test(answer)) return acceptWithEntries();
      const totalBytes = parseQuantity(typedSize(totalData), 'bytes');
      const table = amountTable(
        answer,
        totalBytes.ok ? totalBytes.value.mid : Infinity,
        `${tiflashReplicas}`,
      );
      if (!table.ok) return table;
      return acceptWithKey(
        'workload.tables',
        `[{ ${table.result.map((pair) => pair.join(': ')).join(', ')} }]`,
      );
    },
  };
}

/** Returns the TiFlash question for a plan with tables: which tables TiFlash copies. Existing replica counts are kept. */
function tiflashTablesRow(plan: Plan): KeyQuestion {
  const pairsByTable = (asSequence(inWorkload(plan, 'tables'))?.items ?? []).map((item) =>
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
      const replicaCounts = replicasFor(answer, plan.workload.tables, tiflashReplicas);
      if (!replicaCounts.ok) return replicaCounts;
      const items = pairsByTable.map((tablePairs, index) =>
        replicaCounts.result[index] ? [...tablePairs, `tiflash: ${replicaCounts.result[index]}`] : tablePairs,
      );
      return acceptWithKey(
        'workload.tables',
        `[${items.map((tablePairs) => `{ ${tablePairs.join(', ')} }`).join(', ')}]`,
      );
    },
  };
}

/** Returns the YAML node of a key in the plan's `workload`. */
function inWorkload({ root }: Plan, key: string) {
  const workload = asMap(root && find(root, 'workload')?.value);
  return workload && find(workload, key)?.value;
}
