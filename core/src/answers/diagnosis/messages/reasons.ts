/** Explains why PD cannot repair a Region, in a sentence with the figures and the remedy. */

import { type Message, message, render, type Template, tr } from '../../../base/messages/message';
import { joined } from '../../../base/messages/punctuation';
import { matchesConstraints } from '../../../engines/placement/label-constraint';
import type { Explainer } from '../explainer';
import type { Blocked, Reason } from '../want';
import { constraintsText, ruleName } from './constraints';
import { failures } from './failures';

const messages = {
  place: tr('PD finds no store for a peer of {rule}. {stores}: {why}.'),
  nobodyFits: tr(
    '{rule} needs stores with {constraints}: {count} of them, and {found} of {all} fit. Give more stores such labels, or change the rule.',
  ),
  exclusive: tr(
    '{rule} needs {count} stores, and may use {found} of {all}: the others have exclusive labels that it does not name.',
  ),
  fittingHaveOne: tr(
    'All stores that fit {rule} ({constraints}) already have a peer of the Region. It needs another such store.',
  ),
  failed: tr('PD cannot create the operator: {why}.'),
  likewise: tr('{stores} (and {count} more)'),
  replication: tr('max-replicas'),
};

/** The maximum number of stores that a sentence names. The rest are counted. */
const namedMost = 3;

export function reasonMessage(blocked: Blocked, explainer: Explainer): Message {
  const { reason, rule, stores } = blocked;
  if (reason in plainReasons) return message(plainReasons[reason as keyof typeof plainReasons]);
  if (reason in failures)
    return message(messages.failed, { why: message(failures[reason as keyof typeof failures]) });
  if (rule !== undefined && (reason === 'label-constraint' || reason === 'fitting-have-one')) {
    const all = explainer.cluster.view.stores;
    const found = all.filter((store) => matchesConstraints(store, rule.labelConstraints)).length;
    const constraints = constraintsText(rule);
    const few = constraints === '' ? messages.exclusive : messages.nobodyFits;
    const template = reason === 'fitting-have-one' ? messages.fittingHaveOne : few;
    return message(template, {
      rule: ruleName(rule),
      count: rule.count,
      constraints,
      found,
      all: all.length,
    });
  }
  const sentences = stores.map(({ refusals }) => {
    const refusal = refusals.find(({ code }) => code === reason);
    return refusal === undefined ? '' : explainer.refusal(refusal).sentence;
  });
  const [why = ''] = sentences;
  if (why === '') return message(plainReasons.unexplained);
  const text = render(why, 'en');
  const alike = stores.filter((_, at) => render(sentences[at] ?? '', 'en') === text).slice(0, namedMost);
  const names = joined(
    alike.map(({ storeId }) => explainer.nameOf(storeId)),
    'comma',
  );
  const count = stores.length - alike.length;
  return message(messages.place, {
    rule: rule === undefined ? message(messages.replication) : ruleName(rule),
    stores: count === 0 ? names : message(messages.likewise, { stores: names, count }),
    why,
  });
}

/** The messages for the reasons that need no figures. */
export const plainReasons = {
  'every-store-has-one': tr(
    'Every store already has a peer of the Region. Another copy needs another store.',
  ),
  'no-leader': tr(
    'PD cannot repair a Region without a quorum. Bring its stores back, or use unsafe recovery if they are gone for good.',
  ),
  halted: tr('Scheduling is halted (schedule.halt-scheduling): PD makes no operator at all.'),
  'no-pd': tr('PD has lost its majority, so it makes no operators, however much room there is.'),
  'replica-limit-zero': tr('replica-schedule-limit is 0: PD’s checkers repair nothing.'),
  'not-down-long-enough': tr(
    'A peer is down. PD replaces it only after its store has been silent for max-store-down-time.',
  ),
  unexplained: tr('PD’s checkers can do nothing while the Region’s peers are pending or down.'),
} satisfies Partial<Record<Reason, Template>>;
