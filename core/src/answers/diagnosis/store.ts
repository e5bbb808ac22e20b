/**
 * Explains one store: whether PD can give it peers and leaders, and what prevents that. A *refusal* here is a reason
 * why PD rejects this store. An *obstacle* is a setting or a state that keeps PD's scheduling from working.
 */

import { type Message, message, type Template, tr } from '../../base/messages/message';
import { joined, listOf } from '../../base/messages/punctuation';
import type { Unrendered } from '../../base/messages/rendered';
import {
  defaultPeersPerMinute,
  unlimitedPeersPerMinute,
} from '../../engines/placement/controller/store-limit';
import { explainStore } from '../../engines/placement/explain/explain-store';
import { mismatchOf } from '../../engines/placement/label-mismatch';
import type { PdRule } from '../../engines/placement/model/rule';
import type { Store } from '../../engines/placement/model/store';
import type { RegionIndex } from '../../engines/placement/schedulers/region-index';
import { isForTiflash } from '../../model/description/classes';
import { dependsOnUnknownRules, factSources } from '../../model/description/facts';
import type { DescribedStore } from '../../model/description/stores';
import type {
  Obstacle,
  RefusalResult,
  RuleOfStore,
  StoreScores,
  StoreWhy,
} from '../../model/results/why-result';
import type { Explainer } from './explainer';
import { constraintText, ruleName } from './messages/constraints';
import { schedulingObstacles } from './obstacles';
import { type Diagnosis, obstaclePoints, point } from './points';
import type { Circumstances } from './region-need';
import { schedulersWhy } from './schedulers';
import { mayLead, reservedBytesOf, storeStateOf, usedShare } from './store-state';

const messages = {
  matches: tr('may hold its peers'),
  constraint: tr('may not: {constraint} does not hold for {labels}'),
  exclusive: tr('may not: the label {label} is exclusive, and the rule does not name it'),
  noLabels: tr('no labels'),
  takes: tr('Store {store} can take peers'),
  refuses: tr('Store {store} takes no peer, because {why}'),
  noRule: tr('no rule may use it'),
  unknownRules: tr(
    'Nothing in the state of store {store} keeps peers away, but it gets peers only if a placement rule asks for them.',
  ),
  showRules: tr('Save the output of `{command}`, and ask again with that file too.'),
  noVoterRule: tr('no rule for voters may use it'),
  noLeaderRule: tr('the rule {rule} has the leaders elsewhere'),
  andLeaders: tr('{text} and leaders.'),
  perhapsEvicted: tr(
    '{text}. Whether it takes leaders is not known, because evict-leader-scheduler runs and no pd-ctl output lists its stores.',
  ),
  butNoLeader: tr('{text}. It takes no leader, because {why}.'),
  gathers: tr(
    '{text}. grant-leader-scheduler moves leaders there, and balance-leader-scheduler keeps moving them away again.',
  ),
  leadersToo: tr('{text}. It takes leaders.'),
  noLeadersToo: tr('{text}. It takes no leader either, because {why}.'),
  plain: tr('{text}.'),
};

export interface StoreAnswer extends Diagnosis {
  readonly why: Unrendered<StoreWhy>;
  /** The store's own obstacles, and the general obstacles that keep PD from moving anything to it. */
  readonly obstacles: readonly Unrendered<Obstacle>[];
}

export function whyStore(
  explainer: Explainer,
  { node, store, hasPdId }: DescribedStore,
  circumstances: Circumstances,
  index: RegionIndex | undefined,
): StoreAnswer {
  const { view, rules } = explainer.described;
  const explained = explainStore(view, store);
  const withSentences = (list: (typeof explained)['takesRegions']) =>
    list.map((refusal) => explainer.refusal(refusal));
  const ruleMatches = (rules?.rules ?? []).map((rule) => ruleMatchOf(rule, store));
  // No known rule matches the store, but PD may have rules that no file gives.
  const mayMatchUnknownRule =
    dependsOnUnknownRules(explainer.described, node) && !ruleMatches.some(({ matches }) => matches);
  const ruleRefusals =
    rules === undefined || mayMatchUnknownRule ? [] : refusalsByRules(ruleMatches, mayLead(rules, store));
  const peerRefusals = [
    ...ruleRefusals.filter(({ code }) => code === 'no-rule'),
    ...withSentences(explained.takesRegions),
  ];
  const leaderRefusals = [...ruleRefusals, ...withSentences(explained.takesLeaders)];
  const reservedBytes = reservedBytesOf(explainer.described, store);
  const why: Unrendered<StoreWhy> = {
    ...explainer.store(store.id),
    ...(!hasPdId && { isIdAssumed: true }),
    role: node.role,
    state: storeStateOf(view, store),
    labels: store.labels.map(({ key, value }) => `${key}=${value}`),
    capacityBytes: store.capacityBytes,
    availableBytes: store.availableBytes,
    ...(reservedBytes > 0 && { reservedBytes }),
    leaders: store.leaderCount,
    peers: store.regionCount,
    // These four fields list refusals, so an empty list means yes.
    takesPeers: peerRefusals,
    takesLeaders: leaderRefusals,
    givesPeers: withSentences(explained.givesRegions),
    givesLeaders: withSentences(explained.givesLeaders),
    rules: ruleMatches,
    limits: limitsOf(explainer, store, node.role === 'tiflash'),
    schedulers: schedulersWhy(explainer, circumstances, index, store.id),
    scores: scoresOf(explainer),
  };
  const isTikv = node.role === 'tikv';
  const allObstacles = schedulingObstacles(explainer, circumstances);
  // Keep the obstacles that affect this store and are not about a single rule. Of those that name a store, only two
  // count: a weight of 0 on this store, and a scheduler that gathers all leaders on another.
  const generalObstacles = allObstacles.filter(
    (obstacle) =>
      obstacle.rule === undefined &&
      affectsStore(obstacle, isTikv) &&
      (obstacle.store === undefined || isOwnZeroWeight(obstacle, store) || gathersElsewhere(obstacle, store)),
  );
  const [firstObstacle] = generalObstacles;
  const hasNoRefusal = peerRefusals.length === 0 && (!isTikv || leaderRefusals.length === 0);
  const moves =
    mayMatchUnknownRule && hasNoRefusal
      ? [
          point('moves', message(messages.unknownRules, { store: why.address })),
          point('look', message(messages.showRules, { command: factSources.rules })),
        ]
      : [point('moves', verdictSentence(explainer, why, isTikv))];
  const isIdleTiflash =
    !isTikv && !rules?.rules.some(isForTiflash) && peerRefusals.every(({ code }) => code === 'no-rule');
  return {
    why,
    obstacles: [
      ...new Set([
        ...allObstacles.filter((obstacle) => obstacle.store?.id === store.id),
        ...generalObstacles,
      ]),
    ],
    // No rule uses a TiFlash until a table asks for a replica, and that blocks nothing.
    ok: (hasNoRefusal || isIdleTiflash) && firstObstacle === undefined,
    points: [...moves, ...obstaclePoints(hasNoRefusal ? firstObstacle : undefined)],
  };
}

/**
 * Returns true if the obstacle is this store's zero weight. None of PD's filters refuses such a store, but its score
 * keeps data away from it.
 */
function isOwnZeroWeight({ code, store }: Unrendered<Obstacle>, { id }: Store): boolean {
  return store?.id === id && code.endsWith('-weight-zero');
}

/**
 * Returns true if `grant-leader-scheduler` moves all leaders to another store. None of PD's filters reports that for
 * this store.
 */
function gathersElsewhere({ scheduler, store }: Unrendered<Obstacle>, { id }: Store): boolean {
  return store?.id !== id && scheduler?.startsWith('grant-leader-') === true;
}

/**
 * Returns true if an obstacle affects the store. Obstacles to merging never do. Disabled placement rules affect only
 * TiFlash, and obstacles about leaders affect only TiKV.
 */
function affectsStore({ code, scheduler = '' }: Unrendered<Obstacle>, isTikv: boolean): boolean {
  if (code.includes('merge-')) return false;
  if (code === 'rules-off') return !isTikv;
  if (code === 'disk-full' || code === 'low-space') return isTikv;
  return isTikv || !(code.startsWith('leader-') || scheduler.includes('leader'));
}

/** Returns a refusal if no rule lets the store hold peers, or none lets it lead. PD's filters do not check that. */
function refusalsByRules(
  rules: readonly Unrendered<RuleOfStore>[],
  isAllowedToLead: boolean,
): readonly Unrendered<RefusalResult>[] {
  const usable = rules.filter(({ matches }) => matches);
  const refusal = (code: string, template: Template, args = {}): Unrendered<RefusalResult> => {
    return { code, sentence: message(template, args), figures: {} };
  };
  if (usable.length === 0) return [refusal('no-rule', messages.noRule)];
  if (isAllowedToLead) return [];
  const leaderRule = rules.find(({ role, matches }) => role === 'leader' && !matches)?.rule;
  return leaderRule === undefined || !usable.some(({ role }) => role === 'voter')
    ? [refusal('no-voter-rule', messages.noVoterRule)]
    : [refusal('no-leader-rule', messages.noLeaderRule, { rule: leaderRule })];
}

function verdictSentence(explainer: Explainer, why: Unrendered<StoreWhy>, isTikv: boolean): Message {
  const { address: store, takesPeers: peerRefusals, takesLeaders: leaderRefusals } = why;
  const list = (refusals: readonly Unrendered<RefusalResult>[]) =>
    listOf(refusals.map(({ sentence }) => sentence));
  const acceptsPeers = peerRefusals.length === 0;
  const peersSentence = acceptsPeers
    ? message(messages.takes, { store })
    : message(messages.refuses, { store, why: list(peerRefusals) });
  // Omit leaders for TiFlash, which never leads, and for a store that no rule may use.
  if (!isTikv || peerRefusals.some(({ code }) => code === 'no-rule'))
    return message(messages.plain, { text: peersSentence });
  if (
    leaderRefusals.length === 0 &&
    explainer.described.schedulers.withUnknownStores.includes('evict-leader')
  )
    return message(messages.perhapsEvicted, { text: peersSentence });
  if (leaderRefusals.length === 0)
    return message(acceptsPeers ? messages.andLeaders : messages.leadersToo, { text: peersSentence });
  if (acceptsPeers && leaderRefusals.every(isGathering))
    return message(messages.gathers, { text: peersSentence });
  const args = { text: peersSentence, why: list(leaderRefusals) };
  return message(acceptsPeers ? messages.butNoLeader : messages.noLeadersToo, args);
}

/**
 * Returns true if `grant-leader-scheduler` causes the refusal. Such a refusal would mislead: the scheduler gathers
 * leaders on this store, yet PD before v9.0 marks the store as refusing them.
 */
function isGathering({ code, figures }: Unrendered<RefusalResult>): boolean {
  return code === 'leader-in-paused' && figures.pausedBy === 'grant-leader-scheduler';
}

function ruleMatchOf(rule: PdRule, store: Store): Unrendered<RuleOfStore> {
  const mismatch = mismatchOf(store, rule.labelConstraints);
  const { role, count } = rule;
  return {
    rule: ruleName(rule),
    role,
    count,
    matches: mismatch === undefined,
    sentence: mismatchSentence(mismatch, store),
  };
}

function mismatchSentence(mismatch: ReturnType<typeof mismatchOf>, { labels }: Store): Message {
  if (mismatch === undefined) return message(messages.matches);
  if (mismatch.kind === 'exclusive') {
    return message(messages.exclusive, { label: `${mismatch.key}=${mismatch.value}` });
  }
  const list = labels.map(({ key, value }) => `${key}=${value}`);
  return message(messages.constraint, {
    constraint: constraintText(mismatch.constraint),
    labels: list.length === 0 ? message(messages.noLabels) : joined(list, 'comma'),
  });
}

/** Returns the store's limits from `schedule.store-limit`; null is unlimited. A leaving store has no limit on removals. */
function limitsOf(
  { described }: Explainer,
  { id, nodeState }: Store,
  isTiFlash: boolean,
): StoreWhy['limits'] {
  const limit = (kind: 'add-peer' | 'remove-peer') => {
    const rate = described.storeLimits(id, kind) ?? defaultPeersPerMinute[isTiFlash ? 'tiflash' : 'tikv'];
    return rate > 0 && rate < unlimitedPeersPerMinute ? rate : null;
  };
  return { addPeer: limit('add-peer'), removePeer: nodeState === 'Removing' ? null : limit('remove-peer') };
}

function scoresOf(explainer: Explainer): readonly StoreScores[] {
  const { view, stores } = explainer.described;
  return stores
    .map(({ store }): StoreScores => {
      const { leaderScore, regionScore, takesRegions } = explainStore(view, store);
      return {
        ...explainer.store(store.id),
        leaderScore,
        regionScore,
        leaders: store.leaderCount,
        peers: store.regionCount,
        usedShare: usedShare({
          ...store,
          availableBytes: store.availableBytes + reservedBytesOf(explainer.described, store),
        }),
        refusedBy: takesRegions.map(({ code }) => code),
      };
    })
    .sort((a, b) => a.regionScore - b.regionScore || a.id - b.id);
}
