/** The objects that the commands leave are compared with the wanted manifests. */

import { objectChanges } from '../../input/formats/operator/update/stored-object';
import { objectKey } from '../actions/kubectl-objects';
import type { Difference } from './difference/difference';
import { fullPath, type ManifestChange, objectsIn } from './difference/manifests';
import type { Runbook } from './runbook';

/** The objects and fields that are not as wanted at the end. */
export function objectLeftovers({ state, difference }: Runbook): string[] {
  const wanted = objectsIn(difference.after);
  const nameOf = (key: string, path: readonly string[]) => `${key} > ${path.join('.')}`;
  const respelled = difference.manifests
    .filter((change) => isRespelled(change, difference))
    .map((change) => nameOf(objectKey(change.manifest), fullPath(change)));
  return [
    ...[...wanted].flatMap(([key, object]) => {
      const end = state.objects.get(key);
      return end === undefined ? key : objectChanges(end, object).map(([path]) => nameOf(key, path));
    }),
    // The Cluster may just stand in a file that was not given.
    ...[...state.objects].flatMap(([key, { kind }]) => (wanted.has(key) || kind === 'Cluster' ? [] : key)),
  ].filter((name) => !respelled.includes(name));
}

/** A configuration with the same settings in other words. That is worth no restart. */
function isRespelled({ what, sets: [set] }: ManifestChange, { settings, kept }: Difference): boolean {
  const isOwn = ({ id }: { readonly id: string }) => set?.instances.includes(id);
  return what === 'config' && kept.some(isOwn) && !settings.some(({ instances }) => instances.some(isOwn));
}
