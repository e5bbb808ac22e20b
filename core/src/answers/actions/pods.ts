/** Where kubectl finds a Pod. A TidbCluster may join a cluster from another namespace. */

import { groupBy } from '../../base/collections/maps';
import type { Access } from './action';

/** Among Pods of one name, the id is `NAME.NAMESPACE`. */
export function podName(id: string): string {
  return id.replace(/\..*/s, '');
}

/** The access for commands about this Pod. */
export function atPod(access: Access, id = ''): Access {
  const namespace = access.podNamespaces?.get(id);
  return namespace === undefined ? access : { ...access, namespace };
}

/** The commands for these Pods, once for each of their namespaces. */
export function byNamespace<Pod extends { readonly id: string }>(
  access: Access,
  pods: readonly Pod[],
  commands: (access: Access, pods: readonly Pod[]) => string | readonly string[],
): string[] {
  return [...groupBy(pods, ({ id }) => atPod(access, id).namespace).values()].flatMap((own) =>
    commands(atPod(access, own[0].id), own),
  );
}

/** How the address of a Pod in PD begins: `NAME.SERVICE.NAMESPACE`, as far as the id says it. */
export function podAddress(id: string): string {
  const [name = '', namespace] = id.split('.');
  return namespace === undefined ? name : `${name}.${name.replace(/\d+$/, 'peer')}.${namespace}`;
}
