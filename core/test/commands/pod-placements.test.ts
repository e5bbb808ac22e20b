import { strict as assert } from 'node:assert';
import { stringify } from 'yaml';
import { check, survive } from '#core/index';
import { type NodePool, nodeList } from '../examples/node-list';

const [zone, host] = [
  { topologyKey: 'topology.kubernetes.io/zone' },
  { topologyKey: 'kubernetes.io/hostname' },
];
const required = 'requiredDuringSchedulingIgnoredDuringExecution';

/** Returns 3 PD, 6 TiKV and 2 TiDB that are spread by zone and host. */
function manifest(tikv: object) {
  const common = { config: {}, requests: { storage: '100Gi' } };
  const spec = {
    version: 'v8.5.0',
    topologySpreadConstraints: [zone, host],
    pd: {
      ...common,
      baseImage: 'pd',
      replicas: 3,
      config: '[replication]\nlocation-labels = ["zone", "host"]\n',
    },
    tikv: { ...common, baseImage: 'tikv', replicas: 6, ...tikv },
    tidb: { config: {}, baseImage: 'tidb', replicas: 2 },
  };
  return {
    path: 'db.yaml',
    text: stringify({
      apiVersion: 'pingcap.com/v1alpha1',
      kind: 'TidbCluster',
      metadata: { name: 'db' },
      spec,
    }),
  };
}

describe('a manifest on listed Nodes', () => {
  const even = { a: 3, b: 3, c: 3 };
  const skew = (maxSkew: number) => ({ topologySpreadConstraints: [{ ...zone, maxSkew }, host] });
  // TiKV's keys, the Nodes, the mark for the loss of a zone, and the underlined text with its warning.
  const rows: readonly (readonly [string, object, NodePool['zones'], string, RegExp?])[] = [
    ['even zones', {}, even, 'ok'],
    ['a skew that leaves each zone a store', skew(2), even, 'ok'],
    ['a skew that can leave a zone empty', skew(3), even, 'unknown'],
    ['two zones', {}, { a: 3, b: 3 }, 'failed'],
    ['another scheduler', { schedulerName: 'volcano' }, even, 'unknown'],
    [
      'an affinity to other Pods',
      {
        affinity: {
          podAffinity: { [required]: [{ ...zone, labelSelector: { matchLabels: { app: 'web' } } }] },
        },
      },
      even,
      'unknown',
    ],
    [
      'a small zone',
      { nodeSelector: { dedicated: 'tikv' } },
      { a: 3, b: 2, c: 1 },
      'warning',
      /zone 1 of 6 TiKV would stay Pending: zone c has only one Node with dedicated=tikv/,
    ],
    [
      'a label that no Node has',
      { nodeSelector: { dedicated: 'kv' } },
      even,
      'failed',
      /^nodeSelector 6 of 6/,
    ],
    [
      'an empty term',
      { affinity: { nodeAffinity: { [required]: { nodeSelectorTerms: [{}] } } } },
      even,
      'failed',
      /^nodeAffinity 6 of 6/,
    ],
    ['a limit above the 32 cores', { limits: { cpu: 33 } }, even, 'failed', /^33 6 of 6.*33 cores/],
    [
      'a large init container',
      { initContainers: [{ name: 'a', resources: { requests: { cpu: 40 } } }] },
      even,
      'failed',
      /40 cores/,
    ],
  ];
  for (const [name, tikv, zones, status, warning = /^$/] of rows)
    it(`is ${status} with ${name}`, () => {
      const files = [manifest(tikv), nodeList([{ name: 'n', zones, labels: { dedicated: 'tikv' } }])];
      const [survived, checked] = [survive(files, { require: 'zone' }), check(files)];
      assert.ok(survived.ok && checked.ok);
      assert.equal(survived.result.outcome.status, status, survived.result.outcome.headline);
      assert.equal(survived.result.safety?.answer === 'safe', status === 'ok' || status === 'warning');
      const lines = files[0]?.text.split('\n') ?? [];
      const warnings = checked.result.files
        .flatMap(({ findings }) => findings.filter(({ code }) => code === 'k8s/pod-pending'))
        .map(
          ({ range: { start, end }, message }) =>
            `${lines[start.line]?.slice(start.character, end.character)} ${message}`,
        );
      assert.match(warnings.join(), warning);
    });
});
