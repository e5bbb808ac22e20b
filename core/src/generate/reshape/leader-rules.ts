/** Reads and rewrites `leaders.json`, the placement rules that the edits and `design` write beside a topology. */

import { atLeast } from '../../base/facts/versions';
import { type Language, message, tr } from '../../base/messages/message';
import { type Result, refused } from '../../base/result';
import { changeBetween } from '../../base/text/edit/checked-edits';
import { fittingIsolation } from '../../edits/lower-isolation';
import { setReplication } from '../../edits/set-replication';
import type { PdRule } from '../../engines/placement/model/rule';
import type { StoreLabel } from '../../engines/placement/model/store';
import { isForTiflash } from '../../model/description/classes';
import { describeCluster } from '../../model/description/describe';
import { domainOf } from '../../model/description/nodes';
import { leaderFileNames } from '../../model/description/placement/leader-priorities';
import { pdHas } from '../../model/facts/pd-versions';
import { resolvePath } from '../../workspace/paths';
import { editNote } from '../../workspace/proposal/note';
import {
  descriptionOf,
  type OpenedCluster,
  type Proposal,
  textIn,
  withChanges,
} from '../../workspace/proposal/proposal';
import { leaderRuleIds, leaderRulesText, leaderScriptText } from '../new/leader-files';
import type { LeaderPlaces, RuledCluster } from '../new/leader-placement';
import { locationOf, nodesIn, storesOf } from './locations';
import { changed, type EditStep, inTurn } from './steps';

const messages = {
  ownRules: tr(
    'Placement rules of your own say where the replicas are, and this edit would contradict them. Change those rules by hand.',
  ),
  notRead: tr(
    '{file} would not be read, because its folder has several clusters or placement rules are off.',
  ),
  tooOld: tr('PD {version} has no placement rules. Upgrade the cluster first.'),
  enabled: tr('enable-placement-rules is switched on, because it is off by default in {version}.'),
  run: tr(
    'The change plan gives PD the rules in {file}, and the priorities of its members. For a new cluster, run {script} instead.',
  ),
  dropped: tr(
    '{file} no longer keeps the leaders in {place}, because that location now has no TiKV or all of them.',
  ),
};

const rulesPathOf = ({ cluster }: OpenedCluster) => resolvePath(cluster.path, leaderFileNames.rules);

const isGenerated = ({ groupId, id }: PdRule) =>
  groupId === 'pd' && Object.values(leaderRuleIds).some((one) => one === id);

/** Returns the rules of `leaders.json`, or undefined if there is no such file or it has other rules too. */
function generatedRulesOf(opened: OpenedCluster): readonly PdRule[] | undefined {
  const file = opened.cluster.placement?.ruleFiles.find(({ path }) => path === rulesPathOf(opened));
  const rules = file?.rules.map(({ rule }) => rule);
  return rules?.every(isGenerated) ? rules : undefined;
}

/** Returns the domain in which `leaders.json` keeps the leaders, and the far city that it keeps them out of. */
export function leaderPlacesOf(opened: OpenedCluster): LeaderPlaces {
  const placeOf = (id: string): StoreLabel | undefined => {
    const [constraint] = generatedRulesOf(opened)?.find((rule) => rule.id === id)?.labelConstraints ?? [];
    return constraint && { key: constraint.key, value: constraint.values[0] ?? '' };
  };
  return { leader: placeOf(leaderRuleIds.leader), far: placeOf(leaderRuleIds.far) };
}

/** Returns true if rules that no edit wrote place the voters of the main data, in a file or in today's dump. */
export function hasOwnRules(proposal: Proposal): boolean {
  return [proposal, proposal.today].some((opened) => {
    const isExplained = generatedRulesOf(opened) !== undefined;
    const inFiles = opened.cluster.placement?.ruleFiles.flatMap(({ path, isDump, rules }) =>
      isDump || (isExplained && path === rulesPathOf(opened)) ? [] : rules.map(({ rule }) => rule),
    );
    const inForce = describeCluster(opened.cluster, opened.plan).classes[0]?.rules ?? [];
    const isPlain = (rule: PdRule) =>
      isForTiflash(rule) ||
      rule.role === 'learner' ||
      (isGenerated(rule) &&
        (isExplained || (rule.id === leaderRuleIds.others && rule.labelConstraints.length === 0)));
    return !inForce.every(isPlain) || inFiles?.some(isGenerated) === true;
  });
}

/** The refusal of an edit that would contradict the user's own rules. */
export const contradictsRules: Result<never> = refused(messages.ownRules);

/** Returns what the rules need to know of the cluster as it is now. */
export function ruledClusterOf(proposal: Proposal): RuledCluster {
  const described = descriptionOf(proposal);
  const { levels } = described;
  const { maxReplicas, isolationLevel } = proposal.cluster.replication;
  const copies = maxReplicas.value;
  return {
    copies,
    locationLabels: levels,
    isolationLevel: fittingIsolation(described, isolationLevel.value, copies),
    stores: storesOf(described).map((store) => locationOf(store, levels)),
    survived: proposal.plan?.objectives.survive?.value,
  };
}

/** Brings `leaders.json` in line with the replicas, the levels and the stores, if the cluster has that file. */
export const withRenewedRules: EditStep = (proposal) => {
  if (generatedRulesOf(proposal) === undefined) return changed(proposal, {});
  const places = leaderPlacesOf(proposal);
  const after = withRulesText(proposal, places);
  if (!after.ok || places.leader === undefined || leaderPlacesOf(after.result).leader) return after;
  const note = editNote('problem', messages.dropped, {
    file: leaderFileNames.rules,
    place: places.leader.value,
  });
  return changed(after.result, { notes: [note] });
};

/** Returns the text of `leaders.sh`, or undefined if the cluster has no rules that an edit or `design` wrote. */
export function leaderScriptOf(opened: OpenedCluster, language: Language): string | undefined {
  return generatedRulesOf(opened) && leaderScriptText(describeCluster(opened.cluster, opened.plan), language);
}

/** Returns the step that writes `leaders.sh` for new rules. A script beside the rules of `start` is not read, so it stays. */
export function renewingScript(start: Proposal, language: Language): EditStep {
  return (proposal) => {
    const path = resolvePath(proposal.cluster.path, leaderFileNames.script);
    const before = textIn(proposal.files, path);
    const isUnread = before === '' && generatedRulesOf(start) !== undefined;
    const after = isUnread ? undefined : leaderScriptOf(proposal, language);
    return after === undefined || after === before
      ? changed(proposal, {})
      : withChanges(proposal, [changeBetween(path, before, after)]);
  };
}

/** Returns the step that lets the rules follow a move, if it has emptied a place that they name in `before`. */
export function followingMove(before: Proposal): EditStep {
  return (proposal) => {
    if (generatedRulesOf(proposal) === undefined) return changed(proposal, {});
    const oldIds = new Set(descriptionOf(before).nodes.map(({ id }) => id));
    const nodes = storesOf(descriptionOf(proposal));
    const storesAt = ({ key, value }: StoreLabel) => nodesIn({ nodes }, { [key]: value });
    const newStore = nodes.find(({ id }) => !oldIds.has(id));
    const successorOf = (place: StoreLabel | undefined) => {
      const value = place && newStore && storesAt(place).length === 0 && domainOf(newStore, place.key);
      return place && value ? { key: place.key, value } : undefined;
    };
    const { leader, far } = leaderPlacesOf(before);
    const [newLeader, newFar] = [successorOf(leader), successorOf(far)];
    // A city that had stores before does not become the far one, and the leaders do not go to the far one.
    if (newFar && storesAt(newFar).every(({ id }) => !oldIds.has(id)))
      return withRulesText(proposal, { leader, far: newFar });
    const goesFar = far && newStore && storesAt(far).includes(newStore);
    return newLeader && !goesFar
      ? withRulesText(proposal, { leader: newLeader, far })
      : changed(proposal, {});
  };
}

function withRulesText(proposal: Proposal, places: LeaderPlaces): Result<Proposal> {
  const path = rulesPathOf(proposal);
  const [before, after] = [textIn(proposal.files, path), leaderRulesText(ruledClusterOf(proposal), places)];
  const isSame = before.replace(/\s/g, '') === after.replace(/\s/g, '');
  return isSame ? changed(proposal, {}) : withChanges(proposal, [changeBetween(path, before, after)]);
}

/** Switches placement rules on in a version that has them off by default. */
const withRulesEnabled: EditStep = (proposal) => {
  const { cluster } = proposal;
  const version = cluster.version.value;
  if (!atLeast(version, 'v4.0.0')) return refused(messages.tooOld, { version });
  if (pdHas('placementRules', version) || cluster.replication.enablePlacementRules.origin !== 'default')
    return changed(proposal, {});
  return changed(proposal, {
    edits: setReplication(cluster, 'enable-placement-rules', true),
    notes: [message(messages.enabled, { version })],
  });
};

/** Returns the step that writes the rules for these places. */
export function placingLeaders(places: LeaderPlaces): EditStep {
  return (proposal) => {
    const isNew = generatedRulesOf(proposal) === undefined;
    if (isNew && (places.leader ?? places.far) === undefined) return changed(proposal, {});
    if (isNew && textIn(proposal.files, rulesPathOf(proposal)) !== '') return contradictsRules;
    const file = leaderFileNames.rules;
    const withRules = inTurn(withRulesEnabled, (one) => withRulesText(one, places))(proposal);
    if (!withRules.ok) return withRules;
    if (
      generatedRulesOf(withRules.result) === undefined ||
      descriptionOf(withRules.result).rules === undefined
    )
      return refused(messages.notRead, { file });
    return changed(withRules.result, {
      notes: [message(messages.run, { script: leaderFileNames.script, file })],
    });
  };
}
