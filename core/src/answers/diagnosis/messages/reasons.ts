/** Explains why PD cannot repair a Region, in a sentence with the figures and the remedy. */

import { type Message, message, type Template, tr } from '../../../base/messages/message';
import { abbreviatedList } from '../../../base/messages/name-lists';
import { matchesConstraints } from '../../../engines/placement/label-constraint';
import type { Explainer } from '../explainer';
import type { BlockedNeed, BlockReason } from '../region-need';
import { constraintsText, ruleName } from './constraints';
import { checkerFailureMessages } from './failures';

const messages = {
  noTarget: tr(
    'PD finds no store for a new replica under the rule {rule}. It rejects store {store}, because {why}.',
  ),
  noTargets: tr(
    'PD finds no store for a new replica under the rule {rule}. It rejects store {store}, because {why}. It also rejects {others}.',
  ),
  nobodyFits: tr(
    'The rule {rule} needs {count} stores with {constraints}, and {found} of {all} fit. Give more stores such labels, or change the rule.',
  ),
  exclusive: tr(
    'The rule {rule} needs {count} stores, and may use {found} of {all}. The others have exclusive labels that it does not name.',
  ),
  fittingHaveOne: tr(
    'All stores that fit the rule {rule} ({constraints}) already have a replica of the same Region. For a new replica, PD needs another store with such labels.',
  ),
  failed: tr('PD cannot create the operator, because {why}.'),
  replication: tr('max-replicas'),
};

/** A sentence names so many rejected stores beside the first, and counts the rest. */
const maxOtherStores = 2;

/**
 * Returns the sentence for a blocked Region. `blocked.stores` are the stores that could take the peer if
 * `blocked.reason` did not prevent it.
 */
export function reasonMessage(blocked: BlockedNeed, explainer: Explainer): Message {
  const { reason, rule, stores } = blocked;
  if (reason in plainReasons) return message(plainReasons[reason as keyof typeof plainReasons]);
  if (reason in checkerFailureMessages)
    return message(messages.failed, {
      why: message(checkerFailureMessages[reason as keyof typeof checkerFailureMessages]),
    });
  // `fitting-have-one` means that every store that matches the rule already has a replica of the Region.
  if (rule !== undefined && (reason === 'label-constraint' || reason === 'fitting-have-one')) {
    const allStores = explainer.described.view.stores;
    const matchingCount = allStores.filter((store) =>
      matchesConstraints(store, rule.labelConstraints),
    ).length;
    const constraints = constraintsText(rule);
    if (reason === 'fitting-have-one' && constraints === '')
      return message(plainReasons['every-store-has-one']);
    // If a rule has no constraints, only exclusive labels can keep stores from matching it. PD uses a store with an
    // exclusive label only for rules that name that label.
    const tooFewTemplate = constraints === '' ? messages.exclusive : messages.nobodyFits;
    const template = reason === 'fitting-have-one' ? messages.fittingHaveOne : tooFewTemplate;
    return message(template, {
      rule: ruleName(rule),
      count: rule.count,
      constraints,
      found: matchingCount,
      all: allStores.length,
    });
  }
  const [first, ...others] = stores;
  const refusal = first?.refusals.find(({ code }) => code === reason);
  if (first === undefined || refusal === undefined) return message(plainReasons.unexplained);
  return message(others.length === 0 ? messages.noTarget : messages.noTargets, {
    rule: rule === undefined ? message(messages.replication) : ruleName(rule),
    store: explainer.nameOf(first.storeId),
    why: explainer.refusal(refusal).sentence,
    others: abbreviatedList(
      others.map(({ storeId }) => explainer.nameOf(storeId)),
      maxOtherStores,
    ),
  });
}

/** The messages for the reasons that need no figures. */
export const plainReasons = {
  'every-store-has-one': tr(
    'PD needs another store for a new replica, because every usable store already has a replica of the same Region.',
  ),
  'no-leader': tr(
    'PD cannot repair a Region without a quorum. Bring its stores back, or use unsafe recovery if they are gone for good.',
  ),
  'not-reported': tr(
    'No leader has reported the Region to PD, although most of its stores answer. That is normal for some minutes after PD restarts.',
  ),
  halted: tr('Scheduling is halted (schedule.halt-scheduling), so PD makes no operator at all.'),
  'no-pd': tr('PD has lost its majority, so it makes no operators, however much room there is.'),
  'replica-limit-zero': tr('PD’s replica-schedule-limit is 0, so PD repairs no Region.'),
  'not-down-long-enough': tr(
    'A peer is down. PD replaces it only after its store has been silent for max-store-down-time.',
  ),
  unexplained: tr('PD’s checkers can do nothing while the Region’s peers are pending or down.'),
} satisfies Partial<Record<BlockReason, Template>>;
