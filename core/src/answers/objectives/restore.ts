/** Compares the duration of a restore with `objectives.restore`. */

import { slowestSsd } from '../../base/facts/hardware';
import { unhashed } from '../../base/findings/fingerprint';
import { message, tr } from '../../base/messages/message';
import { printDuration } from '../../base/units/print';
import { printFigure } from '../../engines/formula/derivation';
import { backupSheet } from '../../model/capacity/durations';
import { isBeyond } from '../../model/capacity/usage';
import type { Description } from '../../model/description/describe';
import { knowsDiskSpeeds } from '../../model/sizing/backups/inputs';
import type { Judgement } from './judgement';

const messages = {
  met: tr('A restore takes about {got}'),
  late: tr('A restore takes about {got} (goal {wanted})'),
  lateInMonth: tr('In month {month}, a restore takes about {got} (goal {wanted})'),
  never: {
    ...tr('No cluster restores {bytes} within {wanted}: allow at least {least}'),
    short: tr('A restore takes at least {least}'),
  },
  disks: {
    ...tr('Restores within {wanted} if each TiKV disk has a bandwidth of {speed}'),
    short: tr('The restore needs disks of {speed}'),
  },
  data: tr('The amount of data to restore is unknown'),
};

/**
 * Judges the restore for the data of `month`. It uses the middle estimates, as the `size` command does for its node
 * counts. A missed objective has the cause `capacity` when more stores would help, and otherwise `time`. Returns
 * undefined if the plan has no such objective.
 */
export function judgeRestore(cluster: Description, month: number): Judgement | undefined {
  const { subject, growing } = cluster.demand;
  const goalMs = subject.plan?.objectives.restore?.value.mid;
  if (goalMs === undefined) return undefined;
  const goalSeconds = goalMs / 1000;
  const sheet = backupSheet(cluster, month);
  const mid = (name: string) => sheet.value(name)?.mid ?? 0;
  // `restore_time_least` is the duration with unlimited stores. It is undefined if the amount of data is unknown.
  if (sheet.value('restore_time_least') === undefined)
    return { status: 'unknown', missing: 'workload', message: message(messages.data) };
  // `unhashed` keeps an estimate out of the hash that identifies a finding, because estimates may change.
  const formatSeconds = (seconds: number) => unhashed(printDuration(seconds * 1000));
  // The time is undefined if a store cannot write, in which case the restore never ends.
  const restoreSeconds = sheet.value('restore_time')?.mid ?? Number.POSITIVE_INFINITY;
  const args = { got: formatSeconds(restoreSeconds), wanted: formatSeconds(goalSeconds), month };
  if (mid('restore_time_least') >= goalSeconds) {
    const nextWholeMinute = formatSeconds(60 * (Math.floor(mid('restore_time_least') / 60) + 1));
    const bytes = printFigure(mid('snapshot_bytes'), 'B');
    return {
      status: 'missed',
      cause: 'time',
      message: message(messages.never, { ...args, bytes, least: nextWholeMinute }),
    };
  }
  if (isBeyond(restoreSeconds / goalSeconds, 1)) {
    const template = growing.data(month, 'mid') > 1 ? messages.lateInMonth : messages.late;
    return { status: 'missed', cause: 'capacity', message: message(template, args) };
  }
  const fullestStoreBytes = mid('snapshot_bytes') * mid('fullest_store_share');
  // The fullest store must write all its bytes in the time that remains after the restore's start-up.
  const neededBandwidth = fullestStoreBytes / (goalSeconds - mid('restore_start')) / mid('bulk_write_share');
  // If the disk speeds are unknown, the objective counts as met only if even the slowest SSD is fast enough.
  if (knowsDiskSpeeds(subject) || neededBandwidth <= slowestSsd.bandwidth)
    return { status: 'met', message: message(messages.met, args) };
  const speed = printFigure(Math.ceil(neededBandwidth / 1e7) * 1e7, 'B/s');
  return { status: 'unknown', missing: 'hardware', message: message(messages.disks, { ...args, speed }) };
}
