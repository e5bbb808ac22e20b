/**
 * Writes the steps that move TiKV's copies while placement rules decide them. On PD v8.5.0, this order led from three
 * zones to two cities and back without a second copy or a leader in the far city:
 * 1. The old rules are fenced off the joining sites, and the new stores join.
 * 2. If the copies grow, those sites get theirs first. If they shrink, the leaving sites keep theirs longest.
 * 3. The other rules change, and the old stores leave.
 */

import { tr } from '../../../base/messages/message';
import type { PdRule } from '../../../engines/placement/model/rule';
import { type Instance, isStore, isTiKV } from '../../../input/cluster/cluster';
import type { Description } from '../../../model/description/describe';
import { copiesUnder, mainRulesOf } from '../../../model/description/placement/main-rules';
import { changesPlacement, changesPolicies } from '../../../model/difference/placement';
import { expectStores } from '../../actions/pd-ctl';
import { coversAllKeys } from '../../actions/pd-default-rule';
import { ruleGroupIn, ruleJson, ruleKey, saveRules } from '../../actions/pd-rules';
import { storeNamesIn } from '../../actions/tiup';
import { countedNodes } from '../difference/phrases';
import type { Phase, Runbook, StepKind } from '../runbook';
import { ruleTexts, writtenRules } from '../state';
import {
  followSettingsAgain,
  lowerMaxReplicas,
  refuseOutranked,
  rulesInPd,
  setLocationLabels,
} from './mirrored-settings';
import { addConfiguringStep, changeRules, rulesDraft, rulesStep } from './placement-steps';
import { addLabelDeletions, relabel } from './relabel';
import {
  extraRulesOf,
  mayUse,
  placesText,
  type RuleSite,
  rulesNotIn,
  sitesOf,
  withFences,
} from './rule-stages';
import { addScaleInSteps, redeploy } from './scale-in';
import { addScaleOutSteps } from './scale-out';
import { isUp } from './waves';

const fenceStep: StepKind = {
  ...rulesStep,
  title: tr('Keep today’s replicas out of {places}'),
  ifSkipped: tr(
    'PD moves replicas and leaders there as soon as the stores join, and must move them back later.',
  ),
};

const fillSitesStep: StepKind = {
  ...rulesStep,
  title: tr('Add the replicas in {places}'),
  ifSkipped: tr('PD adds all new replicas in any order, so one zone may hold half the voters of a Region.'),
};

const shrinkOthersStep: StepKind = {
  ...rulesStep,
  title: tr('Change the replicas outside {places}'),
  ifSkipped: tr('PD drops the replicas in any order, so one zone may hold half the voters of a Region.'),
};

const unisolatedStep: StepKind = {
  ...rulesStep,
  title: tr('Change the placement rules, but leave out isolation_level for now'),
  ifSkipped: tr('PD gives no replica to a rule that has an isolation_level and no replica yet.'),
};

const emptySitesStep: StepKind = {
  ...rulesStep,
  title: tr('Take the replicas out of {places}'),
  ifSkipped: tr('PD keeps a rule until it is deleted, so these stores would never become empty.'),
};

const removeAndGrowStep: StepKind = {
  ...rulesStep,
  title: tr('Remove {nodes}, and change the placement rules'),
  before: [
    ...rulesStep.before,
    tr('Run the commands without a pause. The stores may stay full until the rules change.'),
  ],
  waitFor: tr(
    'The state of {names} is Tombstone, and no Region lacks a replica. Switch nothing off before that.',
  ),
  undo: tr('While the stores are Offline, apply the old rules, and cancel the deletion of all of them.'),
  minutes: 4,
};

export const placeByRules: Phase = (runbook) => {
  const { added, removed, after } = runbook.difference;
  const [joining, leaving] = [added.filter(isTiKV), removed.filter(isTiKV)];
  const firstStep = runbook.steps.length;
  const changesRules = changesPlacement(runbook.difference.placement);
  relabel(runbook, !changesRules && joining.length + leaving.length === 0);
  setLocationLabels(runbook);
  const [old, wanted] = [
    rulesInPd(runbook, mainRulesOf(runbook.described.rules)),
    mainRulesOf(writtenRules(after)),
  ];
  if (!changesRules) refuseOutranked(runbook, wanted);
  const growth = copiesUnder(wanted) - copiesUnder(old);
  const isStaged = canBeStaged(runbook, [...old, ...wanted]);
  const [arriving, departing] = isStaged
    ? [sitesAmong(runbook.described, wanted, joining), sitesAmong(runbook.described, old, leaving)]
    : [[], []];
  const fenced = withFences(old, arriving);
  if (arriving.length > 0) addStage(runbook, fenceStep, arriving, fenced, false);
  // PD drops a surplus copy at once, so the new stores must have theirs before the copies shrink.
  const isOnlyScaleOut = leaving.length === 0 && !changesRules;
  addScaleOutSteps(runbook, joining, growth < 0 || isOnlyScaleOut);
  const [firstAdded, lastKept] = [extraRulesOf(arriving, old), extraRulesOf(departing, wanted)];
  if (growth > 0 && firstAdded.length > 0)
    addStage(runbook, fillSitesStep, arriving, [...fenced, ...firstAdded], true);
  if (growth < 0 && lastKept.length > 0)
    addStage(runbook, shrinkOthersStep, departing, [...withFences(wanted, departing), ...lastKept], true);
  if (isStaged && arriving.length + departing.length === 0) fillNewRules(runbook, wanted, joining);
  if (removed.some(isStore)) lowerMaxReplicas(runbook);
  const stillGrows = copiesUnder(wanted) > copiesUnder(mainRulesOf(runbook.described.rules));
  // A policy may need to change before the stores can leave, so then nothing waits for their removal.
  const keepsFences = departing.length > 0 && !changesPolicies(runbook.difference.placement);
  if (keepsFences) addStage(runbook, emptySitesStep, departing, withFences(wanted, departing), true);
  else if (stillGrows && canLeaveAtOnce(runbook, leaving)) removeAndGrow(runbook, leaving);
  else changeRules(runbook, leaving.length === 0);
  runbook.hasPendingMoves = leaving.length > 0 && runbook.steps.length > firstStep;
  redeploy(runbook);
  addScaleInSteps(runbook, leaving);
  runbook.hasPendingMoves = false;
  if (keepsFences) changeRules(runbook, true);
  addLabelDeletions(runbook, true);
  followSettingsAgain(runbook);
};

/**
 * Gives the rules that only the `joining` stores match their first copies. With an isolation level, PD refuses every
 * store for a rule without a copy. Source: tikv/pd pkg/schedule/filter/filters.go, isolationFilter.
 */
function fillNewRules(runbook: Runbook, wanted: readonly PdRule[], joining: readonly Instance[]): void {
  const present = runbook.described.stores.flatMap(({ node, store }) =>
    node.role === 'tikv' && joining.every(({ id }) => id !== node.id) ? store : [],
  );
  const isStuck = (rule: PdRule) => rule.isolationLevel !== '' && !mayUse(rule, present);
  if (joining.length === 0 || !wanted.some(isStuck)) return;
  const rules = wanted.map((rule) => (isStuck(rule) ? { ...rule, isolationLevel: '' } : rule));
  addStage(runbook, unisolatedStep, [], rules, true);
}

/** Returns true if the files change the rules that PD has, and these add up: they share a group, and override nothing. */
function canBeStaged(
  { start, described, difference: { before, after, placement } }: Runbook,
  rules: readonly PdRule[],
): boolean {
  const id = rules[0]?.groupId ?? '';
  const written = ruleTexts(writtenRules(before));
  const inPd = ruleTexts(start.described.rules);
  return (
    changesPlacement(placement) &&
    mainRulesOf(start.described.rules)
      .map(ruleKey)
      .every((key) => inPd.get(key) === written.get(key)) &&
    rules.every((rule) => rule.groupId === id && !rule.override && coversAllKeys(rule)) &&
    JSON.stringify(ruleGroupIn(described.rules, id)) === JSON.stringify(ruleGroupIn(writtenRules(after), id))
  );
}

/** Returns the sites of the rules that consist of some of these instances. */
function sitesAmong(
  { stores }: Description,
  rules: readonly PdRule[],
  instances: readonly Instance[],
): RuleSite[] {
  const ids = new Set(instances.map(({ id }) => id));
  const [moving = [], others = []] = [true, false].map((moves) =>
    stores.flatMap(({ node, store }) => (node.role === 'tikv' && ids.has(node.id) === moves ? store : [])),
  );
  return sitesOf(rules, moving, others);
}

/** Adds a step after which exactly `rules` place the main data, unless they do already. */
function addStage(
  runbook: Runbook,
  kind: StepKind,
  sites: readonly RuleSite[],
  rules: readonly PdRule[],
  waits: boolean,
): void {
  const present = mainRulesOf(runbook.described.rules);
  const textOf = (rule: PdRule) => JSON.stringify(ruleJson(rule));
  const changed = rules.filter((rule) => !present.map(textOf).includes(textOf(rule)));
  const dropped = rulesNotIn(present, rules);
  if (changed.length + dropped.length === 0) return;
  const at = runbook.difference.placement.ruleFiles.map((file) => file.rules[0]?.at);
  addConfiguringStep(
    runbook,
    { kind, args: { places: placesText(sites) }, commands: [saveRules(changed, dropped)], at },
    waits,
  );
}

/** Returns true if one command of TiUP can remove these stores. */
function canLeaveAtOnce(runbook: Runbook, leaving: readonly Instance[]): boolean {
  const { described, difference } = runbook;
  return (
    leaving.length > 0 &&
    !described.isKubernetes &&
    changesPlacement(difference.placement) &&
    !difference.redeployed.some(([old]) => isTiKV(old)) &&
    leaving.every((store) => isUp(runbook, store))
  );
}

/** Adds a step that removes the stores just before the copies grow, so that PD puts no new copy on them. */
function removeAndGrow(runbook: Runbook, leaving: readonly Instance[]): void {
  const { deployer, difference } = runbook;
  const draft = rulesDraft(runbook);
  runbook.add({
    ...draft,
    kind: removeAndGrowStep,
    args: { nodes: countedNodes(difference, leaving), names: runbook.names(leaving) },
    commands: [
      ...deployer.scaleIn(leaving),
      expectStores(storeNamesIn(runbook.state, leaving), 'state_name', 'Offline|gone'),
      ...draft.commands,
      deployer.show,
    ],
    operations: [runbook.operation('apply', { leaves: runbook.nodesOf(leaving) })],
    configures: 'along',
  });
}
