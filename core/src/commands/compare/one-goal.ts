/** Lets all versions of a comparison be judged by the same objectives. A harder goal would otherwise look like a drawback. */

import { phrasesOf } from '../../answers/change/difference/phrases';
import { cached } from '../../base/collections/maps';
import { remembered } from '../../base/collections/remembered';
import { type Message, message, tr, type Wording } from '../../base/messages/message';
import { listOf, paragraph } from '../../base/messages/punctuation';
import type { Steps } from '../../base/steps';
import { parseFile } from '../../base/text/parse';
import { withoutDumps } from '../../generate/what-if/without-dumps';
import type { Plan } from '../../input/formats/plan/plan';
import { readPlan } from '../../input/formats/plan/read';
import type { ComparedOption } from '../../model/results/proposal/compare-result';
import { thisChange } from '../../model/results/proposal/option-trouble';
import { planPath, withFullLevel } from '../../workspace/plans';
import {
  differenceIn,
  type OpenedCluster,
  type Proposal,
  proposalOf,
  withCluster,
} from '../../workspace/proposal/proposal';
import { differencesOf } from './differences';
import type { OptionFigures } from './option';
import type { Weighed } from './weighed';

const messages = {
  goal: tr(
    'With {name}, the plan file differs in {keys}. The table judges today’s cluster by the new objectives too.',
  ),
  gain: tr(
    'The gain in capacity comes from the new objectives alone. Under today’s objectives, the change would add no capacity.',
  ),
  drawback: tr(
    'The loss of capacity comes from the new objectives alone. Under today’s objectives, the change would cost no capacity.',
  ),
  values: tr('{key} ({after} instead of {before})'),
  unset: tr('the default'),
};

/** Returns a text that is equal for equal values of a plan. The spelling and the position of a value do not count. */
function valueKey(value: unknown): string {
  const text = JSON.stringify(value, (_, inner) =>
    inner?.block ? undefined : inner instanceof Map ? [...inner] : (inner?.mid ?? inner),
  );
  return [undefined, '[]', '{}'].includes(text) ? '' : text;
}

/** Returns the keys whose values differ in two plans, or in one section of each. */
function differingKeys(before: object = {}, after: object = {}): string[] {
  return [...new Set([...Object.keys(before), ...Object.keys(after)])].filter(
    (key) => valueKey(Reflect.get(before, key)) !== valueKey(Reflect.get(after, key)),
  );
}

const planOf = remembered(
  ({ cluster, plan }: OpenedCluster): Plan => plan ?? readPlan(parseFile(planPath(cluster.path), '')).plan,
);

const measuredPlanOf = remembered(
  ({ workspace, cluster }: OpenedCluster) => withoutDumps(proposalOf(workspace, cluster))?.plan,
);

/**
 * Returns the keys in which an option states something else than today, in one part of their plans. The files of a
 * proposal get what today's dumps have measured, which is no difference.
 */
export function restatedKeys(
  today: OpenedCluster,
  option: OpenedCluster,
  partOf: (plan: Plan) => object,
): string[] {
  const keysBeside = (plan: Plan) => differingKeys(partOf(plan), partOf(planOf(option)));
  const keys = keysBeside(planOf(today));
  const measured = keys.length > 0 ? measuredPlanOf(today) : undefined;
  return measured ? keysBeside(measured).filter((key) => keys.includes(key)) : keys;
}

/** A level counts by its name alone, because the labels above it belong to the cluster. */
function goalOf(opened: OpenedCluster): object {
  const { survive, rebuild, ...others } = planOf(opened).objectives;
  return { ...others, survive: survive?.value, rebuild: rebuild?.value };
}

export function hasOtherGoal(one: OpenedCluster, other: OpenedCluster): boolean {
  return differingKeys(goalOf(one), goalOf(other)).length > 0;
}

/** Returns the value of an objective if it is a word, such as `zone`, or is not set. */
function valueWord(value: unknown): Wording | undefined {
  if (value === undefined) return message(messages.unset);
  return typeof value === 'string' ? value : undefined;
}

/** Names the objectives that differ in an option. `name` can follow "with". */
export function goalSentence(today: OpenedCluster, option: OpenedCluster, name: Wording): Message {
  const goals = [goalOf(today), goalOf(option)] as const;
  const keys = differingKeys(...goals).map((objective) => {
    const key = `objectives.${objective}`;
    const [before, after] = goals.map((goal) => valueWord(Reflect.get(goal, objective)));
    return before && after ? message(messages.values, { key, before, after }) : key;
  });
  return message(messages.goal, { name, keys: listOf(keys) });
}

/** Keeps the versions of a cluster by their goal, so that an editor works out today's figures once for all edits. */
const versionsByGoal = remembered((_: OpenedCluster) => new Map<string, OpenedCluster>());

/** Returns a cluster with the objectives of `model`. Its files, and so its findings, stay its own. */
export function withGoalOf(model: OpenedCluster, opened: OpenedCluster): OpenedCluster {
  if (!hasOtherGoal(opened, model)) return opened;
  return cached(versionsByGoal(opened), valueKey(goalOf(model)), () => {
    // A description is cached by its cluster, so each goal needs a copy.
    const cluster = { ...opened.cluster };
    return {
      cluster,
      workspace: withCluster(opened.workspace, opened.cluster, { cluster, plan: opened.plan }),
      plan: withFullLevel({ ...planOf(opened), objectives: planOf(model).objectives }, cluster),
    };
  });
}

/**
 * Takes the differences in capacity that vanish under today's objectives out of the list. They come from the new goal,
 * so a caveat says that instead. `found` are the differences under the option's objectives.
 */
export function* underBothGoals(
  found: readonly Weighed[],
  [today, option]: readonly [OpenedCluster, OpenedCluster],
  figuresOf: (opened: OpenedCluster) => Steps<OptionFigures>,
  name: Wording = thisChange,
): Steps<{ readonly differences: readonly Weighed[]; readonly caveats: readonly Message[] }> {
  const isCapacity = ({ what }: Weighed) => what === 'capacity';
  const old =
    found.some(isCapacity) && hasOtherGoal(today, option)
      ? differencesOf(yield* figuresOf(today), yield* figuresOf(withGoalOf(today, option)))
      : found;
  const differences = found.filter(
    (one) => !isCapacity(one) || old.some((other) => isCapacity(other) && other.isGain === one.isGain),
  );
  const vanished = found.find((one) => !differences.includes(one));
  const caveats = vanished
    ? [
        paragraph([
          goalSentence(today, option, name),
          message(vanished.isGain ? messages.gain : messages.drawback),
        ]),
      ]
    : [];
  return { differences, caveats };
}

/** Returns the section in which a proposal differs, if it is today's cluster with other demands. */
export const onlyDemandsOf = remembered((proposal: Proposal): ComparedOption['differsOnlyIn'] => {
  const sections = restatedKeys(proposal.today, proposal, (plan) => plan).filter((key) => key !== 'path');
  const isOfDemands =
    sections.length > 0 && sections.every((key) => key === 'objectives' || key === 'workload');
  if (!isOfDemands || phrasesOf(differenceIn(proposal)).length > 0) return undefined;
  return sections.includes('workload') ? 'workload' : 'objectives';
});
