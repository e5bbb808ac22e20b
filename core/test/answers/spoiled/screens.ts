/** Asks each command about a plan file, and returns what its first screen shows. */
import { strict as assert } from 'node:assert';
import { stringify } from 'yaml';
import { overviewFor } from '#core/commands';
import {
  alerts,
  change,
  compare,
  maintenance,
  network,
  type Outcome,
  simulate,
  survive,
  why,
} from '#core/index';
import type { Condition } from '#core/model/results/outcome';
import {
  changeSummary,
  compareSummary,
  maintenanceSummary,
  networkSummary,
  oneClusterSummary,
  type Summary,
  simulateSummary,
  sizeSummary,
  surviveSummary,
  whySummary,
} from '#core/present';
import { composeScreen } from '#core/present/screen';
import { size } from '../../lazy-size/library';
import { lostStore, plan, policies, topologyOf } from './files';

export interface Seen {
  /** The first screen, or the refusal. */
  readonly text: string;
  readonly status: string;
  /** The status of the condition `files`. */
  readonly files: string | undefined;
}

const english = { language: 'en' } as const;

const refusal = (text: string): Seen => ({ text, status: 'refused', files: undefined });

function seen<Result extends { readonly outcome: { status: string; conditions?: readonly Condition[] } }>(
  answer: Outcome<Result>,
  summarize: (result: Result) => Summary,
): Seen {
  if (!answer.ok) return refusal(answer.problem);
  const { sentence, table, reason, figures, why, todo, also, assumed } = composeScreen(
    summarize(answer.result),
    'en',
    'first',
  );
  const lines = [reason, figures, why, todo, also, assumed]
    .flat()
    .map(({ label, text }) => `${label} ${text}`);
  const { status, conditions } = answer.result.outcome;
  return {
    text: [sentence, JSON.stringify(table?.rows), ...lines].join('\n'),
    status,
    files: conditions?.find(({ what }) => what === 'files')?.status,
  };
}

export function filesWith(planText: string, topology = topologyOf()) {
  return [
    { path: 'topology.yaml', text: topology },
    { path: 'topology.plan.yaml', text: planText },
    { path: 'policies.sql', text: policies },
  ];
}

export const questions = {
  size: (text) => seen(size(filesWith(text)), (result) => sizeSummary(result, english)),
  survive: (text) => seen(survive(filesWith(text)), (result) => surviveSummary(result, english)),
  simulate: (text) =>
    seen(simulate(filesWith(text), { fail: lostStore }), (result) => simulateSummary(result, english)),
  network: (text) => seen(network(filesWith(text)), (result) => networkSummary(result, english)),
  compare: (text) =>
    seen(compare(filesWith(text), [], { edits: ['add 1 tidb region=west'] }), (result) =>
      compareSummary(result, 'en'),
    ),
  maintenance: (text) =>
    seen(maintenance(filesWith(text), { stop: [lostStore] }), (result) =>
      maintenanceSummary(result, english),
    ),
  change: (text) =>
    seen(change(filesWith(text), filesWith(text, topologyOf({ without: lostStore }))), (result) =>
      changeSummary(result, 'en'),
    ),
  why: (text) => seen(why(filesWith(text)), (result) => whySummary(result, english)),
  overview: (text) => {
    const answer = overviewFor(filesWith(text), {}, { showsOnly: true });
    if (!answer.ok) return refusal(answer.problem);
    const { result, only } = answer.result;
    assert.ok(only);
    const shown = seen({ ok: true, result }, () => oneClusterSummary(result, only, english));
    // An overview lists no conditions, so those of its answers count.
    const conditions = [only.survive, only.size].flatMap((one) => one?.outcome.conditions ?? []);
    const isDoubted =
      shown.status !== 'ok' && conditions.some((one) => one.what === 'files' && one.status === 'unknown');
    return { ...shown, files: isDoubted ? 'unknown' : undefined };
  },
  // A file of rules has no screen, so its warnings count.
  alerts: (text) => {
    const answer = alerts(filesWith(text));
    if (!answer.ok) return refusal(answer.problem);
    const { outcome, warnings, rules } = answer.result;
    const files = outcome.conditions.find(({ what }) => what === 'files')?.status;
    return { text: JSON.stringify([warnings, rules]), status: outcome.status, files };
  },
} satisfies Record<string, (planText: string) => Seen>;

export type Question = keyof typeof questions;

/** Simulates a scenario. `next` is the topology that it may apply. */
export function scenarioScreen(text: string, next = topologyOf()): Seen {
  const files = [
    ...filesWith(stringify(plan)),
    { path: 'next.yaml', text: next, companion: true } as const,
    { path: 'a.scenario.yaml', text },
  ];
  return seen(simulate(files, { scenario: 'a.scenario.yaml' }), (result) => simulateSummary(result, english));
}
