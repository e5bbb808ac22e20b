import type { Cluster } from './cluster';

/** Returns an id that is unique in a file. It includes the namespace, because Kubernetes clusters may share a name. */
export function clusterId({ name, kubernetes }: Cluster): string {
  const namespace = kubernetes?.namespace ?? '';
  return namespace === '' ? name : `${namespace}/${name}`;
}
