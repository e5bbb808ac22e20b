/**
 * Resolves the name and namespace of a Pod for kubectl. The Pods of one cluster can be in several namespaces, because
 * a TidbCluster can join a TidbCluster in another namespace, or in another Kubernetes cluster.
 */

import { groupBy } from '../../base/collections/maps';
import { type ObjectName, objectKey } from '../../model/difference/kubectl-objects';
import type { ClusterAccess } from './action';
import { shellWord, wordOrVariable } from './shell';

/** Returns the name of a Pod. A Pod's id is its name, or `NAME.NAMESPACE` if several Pods have that name. */
export function podName(id: string): string {
  return id.replace(/\..*/s, '');
}

/** Returns a shell word with the Pod's name between two texts. A Pod that is only guessed becomes a variable. */
export function podWord({ podVariables }: ClusterAccess, id: string, prefix = '', suffix = ''): string {
  const variable = podVariables?.get(id);
  if (variable === undefined) return shellWord(prefix + podName(id) + suffix);
  return `${prefix && shellWord(prefix)}\${${variable}:?}${suffix && shellWord(suffix)}`;
}

/** Returns `podAddress` as a shell word, like `podWord`. */
export function podAddressWord(access: ClusterAccess, id: string): string {
  return podWord(access, id, '', podAddress(id).slice(podName(id).length));
}

/** Returns the name of the Pod in which pd-ctl runs, or the empty string if the user must supply it. */
export function pdPodName({ pdAddress = '', podVariables }: ClusterAccess): string {
  return podVariables?.has(pdAddress) ? '' : podName(pdAddress);
}

/** Returns the flags that tell kubectl where to look: the context, if there are several, and the namespace. */
export function scopeFlags({ context, namespace }: Pick<ClusterAccess, 'context' | 'namespace'>): string {
  const contextFlag = context === undefined ? '' : `--context ${wordOrVariable(context, '')} `;
  return `${contextFlag}-n ${wordOrVariable('NAMESPACE', namespace)}`;
}

function withContextOf(access: ClusterAccess, key: string): ClusterAccess {
  const context = access.contexts?.get(key);
  return context === undefined ? access : { ...access, context };
}

/** Returns `access` with the namespace and the context of an object. */
export function accessForObject(access: ClusterAccess, object: ObjectName): ClusterAccess {
  return withContextOf({ ...access, ...object }, objectKey(object));
}

/** Returns `access` with the namespace and the context of the Pod `id`. */
export function accessForPod(access: ClusterAccess, id = ''): ClusterAccess {
  const namespace = access.podNamespaces?.get(id);
  return withContextOf(namespace === undefined ? access : { ...access, namespace }, id);
}

/** Groups `pods` by context and namespace, and returns the commands for each group. */
export function commandsByNamespace<Pod extends { readonly id: string }>(
  access: ClusterAccess,
  pods: readonly Pod[],
  commands: (access: ClusterAccess, pods: readonly Pod[]) => string | readonly string[],
): string[] {
  return [...groupBy(pods, ({ id }) => scopeFlags(accessForPod(access, id))).values()].flatMap(
    (namespacePods) => commands(accessForPod(access, namespacePods[0].id), namespacePods),
  );
}

/**
 * Returns the prefix of a Pod's address in PD: `NAME.SERVICE.NAMESPACE`, or `NAME` if the id has no namespace. The
 * Pod `db-tikv-0` has the Service `db-tikv-peer`.
 */
function podAddress(id: string): string {
  const [name = '', namespace] = id.split('.');
  return namespace === undefined ? name : `${name}.${name.replace(/\d+$/, 'peer')}.${namespace}`;
}
