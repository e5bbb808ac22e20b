/** Reports updates of a TiDB Operator v2 group that the API server accepts but that cause harm. */

import type { Finding } from '../../../../base/findings/finding';
import { tr } from '../../../../base/messages/message';
import { sameJson } from '../../../../base/text/json/value';
import type { MapNode } from '../../../../base/text/tree/node';
import { find, mapAt, textAt } from '../../../../base/text/tree/walk';
import { podSpec } from '../group';
import { effectiveJson } from '../json';
import { risk } from '../problem';
import { dataVolume } from '../resources';
import { itemsOf, textOf } from '../validate/component';

const messages = {
  removed: tr(
    'This removes the volume “{name}”: the Pods no longer mount it, and its data cannot be reached. Put it back.',
  ),
  moved: tr(
    'The data of {kind} {name} moves to another folder or volume: the Pods restart one by one on an empty one, and each comes back without its data. Keep the mount of type data.',
  ),
  policy: tr(
    'The policy applies only to new instances. Existing ones stay where they are until they are deleted and created again.',
  ),
};

export function compareGroups(root: MapNode, old: MapNode): Finding[] {
  const [now, was] = [podSpec(root), podSpec(old)];
  if (now === undefined || was === undefined) return [];
  return [...removedVolumes(now, was), ...movedData(root, now, was), ...changedPolicy(root, old)];
}

function removedVolumes(now: MapNode, was: MapNode): Finding[] {
  const names = itemsOf(now, 'volumes').map(({ map }) => textOf(map, 'name'));
  const at = find(now, 'volumes')?.key ?? now;
  return itemsOf(was, 'volumes').flatMap(({ map }) => {
    const name = textOf(map, 'name');
    if (name === undefined || names.includes(name)) return [];
    return [risk('k8s/storage-claims-removed', at, messages.removed, { name })];
  });
}

function movedData(root: MapNode, now: MapNode, was: MapNode): Finding[] {
  const [volume, before] = [dataVolume(now), dataVolume(was)];
  if (volume === undefined || before === undefined) return [];
  const isSame = textOf(volume, 'name') === textOf(before, 'name');
  const places = [volume, before].map((map) => {
    const mount = itemsOf(map, 'mounts').findLast((item) => textOf(item.map, 'type') === 'data')?.map;
    return `${textOf(mount, 'mountPath') ?? ''}:${textOf(mount, 'subPath') ?? ''}`;
  });
  // A renamed volume is reported as removed.
  if (!isSame || places[0] === places[1]) return [];
  const at = find(volume, 'mounts')?.key ?? volume;
  const kind = textOf(root, 'kind') ?? '';
  const name = textOf(mapAt(root, 'metadata'), 'name') ?? '';
  return [risk('k8s/data-subdir-changed', at, messages.moved, { kind, name })];
}

function changedPolicy(root: MapNode, old: MapNode): Finding[] {
  const policies = (map: MapNode) => find(mapAt(map, 'spec'), 'schedulePolicies');
  const pair = policies(root);
  const count = textAt(mapAt(old, 'spec'), 'replicas');
  if (pair === undefined || count === '0') return [];
  const [now, was] = [pair, policies(old)].map((each) => effectiveJson(each?.value, undefined) ?? null);
  if (sameJson(now, was)) return [];
  return [risk('k8s/policy-moves-nothing', pair.key, messages.policy, {}, 'information')];
}
