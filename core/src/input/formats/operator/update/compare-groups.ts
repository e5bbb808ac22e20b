/**
 * Checks an update of a TiDB Operator v2 group, such as a TiKVGroup. Reports changes that are harmful or have no
 * effect, although the Kubernetes API server accepts them.
 */

import type { Finding } from '../../../../base/findings/finding';
import { tr } from '../../../../base/messages/message';
import { sameJson } from '../../../../base/text/json/value';
import type { MapNode } from '../../../../base/text/tree/node';
import { find, mapAt, textAt } from '../../../../base/text/tree/walk';
import { podSpec } from '../group';
import { effectiveJson } from '../json';
import { manifestRisk } from '../problem';
import { dataVolume } from '../resources';
import { itemsOf, textOf } from '../validate/component';

const messages = {
  removed: tr(
    'This removes the volume “{name}”: the Pods no longer mount it, and its data cannot be reached. Put it back.',
  ),
  moved: tr(
    'The data of {kind} {name} moves to another folder or volume: the Pods restart one by one on an empty one, and each comes back without its data. Keep the mount of type data.',
  ),
  policy: {
    ...tr(
      'The policy applies only to new instances. Existing ones stay where they are until they are deleted and created again.',
    ),
    short: tr('The new policy moves no existing instance'),
  },
};

/** Returns the findings for the update from `old` to `root`. */
export function compareGroups(root: MapNode, old: MapNode): Finding[] {
  const [newPodSpec, oldPodSpec] = [podSpec(root), podSpec(old)];
  if (newPodSpec === undefined || oldPodSpec === undefined) return [];
  return [
    ...removedVolumes(newPodSpec, oldPodSpec),
    ...movedData(root, newPodSpec, oldPodSpec),
    ...changedPolicy(root, old),
  ];
}

function removedVolumes(newPodSpec: MapNode, oldPodSpec: MapNode): Finding[] {
  const newNames = itemsOf(newPodSpec, 'volumes').map(({ map }) => textOf(map, 'name'));
  const place = find(newPodSpec, 'volumes')?.key ?? newPodSpec;
  return itemsOf(oldPodSpec, 'volumes').flatMap(({ map }) => {
    const name = textOf(map, 'name');
    if (name === undefined || newNames.includes(name)) return [];
    return [manifestRisk('k8s/storage-claims-removed', place, messages.removed, { name })];
  });
}

/** Reports that the data moves to another path or to another volume. */
function movedData(root: MapNode, newPodSpec: MapNode, oldPodSpec: MapNode): Finding[] {
  const [volume, oldVolume] = [dataVolume(newPodSpec), dataVolume(oldPodSpec)];
  if (volume === undefined || oldVolume === undefined) return [];
  const isOldVolumeKept = itemsOf(newPodSpec, 'volumes').some(
    ({ map }) => textOf(map, 'name') === textOf(oldVolume, 'name'),
  );
  const [location, oldLocation] = [volume, oldVolume].map((map) => {
    const mount = itemsOf(map, 'mounts').findLast((item) => textOf(item.map, 'type') === 'data')?.map;
    return `${textOf(map, 'name')}:${textOf(mount, 'mountPath') ?? ''}:${textOf(mount, 'subPath') ?? ''}`;
  });
  // If the old volume is gone, `removedVolumes` reports that instead.
  if (!isOldVolumeKept || location === oldLocation) return [];
  const place = find(volume, 'mounts')?.key ?? volume;
  const kind = textOf(root, 'kind') ?? '';
  const name = textOf(mapAt(root, 'metadata'), 'name') ?? '';
  return [manifestRisk('k8s/data-subdir-changed', place, messages.moved, { kind, name })];
}

/** Reports a changed scheduling policy of a group that has Pods, because those Pods do not move. */
function changedPolicy(root: MapNode, old: MapNode): Finding[] {
  const policiesPairOf = (map: MapNode) => find(mapAt(map, 'spec'), 'schedulePolicies');
  const pair = policiesPairOf(root);
  const oldReplicas = textAt(mapAt(old, 'spec'), 'replicas');
  if (pair === undefined || oldReplicas === '0') return [];
  const [newPolicies, oldPolicies] = [pair, policiesPairOf(old)].map(
    (each) => effectiveJson(each?.value, undefined) ?? null,
  );
  if (sameJson(newPolicies, oldPolicies)) return [];
  return [manifestRisk('k8s/policy-moves-nothing', pair.key, messages.policy, {}, 'information')];
}
