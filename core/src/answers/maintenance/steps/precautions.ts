/** Writes the steps that change settings before the first wave, and those that undo them after the last. */

import { message, tr } from '../../../base/messages/message';
import { printDuration } from '../../../base/units/print';
import type { ClusterAccess } from '../../actions/action';
import { pdCommand } from '../../actions/pd-ctl';
import { setDownTime } from '../../actions/planned-stop/down-time';
import { type MaintenanceWork, precautionsOf } from '../work';
import type { Precaution } from './draft';
import { expectPause, pausedOperator } from './paused-operator';

const messages = {
  raise: tr('Raise max-store-down-time from {from} to {to}, so that PD does not replace a stopped store.'),
  raised: tr(
    'This also delays real repairs until you set it back. If PD has another value than {from}, the command changes nothing. Then plan again with that value.',
  ),
  restore: tr('Set max-store-down-time back to {from}.'),
  restoreAnyway: tr('Do this also if you end the work early. The higher value never expires.'),
};

const minuteMs = 60_000;

const expect = (...values: number[]) =>
  `down_time_is ${values.map((ms) => Math.round(ms / minuteMs)).join(' ')}`;

/** The commands refuse a value that the files do not show, because they could not restore it. */
function longerDownTime(fromMs: number, toMs: number): Precaution {
  const args = { from: printDuration(fromMs), to: printDuration(toMs) };
  const set = (access: ClusterAccess, ms: number) => ({
    access,
    isVital: true as const,
    chain: [expect(fromMs, toMs), pdCommand(setDownTime(ms))],
  });
  return {
    take: (access) => ({
      title: message(messages.raise, args),
      cautions: [message(messages.raised, args)],
      ...set(access, toMs),
    }),
    undo: (access) => ({
      title: message(messages.restore, args),
      cautions: [message(messages.restoreAnyway)],
      ...set(access, fromMs),
    }),
  };
}

/**
 * Returns the commands that fail unless the settings which the work needs are in force. Each wave runs them before it stops
 * anything. They also cover what an earlier job has left, because the user may have undone that since.
 */
export function expectPrecautions(work: MaintenanceWork, access: ClusterAccess): string[] {
  const { needsPause, neededDownTimeMs } = precautionsOf(work);
  return [
    ...(needsPause ? expectPause(work.described, access) : []),
    ...(neededDownTimeMs === undefined ? [] : [expect(neededDownTimeMs)]),
  ];
}

/** Returns the precautions in the order in which they are taken. */
export function precautionsFor(work: MaintenanceWork): Precaution[] {
  const { downTime, pausesFailover } = precautionsOf(work);
  return [
    ...(pausesFailover ? [pausedOperator(work)] : []),
    ...(downTime ? [longerDownTime(downTime.fromMs, downTime.toMs)] : []),
  ];
}
