/** Resolves the name and namespace of a Pod for kubectl. A TidbCluster may join a cluster from another namespace. */

import { groupBy } from '../../base/collections/maps';
import type { Access } from './action';

/** Returns the name of a Pod. If several Pods have the same name, their ids are `NAME.NAMESPACE`. */
export function podName(id: string): string {
  return id.replace(/\..*/s, '');
}

/** Returns `access` with the namespace of the Pod `id`. */
export function atPod(access: Access, id = ''): Access {
  const namespace = access.podNamespaces?.get(id);
  return namespace === undefined ? access : { ...access, namespace };
}

/** Groups `pods` by namespace, and returns the commands for each group. */
export function byNamespace<Pod extends { readonly id: string }>(
  access: Access,
  pods: readonly Pod[],
  commands: (access: Access, pods: readonly Pod[]) => string | readonly string[],
): string[] {
  return [...groupBy(pods, ({ id }) => atPod(access, id).namespace).values()].flatMap((own) =>
    commands(atPod(access, own[0].id), own),
  );
}

/** Returns the prefix of a Pod's address in PD: `NAME.SERVICE.NAMESPACE`, or `NAME` if the id has no namespace. */
export function podAddress(id: string): string {
  const [name = '', namespace] = id.split('.');
  return namespace === undefined ? name : `${name}.${name.replace(/\d+$/, 'peer')}.${namespace}`;
}
