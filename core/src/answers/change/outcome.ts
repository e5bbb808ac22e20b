/** Builds the conditions, the headline and the reason of the verdict of `change`. */

import { localized, type Message, message, render, tr, withoutRepeats } from '../../base/messages/message';
import { abbreviatedList } from '../../base/messages/name-lists';
import { asClause, paragraph } from '../../base/messages/punctuation';
import type { Unrendered } from '../../base/messages/rendered';
import { isTiKV } from '../../input/cluster/cluster';
import { knowsFill } from '../../model/disks/account/known-fill';
import { fitsHeadline } from '../../model/results/outcome';
import { type ChangeResult, type ChangeStep, interrupts } from '../../model/results/proposal/change-result';
import type { Topic } from '../../model/results/statements/remark';
import { type Check, type Trouble, trouble, verdictOf } from '../../model/results/verdict';
import { assumedFacts, roomAssumptions, scaleInAssumptions } from '../conditions/assumptions';
import { writeRefusalOf } from '../conditions/full-disks';
import { unclassifiedKeys } from './classes/refusals';
import { commitRemarks } from './commits';
import type { DeadlineNews } from './deadline/search';
import type { Gain } from './gain/gain';
import { gainRemarks } from './gain/remarks';
import { lostRoom } from './lost-room';
import { unknownVolumes } from './moving-pods/risks';
import { apiAssumptions } from './procedures/api-version';
import { getsSmallerDisks } from './replacement/room';
import type { Runbook, WrittenStep } from './runbook';

const messages = {
  nothing: tr('There is nothing to do'),
  oneRisk: tr('The change has a risk'),
  severalRisks: tr('The change has {count} risks'),
  onlyRisk: tr('The change needs no steps, but read about its risk before you rely on the new files'),
  onlyRisks: tr('The change needs no steps, but read its {count} risks before you rely on the new files'),
  same: tr('The running cluster needs no change to match the new files'),
  refused: tr('There is no safe way to make this change'),
  takes: tr('The change takes {verdict}'),
  online: tr('The change takes {verdict}, with no downtime'),
  downtime: tr('The change takes {verdict}, with downtime in step {n}'),
  serves: tr('All Regions keep serving in every step'),
  interrupts: tr('Requests fail during step {n}, so plan a maintenance window'),
  deletes: tr('Step {n} deletes data of {owners}'),
  severalDelete: tr('Steps {n} delete data of {owners}'),
  final: tr('Step {n} has no rollback'),
  unsafeToUndo: tr('Step {n} has no rollback, because undoing it would be unsafe'),
  noted: tr(
    'Note the old value of {names} before step {n}, because the rollback needs it and no file has it',
  ),
  risk: tr('The change has a risk, which you should read before you start'),
  risks: tr('The change has {count} risks, which you should read before you start'),
  unclassified: tr('It is unknown whether a running cluster can safely change {keys}'),
  room: tr('The change works only if the data fits on the remaining disks, and the disk usage is unknown'),
  refusing: tr('Before and after the change, {refusal}'),
  lessRoom: tr('The change works only if the data fits in {room}. Today there is room for {before}'),
  noGain: tr('The new TiKV add no room for data'),
  noGainBecause: tr('The change adds no room, because {cause}'),
  sentence: tr('{due}.'),
};

type Verdict = Unrendered<Pick<ChangeResult, 'outcome' | 'statements'>>;

/** Returns the verdict of a change, with a remark for each condition that does not hold. `length` is its steps and their time. */
export function changeVerdict(
  runbook: Runbook,
  steps: readonly Unrendered<ChangeStep>[],
  length: Message,
  { gain, deadline }: { gain?: Gain | undefined; deadline?: DeadlineNews | undefined } = {},
): Verdict {
  const { refusals, risks, steps: drafts, difference, sides, described } = runbook;
  const today = sides.today.described;
  // The condition `order` means that there is a safe order of steps.
  const [refused] = refusals;
  if (refused)
    return {
      outcome: verdictOf(
        [
          deadline?.missed
            ? { what: 'deadline', trouble: trouble('failed', deadline.missed) }
            : { what: 'order', trouble: trouble('failed', message(messages.refused)) },
        ],
        [],
      ),
      statements: [{ id: 'refused', topic: 'order', part: 'reason', rank: 'vital', text: refused.reason }],
    };
  const removesTikv =
    difference.removed.filter(isTiKV).length > difference.added.filter(isTiKV).length ||
    getsSmallerDisks({ difference, described });
  const outageStep = steps.find(interrupts);
  // A risk, or a step with an `effect` that users notice, may be an outage that the simulation misses. So the headline
  // promises "no downtime" only if there is neither.
  const riskCount = withoutRepeats(risks).length;
  const plain =
    steps.length === 0
      ? headlineWithoutSteps(risks, riskCount)
      : message(messages.takes, { verdict: length });
  const isQuiet = steps.length > 0 && risks.length === 0 && !drafts.some(({ kind }) => kind.effect);
  const withDowntime = outageStep && message(messages.downtime, { verdict: length, n: outageStep.n });
  const headline = withDowntime ?? (isQuiet ? message(messages.online, { verdict: length }) : plain);
  // The first step that deletes data, or else the first that cannot be undone (`isFinal`). Clean-up steps do not count,
  // because they only delete the leftovers of nodes.
  const irreversibleStep =
    steps.find(({ deletesData }) => deletesData) ??
    steps.find(({ isFinal }, index) => isFinal && !drafts[index]?.kind.isCleanUp);
  // The first step whose rollback needs old values that the user must write down beforehand.
  const notedStepIndex = drafts.findIndex((draft) => draft.noted.length > 0);
  const notedNames = drafts[notedStepIndex]?.noted.map(({ args }) => `${args.name}`);
  const noWayBack =
    irreversibleStep?.deletesData === false ? runbook.rollback[irreversibleStep.n - 1] : undefined;
  const rollbackLimit = irreversibleStep?.deletesData
    ? deletionOf(drafts)
    : irreversibleStep
      ? message(noWayBack?.refusal ? messages.unsafeToUndo : messages.final, { n: irreversibleStep.n })
      : notedNames &&
        message(messages.noted, { n: notedStepIndex + 1, names: abbreviatedList([...new Set(notedNames)]) });
  // A doubt about the change is a doubt about "no downtime" too.
  const troubleOf = (
    status: Trouble['status'],
    reason: Message | false | undefined,
    isDoubt = status === 'unknown',
  ) => (reason ? { status, reason, headlines: [isDoubt ? (withDowntime ?? plain) : headline] } : undefined);
  const isRoomUnknown = removesTikv && !knowsFill({ described: today });
  const lost = steps.length > 0 ? lostRoom(sides) : undefined;
  // The changed keys for which the catalogue of settings does not say whether the change is safe.
  const unclassified = unclassifiedKeys(difference);
  // A change that makes nothing worse still cannot promise service on disks that take no writes before or after it.
  const refusal =
    steps.length > 0 &&
    !difference.added.some(isTiKV) &&
    writeRefusalOf(today) &&
    writeRefusalOf(sides.end());
  const [oneRisk, severalRisks] =
    steps.length === 0 ? [messages.onlyRisk, messages.onlyRisks] : [messages.risk, messages.risks];
  // In each condition, `trouble` says why the condition does not hold, and `rests` lists its assumptions.
  const conditions: Check[] = [
    {
      what: 'order',
      trouble: troubleOf('unknown', unknownVolumes(difference)),
      rests: [...scaleInAssumptions(today, difference.removed), ...apiAssumptions(difference)],
    },
    ...(unclassified.length === 0
      ? []
      : [
          {
            what: 'settings' as const,
            trouble: troubleOf(
              'unknown',
              message(messages.unclassified, { keys: abbreviatedList(unclassified) }),
            ),
          },
        ]),
    ...(refusal
      ? [
          {
            what: 'disks' as const,
            trouble: troubleOf(
              'warning',
              message(messages.refusing, {
                refusal: localized((language) => asClause(render(refusal, language))),
              }),
              true,
            ),
          },
        ]
      : []),
    {
      what: 'service',
      trouble: troubleOf('warning', outageStep && message(messages.interrupts, { n: outageStep.n })),
      rests: steps.length === 0 ? [] : assumedFacts(today, 'replicas', 'storeStates', 'memberStates'),
    },
    {
      what: 'room',
      trouble: troubleOf(
        'unknown',
        lost ? message(messages.lessRoom, { ...lost }) : isRoomUnknown && message(messages.room),
      ),
      rests: removesTikv ? roomAssumptions(today) : [],
    },
    ...(deadline ? [{ what: 'deadline' as const, trouble: troubleOf('unknown', deadline.doubt) }] : []),
    ...(gain?.obstacle ? [{ what: 'gain' as const, trouble: noGain(gain.obstacle.clause) }] : []),
    { what: 'rollback', trouble: troubleOf('warning', rollbackLimit) },
    {
      what: 'risks',
      trouble: troubleOf(
        'warning',
        riskCount > 0 && message(riskCount === 1 ? oneRisk : severalRisks, { count: riskCount }),
      ),
    },
  ];
  const remarkOf = (topic: Topic, due: Message, status?: Trouble['status']) =>
    ({
      id: topic,
      topic,
      part: 'reason',
      rank: 'vital',
      status,
      text: paragraph([
        message(messages.sentence, { due }),
        ...((topic === 'rollback' && noWayBack?.noWayBackReasons.slice(0, 1)) || []),
      ]),
    }) as const;
  const remarks = conditions
    .flatMap(({ what, trouble: one }) => (one?.reason ? remarkOf(what, one.reason, one.status) : []))
    .sort((a, b) => Number(b.status === 'unknown') - Number(a.status === 'unknown'));
  const allWell = remarkOf('service', message(steps.length === 0 ? messages.same : messages.serves));
  const gains = gainRemarks(gain);
  const ofDeadline = (deadline?.sentences ?? []).map(
    (text, index) => ({ id: 'deadline', topic: `date:${index}`, part: 'why', rank: 'vital', text }) as const,
  );
  // Bad news precedes a gain. The lack of a gain has the headline, unless a doubt or an outage takes it.
  const isGainFirst = gain?.obstacle
    ? !outageStep && remarks.every(({ status }) => status !== 'unknown')
    : false;
  const ordered = isGainFirst ? [...gains, ...remarks] : [...remarks, ...gains];
  return {
    outcome: verdictOf(conditions, [headline]),
    statements: [
      ...ordered,
      ...(remarks.length > 0 ? [] : [allWell]),
      ...ofDeadline,
      ...(runbook.orderReason
        ? [
            {
              id: 'order-reason',
              topic: 'step:order',
              part: 'why',
              rank: 'vital',
              text: runbook.orderReason,
            } as const,
          ]
        : []),
      ...commitRemarks(runbook),
    ],
  };
}

function noGain(cause: Message | undefined): Trouble {
  const because = cause ? [message(messages.noGainBecause, { cause })] : [];
  return trouble('warning', ...because, message(messages.noGain));
}

/** States the first risk, if it has a short form that fits. Otherwise it counts the risks. */
function headlineWithoutSteps([first]: readonly Message[], count: number): Message {
  if (first === undefined) return message(messages.nothing);
  const counted = message(count === 1 ? messages.oneRisk : messages.severalRisks, { count });
  const { short } = first.template;
  return short
    ? localized((language) => {
        const text = render(message(short, first.args), language);
        return fitsHeadline(text) ? text : render(counted, language);
      })
    : counted;
}

/** Says which steps delete data, and whose. */
function deletionOf(steps: readonly WrittenStep[]): Message {
  const deleting = steps.flatMap(({ deletesDataOf: owners }, index) =>
    owners.length === 0 ? [] : { n: `${index + 1}`, owners },
  );
  return message(deleting.length === 1 ? messages.deletes : messages.severalDelete, {
    n: abbreviatedList(deleting.map(({ n }) => n)),
    owners: abbreviatedList([...new Set(deleting.flatMap(({ owners }) => owners))]),
  });
}
