/**
 * Writes the steps that pause TiDB Operator for the work, and the commands that end a pause. The pause outlasts Flux and
 * Argo CD. Both leave a field from `lastingPatch` alone, but they set a field that Git states back to that value.
 */

import { groupBy } from '../../../base/collections/maps';
import { type Message, message, type Template, tr } from '../../../base/messages/message';
import { abbreviatedList } from '../../../base/messages/name-lists';
import { booleanOf } from '../../../base/text/tree/scalar';
import { mapAt, textAt } from '../../../base/text/tree/walk';
import type { Description } from '../../../model/description/describe';
import { type ObjectName, objectKey } from '../../../model/difference/kubectl-objects';
import { type Manifest, manifestsOf } from '../../../model/difference/manifests';
import type { ClusterAccess } from '../../actions/action';
import { lastingPatch, objectCommand } from '../../actions/kubectl';
import { shellWord, withOutputCheck } from '../../actions/shell';
import type { MaintenanceWork } from '../work';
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
  patch: tr(
    '{tool} manages {objects}, and leaves this patch alone unless Git states `paused: false`. If Git does, remove that line first.',
  ),
  suspend: tr(
    'Flux would set `paused: false` again. So the patch also suspends Flux for {objects}, until you resume TiDB Operator.',
  ),
  commit: tr(
    '{tool} would take a patch back. So set `spec.paused: true` for {objects} in Git, and let {tool} apply it. The command fails until then.',
  ),
  values: tr(
    'Flux would take a patch back. So set `spec.paused: true` for {objects} through the values or the chart of its HelmRelease. The command fails until Flux has applied that.',
  ),
  revert: tr(
    'When the check passes, revert the commit that paused {objects}, and let {tool} apply that. Do this also if you end the work early.',
  ),
  pausedInGit: tr('If Git states `paused: true`, remove it there too. Otherwise {tool} sets it again.'),
};

/** Flux applies nothing to an object on which this is `disabled`. Source: docs/spec/v1 of fluxcd/kustomize-controller. */
const reconcileKey = 'kustomize.toolkit.fluxcd.io/reconcile';

/** This annotation tells a later plan that the steps have suspended Flux, and not the user. */
const suspendedKey = 'regionwise/suspended';

function pausedValue({ root }: Manifest): boolean | undefined {
  return booleanOf(textAt(mapAt(root, 'spec'), 'paused'), 'kubernetes');
}

function metadataValue({ root }: Manifest, key: string): string | undefined {
  const metadata = mapAt(root, 'metadata');
  return textAt(mapAt(metadata, 'annotations'), key) ?? textAt(mapAt(metadata, 'labels'), key);
}

/** Returns how a pause lasts: as a patch, as a patch that also suspends Flux for the object, or only as an edit in Git. */
function wayToPause(object: Manifest): 'patch' | 'suspend' | 'commit' | 'values' {
  const { owner } = object;
  // TiDB Operator drops `paused: false` whenever it saves the object, so only this annotation may still show it.
  const applied = metadataValue(object, 'kubectl.kubernetes.io/last-applied-configuration');
  const isInGit = pausedValue(object) === false || applied?.includes('"paused":false');
  if (owner === undefined || !(isInGit || owner.replaces)) return 'patch';
  if (owner.kind !== 'Kustomization') return owner.kind === 'HelmRelease' ? 'values' : 'commit';
  return metadataValue(object, reconcileKey) === 'disabled' ? 'patch' : 'suspend';
}

/** Returns the command that sets `spec.paused`. With `movesFlux`, Flux is suspended for as long as the pause lasts. */
function pauseCommand(
  access: ClusterAccess,
  object: Manifest,
  paused: boolean | null,
  movesFlux: boolean,
): string {
  const annotations = { [reconcileKey]: paused ? 'disabled' : null, [suspendedKey]: paused ? 'true' : null };
  const patch = { ...(movesFlux && { metadata: { annotations } }), spec: { paused } };
  return lastingPatch(access, object, shellWord(JSON.stringify(patch)));
}

function pausedManifests(described: Description): Manifest[] {
  return manifestsOf(described.source.cluster).filter(
    (object) => object.kind.endsWith('cluster') && pausedValue(object),
  );
}

/** Returns the objects that the files show as paused: TidbClusters of TiDB Operator 1, or the Cluster of version 2. */
export function pausedObjects(described: Description): ObjectName[] {
  return pausedManifests(described);
}

/** Returns the commands that end the pause of each of `pausedObjects`. They call no shell function. */
export function resumeCommands(described: Description, access: ClusterAccess): string[] {
  return pausedManifests(described).map((object) =>
    pauseCommand(access, object, null, metadataValue(object, suspendedKey) !== undefined),
  );
}

/** Returns the sentence that belongs to `resumeCommands`, if Flux or Argo CD may pause an object again. */
export function resumeCaution(described: Description): Message | undefined {
  const owner = pausedManifests(described).find((object) => object.owner)?.owner;
  return owner && message(messages.pausedInGit, { tool: owner.tool });
}

/** Returns one sentence for all managed objects with the same tool and the same text. */
function cautionsFor(objects: readonly Manifest[], templateOf: (object: Manifest) => Template): Message[] {
  const managed = objects.filter(({ owner }) => owner);
  return [...groupBy(managed, (object) => `${object.owner?.tool} ${wayToPause(object)}`).values()].map(
    (same) =>
      message(templateOf(same[0]), {
        tool: same[0].owner?.tool ?? '',
        objects: abbreviatedList(same.map(objectKey)),
      }),
  );
}

function checks(access: ClusterAccess, objects: readonly Manifest[]): string[] {
  return objects.map((object) =>
    withOutputCheck(
      objectCommand(access, 'get', object, " -o 'jsonpath=paused is {.spec.paused}'"),
      'is true',
    ),
  );
}

const tidbClustersOf = ({ source }: Description) =>
  manifestsOf(source.cluster).filter(({ kind }) => kind === 'tidbcluster');

/** Returns the commands that fail unless every TidbCluster is paused. */
export function expectPause(described: Description, access: ClusterAccess): string[] {
  return checks(access, tidbClustersOf(described));
}

/** `spec.paused` covers every component, and has one former value. Source: TiDB Operator, pkg/manager/member. */
export function pausedOperator({ described }: MaintenanceWork): Precaution {
  const objects = tidbClustersOf(described).filter((object) => !pausedValue(object));
  const patched = objects.filter((object) => ['patch', 'suspend'].includes(wayToPause(object)));
  const committed = objects.filter((object) => !patched.includes(object));
  const patches = (access: ClusterAccess, pausedOf: (object: Manifest) => boolean | null) =>
    patched.map((object) => pauseCommand(access, object, pausedOf(object), wayToPause(object) === 'suspend'));
  return {
    take: (access) => ({
      title: message(messages.pause),
      chain: [...checks(access, committed), ...patches(access, () => true)],
      access,
      cautions: [message(messages.paused), ...cautionsFor(objects, (object) => messages[wayToPause(object)])],
      isVital: true,
    }),
    undo: (access) => ({
      title: message(messages.resume),
      // Without any names, the check demands that the whole cluster is back.
      chain: ["within 2 may_stop '' '' '' ''", ...patches(access, (object) => pausedValue(object) ?? null)],
      access,
      cautions: [
        ...(patched.length > 0 ? [message(messages.resumeAnyway)] : []),
        ...cautionsFor(committed, () => messages.revert),
      ],
      isVital: true,
    }),
  };
}
