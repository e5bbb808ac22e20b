/** Says what a new scheduling of Pods depends on. No file shows the Nodes, and often none shows the kind of volume. */

import { groupBy } from '../../../base/collections/maps';
import { roleName } from '../../../base/facts/roles';
import { type Message, message, type Template, tr } from '../../../base/messages/message';
import type { Difference } from '../../../model/difference/difference';
import { type PodMove, podMovesOf } from '../../../model/difference/pod-moves';
import type { Phase } from '../runbook';

const risks = {
  replaced: tr(
    'A restart does not move the volumes of {subject}, so the Pods are replaced. If they already run where the new {key} wants them, the patch alone is enough.',
  ),
  twice: tr(
    'The data of {subject} is copied twice, because the new file keeps the name of the object. To copy it once, give the new {key} to a second TidbCluster or group, and scale the old one to 0 Pods.',
  ),
  unknownInZone: tr(
    'The kind of the volumes of {subject} is unknown. Local and zonal ones need these steps. For volumes that every zone reaches, a restart is enough.',
  ),
  unknownOnNode: tr(
    'The kind of the volumes of {subject} is unknown. Network volumes follow this restart within their zone. With local ones, the first Pod stays Pending, and the Pods must be replaced instead.',
  ),
  tell: tr(
    'To tell the kind, save the output of `kubectl get storageclass -o yaml` as a YAML file beside the manifests, and plan again.',
  ),
  zonal: tr(
    'The volumes of {subject} follow their Pods only within a zone. The new {key} must allow a Node with room in the zone of each volume.',
  ),
  bound: tr(
    'Volumes do not move with their Pods. A Pod of {subject} stays Pending if the new {key} rules out the Node or zone of its volume.',
  ),
  scheduling: tr(
    '{key} decides on which Nodes the Pods of {subject} may run, and no file shows the Nodes. A restarted Pod may stay Pending, or land beside other Pods. Compare the new value with the labels and taints of the Nodes first.',
  ),
};

const unknownKind = tr('The right steps depend on the kind of the volumes, which is unknown');

function dependsOnUnknownKind({ volumes, leaves, isByPolicy }: PodMove): boolean {
  return volumes === 'unknown' && leaves !== undefined && !isByPolicy;
}

function risksOf(move: PodMove): Template[] {
  const { set, changes, key, leaves, volumes, isReplaced } = move;
  const isUnknown = dependsOnUnknownKind(move);
  if (isReplaced)
    return [
      ...(isUnknown ? [risks.unknownInZone] : []),
      risks.replaced,
      ...(set.role === 'pd' ? [] : [risks.twice]),
    ];
  // A policy restarts nothing, and the check of the update reports it.
  if (changes.every(({ what }) => what !== 'pods')) return [];
  if (volumes === 'none' || volumes === 'shared') return [risks.scheduling];
  if (leaves === 'node' && volumes !== 'local') return [isUnknown ? risks.unknownOnNode : risks.zonal];
  const mayKeepApart =
    /^(?:affinity|topologySpread)/.test(key) && changes.some(({ value }) => value !== null);
  return [leaves !== undefined || mayKeepApart ? risks.bound : risks.scheduling];
}

/** Adds the risks of a new scheduling. Components with the same risk share one sentence. */
export const checkPodScheduling: Phase = (runbook) => {
  const moves = podMovesOf(runbook.difference);
  for (const [key, sameKey] of groupBy(moves, (move) => move.key))
    for (const risk of new Set(sameKey.flatMap(risksOf))) {
      const roles = sameKey
        .filter((move) => risksOf(move).includes(risk))
        .map(({ set }) => roleName(set.role));
      runbook.risks.push(message(risk, { key, subject: [...new Set(roles)].join(', ') }));
    }
  if (moves.some(dependsOnUnknownKind)) runbook.risks.push(message(risks.tell));
};

/** Returns why the order of the steps is in doubt, if it depends on a kind of volume that no file tells. */
export function unknownVolumes(difference: Difference): Message | undefined {
  return podMovesOf(difference).some(dependsOnUnknownKind) ? message(unknownKind) : undefined;
}
