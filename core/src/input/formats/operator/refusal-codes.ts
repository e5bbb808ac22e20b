/** What the API server and TiDB Operator refuse in a manifest whose fields are all known, described for the pages. */
import type { Described } from '../../../base/findings/described';
import { type Template, tr } from '../../../base/messages/message';
import { autoscaler, group, admitted as spec } from './code-examples';

const crd = 'pingcap/tidb-operator: CRDs of release-1.6 and main';
const validation = 'pingcap/tidb-operator release-1.6: pkg/apis/pingcap/v1alpha1/validation/validation.go';

const byApiServer = tr(
  'The API server checks every manifest against the schema of its kind, and refuses the whole manifest if one value does not fit: nothing of it is applied.',
);

const byController = tr(
  'The API server takes it. TiDB Operator then refuses it before each round of work, writes the event FailedValidation, and does nothing more for the cluster: no scaling, no upgrade, no repair, until it is corrected.',
);

type Row = readonly [code: string, title: Template, bad: string, good: string];

const schemaRows: readonly Row[] = [
  [
    'required',
    tr('A field that must be there'),
    spec({ pdms: '- replicas: 1' }),
    spec({ pdms: '- replicas: 1\n  name: tso' }),
  ],
  [
    'unsupported-value',
    tr('A value that is not one of those allowed'),
    spec({ spec: 'startScriptVersion: v3' }),
    spec({ spec: 'startScriptVersion: v2' }),
  ],
  [
    'out-of-range',
    tr('Too small, too large, too short, too long'),
    spec({ tikv: 'maxFailoverCount: -1' }),
    spec({ tikv: 'maxFailoverCount: 0' }),
  ],
  ['pattern', tr('Text of the wrong form'), group({ version: 'v8.5' }), group({})],
  [
    'duplicate-item',
    tr('The same item twice'),
    group({
      volumes: '\n        - name: data\n          mounts:\n            - type: data\n          storage: 1Gi',
    }),
    group({}),
  ],
];

const controllerRows: readonly Row[] = [
  [
    'annotation',
    tr('An annotation that TiDB Operator cannot read'),
    spec({ annotations: '{tikv.tidb.pingcap.com/delete-slots: "1,2"}' }),
    spec({ annotations: '{tikv.tidb.pingcap.com/delete-slots: "[1, 2]"}' }),
  ],
  [
    'environment',
    tr('An environment variable that TiDB Operator does not take'),
    spec({ tikv: 'env:\n  - name: HOST\n    valueFrom:\n      fieldRef:\n        fieldPath: spec.nodeName' }),
    spec({ tikv: 'env:\n  - name: HOST\n    value: a' }),
  ],
  [
    'container',
    tr('A container without an image'),
    spec({ tikv: 'additionalContainers:\n  - name: logs' }),
    spec({ tikv: 'additionalContainers:\n  - name: logs\n    image: busybox:1.36' }),
  ],
  [
    'setting',
    tr('An address, time or number that TiDB Operator does not take'),
    spec({ tikv: 'evictLeaderTimeout: 30' + ' minutes' }),
    spec({ tikv: 'evictLeaderTimeout: 30m' }),
  ],
  [
    'storage-request',
    tr('No storage is requested'),
    spec({ tikv: '' }).replace('    requests:\n      storage: 1Ti\n', ''),
    spec({}),
  ],
  [
    'storage-claims',
    tr('TiFlash without a volume'),
    spec({ tiflash: '[]' }),
    spec({ tiflash: '[{resources: {requests: {storage: 1Ti}}}]' }),
  ],
  [
    'storage-volume',
    tr('A volume without a name or size'),
    spec({ tikv: 'storageVolumes:\n  - name: raft\n    storageSize: 10GB\n    mountPath: /raft' }),
    spec({ tikv: 'storageVolumes:\n  - name: raft\n    storageSize: 10Gi\n    mountPath: /raft' }),
  ],
  [
    'volume-name',
    tr('A volume that is named and not there'),
    spec({ tikv: 'separateRaftLog: true\nraftLogVolumeName: raft' }),
    spec({ tikv: 'separateRaftLog: true' }),
  ],
  [
    'tiflash-config',
    tr('A setting of TiFlash that TiDB Operator reads itself'),
    spec({
      tiflash:
        '[{resources: {requests: {storage: 1Ti}}}]\nconfig:\n  config: |\n    [logger]\n    log = "/server.log"',
    }),
    spec({
      tiflash:
        '[{resources: {requests: {storage: 1Ti}}}]\nconfig:\n  config: |\n    [logger]\n    log = "/data0/logs/server.log"',
    }),
  ],
];

const described = (rows: readonly Row[], why: Template, source: string): Described[] =>
  rows.map(([code, title, bad, good]) => ({
    code: `operator/${code}`,
    severity: 'error',
    title,
    why,
    sources: [source],
    example: { bad, good },
  }));

export const refusalCodes: readonly Described[] = [
  ...described(schemaRows, byApiServer, crd),
  ...described(controllerRows, byController, validation),
  {
    code: 'operator/schema-rule',
    severity: 'error',
    title: tr('A rule of the kind that is broken'),
    why: tr(
      'Kinds of TiDB Operator v2 carry rules over several fields, or over a name. The API server refuses what breaks one.',
    ),
    sources: [crd],
    example: { bad: group({}).replace('name: data', 'name: disk'), good: group({}) },
  },
  {
    code: 'operator/volume-size',
    severity: 'error',
    title: tr('A volume without room'),
    why: tr(
      'The chart of TiDB Operator v2 installs admission policies: a volume must have a size above zero, and may not shrink. Without the chart, or with `webhook.create: false`, there is no check.',
    ),
    sources: ['pingcap/tidb-operator main: charts/tidb-operator/templates/webhook.yaml'],
    example: { bad: group({ storage: '"0"' }), good: group({}) },
  },
  {
    code: 'operator/managed-key',
    severity: 'error',
    title: tr('A configuration key that is TiDB Operator’s'),
    why: tr(
      'TiDB Operator v2 writes these keys itself: addresses, folders, certificates. Nothing refuses the manifest, but each instance then fails with “field is managed by operator” and never starts.',
    ),
    sources: ['pingcap/tidb-operator main: pkg/configs'],
    example: {
      bad: group({ config: '[storage]\ndata-dir = "/data"' }),
      good: group({ config: '[storage]\nreserve-space = "10GB"' }),
    },
  },
  {
    code: 'k8s/autoscaler',
    severity: 'warning',
    title: tr('An autoscaler on PD, TiKV or TiFlash'),
    why: tr(
      'A Pod more or less is quickly done for TiDB and TiProxy, which hold nothing. A store has to be filled or emptied first, which takes hours and adds to the load that called for it; PD members vote. Neither autoscaler of Kubernetes knows that, and TiDB Operator does not support them there. Compute Nodes of TiFlash may be scaled: information, where it cannot be seen whether a group has only those.',
    ),
    sources: ['https://docs.pingcap.com/tidb-in-kubernetes/stable/faq'],
    example: {
      bad: `${group({})}${autoscaler('TiKVGroup', 'kv')}`,
      good: `${group({})}${autoscaler('TiDBGroup', 'db')}`,
    },
  },
  {
    code: 'operator/requests-above-limits',
    severity: 'error',
    title: tr('A request is above its limit'),
    why: tr(
      'The API server accepts the TidbCluster, but refuses a container that requests more than its limit. The Pods are not created.',
    ),
    sources: ['https://kubernetes.io/docs/concepts/configuration/manage-resources-containers/'],
    example: {
      bad: spec({
        pdms: '- name: tso\n  replicas: 2\n  requests: { memory: 32Gi }\n  limits: { memory: 16Gi }',
      }),
      good: spec({
        pdms: '- name: tso\n  replicas: 2\n  requests: { memory: 32Gi }\n  limits: { memory: 32Gi }',
      }),
    },
  },
  {
    code: 'operator/webhook',
    severity: 'warning',
    title: tr('What TiDB Operator’s webhook refuses'),
    why: tr(
      'TiDB Operator v1 has a webhook that refuses a new cluster without a version, or with the old way to name images. It is off unless the chart enables it, and then nothing refuses the cluster, so this is a warning.',
    ),
    sources: [validation],
    example: { bad: spec({ tikv: 'image: pingcap/tikv:v8.5.0' }), good: spec({}) },
  },
];
