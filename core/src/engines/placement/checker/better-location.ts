/**
 * Moves a peer of a rule to a location further from the other peers. `ruleFit` holds the rule and the peers that are
 * assigned to it. Source: checker/rule_checker.go, getBetterLocation.
 */
import type { RuleFit } from '../fit/region-fit';
import { matchesConstraints } from '../label-constraint';
import { locationCodes } from '../location-codes';
import { regionStores } from '../model/cluster-view';
import type { Store } from '../model/store';
import { createMovePeer } from '../operator/build';
import { comparedRules } from '../profile';
import { engineKey, labelValue } from '../store/label';
import { attemptOf, type RepairAttempt } from './check-result';
import {
  noteWaiting,
  operatorRequestFor,
  plannedPeer,
  type RuleCheck,
  storesOfRuleFit,
  strategyFor,
} from './rule-check';
import { selectStoreToImprove, selectStoreToRemoveEvenIfBlocked } from './strategy';

export function improveLocation(check: RuleCheck, ruleFit: RuleFit): RepairAttempt {
  const { rule } = ruleFit;
  if (rule.locationLabels.length === 0) return undefined;
  // Return early if the peers are as far apart as possible, as in most Regions. This shortcut is not taken while
  // tracing, so that the trace shows PD's steps.
  if (check.view.trace === undefined && isFurthestApart(check, ruleFit)) return undefined;
  const isWitness = rule.isWitness && check.isWitnessEnabled;
  const strategy = strategyFor(check, rule, 'better-location', isWitness);
  const removal = selectStoreToRemoveEvenIfBlocked(strategy, storesOfRuleFit(check, ruleFit));
  const oldStore = removal === undefined ? undefined : check.view.store(removal.storeId);
  if (removal === undefined || oldStore === undefined) return undefined;
  const selection = selectStoreToImprove(
    strategy,
    storesToKeepApartFrom(check, ruleFit, oldStore),
    oldStore.id,
  );
  // "Blocked" means that a store is temporarily unavailable. If the old store is blocked, the Region waits, but only
  // if a better store exists.
  if (removal.isBlocked) {
    if (selection.kind !== 'none') noteWaiting(check, { kind: 'blocked' });
    return undefined;
  }
  if (selection.kind !== 'store') {
    if (selection.kind === 'blocked') noteWaiting(check, selection);
    return undefined;
  }
  const request = operatorRequestFor(check, 'move-to-better-location', ['replica']);
  return attemptOf(createMovePeer(request, oldStore.id, plannedPeer(selection.id, rule, isWitness)));
}

/**
 * Returns true if no store can improve the isolation: all of the Region's peers belong to this rule, and every pair of
 * peers has the maximum score. A pair has that score if it differs in the coarsest label, such as `zone`.
 */
function isFurthestApart({ region }: RuleCheck, { rule, stores, isolationScore }: RuleFit): boolean {
  const pairs = (stores.length * (stores.length - 1)) / 2;
  return (
    stores.length === region.peers.length &&
    isolationScore >= pairs * locationCodes(rule.locationLabels).maxScore
  );
}

/** Returns the Region's stores from which the moved copy must be kept apart. They have the same engine as `oldStore`. */
function storesToKeepApartFrom(check: RuleCheck, ruleFit: RuleFit, oldStore: Store): readonly Store[] {
  const { view, region, fit } = check;
  if (view.profile.keepsApart === 'own-peers') return storesOfRuleFit(check, ruleFit);
  const engine = labelValue(oldStore, engineKey);
  const rules = comparedRules(
    view.profile,
    ruleFit.rule,
    fit.ruleFits.map(({ rule }) => rule),
  );
  return regionStores(view, region).filter(
    (store) =>
      labelValue(store, engineKey) === engine &&
      rules.some(({ labelConstraints }) => matchesConstraints(store, labelConstraints)),
  );
}
