import assert from 'node:assert/strict';
import type { Resources } from '#core/input/cluster/cluster';
import { clusterOf, describedBy } from '../../cluster-of';

const gib = 2 ** 30;

const component = (name: string, fields: string) =>
  `apiVersion: pingcap.com/v1alpha1\nkind: TidbCluster\nmetadata: { name: a }\nspec:\n  ${name}: { replicas: 1, ${fields} }\n`;

const group = (kind: string, fields: string) =>
  `apiVersion: core.pingcap.com/v1alpha1\nkind: ${kind}Group\nmetadata: { name: a }
spec: { cluster: { name: a }, replicas: 1, template: { spec: { version: v8.5.2, ${fields} } } }\n`;

const overlay = (name: string, resources: string) =>
  `overlay: { pod: { spec: { containers: [{ name: ${name}, resources: ${resources} }] } } }`;

const dataDirectory = `config: 'data-dir = "/cdc/data"'`;
const claims = 'storageClaims: [{ resources: { requests: { storage: 500Gi } } }]';

type Row = readonly [name: string, manifest: string, resources: Partial<Record<keyof Resources, number>>];

const rows: readonly Row[] = [
  ...['pd', 'tikv', 'tidb', 'tiflash', 'ticdc', 'tiproxy'].flatMap((name): Row[] => [
    [
      `a request of ${name} is no limit`,
      component(name, 'requests: { cpu: 50m, memory: 1Gi }'),
      { requestedCores: 0.05, requestedMemoryBytes: gib },
    ],
    [
      `a limit of ${name} is one`,
      component(name, 'requests: { cpu: 1 }, limits: { cpu: 8, memory: 4Gi }'),
      { cpuCores: 8, memoryBytes: 4 * gib, requestedCores: 1 },
    ],
    [
      `requests.storage of ${name}`,
      component(name, 'requests: { storage: 10Gi }'),
      name === 'pd' || name === 'tikv' ? { diskBytes: 10 * gib } : {},
    ],
  ]),
  ['a limit of 0 is none', component('tikv', 'limits: { cpu: 0 }'), {}],
  [
    'TiFlash has only its claims',
    component('tiflash', `requests: { storage: 1Gi }, ${claims}`),
    { diskBytes: 500 * gib },
  ],
  [
    'TiCDC has the volume under its data-dir',
    component(
      'ticdc',
      `${dataDirectory}, storageVolumes: [{ storageSize: 1Gi, mountPath: /log }, { storageSize: 9Gi, mountPath: /cdc }]`,
    ),
    { diskBytes: 9 * gib },
  ],
  [
    'an additional container with the name of the server is merged into it',
    component(
      'tikv',
      'limits: { cpu: 2 }, additionalContainers: [{ name: tikv, resources: { limits: { cpu: 4 } } }]',
    ),
    { cpuCores: 4 },
  ],
  ['a TidbCluster has no `resources`', component('tikv', 'resources: { cpu: 2 }'), {}],
  ['a group sets both', group('TiKV', 'resources: { cpu: 8 }'), { cpuCores: 8, requestedCores: 8 }],
  [
    'an overlay changes one of the two',
    group('TiKV', `resources: { cpu: 1 }, ${overlay('tikv', '{ limits: { cpu: 16 } }')}`),
    { cpuCores: 16, requestedCores: 1 },
  ],
  [
    'an overlay may only request',
    group('TiDB', overlay('tidb', '{ requests: { cpu: 1 } }')),
    { requestedCores: 1 },
  ],
  ['a sidecar is not the server', group('TiDB', overlay('slowlog', '{ limits: { cpu: 1 } }')), {}],
  [
    'a group of TiDB has no data volume',
    group('TiDB', 'volumes: [{ storage: 9Gi, mounts: [{ type: data }] }]'),
    {},
  ],
  [
    'a group of TiCDC has the volume under its data-dir',
    group('TiCDC', `${dataDirectory}, volumes: [{ storage: 9Gi, mounts: [{ mountPath: /cdc }] }]`),
    { diskBytes: 9 * gib },
  ],
];

describe('the resources of a Pod', () => {
  for (const [name, manifest, expected] of rows)
    it(name, () => {
      const found = Object.entries(clusterOf(manifest).instances[0]?.resources ?? { missing: {} });
      assert.deepEqual(Object.fromEntries(found.map(([key, { value }]) => [key, value])), expected);
    });

  it('assumes the usual machine without a limit, and none below the request', () => {
    const cores = ['50m', '48'].map(
      (cpu) =>
        describedBy(component('tikv', `requests: { cpu: ${cpu} }`)).demand.sheet.value('tikv_node_cores')
          ?.mid,
    );
    assert.deepEqual(cores, [16, 48]);
  });
});
