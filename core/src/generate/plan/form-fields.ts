/**
 * Defines the fields of the sizing form, which edits a plan. The fields for the workload, TiFlash's data and the prices
 * are defined elsewhere. Each field has:
 * - `suggested`: the plan's present value.
 * - `entries`: a function that turns the user's answer into plan keys and values.
 */

import { roleName } from '../../base/facts/roles';
import { filled, message, type Template, tr } from '../../base/messages/message';
import { isMachineLevel } from '../../input/cluster/level-names';
import { planKeyAt } from '../../input/formats/plan/key-paths';
import { typedEntry } from '../../input/formats/plan/typed';
import { repairWayOf } from '../../model/capacity/losses/repair-way';
import { describeCluster } from '../../model/description/describe';
import { allQuestions } from './ask';
import { shareKey, statesOnlyShare } from './data-fields';
import { type FieldDefinition, removals, textField, writtenAt } from './field';
import { rebuildField, surviveField } from './goal-fields';
import { hardwareFields } from './hardware';
import {
  acceptTyped,
  acceptWithEntries,
  type PlanAnswers,
  type PlannedCluster,
  unknownAnswer,
} from './question';
import { workloadFields } from './workload-fields';

const messages = {
  analytics: tr('How many analytic queries run in the busiest hour?'),
  scans: tr('each scans'),
  rows: tr('rows'),
  both: tr('Enter both the queries and their rows.'),
  memory: tr('How much memory does the busiest {name} use?'),
  horizon: tr('Period'),
  horizonHint: tr('How far to plan, such as 2 years. Empty means 1 year.'),
  leadTime: tr('Lead time'),
  leadTimeHint: tr('From an order until the nodes serve, such as 6 weeks. Empty means none.'),
  panel: tr('Grafana: {panel}'),
};

function hintFor(key: string): { hint?: Template } {
  const panel = planKeyAt(key.split('.'))?.spec?.panel;
  return panel === undefined ? {} : { hint: filled(messages.panel, { panel }) };
}

/** Returns the field for the section *More*. Only the data, the QPS, their growth and the hardware are outside it. */
export function folded(field: FieldDefinition): FieldDefinition {
  return { ...field, isRare: true };
}

/** Returns the fields for the workload, the two goals, the machines and the period. */
export function mainFields(planned: PlannedCluster, answers: PlanAnswers): FieldDefinition[] {
  const { plan, cluster } = planned;
  const { locationLabels } = cluster.replication;
  const labels = locationLabels.value.filter((label) => !isMachineLevel(label));
  const { subject } = describeCluster(cluster, plan).demand;
  const levels = labels.map((label) => label.replace(/.*\//, ''));
  return [
    ...workloadFields(plan, answers, subject.replicas),
    folded(surviveField(plan, ['host', 'zone', ...levels], answers)),
    folded(rebuildField(plan, ['host', ...levels], repairWayOf(subject))),
    ...hardwareFields(planned),
    ...periodFields(planned).map(folded),
  ];
}

/** Returns the fields for how far the plan looks ahead, and for how long an order takes. */
function periodFields({ plan }: PlannedCluster): FieldDefinition[] {
  const field = (id: string, title: Template, hint: Template) =>
    textField(
      { id, title, choices: [], suggested: '', entries: (answer) => acceptTyped(id, answer) },
      { suggested: writtenAt(plan, id), hint },
    );
  return [
    field('objectives.horizon', messages.horizon, messages.horizonHint),
    field('objectives.leadTime', messages.leadTime, messages.leadTimeHint),
  ];
}

/**
 * Returns the last fields under *More*: the analytic queries, the measured memory, and the remaining questions. A question
 * is shown if it is still open, or if its answer is in the plan and so can be edited.
 */
export function rareFields(planned: PlannedCluster, answers: PlanAnswers): FieldDefinition[] {
  const { plan } = planned;
  const keysWithOtherFields =
    /^(?:workload\.(?:data|qps|growth)|hardware\.\w+\.(?:disk|memory|cpu)|prices\.node)$|\]\.tiflash/;
  const questionFields = allQuestions(planned, answers).flatMap((question): FieldDefinition[] => {
    const { id, isOpen, hint, example } = question;
    // These keys hold lists and maps. An answer only adds an entry, so the field starts empty.
    const suggested = /^(?:hosts|sites|hardware)\b/.test(id) ? '' : writtenAt(plan, id);
    const isInDataField = id === shareKey && statesOnlyShare(plan);
    if (isInDataField || keysWithOtherFields.test(id) || !(isOpen || suggested)) return [];
    const choices = question.choices.filter(({ value }) => value !== unknownAnswer);
    // A question without a hint accepts only its choices.
    if (hint === undefined) return [{ ...question, kind: 'buttons', choices, suggested }];
    return [textField(question, { suggested, example: example ?? choices[0]?.value, ...hintFor(id) })];
  });
  const memoryFields = (['tikv', 'tidb'] as const).map((role) => {
    const id = `observed.${role}Memory`;
    const title = filled(messages.memory, { name: roleName(role) });
    const entries = (answer: string) => acceptTyped(id, answer);
    const overrides = { suggested: writtenAt(plan, id), example: '30 GiB', ...hintFor(id) };
    return textField({ id, title, choices: [], suggested: '', entries }, overrides);
  });
  return [...analyticsFields(planned, answers), ...questionFields, ...memoryFields].map(folded);
}

/**
 * Returns the fields for one kind of analytic query: how often it runs and how many rows it scans. Returns none if
 * the plan describes its queries in more detail, because the fields could not show that.
 */
function analyticsFields({ cluster, plan }: PlannedCluster, answers: PlanAnswers): FieldDefinition[] {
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
      ...fields.map(({ key, typed }) => typedEntry(['workload', 'analytics', 0, key], typed)),
    );
  };
  return [
    { ...fields[0], title: messages.analytics, example: '600', entries },
    { ...fields[1], title: messages.scans, after: messages.rows, example: '100M', isJoined: true, entries },
  ];
}
