/** Adds the nodes that are not Up to the answer of `why`, and ranks them against its other news. */

import { render } from '../../base/messages/message';
import type { Unrendered } from '../../base/messages/rendered';
import type { NextStep } from '../../model/results/next-step';
import { headlineOf } from '../../model/results/outcome';
import { trouble, withCheck } from '../../model/results/verdict';
import type { NodeStateName, WhyResult } from '../../model/results/why-result';
import { withoutRepeatedSetup } from '../diagnosis/advice/next-steps';
import type { NodesInState } from './node-states';

type Answer = Unrendered<WhyResult>;

/** These states do not harm the database, so any other warning comes first. */
const mildStates: readonly NodeStateName[] = [
  'failover-kept',
  'failover',
  'monitoring-down',
  'tombstone',
  'tombstone-record',
];

/** Returns true if one of the states keeps the answer from a ✓. */
export function needsAttention(groups: readonly NodesInState[]): boolean {
  return groups.some(({ result }) => result.what !== 'tombstone-record');
}

/** Returns the answer with these nodes. They lead, unless Regions are stuck or a symptom says more about a repair. */
export function withNodesNotUp(answer: Answer, groups: readonly NodesInState[]): Answer {
  const [worst] = groups;
  if (worst === undefined) return answer;
  const { what, text } = worst.result;
  const isOutage = what === 'no-tidb';
  const repaired = (answer.symptoms ?? []).flatMap((symptom) =>
    symptom.what === 'not-repaired' || symptom.what === 'not-leaving' ? symptom.subject : [],
  );
  const hasSymptom = ({ result }: NodesInState) =>
    result.nodes.every(({ address }) => repaired.includes(address));
  const yields = mildStates.includes(what) || hasSymptom(worst) || Boolean(answer.overall?.regions.stuck);
  const outcome = needsAttention(groups)
    ? withCheck(
        withoutLackOfFields(answer.outcome),
        { what: 'states', trouble: trouble(isOutage ? 'failed' : 'warning', ...worst.headlines) },
        isOutage || !yields,
      )
    : { ...answer.outcome, ...(answer.outcome.status === 'ok' && headlineOf('ok', ...worst.headlines)) };
  const unadvised = groups.filter((group) => !hasSymptom(group) && !isAdvised(group, answer.next));
  const steps = [...answer.next, ...unadvised.map(({ step }) => step)];
  // Stores that never joined may be the very ones that stuck Regions wait for.
  const isFirst = outcome.decidedBy === 'states' || what === 'unknown-to-pd';
  return {
    ...answer,
    outcome,
    ...(isOutage && answer.verdict.ok && { verdict: { ok: false, sentence: text } }),
    notUp: groups.map(({ result }) => result),
    next: withoutRepeatedSetup([
      ...groups.flatMap(({ lead }) => lead ?? []).slice(0, 1),
      ...(isFirst ? withFirst(worst.step, steps) : steps),
    ]),
  };
}

/** Takes back a ? that only says that the list lacks fields, because a node that is not Up is the greater news. */
function withoutLackOfFields(outcome: Answer['outcome']): Answer['outcome'] {
  if (outcome.status !== 'unknown' || outcome.decidedBy !== 'symptoms') return outcome;
  return {
    ...outcome,
    status: 'ok',
    conditions: outcome.conditions.filter(({ what }) => what !== 'symptoms'),
  };
}

const commandsOf = ({ commands }: Unrendered<NextStep>) =>
  commands.map((line) => render(line, 'en')).join('\n');

/** Returns true if the steps deal with these nodes already. */
function isAdvised({ result }: NodesInState, steps: Answer['next']): boolean {
  const advised = new Set(steps.flatMap(({ nodes = [] }) => nodes));
  return result.what !== 'leaving-empty' && result.nodes.every(({ address }) => advised.has(address));
}

/** Moves the step that has the commands of `own` to the front. It keeps its caution. */
function withFirst(own: Unrendered<NextStep>, steps: Answer['next']): Answer['next'] {
  const same = steps.find((step) => step.commands.length > 0 && commandsOf(own).startsWith(commandsOf(step)));
  return same === undefined ? steps : [{ ...same, ...own }, ...steps.filter((step) => step !== same)];
}
