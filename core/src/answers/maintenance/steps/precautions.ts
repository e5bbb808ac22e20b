/** Writes the steps that change settings before the first wave, and those that undo them after the last. */

import { message, tr } from '../../../base/messages/message';
import { printDuration } from '../../../base/units/print';
import { manifestsOf } from '../../../model/difference/manifests';
import type { ClusterAccess } from '../../actions/action';
import { objectCommand, patchObject } from '../../actions/kubectl';
import { setPdSetting } from '../../actions/pd-settings';
import { withOutputCheck } from '../../actions/shell';
import { isPaused, type MaintenanceWork, precautionsOf } from '../work';
import type { WaveStepDraft } from './draft';

const messages = {
  raise: tr('Raise max-store-down-time from {from} to {to}, so that PD does not replace a stopped store.'),
  raised: tr(
    'This also delays real repairs until you set it back. If PD has another value than {from}, the command changes nothing. Then plan again with that value.',
  ),
  restore: tr('Set max-store-down-time back to {from}.'),
  restoreAnyway: tr('Do this also if you end the work early. The higher value never expires.'),
  pause: tr('Pause TiDB Operator, so that it does not replace a stopped Pod.'),
  paused: tr(
    'Otherwise it deletes the membership and the volume claim of a PD that is away for 5 minutes. While it is paused, it applies no change of the manifest.',
  ),
  resume: tr('Resume TiDB Operator.'),
  resumeAnyway: tr(
    'It stays paused while the check fails. If you end the work early, or a Pod is lost for good, run the patch alone.',
  ),
};

/** A setting that the work changes for its duration. */
export interface Precaution {
  readonly take: (access: ClusterAccess) => WaveStepDraft;
  /** Returns the commands that fail unless the setting is in force. Each wave runs them before it stops anything. */
  readonly expect: (access: ClusterAccess) => string[];
  readonly undo: (access: ClusterAccess) => WaveStepDraft;
}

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

/** `spec.paused` covers every component, and has one former value. Source: TiDB Operator, pkg/manager/member. */
function pausedOperator({ described }: MaintenanceWork): Precaution {
  const objects = manifestsOf(described.source.cluster).filter(
    ({ kind, sets }) => kind === 'tidbcluster' && !sets.some(isPaused),
  );
  const patches = (access: ClusterAccess, paused: true | null) =>
    objects.flatMap((object) => patchObject(object, { spec: { paused } }).commands(access));
  return {
    take: (access) => ({
      title: message(messages.pause),
      chain: patches(access, true),
      access,
      cautions: [message(messages.paused)],
      isVital: true,
    }),
    expect: (access) =>
      objects.map((object) =>
        withOutputCheck(
          objectCommand(access, 'get', object, " -o 'jsonpath=paused is {.spec.paused}'"),
          'is true',
        ),
      ),
    undo: (access) => ({
      title: message(messages.resume),
      // Without any names, the check demands that the whole cluster is back.
      chain: ["within 2 may_stop '' '' '' ''", ...patches(access, null)],
      access,
      cautions: [message(messages.resumeAnyway)],
      isVital: true,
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
