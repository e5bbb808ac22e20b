import type { Cluster } from './cluster';

/** Tells the clusters of a file apart: on Kubernetes two may have one name, in two namespaces. */
export function clusterId({ name, kubernetes }: Cluster): string {
  const namespace = kubernetes?.namespace ?? '';
  return namespace === '' ? name : `${namespace}/${name}`;
}
