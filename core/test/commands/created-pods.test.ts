import { strict as assert } from 'node:assert';
import { check, type InputFile, survive } from '#core/index';
import { open } from '#core/workspace/open';
import { nodeList } from '../examples/node-list';
import {
  componentsFile,
  type Group,
  groupsFile,
  hostname,
  spreadByHost,
  spreadGroup,
} from '../examples/pod-manifests';

const required = 'requiredDuringSchedulingIgnoredDuringExecution';
const nodes = nodeList([{ name: 'n', zones: { a: 4 } }]);

function findingsOf(files: readonly InputFile[], code: RegExp) {
  const checked = check(files);
  assert.ok(checked.ok);
  return checked.result.files.flatMap(({ findings }) => findings.filter((one) => code.test(one.code)));
}

const messagesOf = (files: readonly InputFile[], code: RegExp) =>
  findingsOf(files, code)
    .map(({ severity, message }) => `${severity}: ${message}`)
    .join('\n');

/** Returns the files after the first fix of the first finding with such a code. */
function fixed([manifest, ...lists]: readonly InputFile[], code: RegExp): InputFile[] {
  assert.ok(manifest);
  const lines = manifest.text.split(/^/m);
  const offsetOf = ({ line, character }: { line: number; character: number }) =>
    lines.slice(0, line).join('').length + character;
  const edits = findingsOf([manifest, ...lists], code)[0]?.fixes[0]?.edits ?? [];
  const text = edits.reduceRight(
    (old, { range, newText }) =>
      old.slice(0, offsetOf(range.start)) + newText + old.slice(offsetOf(range.end)),
    manifest.text,
  );
  return [{ ...manifest, text }, ...lists];
}

function answerOf(files: readonly InputFile[], level = 'host') {
  const survived = survive(files, { require: level });
  assert.ok(survived.ok);
  return { safety: survived.result.safety?.answer, status: survived.result.outcome.status };
}

describe('the cores that a Pod requests', () => {
  const cores = (cpu: number) => ({ requests: { cpu } });
  const container = (name: string, cpu: number, more = {}) => ({ name, resources: cores(cpu), ...more });
  const sidecar = (name: string, cpu: number) => container(name, cpu, { restartPolicy: 'Always' });
  const v1 = (role: string, keys: object) =>
    componentsFile({ [role]: { replicas: 1, ...cores(8), ...keys } });
  const v2 = (kind: Group['kind'], pods: object, spec?: object) =>
    groupsFile([
      spreadGroup('PD', 3),
      spreadGroup('TiKV', 3),
      { kind, replicas: 1, pods: { resources: { cpu: 8 }, ...pods }, overlay: { spec } },
    ]);
  const [logTailer, slowLogTailer, one] = [cores(1), cores(1), { resources: { cpu: 1 } }];
  // The server requests 8 cores.
  const rows: readonly (readonly [string, InputFile, number])[] = [
    ['TiKV without separate logs', v1('tikv', { logTailer }), 8],
    ['TiKV with one', v1('tikv', { logTailer, separateRaftLog: true }), 8 + 1],
    ['TiKV with both', v1('tikv', { logTailer, separateRaftLog: true, separateRocksDBLog: true }), 8 + 2],
    [
      'a tailer with only a limit',
      v1('tikv', { logTailer: { limits: { cpu: 2 } }, separateRaftLog: true }),
      8 + 2,
    ],
    ['TiDB’s slow log', v1('tidb', { slowLogTailer }), 8 + 1],
    ['no separate slow log', v1('tidb', { slowLogTailer, separateSlowLog: false }), 8],
    [
      'a patched tailer',
      v1('tidb', { slowLogTailer, additionalContainers: [container('slowlog', 3)] }),
      8 + 3,
    ],
    [
      'a patched server',
      v1('tidb', { additionalContainers: [container('tidb', 3), container('x', 1)] }),
      3 + 1,
    ],
    ['TiFlash’s three tailers', v1('tiflash', { logTailer }), 8 + 3],
    ['TiFlash’s initializer', v1('tiflash', { initializer: cores(9) }), 9],
    ['a plain init container', v1('tikv', { initContainers: [container('a', 2)] }), 8],
    ['a restartable one', v1('tikv', { initContainers: [sidecar('a', 2)] }), 8 + 2],
    [
      'a large one after a sidecar',
      v1('tikv', { initContainers: [sidecar('a', 2), container('b', 9)] }),
      2 + 9,
    ],
    [
      'a large one before a sidecar',
      v1('tikv', { initContainers: [container('b', 9), sidecar('a', 2)] }),
      8 + 2,
    ],
    ['a group’s slow log', v2('TiDB', { slowLog: one }), 8 + 1],
    ['a group’s two TiFlash tailers', v2('TiFlash', { logTailer: one }), 8 + 2],
    [
      'an overlaid tailer',
      v2('TiDB', { slowLog: one }, { initContainers: [container('ti-slowlog', 3)] }),
      8 + 3,
    ],
    ['an overhead', v2('TiKV', {}, { overhead: { cpu: 1 } }), 8 + 1],
    ['a request of the whole Pod', v2('TiKV', {}, { resources: cores(12), overhead: { cpu: 1 } }), 12 + 1],
    ['a limit of the whole Pod', v2('TiKV', {}, { resources: { limits: { cpu: 12 } } }), 8],
    ['only that limit', v2('TiKV', { resources: {} }, { resources: { limits: { cpu: 12 } } }), 12],
  ];
  for (const [name, file, expected] of rows)
    it(`are ${expected} for ${name}`, () => {
      const opened = open([file], {}).proposal;
      assert.ok(opened.ok);
      const sets = opened.result.cluster.kubernetes?.podSets ?? [];
      assert.equal(Math.max(...sets.map(({ constraints }) => constraints.cpuCores)), expected);
    });
});

describe('what keeps the Pods of a group apart', () => {
  const [app, own] = [{ app: 'pd' }, { 'pingcap.com/component': 'pd' }];
  const avoiding = (more: object) => ({
    affinity: {
      podAntiAffinity: {
        [required]: [{ topologyKey: hostname, labelSelector: { matchLabels: own }, ...more }],
      },
    },
  });
  const byInstance = { matchLabelKeys: ['pingcap.com/instance'] };
  const inTemplate = { metadata: { labels: app } };
  // The keys of the PDGroup, the answer for the loss of a Node, and the finding.
  const rows: readonly (readonly [string, Partial<Group>, string, RegExp?])[] = [
    [
      'a label of the template',
      { ...inTemplate, overlay: { spec: spreadByHost(app) } },
      'unknown',
      /does not copy/,
    ],
    [
      'an anti-affinity to such a label',
      { ...inTemplate, overlay: { spec: avoiding({ labelSelector: { matchLabels: app } }) } },
      'unknown',
      /does not copy/,
    ],
    ['a label of the overlay', { overlay: { metadata: { labels: app }, spec: spreadByHost(app) } }, 'safe'],
    [
      'a standard label that the overlay replaces',
      { overlay: { metadata: { labels: { 'pingcap.com/component': 'x' } }, spec: spreadByHost(own) } },
      'unknown',
      /they have x/,
    ],
    [
      'a spread for each instance',
      { overlay: { spec: spreadByHost(own, byInstance) } },
      'unknown',
      /differs on every Pod/,
    ],
    [
      'an anti-affinity for each instance',
      { overlay: { spec: avoiding(byInstance) } },
      'unknown',
      /differs on every Pod/,
    ],
    [
      'a spread for each revision',
      { overlay: { spec: spreadByHost(own, { matchLabelKeys: ['pingcap.com/instance-revision-hash'] }) } },
      'safe',
    ],
    ['an anti-affinity', { overlay: { spec: avoiding({}) } }, 'safe'],
    [
      'one for some namespace',
      { overlay: { spec: avoiding({ namespaces: ['other'] }) } },
      'unknown',
      /^information.*other/,
    ],
    [
      'that one beside a spread',
      { overlay: { spec: { ...avoiding({ namespaces: ['other'] }), ...spreadByHost(own) } } },
      'safe',
      /^information.*other/,
    ],
    ['the ports of the host', { overlay: { spec: { hostNetwork: true } } }, 'safe'],
  ];
  for (const [name, pd, safety, finding = /^$/] of rows)
    it(`is ${safety} with ${name}`, () => {
      const groups = [
        { kind: 'PD', replicas: 3, ...pd } as const,
        spreadGroup('TiKV', 3),
        spreadGroup('TiDB', 2),
      ];
      const files = [groupsFile(groups), nodes];
      assert.equal(answerOf(files).safety, safety);
      const codes = /no-spread|idle-constraint|pod-pending/;
      assert.match(messagesOf(files, codes), finding);
      // No gate passes a manifest that Kubernetes refuses.
      const isRefused = /an overlay must not set them/.test(messagesOf(files, /./));
      if (messagesOf(files, codes).startsWith('warning'))
        assert.equal(answerOf(fixed(files, codes)).safety, isRefused ? 'unknown' : 'safe');
    });

  it('takes the zone of a policy rather than that of the overlay', () => {
    const zone = (name: string) => ({ 'topology.kubernetes.io/zone': name });
    const topologies = ['a', 'b', 'c'].map((name) => ({ topology: zone(name) }));
    const spec = { schedulePolicies: [{ type: 'EvenlySpread', evenlySpread: { topologies } }] };
    const groups = (['PD', 'TiKV', 'TiDB'] as const).map((kind) => ({
      kind,
      replicas: 3,
      spec,
      overlay: { spec: { nodeSelector: zone('a') } },
    }));
    const files = [
      groupsFile(groups, ['zone', 'host']),
      nodeList([{ name: 'n', zones: { a: 1, b: 1, c: 1 } }]),
    ];
    assert.equal(messagesOf(files, /pod-pending/), '');
    assert.equal(answerOf(files, 'zone').safety, 'safe');
  });
});

describe('a TidbCluster with hostNetwork', () => {
  const onHost = (keys: object) =>
    componentsFile({ hostNetwork: true, topologySpreadConstraints: undefined, ...keys });

  it('has its Pods apart, with and without a list of Nodes', () => {
    for (const files of [[onHost({})], [onHost({}), nodes]]) {
      assert.equal(messagesOf(files, /no-spread|pod-pending/), '');
      assert.equal(answerOf(files).safety, 'safe');
    }
  });

  it('does not if a component turns it off', () => {
    const files = [onHost({ pd: { hostNetwork: false } }), nodes];
    assert.match(messagesOf(files, /no-spread/), /3 PD/);
    assert.equal(answerOf(files).safety, 'unknown');
  });

  it('leaves Pods Pending that find no free ports', () =>
    assert.match(
      messagesOf([onHost({ tikv: { replicas: 5 } }), nodes], /pod-pending/),
      /1 of 5 TiKV.*same ports/,
    ));
});

describe('the discovery Pod', () => {
  const tolerations = [{ key: 'pool', value: 'db', effect: 'NoSchedule' }];
  const tolerant = { pd: { tolerations }, tikv: { tolerations }, tidb: { tolerations } };
  const pool = { name: 'db', zones: { a: 3 }, labels: { pool: 'db' }, taint: 'pool=db' };
  const [both, onlyTainted] = [nodeList([pool, { name: 'other', zones: { a: 1 } }]), nodeList([pool])];
  const nodeSelector = { pool: 'db' };
  const podsOf = (...names: string[]) => ({
    path: 'pods.txt',
    text: `NAME        READY   STATUS    RESTARTS   AGE   IP         NODE\n${names
      .map(
        (name) =>
          `${`db-${name}`.padEnd(12)}1/1     Running   0          4d    10.0.0.1   db-a${Number(name.at(-1)) + 1}\n`,
      )
      .join('')}`,
  });
  const pd = ['pd-0', 'pd-1', 'pd-2'];
  const all = podsOf(...pd, 'tikv-0', 'tikv-1', 'tikv-2', 'tidb-0', 'tidb-1');
  // The keys of `spec`, the lists, whether the cluster starts, and the finding.
  const rows: readonly (readonly [string, object, readonly InputFile[], boolean, RegExp?])[] = [
    ['the cluster’s selector', { nodeSelector }, [both], false, /^warning.*discovery.*taint pool=db/],
    ['a list of only its own pool', {}, [onlyTainted], true, /^information.*discovery.*not in the list/],
    ['that list and the cluster’s selector', { nodeSelector }, [onlyTainted], false, /^warning.*discovery/],
    [
      'a tainted system pool',
      {},
      [nodeList([pool, { name: 'system', zones: { a: 1 }, taint: 'system=yes' }])],
      false,
      /^warning.*discovery/,
    ],
    ['a Node without it', {}, [both], true],
    ['the cluster’s tolerations', { nodeSelector, tolerations }, [both], true],
    ['its own tolerations', { nodeSelector, discovery: { tolerations } }, [both], true],
    ['its own selector', { discovery: { nodeSelector: { pool: 'x' } } }, [both], false, /discovery.*labels/],
    ['a large request', { discovery: { requests: { cpu: 40 } } }, [both], false, /discovery.*40 cores/],
    ['no list of Nodes', { nodeSelector }, [], true],
    ['only PD in the list of Pods', { nodeSelector }, [both, podsOf(...pd)], false, /^warning.*discovery/],
    ['a cluster that runs', { nodeSelector }, [both, all], true, /^information.*new discovery Pod/],
  ];
  for (const [name, keys, lists, starts, finding = /^$/] of rows)
    it(`${starts ? 'does not stop' : 'stops'} the cluster with ${name}`, () => {
      const files = [componentsFile({ ...tolerant, ...keys }), ...lists];
      assert.match(messagesOf(files, /pod-pending/), finding);
      assert.equal(answerOf(files).status !== 'failed', starts);
    });

  it('starts after the fix', () => {
    const files = fixed([componentsFile({ ...tolerant, nodeSelector }), both], /pod-pending/);
    assert.deepEqual(answerOf(files), { safety: 'safe', status: 'ok' });
  });

  for (const acrossK8s of [false, true])
    it(`is ${acrossK8s ? '' : 'not '}created without PD if acrossK8s is ${acrossK8s}`, () => {
      const { text } = componentsFile({ ...tolerant, nodeSelector, acrossK8s, cluster: { name: 'base' } });
      const part = { path: 'db.yaml', text: text.replace(/^ {2}pd:\n(?: {4}.*\n)*/m, '') };
      const base = componentsFile({ tolerations }).text.replace('name: db', 'name: base');
      const files = [part, { path: 'base.yaml', text: base }, both];
      assert.equal(/discovery/.test(messagesOf(files, /pod-pending/)), acrossK8s);
    });
});
