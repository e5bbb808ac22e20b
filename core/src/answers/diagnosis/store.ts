/** Explains one store: whether PD can give it peers and leaders, and what prevents that. */

import { type Message, message, type Template, tr, type Wording } from '../../base/messages/message';
import { joined } from '../../base/messages/punctuation';
import type { Unrendered } from '../../base/messages/rendered';
import {
  defaultPeersPerMinute,
  unlimitedPeersPerMinute,
} from '../../engines/placement/controller/store-limit';
import { explainStore } from '../../engines/placement/explain/explain-store';
import { mismatchOf } from '../../engines/placement/label-mismatch';
import type { Rule } from '../../engines/placement/model/rule';
import type { Store } from '../../engines/placement/model/store';
import type { RegionIndex } from '../../engines/placement/schedulers/region-index';
import { areRulesOpen, factSources } from '../../model/description/facts';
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
import { obstacles } from './obstacles';
import { schedulersWhy } from './schedulers';
import { mayLead, stateOf, usedShare } from './store-state';
import type { Circumstances } from './want';

const messages = {
  matches: tr('may hold its peers'),
  constraint: tr('may not: {constraint} does not hold for {labels}'),
  exclusive: tr('may not: the label {label} is exclusive, and the rule does not name it'),
  noLabels: tr('no labels'),
  takes: tr('{store} can take peers'),
  refuses: tr('{store} takes no peer: {why}'),
  noRule: tr('no rule may use it'),
  openRules: tr(
    'Nothing in the state of {store} keeps peers away. Whether a placement rule gives it any is not known: `{command}` shows the rules.',
  ),
  noVoterRule: tr('no rule for voters may use it'),
  noLeaderRule: tr('{rule} has the leaders elsewhere'),
  andLeaders: tr('{text} and leaders.'),
  perhapsEvicted: tr(
    '{text}. Whether it takes leaders is not known: evict-leader-scheduler runs, and no dump lists its stores.',
  ),
  butNoLeader: tr('{text}, but no leader: {why}.'),
  gathers: tr(
    '{text}. It keeps all its leaders: grant-leader-scheduler gathers them there, and no other scheduler takes them away.',
  ),
  leadersToo: tr('{text}. It takes leaders.'),
  noLeadersToo: tr('{text}. It takes no leader either: {why}.'),
  plain: tr('{text}.'),
  though: tr('{text} But: {obstacle}'),
};

export interface StoreAnswer {
  readonly why: Unrendered<StoreWhy>;
  /** The store's own obstacles, and the general obstacles that keep PD from moving anything to it. */
  readonly obstacles: readonly Unrendered<Obstacle>[];
  readonly ok: boolean;
  readonly sentence: Wording;
}

export function whyStore(
  explainer: Explainer,
  { node, store }: DescribedStore,
  circumstances: Circumstances,
  index: RegionIndex | undefined,
): StoreAnswer {
  const { view, rules } = explainer.cluster;
  const explained = explainStore(view, store);
  const stated = (list: (typeof explained)['takesRegions']) =>
    list.map((refusal) => explainer.refusal(refusal));
  const ofRules = (rules?.rules ?? []).map((rule) => ruleOf(rule, store));
  const isOpen = areRulesOpen(explainer.cluster, node) && !ofRules.some(({ matches }) => matches);
  const missing = rules === undefined || isOpen ? [] : missingRules(ofRules, mayLead(rules, store));
  const takesPeers = [...missing.filter(({ code }) => code === 'no-rule'), ...stated(explained.takesRegions)];
  const takesLeaders = [...missing, ...stated(explained.takesLeaders)];
  const why: Unrendered<StoreWhy> = {
    ...explainer.store(store.id),
    role: node.role,
    state: stateOf(view, store),
    labels: store.labels.map(({ key, value }) => `${key}=${value}`),
    capacityBytes: store.capacityBytes,
    availableBytes: store.availableBytes,
    leaders: store.leaderCount,
    peers: store.regionCount,
    takesPeers,
    takesLeaders,
    givesPeers: stated(explained.givesRegions),
    givesLeaders: stated(explained.givesLeaders),
    rules: ofRules,
    limits: limitsOf(explainer, store, node.role === 'tiflash'),
    schedulers: schedulersWhy(explainer, circumstances, index, store.id),
    scores: scoresOf(explainer),
  };
  const leads = node.role === 'tikv';
  const found = obstacles(explainer, circumstances);
  const general = found.filter(
    (one) =>
      one.rule === undefined &&
      isFelt(one, leads) &&
      (one.store === undefined || isWeight(one, store) || gathersElsewhere(one, store)),
  );
  const [first] = general;
  const takesAll = takesPeers.length === 0 && (!leads || takesLeaders.length === 0);
  const sentence =
    isOpen && takesAll
      ? message(messages.openRules, { store: why.address, command: factSources.rules })
      : verdictOf(explainer, why, leads);
  const isThough = takesAll && first !== undefined;
  return {
    why,
    obstacles: [...new Set([...found.filter((one) => one.store?.id === store.id), ...general])],
    ok: takesAll && first === undefined,
    sentence: isThough ? message(messages.though, { text: sentence, obstacle: first.sentence }) : sentence,
  };
}

/** Returns true if the obstacle is this store's zero weight. No filter refuses such a store; its score keeps data away. */
function isWeight({ code, store }: Unrendered<Obstacle>, { id }: Store): boolean {
  return store?.id === id && code.endsWith('-weight-zero');
}

/** Returns true if grant-leader moves all leaders to another store. No filter reports that for this store. */
function gathersElsewhere({ scheduler, store }: Unrendered<Obstacle>, { id }: Store): boolean {
  return store?.id !== id && scheduler?.startsWith('grant-leader-') === true;
}

/** Returns true if an obstacle affects the store. Merges move no data, TiFlash has no leaders, and TiKV needs no rules. */
function isFelt({ code, scheduler = '' }: Unrendered<Obstacle>, leads: boolean): boolean {
  if (code.includes('merge-')) return false;
  if (code === 'rules-off') return !leads;
  return leads || !(code.startsWith('leader-') || scheduler.includes('leader'));
}

/** Returns a refusal if no rule lets the store hold peers, or none lets it lead. The filters do not matter then. */
function missingRules(
  rules: readonly Unrendered<RuleOfStore>[],
  leads: boolean,
): readonly Unrendered<RefusalResult>[] {
  const usable = rules.filter(({ matches }) => matches);
  const refusal = (code: string, template: Template, args = {}): Unrendered<RefusalResult> => {
    return { code, filter: 'rules', sentence: message(template, args), figures: {} };
  };
  if (usable.length === 0) return [refusal('no-rule', messages.noRule)];
  if (leads) return [];
  const leading = rules.find(({ role, matches }) => role === 'leader' && !matches)?.rule;
  return leading === undefined || !usable.some(({ role }) => role === 'voter')
    ? [refusal('no-voter-rule', messages.noVoterRule)]
    : [refusal('no-leader-rule', messages.noLeaderRule, { rule: leading })];
}

function verdictOf(explainer: Explainer, why: Unrendered<StoreWhy>, leads: boolean): Message {
  const { address: store, takesPeers, takesLeaders } = why;
  const list = (refusals: readonly Unrendered<RefusalResult>[]) =>
    joined(
      refusals.map(({ sentence }) => sentence),
      'semicolon',
    );
  const takes = takesPeers.length === 0;
  const peers = takes
    ? message(messages.takes, { store })
    : message(messages.refuses, { store, why: list(takesPeers) });
  // Omit leaders for TiFlash, which never leads, and for a store that no rule may use.
  if (!leads || takesPeers.some(({ code }) => code === 'no-rule'))
    return message(messages.plain, { text: peers });
  if (takesLeaders.length === 0 && explainer.cluster.schedulers.withUnknownStores.includes('evict-leader'))
    return message(messages.perhapsEvicted, { text: peers });
  if (takesLeaders.length === 0)
    return message(takes ? messages.andLeaders : messages.leadersToo, { text: peers });
  if (takes && takesLeaders.every(isGathering)) return message(messages.gathers, { text: peers });
  const args = { text: peers, why: list(takesLeaders) };
  return message(takes ? messages.butNoLeader : messages.noLeadersToo, args);
}

/**
 * Returns true for a refusal caused by grant-leader. Before v9.0 PD pauses leader transfers in both directions for
 * it, although the scheduler itself sends leaders to the store.
 */
function isGathering({ code, figures }: Unrendered<RefusalResult>): boolean {
  return code === 'leader-in-paused' && figures.pausedBy === 'grant-leader-scheduler';
}

function ruleOf(rule: Rule, store: Store): Unrendered<RuleOfStore> {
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
function limitsOf({ cluster }: Explainer, { id, nodeState }: Store, isTiFlash: boolean): StoreWhy['limits'] {
  const limit = (kind: 'add-peer' | 'remove-peer') => {
    const rate = cluster.storeLimits(id, kind) ?? defaultPeersPerMinute[isTiFlash ? 'tiflash' : 'tikv'];
    return rate > 0 && rate < unlimitedPeersPerMinute ? rate : null;
  };
  return { addPeer: limit('add-peer'), removePeer: nodeState === 'Removing' ? null : limit('remove-peer') };
}

function scoresOf(explainer: Explainer): readonly StoreScores[] {
  const { view, stores } = explainer.cluster;
  return stores
    .map(({ store }): StoreScores => {
      const { leaderScore, regionScore, takesRegions } = explainStore(view, store);
      return {
        ...explainer.store(store.id),
        leaderScore,
        regionScore,
        leaders: store.leaderCount,
        peers: store.regionCount,
        usedShare: usedShare(store),
        refusedBy: takesRegions.map(({ code }) => code),
      };
    })
    .sort((a, b) => a.regionScore - b.regionScore || a.id - b.id);
}
