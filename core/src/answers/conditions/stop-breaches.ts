/**
 * Decides which conditions a planned stop breaks. It differs from a loss in that the nodes return: their replicas need no
 * repair, and the user can still choose to stop fewer of them.
 */

import { withFields } from '../../base/collections/lazy-fields';
import { message, type Template, tr } from '../../base/messages/message';
import type { Unrendered } from '../../base/messages/rendered';
import { guessedLoadIn } from '../../model/capacity/guesses';
import type { Description } from '../../model/description/describe';
import type { Node } from '../../model/description/nodes';
import type { Wave } from '../../model/results/maintenance-result';
import type { ConditionName } from '../../model/results/outcome';
import type { CompanionLoss } from '../../model/results/results';
import { isWorse } from '../../model/results/verdict';
import type { IntervalEnd } from '../../model/sizing/intervals';
import { type AfterLoss, type Breach, breachesBeforeRepair, isEstimated, isOutage } from './breaches';
import { writeRefusalOf } from './full-disks';

/** The state of a cluster while some nodes are stopped on purpose. */
export interface AfterStop {
  /** Its quorums count pending and down peers as absent. */
  readonly loss: AfterLoss;
  /** The fraction of all Regions that certainly have no majority, over all classes of data. */
  readonly unavailable: number;
  /** The running stores whose pending or down peers cost a majority. */
  readonly behind: readonly Node[];
  /** True if DR auto-sync leaves the state `sync`. */
  readonly leavesSync: boolean;
  readonly companions: readonly Unrendered<CompanionLoss>[];
  readonly cpu: Wave['cpu'];
}

export interface StopBreach extends Pick<Breach, 'status' | 'why' | 'guess'> {
  readonly what: ConditionName;
  /** Absent for a condition that only a planned stop can break. */
  readonly cause?: Breach['cause'];
}

const messages = {
  changefeeds: tr('the changefeeds stop'),
  synchrony: tr('DR auto-sync turns asynchronous'),
  logFills: tr('the Raft log fills the disks of the other stores'),
  logMayFill: tr('the Raft log may fill other disks'),
};

/**
 * Returns the breaches, the worst first. `logFillsAt` is the lowest estimate of the writes at which the log that the other
 * stores keep fills a disk.
 */
export function stopBreachesOf(
  described: Description,
  stop: AfterStop,
  logFillsAt?: IntervalEnd,
): StopBreach[] {
  const { loss, leavesSync, companions } = stop;
  // The stopped stores keep their data.
  const ofLoss = breachesBeforeRepair(described, withFields(loss, { quorums: { ...loss.quorums, lost: 0 } }))
    // The verdict names an unchecked load among its assumptions.
    .filter(({ cause }) => cause !== 'unknown-cores')
    .map((breach) => ({ ...breach, status: plannedStatusOf(breach) }))
    .sort((a, b) => Number(isOutage(b)) - Number(isOutage(a)));
  const refusal = writeRefusalOf(described);
  const warning = (what: ConditionName, template: Template, applies: boolean): StopBreach[] =>
    applies ? [{ what, status: 'warning', why: message(template) }] : [];
  const stopsChangefeeds = companions.some(({ role, takeOver }) => role === 'ticdc' && takeOver.length === 0);
  const breaches: StopBreach[] = [
    ...(refusal ? [{ what: 'writes', status: 'failed', why: refusal } as const] : []),
    ...(logFillsAt === 'low'
      ? [{ what: 'disks', status: 'failed', why: message(messages.logFills) } as const]
      : []),
    ...warning('disks', messages.logMayFill, logFillsAt === 'mid'),
    ...warning('synchrony', messages.synchrony, leavesSync),
    ...ofLoss,
    ...warning('changefeeds', messages.changefeeds, stopsChangefeeds),
  ];
  return breaches.sort(worstStatusFirst);
}

export function worstStatusFirst(a: Pick<StopBreach, 'status'>, b: Pick<StopBreach, 'status'>): number {
  return Number(isWorse(b.status, a.status)) - Number(isWorse(a.status, b.status));
}

/** A guess and TiFlash only warn. Nobody should stop the last TiProxy on purpose, even if applications can do without it. */
function plannedStatusOf(breach: Breach): Breach['status'] {
  const { what, status } = breach;
  if (isEstimated(breach) || what === 'tiflash') return 'warning';
  return what === 'tiproxy' && status === 'warning' ? 'failed' : status;
}

/** Returns the busy resources whose use is measured or stated, with the used fraction of each. */
export function statedLoadsOf(described: Description, { loss }: AfterStop): Map<string, number> {
  const loads = new Map<string, number>();
  for (const { scope, component = scope, resource, at, guess } of loss.load.busy) {
    if (guess || resource === 'disk-space' || guessedLoadIn(described, resource, component)) continue;
    // The busiest machine has its address as the scope, and it is another one in each stop.
    const key = `${component.includes('=') ? 'machine' : component} ${resource}`;
    loads.set(key, Math.max(at, loads.get(key) ?? 0));
  }
  return loads;
}
