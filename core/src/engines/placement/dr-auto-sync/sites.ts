/**
 * Evaluates the two sites of DR auto-sync as PD does: which stores are up, and how many voters certainly remain.
 * Source: tikv/pd pkg/replication/replication_mode.go, checkStoreStatus and tickUpdateState.
 */
import { majority } from '../../../base/facts/majority';
import { matchesConstraints } from '../label-constraint';
import type { Rule } from '../model/rule';
import type { Store } from '../model/store';
import type { Profile } from '../profile';
import { labelValue } from '../store/label';
import { downTimeMs } from '../store/state';
import type { DrAutoSyncConfig } from './status';

/** The stores of one site, ordered by id. */
export interface Site {
  readonly up: readonly Store[];
  readonly down: readonly Store[];
}

export interface Sites {
  readonly primary: Site;
  readonly dr: Site;
}

/** Groups the stores by site. Label values are compared exactly; a store with another value, or none, is in neither site. */
export function sitesOf(stores: readonly Store[], config: DrAutoSyncConfig, nowMs: number): Sites {
  const known = stores.filter(({ nodeState }) => nodeState !== 'Removed').sort((a, b) => a.id - b.id);
  const isDown = (store: Store) => downTimeMs(store, nowMs) >= config.waitStoreTimeoutMs;
  const siteOf = (value: string): Site => {
    const there = known.filter((store) => labelValue(store, config.labelKey) === value);
    return { up: there.filter((store) => !isDown(store)), down: there.filter(isDown) };
  };
  return { primary: siteOf(config.primary), dr: siteOf(config.dr) };
}

export interface Voters {
  /** True if every Region has a voter in each site. */
  readonly canSync: boolean;
  /** True if every Region has a majority of its voters. Without a majority, no change of state helps. */
  readonly hasMajority: boolean;
}

export interface DrQuestion {
  readonly config: DrAutoSyncConfig;
  /** All configured rules, including overridden ones. */
  readonly rules: readonly Rule[];
  readonly profile: Profile;
}

export function votersOf(sites: Sites, question: DrQuestion): Voters {
  return question.profile.drCountsByRules
    ? votersByRules(sites, question.rules)
    : votersByCounts(sites, question.config);
}

/** Counts the voters of the rules that cover the whole key space. Ignores `primary-replicas` and `dr-replicas`. */
function votersByRules({ primary, dr }: Sites, rules: readonly Rule[]): Voters {
  const voting = rules.filter(
    ({ startKey, endKey, role }) => startKey === '' && endKey === '' && role !== 'learner',
  );
  const left = voting.map((rule) => {
    const ofPrimary = votersLeft(rule, primary);
    const ofDr = votersLeft(rule, dr);
    return { count: rule.count, primary: ofPrimary, dr: ofDr, both: Math.min(ofPrimary + ofDr, rule.count) };
  });
  const sum = (pick: (one: (typeof left)[number]) => number) => left.reduce((all, one) => all + pick(one), 0);
  return {
    canSync: left.some((one) => one.primary > 0) && left.some((one) => one.dr > 0),
    hasMajority: sum(({ both }) => both) >= majority(sum(({ count }) => count)),
  };
}

/** Returns the number of a rule's voters that remain in a site if each down store held one. */
function votersLeft({ count, labelConstraints }: Rule, { up, down }: Site): number {
  const matching = (stores: readonly Store[]) =>
    stores.filter((store) => matchesConstraints(store, labelConstraints)).length;
  return Math.min(matching(up), Math.max(0, count - matching(down)));
}

/** Counts the voters by the configured replica counts, as older PD versions do. Ignores stores that hold only learners. */
function votersByCounts(sites: Sites, { primaryReplicas, drReplicas }: DrAutoSyncConfig): Voters {
  const votes = ({ regionCount, learnerCount }: Store) => regionCount !== learnerCount;
  const count = ({ up, down }: Site) => ({ up: up.filter(votes).length, down: down.filter(votes).length });
  const primary = count(sites.primary);
  const dr = count(sites.dr);
  const left = Math.max(0, primaryReplicas - primary.down) + Math.max(0, drReplicas - dr.down);
  return {
    canSync: primary.down < primaryReplicas && dr.down < drReplicas && primary.up > 0 && dr.up > 0,
    hasMajority: left >= majority(primaryReplicas + drReplicas),
  };
}
