/** The conditions of `why`'s verdict. */

import { type Language, message, type Template, tr } from '../../base/messages/message';
import { printShare } from '../../base/units/print';
import { areRulesOpen } from '../../model/description/facts';
import { knowsFill } from '../../model/description/fill';
import type { AnswerOutcome } from '../../model/results/outcome';
import { type Trouble, trouble, verdictOf } from '../../model/results/verdict';
import type { WhyResult } from '../../model/results/why-result';
import {
  locationAssumption,
  pdAssumptions,
  quorumAssumptions,
  roomAssumptions,
} from '../conditions/assumptions';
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
  repairs: tr('Nothing blocks the repair'),
};

export function whyOutcome(
  { service, whole, failed }: Supposed,
  { verdict, overall, store }: Pick<WhyResult, 'verdict' | 'overall' | 'store'>,
  noQuorum: number,
  language: Language,
): AnswerOutcome {
  const { stuck = 0, count = 1 } = overall?.regions ?? {};
  const share = printShare(stuck / count);
  const when = (isTrue: boolean, status: Trouble['status'], template: Template) =>
    isTrue ? trouble(status, message(template, { share })) : undefined;
  const blocked = noQuorum > 0 ? messages.noQuorum : stuck > 0 ? messages.stuck : messages.blocked;
  const isOpen = service.pd === 'unknown' || whole.openIsolation.length > 0;
  const location = isOpen ? [locationAssumption(whole)] : [];
  const checks = [
    {
      what: 'pd',
      trouble:
        when(service.pd === 'lost', 'failed', messages.noPd) ??
        when(service.pd === 'unknown', 'unknown', messages.unknown),
      rests: [...location, ...pdAssumptions(whole)],
    },
    {
      what: 'scheduling',
      trouble:
        when(!verdict.ok, 'failed', blocked) ??
        when(whole.openIsolation.length > 0, 'unknown', messages.unknown) ??
        when(store !== undefined && areRulesOpen(whole, store), 'unknown', messages.rules) ??
        when(whole.refusedRules.length > 0, 'warning', messages.refused),
      rests: [...location, ...quorumAssumptions(whole)],
    },
    {
      what: 'repair',
      trouble: when(failed.size > 0 && !knowsFill({ cluster: whole }), 'unknown', messages.room),
      rests: roomAssumptions(whole),
    },
  ];
  // After a failure only the lost copies are judged. Others may wait as they did before.
  const isRepair = failed.size > 0 && overall !== undefined;
  return verdictOf(checks, [message(isRepair ? messages.repairs : messages.free)], language);
}
