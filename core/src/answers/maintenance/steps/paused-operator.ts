/** Writes the steps that pause TiDB Operator for the work, and the commands that end a pause. */

import { message, tr } from '../../../base/messages/message';
import { booleanOf } from '../../../base/text/tree/scalar';
import { mapAt, textAt } from '../../../base/text/tree/walk';
import type { Description } from '../../../model/description/describe';
import type { ObjectName } from '../../../model/difference/kubectl-objects';
import { manifestsOf } from '../../../model/difference/manifests';
import type { ClusterAccess } from '../../actions/action';
import { objectCommand, patchObject } from '../../actions/kubectl';
import { withOutputCheck } from '../../actions/shell';
import { isPaused, type MaintenanceWork } from '../work';
import type { Precaution } from './draft';

const messages = {
  pause: tr('Pause TiDB Operator, so that it does not replace a stopped Pod.'),
  paused: tr(
    'Otherwise it deletes the membership and the volume claim of a PD that is away for 5 minutes. While it is paused, it applies no change of the manifest.',
  ),
  resume: tr('Resume TiDB Operator.'),
  resumeAnyway: tr(
    'It stays paused while the check fails. If you end the work early, or a Pod is lost for good, run the patch alone.',
  ),
};

/** Returns the objects that the files show as paused: TidbClusters of TiDB Operator 1, or the Cluster of version 2. */
export function pausedObjects(described: Description): ObjectName[] {
  return manifestsOf(described.source.cluster).filter(
    ({ kind, root }) =>
      kind.endsWith('cluster') && booleanOf(textAt(mapAt(root, 'spec'), 'paused') ?? '') === true,
  );
}

/** Returns the commands that end the pause of each of `pausedObjects`. They call no shell function. */
export function resumeCommands(described: Description, access: ClusterAccess): string[] {
  return pausedObjects(described).flatMap((object) =>
    patchObject(object, { spec: { paused: null } }).commands(access),
  );
}

/** `spec.paused` covers every component, and has one former value. Source: TiDB Operator, pkg/manager/member. */
export function pausedOperator({ described }: MaintenanceWork): Precaution {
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
