/** Builds the conditions of the verdict of `why`. */

import { message, type Template, tr } from '../../base/messages/message';
import { listOf } from '../../base/messages/punctuation';
import type { Unrendered } from '../../base/messages/rendered';
import { printShare } from '../../base/units/print';
import { areRulesOpen } from '../../model/description/facts';
import { knowsFill } from '../../model/description/fill';
import { partName } from '../../model/results/names';
import type { AnswerOutcome } from '../../model/results/outcome';
import { type Trouble, trouble, verdictOf } from '../../model/results/verdict';
import type { WhyResult } from '../../model/results/why-result';
import {
  locationAssumption,
  pdAssumptions,
  quorumAssumptions,
  roomAssumptions,
} from '../conditions/assumptions';
import type { Breach } from '../conditions/breaches';
import { lossChecks } from '../conditions/loss-checks';
import { afterNamedLoss } from '../judge/losses';
import type { Supposed } from './supposed';

const messages = {
  noPd: tr('PD has no majority and schedules nothing'),
  noQuorum: tr('PD cannot repair Regions that have no quorum'),
  stuck: tr('PD cannot place {share} of the Regions as the rules ask'),
  blocked: tr('Something blocks PD’s scheduling'),
  unknown: tr('Cannot tell: the location of some nodes is unknown'),
  room: tr('Cannot tell whether the repair fits: the data or the disks are unknown'),
  rules: tr('Cannot tell: PD’s placement rules are unknown'),
  refused: tr('PD would refuse some rules, and goes on without them'),
  free: tr('Nothing blocks PD’s scheduling'),
  waits: tr('The lost copies wait for {failure} to return'),
  survives: tr('Survives the loss of {failure}'),
  fails: { ...tr('If {failure} fails, {why}'), short: tr('One failure can stop the service') },
  open: tr('Cannot tell: {why}'),
  repairs: tr('Nothing blocks the repair'),
};

/** The reasons for which copies wait for their zone or machine by design. */
const waiting: readonly string[] = [
  'isolation',
  'every-store-has-one',
  'fitting-have-one',
  'down',
  'removing',
];

/** Returns the verdict on PD's scheduling. A supposed failure also gets the conditions that every command gives it. */
export function whyOutcome(
  { service, whole, failed, domains }: Supposed,
  { verdict, overall, store }: Pick<Unrendered<WhyResult>, 'verdict' | 'overall' | 'store'>,
  noQuorum: number,
): Unrendered<AnswerOutcome> {
  const { stuck = 0, count = 1 } = overall?.regions ?? {};
  const share = printShare(stuck / count);
  const when = (isTrue: boolean, status: Trouble['status'], template: Template) =>
    isTrue ? trouble(status, message(template, { share })) : undefined;
  const after = domains.length === 0 ? undefined : afterNamedLoss(whole, domains);
  const failure = listOf([...new Set(domains.map(({ path }) => partName(path, { among: whole.nodes })))]);
  const waits =
    after !== undefined &&
    stuck > 0 &&
    overall?.blockedBy.every(({ reason }) => waiting.includes(reason)) === true;
  const breaks = ({ status, why }: Breach) => [
    message(status === 'failed' ? messages.fails : messages.open, { failure, why }),
  ];
  const losses =
    after && lossChecks(whole, [{ after, survives: [message(messages.survives, { failure })], breaks }]);
  const ofLoss = losses?.find(({ what }) => what === 'pd')?.trouble;
  const isOpen = service.pd === 'unknown' || whole.openIsolation.length > 0;
  const location = isOpen ? [locationAssumption(whole)] : [];
  const pd = {
    what: 'pd',
    trouble:
      when(service.pd === 'lost', 'failed', messages.noPd) ??
      (ofLoss?.likelyHolds === undefined ? undefined : ofLoss) ??
      when(service.pd === 'unknown', 'unknown', messages.unknown),
    rests: [...location, ...pdAssumptions(whole)],
  };
  const scheduling = {
    what: 'scheduling',
    trouble:
      when(noQuorum > 0 && !verdict.ok, 'failed', messages.noQuorum) ??
      when(whole.openIsolation.length > 0, 'unknown', messages.unknown) ??
      when(!verdict.ok && !waits, 'warning', stuck > 0 ? messages.stuck : messages.blocked) ??
      when(store !== undefined && areRulesOpen(whole, store), 'unknown', messages.rules) ??
      when(whole.refusedRules.length > 0, 'warning', messages.refused),
    rests: [...location, ...quorumAssumptions(whole)],
  };
  const room = {
    what: 'room',
    trouble: when(failed.size > 0 && !waits && !knowsFill({ cluster: whole }), 'unknown', messages.room),
    rests: roomAssumptions(whole),
  };
  const others = losses?.filter(({ what }) => what !== 'pd') ?? [{ what: 'repair', rests: room.rests }];
  // After a failure only the lost copies are judged. Other copies may still wait as they did before.
  const good = waits
    ? messages.waits
    : failed.size > 0 && overall !== undefined
      ? messages.repairs
      : messages.free;
  return verdictOf(
    [pd, scheduling, ...(failed.size > 0 ? [room] : []), ...others],
    [message(good, { failure })],
  );
}
