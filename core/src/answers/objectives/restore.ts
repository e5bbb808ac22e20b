/** Judges `objectives.restore`: whether a restore fits on the disks, and how long it takes. */

import { slowestSsd } from '../../base/facts/hardware';
import { unhashed } from '../../base/findings/fingerprint';
import { localized, message, tr } from '../../base/messages/message';
import { byteUnitOf, printBytes, printDuration } from '../../base/units/print';
import { printFigure } from '../../engines/formula/derivation';
import { backupSheet, tooSmallForRestore } from '../../model/capacity/durations';
import { isBeyond } from '../../model/capacity/usage';
import type { Description } from '../../model/description/describe';
import { trouble } from '../../model/results/verdict';
import { knowsDiskSpeeds } from '../../model/sizing/backups/inputs';
import { familiesOf, printDisk } from '../../model/sizing/families';
import type { ObjectiveJudgement } from './judgement';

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
  small: {
    ...tr('A restore writes {bytes} to a TiKV disk of {size}, because BR spreads it evenly'),
    short: tr('A restore does not fit on a TiKV disk of {size}'),
  },
  smallInMonth: {
    ...tr('In month {month}, a restore writes {bytes} to a TiKV disk of {size}'),
    short: tr('A restore will outgrow a TiKV disk of {size}'),
  },
  growOne: tr('To make room for a restore, grow the TiKV disk of {size} to {least}.'),
  grow: tr('To make room for a restore, grow the {count} smallest TiKV disks to {least}.'),
  replay: {
    ...tr('With the replay of a day’s log, a restore takes about {got} (goal {wanted})'),
    short: tr('With the log, a restore takes about {got}'),
  },
  moreSnapshots: tr(
    'To meet the goal, take a snapshot every {interval}, which leaves less log to replay. If you stay with daily snapshots, set objectives.restore to {time}.',
  ),
  allowReplay: tr('Even hourly snapshots leave too much log to replay, so set objectives.restore to {time}.'),
  data: tr('The amount of data to restore is unknown'),
};

/**
 * Judges the restore for the data of `month`. It uses the middle estimates, as the `size` command does for its node
 * counts. A missed objective has the cause `space` if a disk is too small, `capacity` when more stores would be fast enough, and
 * otherwise `time`. Returns
 * undefined if the plan has no such objective.
 */
export function judgeRestore(described: Description, month: number): ObjectiveJudgement | undefined {
  const { subject, growing } = described.demand;
  const goalMs = subject.plan?.objectives.restore?.value.mid;
  if (goalMs === undefined) return undefined;
  const goalSeconds = goalMs / 1000;
  const sheet = backupSheet(described, month);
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
  const space = judgeSpace(described, month);
  if (space) return space;
  if (isBeyond(restoreSeconds / goalSeconds, 1)) {
    const template = growing.data(month, 'mid') > 1 ? messages.lateInMonth : messages.late;
    return { status: 'missed', cause: 'capacity', message: message(template, args) };
  }
  const logHours = Math.min(24, mid('log_retention') / 3600);
  const ofReplay = replayCaveat(restoreSeconds * 1000, mid('replay_time') * 1000, logHours, goalMs);
  const fullestStoreBytes = mid('snapshot_bytes') * mid('fullest_store_share');
  // The fullest store must write all its bytes in the time that remains after the restore's start-up.
  const neededBandwidth = fullestStoreBytes / (goalSeconds - mid('restore_start')) / mid('bulk_write_share');
  // If the disk speeds are unknown, the objective counts as met only if even the slowest SSD is fast enough.
  if (knowsDiskSpeeds(subject) || neededBandwidth <= slowestSsd.bandwidth)
    return { status: 'met', message: message(messages.met, args), ...ofReplay };
  const speed = printFigure(Math.ceil(neededBandwidth / 1e7) * 1e7, 'B/s');
  return {
    status: 'unknown',
    missing: 'hardware',
    message: message(messages.disks, { ...args, speed }),
    ...ofReplay,
  };
}

/** Returns the miss if a store's even share of the data does not fit on its disk. If it fits today, that only warns. */
function judgeSpace(described: Description, month: number): ObjectiveJudgement | undefined {
  const disks = tooSmallForRestore(described, month);
  const [tightest] = disks;
  if (tightest === undefined) return undefined;
  const [today] = month === 0 ? disks : tooSmallForRestore(described, 0);
  const { restoredBytes, sizeBytes } = today ?? tightest;
  const { subject } = described.demand;
  const families = familiesOf(subject.cluster, subject.plan);
  const leastBytes = Math.max(...disks.map((disk) => disk.leastBytes));
  // Two digits, rounded up.
  const { size: unit } = byteUnitOf(leastBytes, families.disk);
  const step = unit * 10 ** (Math.floor(Math.log10(leastBytes / unit)) - 1);
  const args = {
    month,
    count: disks.length,
    bytes: unhashed(localized(() => printBytes(restoredBytes, families.disk))),
    size: printDisk(sizeBytes, families),
    least: printBytes(step * Math.ceil(leastBytes / step - 1e-9), families.disk),
  };
  const why = message(today ? messages.small : messages.smallInMonth, args);
  return {
    status: 'missed',
    cause: 'space',
    message: why,
    ...(!today && { caveat: trouble('warning', why) }),
    fitsWith: Math.ceil(subject.stores * tightest.need),
    cure: message(disks.length === 1 ? messages.growOne : messages.grow, args),
  };
}

/** Returns a warning if the goal is met only without the replay of the log, with the snapshots or the goal that would do. */
function replayCaveat(
  restoreMs: number,
  replayMs: number,
  logHours: number,
  goalMs: number,
): Pick<ObjectiveJudgement, 'caveat' | 'cure'> {
  const totalMs = restoreMs + replayMs;
  if (!isBeyond(totalMs / goalMs, 1)) return {};
  // The advised goal is a whole hour, or else a multiple of five minutes.
  const stepMs = totalMs > 3_600_000 ? 3_600_000 : 300_000;
  const [got, wanted] = [printDuration(totalMs), printDuration(goalMs)];
  // `replayMs` is for the log of `logHours`. These are the whole hours of log for which the goal leaves time.
  const hours = Math.floor((logHours * (goalMs - restoreMs)) / replayMs);
  return {
    caveat: trouble('warning', message(messages.replay, { got, wanted })),
    cure: message(hours >= 1 ? messages.moreSnapshots : messages.allowReplay, {
      time: printDuration(stepMs * Math.ceil(totalMs / stepMs), 'exact'),
      interval: printDuration(hours * 3_600_000, 'exact'),
    }),
  };
}
