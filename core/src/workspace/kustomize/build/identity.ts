/** Identifies Kubernetes objects as Kustomize does. Source: kyaml, `resid.ResId`. */

import { remembered } from '../../../base/collections/remembered';
import type { MapNode } from '../../../base/text/tree/node';
import { mapAt, scalarAt, textAt } from '../../../base/text/tree/walk';
import { isNothing } from './nodes';

export interface Identity {
  readonly group: string;
  readonly version: string;
  readonly kind: string;
  readonly name: string;
  /** It is `default` if the object names none, and `noNamespace` if its kind has no namespaces. */
  readonly namespace: string;
  /** Two objects are the same if this is equal. */
  readonly key: string;
}

export const noNamespace = '_non_namespaceable_';

/** The kinds without namespaces, by API group. Kustomize 5.8 knows those of Kubernetes 1.21. */
const clusterScoped = new Map([
  ['', ['ComponentStatus', 'Namespace', 'Node', 'PersistentVolume']],
  ['admissionregistration.k8s.io', ['MutatingWebhookConfiguration', 'ValidatingWebhookConfiguration']],
  ['apiextensions.k8s.io', ['CustomResourceDefinition']],
  ['apiregistration.k8s.io', ['APIService']],
  ['certificates.k8s.io', ['CertificateSigningRequest']],
  ['flowcontrol.apiserver.k8s.io', ['FlowSchema', 'PriorityLevelConfiguration']],
  ['networking.k8s.io', ['IngressClass']],
  ['node.k8s.io', ['RuntimeClass']],
  ['policy', ['PodSecurityPolicy']],
  ['rbac.authorization.k8s.io', ['ClusterRole', 'ClusterRoleBinding']],
  ['scheduling.k8s.io', ['PriorityClass']],
  ['storage.k8s.io', ['CSIDriver', 'CSINode', 'StorageClass', 'VolumeAttachment']],
]);

export const identityOf = remembered((root: MapNode): Identity => {
  const apiVersion = textAt(root, 'apiVersion') ?? '';
  const slash = apiVersion.indexOf('/');
  const [group, version] = [apiVersion.slice(0, Math.max(0, slash)), apiVersion.slice(slash + 1)];
  const kind = textAt(root, 'kind') ?? '';
  const [name = '', written] = ['name', 'namespace'].map((key) => {
    const scalar = scalarAt(mapAt(root, 'metadata'), key);
    return isNothing(scalar) ? undefined : scalar?.text;
  });
  const namespace = clusterScoped.get(group)?.includes(kind) ? noNamespace : written || 'default';
  return { group, version, kind, name, namespace, key: [apiVersion, kind, namespace, name].join('\n') };
});

/** Returns whether Regionwise reads more of an object than its metadata. Only such objects are built exactly. */
export function isRead(root: MapNode): boolean {
  const { group, kind } = identityOf(root);
  return (
    /(?:^|\.)pingcap\.com$/.test(group) ||
    ['TidbCluster', 'ConfigMap', 'StorageClass', 'PodDisruptionBudget'].includes(kind) ||
    /^(?:(?:kustomize|helm)\.toolkit\.fluxcd\.io \w+|argoproj\.io Application(?:Set)?)$/.test(
      `${group} ${kind}`,
    )
  );
}

/** Returns an object's kind and name for a message, as in `TidbCluster db`. */
export function titleOf(root: MapNode): string {
  const { kind, name } = identityOf(root);
  return `${kind} ${name}`;
}
