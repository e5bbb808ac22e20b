/**
 * Resolves the name and namespace of a Pod for kubectl. The Pods of one cluster can be in several namespaces, because
 * a TidbCluster can join a TidbCluster in another namespace, or in another Kubernetes cluster.
 */

import { groupBy } from '../../base/collections/maps';
import { mapAt, textAt } from '../../base/text/tree/walk';
import { spansKubernetesClusters } from '../../input/cluster/across-kubernetes';
import { type ObjectName, objectKey } from '../../model/difference/kubectl-objects';
import type { Manifest } from '../../model/difference/manifests';
import type { ClusterAccess } from './action';
import { shellWord, variableName, wordOrVariable } from './shell';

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

/**
 * Returns the variables for kubectl's contexts, if the objects may be in different Kubernetes clusters. No manifest
 * names its context, and Kubernetes clusters can share a `clusterDomain`, so each object gets its own variable.
 */
export function contextsOfManifests(
  manifests: readonly Manifest[],
): Pick<ClusterAccess, 'context' | 'contexts'> {
  const tidbClusters = manifests.filter(({ kind }) => kind === 'tidbcluster');
  const domains = new Set(
    tidbClusters.flatMap(({ root }) => textAt(mapAt(root, 'spec'), 'clusterDomain') || []),
  );
  const isSpread = domains.size > 1 || tidbClusters.some(spansKubernetesClusters);
  if (!isSpread || new Set(tidbClusters.map(objectKey)).size < 2) return {};
  const contexts = new Map<string, string>();
  for (const manifest of manifests) {
    const key = objectKey(manifest);
    const stem = variableName(`context ${key.replace(/^tidbcluster /, '')}`);
    let variable = stem;
    for (let n = 2; [...contexts.values()].includes(variable); n++) variable = `${stem}_${n}`;
    variable = contexts.get(key) ?? variable;
    for (const one of [key, ...manifest.sets.flatMap(({ instances }) => instances)])
      contexts.set(one, variable);
  }
  // The first object is the base, whose namespace is also the default.
  const [context] = contexts.values();
  return context === undefined ? {} : { context, contexts };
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
