/** Builds the conditions and the headline of the verdict of `change`. */

import { type Message, message, tr } from '../../base/messages/message';
import { abbreviatedList } from '../../base/messages/name-lists';
import type { Unrendered } from '../../base/messages/rendered';
import { isTiKV } from '../../input/cluster/cluster';
import { knowsFill } from '../../model/disks/account/known-fill';
import type { AnswerOutcome } from '../../model/results/outcome';
import { type ChangeStep, interrupts } from '../../model/results/proposal/change-result';
import { type Check, trouble, verdictOf } from '../../model/results/verdict';
import { assumedFacts, roomAssumptions, scaleInAssumptions } from '../conditions/assumptions';
import { writeRefusalOf } from '../conditions/full-disks';
import { unclassifiedKeys } from './classes/refusals';
import { lostRoom } from './lost-room';
import { unknownVolumes } from './moving-pods/risks';
import { apiAssumptions } from './procedures/api-version';
import { getsSmallerDisks } from './replacement/room';
import type { Runbook, WrittenStep } from './runbook';
import { untimedStepCount } from './step-count';

const messages = {
  nothing: tr('Nothing to do'),
  online: tr('{verdict}, no downtime'),
  downtime: tr('{verdict}, with downtime in step {n}'),
  deletes: tr('{verdict}; step {n} deletes data of {owners}'),
  severalDelete: tr('{verdict}; steps {n} delete data of {owners}'),
  final: tr('{verdict}; step {n} has no rollback'),
  noted: tr('{verdict}; note the old values before step {n}'),
  risks: tr('{verdict}; read the risks first'),
  unclassified: tr('{verdict}, if {keys} can change like this: that is unknown'),
  unclassifiedShort: tr('It is unknown how {keys} can change'),
  room: tr('{verdict}, if the data fits: the disk usage is unknown'),
  refusing: tr('{verdict}, but {refusal}'),
  lessRoom: tr('{verdict}, if the data fits in {room} (was {before})'),
};

/**
 * Returns the verdict of a change. `summary` is the start of the headline: the number of steps and their duration, or a
 * refusal. This function appends the downtime, the limits of the rollback and the risks.
 */
export function changeOutcome(
  { refusals, risks, steps: drafts, difference, sides, cluster }: Runbook,
  steps: readonly Unrendered<ChangeStep>[],
  summary: Message,
): Unrendered<AnswerOutcome> {
  const today = sides.today.description;
  // The condition `order` means that there is a safe order of steps.
  if (refusals.length > 0) return verdictOf([{ what: 'order', trouble: trouble('failed', summary) }], []);
  const removesTikv =
    difference.removed.filter(isTiKV).length > difference.added.filter(isTiKV).length ||
    getsSmallerDisks({ difference, cluster });
  const outageStep = steps.find(interrupts);
  // A risk, or a step with an `effect` that users notice, may be an outage that the simulation misses. So the headline
  // promises "no downtime" only if there is neither.
  const serviceHeadline =
    steps.length === 0
      ? message(messages.nothing)
      : outageStep !== undefined
        ? message(messages.downtime, { verdict: summary, n: outageStep.n })
        : risks.length > 0 || drafts.some(({ kind }) => kind.effect)
          ? summary
          : message(messages.online, { verdict: summary });
  // The first step that deletes data, or else the first that cannot be undone (`isFinal`). Clean-up steps do not count,
  // because they only delete the leftovers of nodes.
  const irreversibleStep =
    steps.find(({ deletesData }) => deletesData) ??
    steps.find(({ isFinal }, index) => isFinal && !drafts[index]?.kind.isCleanUp);
  // The first step whose rollback needs old values that the user must write down beforehand.
  const notedStepIndex = drafts.findIndex((draft) => draft.noted.length > 0);
  // If the owners of the deleted data do not fit into the headline, the duration gives way.
  const count = untimedStepCount(steps.length);
  const shortVerdict =
    outageStep === undefined ? count : message(messages.downtime, { verdict: count, n: outageStep.n });
  const fullHeadlines = irreversibleStep?.deletesData
    ? deletionHeadlines(drafts, [serviceHeadline, shortVerdict])
    : irreversibleStep !== undefined
      ? [message(messages.final, { verdict: serviceHeadline, n: irreversibleStep.n })]
      : notedStepIndex >= 0
        ? [message(messages.noted, { verdict: serviceHeadline, n: notedStepIndex + 1 })]
        : [serviceHeadline];
  // The headlines are alternatives, longest first.
  const headlines =
    risks.length === 0
      ? fullHeadlines
      : [...fullHeadlines, serviceHeadline].map((headline) => message(messages.risks, { verdict: headline }));
  const warningIf = (isTrue: boolean) =>
    isTrue ? trouble('warning', ...headlines, serviceHeadline) : undefined;
  const isRoomUnknown = removesTikv && !knowsFill({ cluster: today });
  const lost = steps.length > 0 ? lostRoom(sides) : undefined;
  const roomHeadlines = lost
    ? [summary, count].map((verdict) => message(messages.lessRoom, { verdict, ...lost }))
    : [message(messages.room, { verdict: summary })];
  // The changed keys for which the catalogue of settings does not say whether the change is safe.
  const unclassified = unclassifiedKeys(difference);
  const unclassifiedHeadlines = [messages.unclassified, messages.unclassifiedShort].map((template) =>
    message(template, { verdict: summary, keys: abbreviatedList(unclassified) }),
  );
  // A change that makes nothing worse still cannot promise service on disks that take no writes before or after it.
  const refusal =
    steps.length > 0 &&
    !difference.added.some(isTiKV) &&
    writeRefusalOf(today) &&
    writeRefusalOf(sides.end());
  // In each condition, `trouble` says why the condition does not hold, and `rests` lists its assumptions.
  const conditions: Check[] = [
    {
      what: 'order',
      trouble: unknownVolumes(difference, summary),
      rests: [...scaleInAssumptions(today, difference.removed), ...apiAssumptions(difference)],
    },
    ...(unclassified.length === 0
      ? []
      : [{ what: 'settings' as const, trouble: trouble('unknown', ...unclassifiedHeadlines) }]),
    ...(refusal
      ? [
          {
            what: 'disks' as const,
            trouble: trouble('warning', message(messages.refusing, { verdict: count, refusal })),
          },
        ]
      : []),
    {
      what: 'service',
      trouble: warningIf(outageStep !== undefined),
      rests: steps.length === 0 ? [] : assumedFacts(today, 'replicas', 'storeStates', 'memberStates'),
    },
    {
      what: 'room',
      trouble: lost || isRoomUnknown ? trouble('unknown', ...roomHeadlines) : undefined,
      rests: removesTikv ? roomAssumptions(today) : [],
    },
    { what: 'rollback', trouble: warningIf(irreversibleStep !== undefined || notedStepIndex >= 0) },
    { what: 'risks', trouble: warningIf(risks.length > 0) },
  ];
  return verdictOf(conditions, [serviceHeadline]);
}

/** Returns the headlines that say whose data is deleted: in all steps that delete some, or else in the first of them. */
function deletionHeadlines(steps: readonly WrittenStep[], verdicts: readonly Message[]): Message[] {
  const deleting = steps.flatMap(({ deletesDataOf: owners }, index) =>
    owners.length === 0 ? [] : { n: `${index + 1}`, owners },
  );
  return [deleting, deleting.slice(0, 1)].flatMap((named) =>
    verdicts.map((verdict) =>
      message(named.length === 1 ? messages.deletes : messages.severalDelete, {
        verdict,
        n: abbreviatedList(named.map(({ n }) => n)),
        owners: abbreviatedList([...new Set(named.flatMap(({ owners }) => owners))]),
      }),
    ),
  );
}
