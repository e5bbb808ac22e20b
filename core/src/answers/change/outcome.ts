/** Builds the conditions and the headline of the verdict of `change`. */

import { type Message, message, tr } from '../../base/messages/message';
import type { Unrendered } from '../../base/messages/rendered';
import { isTiKV } from '../../input/cluster/cluster';
import { knowsFill } from '../../model/description/fill';
import { type ChangeStep, interrupts } from '../../model/results/change-result';
import type { AnswerOutcome } from '../../model/results/outcome';
import { trouble, verdictOf } from '../../model/results/verdict';
import { assumedFacts, roomAssumptions, scaleInAssumptions } from '../conditions/assumptions';
import { listed } from '../conditions/name-lists';
import { unclassifiedKeys } from './classes/refusals';
import { apiAssumptions } from './procedures/api-version';
import type { Runbook } from './runbook';

const messages = {
  nothing: tr('Nothing to do'),
  online: tr('{verdict}, no downtime'),
  downtime: tr('{verdict}, with downtime in step {n}'),
  deletes: tr('{verdict}; step {n} deletes data'),
  final: tr('{verdict}; step {n} has no rollback'),
  noted: tr('{verdict}; note the old values before step {n}'),
  risks: tr('{verdict}; read the risks first'),
  unclassified: tr('{verdict}, if {keys} can change like this: that is unknown'),
  unclassifiedShort: tr('It is unknown how {keys} can change'),
  room: tr('{verdict}, if the data fits: the disk usage is unknown'),
};

/** Returns the outcome of a change. `verdict` states the steps and their duration, or that the change is refused. */
export function changeOutcome(
  { refusals, risks, steps: drafts, difference, sides }: Runbook,
  steps: readonly Unrendered<ChangeStep>[],
  verdict: Message,
): Unrendered<AnswerOutcome> {
  const today = sides.today.description;
  if (refusals.length > 0) return verdictOf([{ what: 'order', trouble: trouble('failed', verdict) }], []);
  const shrinks = difference.removed.filter(isTiKV).length > difference.added.filter(isTiKV).length;
  const outage = steps.find(interrupts);
  // A risk or a step's `effect` may be an outage that the simulation misses, so do not promise "no downtime" then.
  const service =
    steps.length === 0
      ? message(messages.nothing)
      : outage !== undefined
        ? message(messages.downtime, { verdict, n: outage.n })
        : risks.length > 0 || drafts.some(({ kind }) => kind.effect)
          ? verdict
          : message(messages.online, { verdict });
  const final =
    steps.find(({ deletesData }) => deletesData) ??
    steps.find(({ isFinal }, at) => isFinal && !drafts[at]?.kind.isCleanUp);
  const noted = drafts.findIndex((draft) => draft.noted.length > 0);
  const whole =
    final !== undefined
      ? message(final.deletesData ? messages.deletes : messages.final, { verdict: service, n: final.n })
      : noted >= 0
        ? message(messages.noted, { verdict: service, n: noted + 1 })
        : service;
  const headlines =
    risks.length === 0 ? [whole] : [whole, service].map((one) => message(messages.risks, { verdict: one }));
  const warning = (isTrue: boolean) => (isTrue ? trouble('warning', ...headlines, service) : undefined);
  const isRoomOpen = shrinks && !knowsFill({ cluster: today });
  const unknown = unclassifiedKeys(difference);
  const doubts = [messages.unclassified, messages.unclassifiedShort].map((one) =>
    message(one, { verdict, keys: listed(unknown) }),
  );
  const checks = [
    {
      what: 'order',
      rests: [...scaleInAssumptions(difference.before, difference.removed), ...apiAssumptions(difference)],
    },
    ...(unknown.length === 0 ? [] : [{ what: 'settings', trouble: trouble('unknown', ...doubts) }]),
    {
      what: 'service',
      trouble: warning(outage !== undefined),
      rests: steps.length === 0 ? [] : assumedFacts(today, 'replicas', 'storeStates', 'memberStates'),
    },
    {
      what: 'room',
      trouble: isRoomOpen ? trouble('unknown', message(messages.room, { verdict })) : undefined,
      rests: shrinks ? roomAssumptions(today) : [],
    },
    { what: 'rollback', trouble: warning(final !== undefined || noted >= 0) },
    { what: 'risks', trouble: warning(risks.length > 0) },
  ];
  return verdictOf(checks, [service]);
}
