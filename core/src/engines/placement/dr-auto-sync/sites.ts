/**
 * Evaluates the two sites of DR auto-sync as PD does: which stores are up, and how many voters certainly remain. A
 * site here is a data center: the primary one, or the one for disaster recovery (DR). Source: tikv/pd
 * pkg/replication/replication_mode.go, checkStoreStatus and tickUpdateState.
 */
import { majority } from '../../../base/facts/majority';
import { matchesConstraints } from '../label-constraint';
import type { PdRule } from '../model/rule';
import type { Store } from '../model/store';
import type { PdProfile } from '../profile';
import { labelValue } from '../store/label';
import { downTimeMs } from '../store/state';
import type { DrAutoSyncConfig } from './status';

/** The stores of one site, ordered by id. */
export interface DrSite {
  readonly up: readonly Store[];
  readonly down: readonly Store[];
}

export interface DrSites {
  readonly primary: DrSite;
  readonly dr: DrSite;
}

/** Groups the stores by site. Label values are compared exactly; a store with another value, or none, is in neither site. */
export function sitesOf(stores: readonly Store[], config: DrAutoSyncConfig, nowMs: number): DrSites {
  const existingStores = stores
    .filter(({ nodeState }) => nodeState !== 'Removed')
    .sort((a, b) => a.id - b.id);
  const isDown = (store: Store) => downTimeMs(store, nowMs) >= config.waitStoreTimeoutMs;
  const siteOf = (siteName: string): DrSite => {
    const siteStores = existingStores.filter((store) => labelValue(store, config.labelKey) === siteName);
    return { up: siteStores.filter((store) => !isDown(store)), down: siteStores.filter(isDown) };
  };
  return { primary: siteOf(config.primary), dr: siteOf(config.dr) };
}

export interface VoterAvailability {
  /** True if every Region has a voter in each site. */
  readonly canSync: boolean;
  /** True if every Region has a majority of its voters. Without a majority, even asynchronous replication cannot commit. */
  readonly hasMajority: boolean;
}

export interface DrSettings {
  readonly config: DrAutoSyncConfig;
  /** All configured placement rules, including overridden ones. */
  readonly rules: readonly PdRule[];
  /** The behaviour of this PD version. */
  readonly profile: PdProfile;
}

export function voterAvailabilityOf(sites: DrSites, settings: DrSettings): VoterAvailability {
  return settings.profile.drCountsByRules
    ? votersByRules(sites, settings.rules)
    : votersByCounts(sites, settings.config);
}

/** Counts the voters of the rules that cover the whole key space. Ignores `primary-replicas` and `dr-replicas`. */
function votersByRules({ primary, dr }: DrSites, rules: readonly PdRule[]): VoterAvailability {
  const voterRules = rules.filter(
    ({ startKey, endKey, role }) => startKey === '' && endKey === '' && role !== 'learner',
  );
  const remainingByRule = voterRules.map((rule) => {
    const inPrimary = votersLeft(rule, primary);
    const inDr = votersLeft(rule, dr);
    return { count: rule.count, primary: inPrimary, dr: inDr, both: Math.min(inPrimary + inDr, rule.count) };
  });
  const sum = (pick: (remaining: (typeof remainingByRule)[number]) => number) =>
    remainingByRule.reduce((total, remaining) => total + pick(remaining), 0);
  return {
    canSync:
      remainingByRule.some((remaining) => remaining.primary > 0) &&
      remainingByRule.some((remaining) => remaining.dr > 0),
    hasMajority: sum(({ both }) => both) >= majority(sum(({ count }) => count)),
  };
}

/**
 * Returns how many of a rule's voters remain in a site. It assumes the worst case: every down store that matches the
 * rule held one voter.
 */
function votersLeft({ count, labelConstraints }: PdRule, { up, down }: DrSite): number {
  const matching = (stores: readonly Store[]) =>
    stores.filter((store) => matchesConstraints(store, labelConstraints)).length;
  return Math.min(matching(up), Math.max(0, count - matching(down)));
}

/** Counts the voters by the configured replica counts, as older PD versions do. Ignores stores that hold only learners. */
function votersByCounts(
  sites: DrSites,
  { primaryReplicas, drReplicas }: DrAutoSyncConfig,
): VoterAvailability {
  const holdsVoters = ({ regionCount, learnerCount }: Store) => regionCount !== learnerCount;
  const countVoterStores = ({ up, down }: DrSite) => ({
    up: up.filter(holdsVoters).length,
    down: down.filter(holdsVoters).length,
  });
  const primary = countVoterStores(sites.primary);
  const dr = countVoterStores(sites.dr);
  const remainingVoters = Math.max(0, primaryReplicas - primary.down) + Math.max(0, drReplicas - dr.down);
  return {
    canSync: primary.down < primaryReplicas && dr.down < drReplicas && primary.up > 0 && dr.up > 0,
    hasMajority: remainingVoters >= majority(primaryReplicas + drReplicas),
  };
}
