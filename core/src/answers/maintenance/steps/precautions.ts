/** Writes the steps that change settings before the first wave, and those that undo them after the last. */

import { message, tr } from '../../../base/messages/message';
import { printDuration } from '../../../base/units/print';
import type { ClusterAccess } from '../../actions/action';
import { setPdSetting } from '../../actions/pd-settings';
import { type MaintenanceWork, precautionsOf } from '../work';
import type { Precaution } from './draft';
import { pausedOperator } from './paused-operator';

const messages = {
  raise: tr('Raise max-store-down-time from {from} to {to}, so that PD does not replace a stopped store.'),
  raised: tr(
    'This also delays real repairs until you set it back. If PD has another value than {from}, the command changes nothing. Then plan again with that value.',
  ),
  restore: tr('Set max-store-down-time back to {from}.'),
  restoreAnyway: tr('Do this also if you end the work early. The higher value never expires.'),
};

const minuteMs = 60_000;

/** The commands refuse a value that the files do not show, because they could not restore it. */
function longerDownTime(fromMs: number, toMs: number): Precaution {
  const args = { from: printDuration(fromMs), to: printDuration(toMs) };
  const expect = (...values: number[]) =>
    `down_time_is ${values.map((ms) => Math.round(ms / minuteMs)).join(' ')}`;
  const set = (access: ClusterAccess, ms: number) => ({
    access,
    isVital: true as const,
    chain: [
      expect(fromMs, toMs),
      ...setPdSetting(
        'schedule.max-store-down-time',
        ms % minuteMs === 0 ? `${ms / minuteMs}m` : `${ms / 1000}s`,
      ).commands(access),
    ],
  });
  return {
    take: (access) => ({
      title: message(messages.raise, args),
      cautions: [message(messages.raised, args)],
      ...set(access, toMs),
    }),
    expect: () => [expect(toMs)],
    undo: (access) => ({
      title: message(messages.restore, args),
      cautions: [message(messages.restoreAnyway)],
      ...set(access, fromMs),
    }),
  };
}

/** Returns the precautions in the order in which they are taken. */
export function precautionsFor(work: MaintenanceWork): Precaution[] {
  const { downTime, pausesFailover } = precautionsOf(work);
  return [
    ...(pausesFailover ? [pausedOperator(work)] : []),
    ...(downTime ? [longerDownTime(downTime.fromMs, downTime.toMs)] : []),
  ];
}
