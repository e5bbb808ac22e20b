/** A cluster of TiDB Operator v2 without a fault, with one place that changes. */
interface Parts {
  /** The document of the Cluster. */
  readonly cluster?: string;
  /** Lines of the TiKVGroup’s volumes. */
  readonly volumes?: string;
  readonly stores?: number;
}

const own = `apiVersion: core.pingcap.com/v1alpha1
kind: Cluster
metadata:
  name: orders
  namespace: shop
spec: {}
---
`;

const dataVolume = `- name: data
  mounts:
    - type: data
  storage: 1Ti`;

export function groups({ cluster = own, volumes = dataVolume, stores = 6 }: Parts): string {
  return `${cluster}${groupOf('PDGroup', 'pd', 3)}      config: |
        [replication]
        location-labels = ["zone", "host"]
      volumes:
        - name: data
          mounts:
            - type: data
          storage: 20Gi
---
${groupOf('TiKVGroup', 'kv', stores)}      resources:
        memory: 32Gi
      volumes:
${volumes.replace(/^/gm, '        ')}
---
${groupOf('TiDBGroup', 'db', 3)}`;
}

/** A group whose Pods are spread evenly over `zones`. */
function groupOf(kind: string, name: string, replicas: number, zones = ['eu-1a', 'eu-1b', 'eu-1c']): string {
  const topologies = zones.map(
    (zone) => `          - topology:\n              topology.kubernetes.io/zone: ${zone}\n`,
  );
  return `apiVersion: core.pingcap.com/v1alpha1
kind: ${kind}
metadata:
  name: ${name}
  namespace: shop
spec:
  cluster:
    name: orders
  replicas: ${replicas}
  schedulePolicies:
    - type: EvenlySpread
      evenlySpread:
        topologies:
${topologies.join('')}  template:
    spec:
      version: v8.5.0
`;
}
