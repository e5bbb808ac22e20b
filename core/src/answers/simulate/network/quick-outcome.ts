/** Gives the headline of a simulation of cut links without running it. */

import type { Unrendered } from '../../../base/messages/rendered';
import { withNodes } from '../../../model/network/network';
import { isCutAffecting, reachOf, reachStatus } from '../../../model/network/reach';
import type { AnswerOutcome } from '../../../model/results/outcome';
import { verdictOf } from '../../../model/results/verdict';
import { pdLeaderAtStart, type Script } from '../../../simulator/simulation/script/script';
import { siteReachesOf } from '../../cuts/site-reach';
import { placedDataOf } from '../../judge/kinds/placed-data';
import { cutTrouble } from './cut';

/**
 * Returns the verdict if the script only cuts links, and requests then keep failing although every majority holds.
 * Returns undefined otherwise, because the headline then depends on elections and their times.
 */
export function quickCutOutcome(script: Script): Unrendered<AnswerOutcome> | undefined {
  const { network, nodes, requests } = script.start;
  const cuts = script.steps.flatMap((step) => (step.kind === 'fail' && step.cut ? [step.cut] : []));
  if (cuts.length < script.steps.length || nodes.some(({ isDown }) => isDown)) return undefined;
  const pdLeader = pdLeaderAtStart(script);
  const none = new Set<string>();
  const situation = {
    ...requests,
    cuts,
    silent: none,
    cutOff: none,
    pdLeader,
    data: placedDataOf(script.start),
  };
  const reach = reachOf(withNodes(network, nodes, pdLeader), situation);
  if (!isCutAffecting(reach) || reach.failing.high === 0 || reach.offline > 0 || reach.seats.length === 0)
    return undefined;
  const status = reachStatus(reach);
  const trouble = cutTrouble(reach, { status, ...siteReachesOf(reach, 0, status === 'unknown') });
  return trouble && verdictOf([{ what: 'requests', trouble }], []);
}
