import { strict as assert } from 'node:assert';
import * as fc from 'fast-check';
import { type ClusterState, commandLines } from '#core/answers/actions/action';
import { phrasesOf } from '#core/answers/change/difference/phrases';
import { writingRunbook } from '#core/answers/change/plan';
import type { Runbook } from '#core/answers/change/runbook';
import { render } from '#core/base/messages/message';
import { toEnd } from '#core/base/steps';
import type { Json } from '#core/base/text/json/value';
import { runbookRequest } from '#core/commands/change';
import { costlyRuns } from '../../../../tools/mocha/runs';
import { filesOf, type Generation, type Manifests, objectsOf, v1, v2, yamlOf } from './manifest-pairs';
import { opened } from './written';

function runbook(from: readonly Json[], to: readonly Json[]): Runbook {
  const { proposal, sides } = opened({ today: filesOf(yamlOf(from)), wanted: filesOf(yamlOf(to)) });
  return toEnd(writingRunbook(sides, { ...runbookRequest(proposal, sides, 'en'), check: () => undefined }));
}

/** The commands that change something, the rollback and the risks on one line; or the refusals. */
function summary({ steps, refusals, risks }: Runbook): string {
  if (refusals.length > 0) return `refused: ${refusals.map(({ reason }) => render(reason, 'en'))}`;
  const lines = [
    ...steps.flatMap(({ commands, access }) => commandLines(commands, access)),
    ...steps
      .toReversed()
      .flatMap(({ rollback, destroys, access }) => [
        ...commandLines(rollback, access).map((line) => `UNDO ${line}`),
        ...destroys.map((one) => `LOST ${render(one, 'en')}`),
      ]),
    ...risks.map((one) => `RISK ${render(one, 'en')}`),
  ];
  return lines
    .filter((line) => !line.startsWith('kubectl get'))
    .join(' ; ')
    .replaceAll('\n', ' ');
}

const tc = (spec: Json): Manifests => ({ 'TidbCluster orders': { spec } });
const zone = 'topology.kubernetes.io/zone';
const inZones = (...values: string[]) => ({
  nodeAffinity: {
    requiredDuringSchedulingIgnoredDuringExecution: {
      nodeSelectorTerms: [{ matchExpressions: [{ key: zone, operator: 'In', values }] }],
    },
  },
});
const pods = (key: string, spec: Json): Manifests => ({ [key]: { spec: { template: { spec } } } });

describe('the commands for manifests', () => {
  type Edit = string | Manifests;
  const rows: readonly (readonly [Generation, from: Edit, to: Edit, RegExp, tier?: string])[] = [
    [
      v1,
      {},
      'block cache beside a key',
      /key-id = \\"'"\$\{orders_tikv_config_security_encryption_master_key_key_id__quoted:\?\}"'\\"/,
    ],
    [v1, {}, 'new password', /^\w+=.*\$\{ORDERS_TIDB_ENV_DB_PASSWORD:\?.*UNDO .*\$\{OLD_ORDERS_TIDB_ENV_DB/],
    [v1, {}, 'setting in place', /password = false.*restartedAt.*UNDO [^;]*1500[^;]*; UNDO [^;]*restartedAt/],
    // TiDB Operator makes no volume of these figures, so they can also shrink and be taken back.
    [v1, {}, tc({ tidb: { requests: { storage: '8Gi' } } }), /^[^;]*"8Gi"[^;]*; UNDO [^;]*$/],
    [
      v1,
      tc({ tiflash: { requests: { storage: '8Gi' } } }),
      tc({ tiflash: { requests: { storage: '4Gi' } } }),
      /^[^;]*"4Gi"[^;]*; UNDO [^;]*"8Gi"[^;]*$/,
      ' @all',
    ],
    [v1, {}, 'store label', /patch .*nvme.*UNDO/, ' @all'],
    [v1, {}, 'metadata', /\{"metadata":\{"labels":\{"team":"db"\}.*UNDO .*"team":null/],
    [v1, {}, 'TiCDC without Pods', /^[^;]*"ticdc":\{"replicas":0\}[^;]*; UNDO [^;]*"ticdc":null/, ' @all'],
    [v1, {}, 'first TiCDC', /UNDO [^;]*"replicas":0[^;]*; UNDO kubectl wait[^;]*; UNDO [^;]*"ticdc":null/],
    [v1, {}, 'TiFlash to zero with new requests', /"replicas":0.*"requests":\{"cpu":"4"/, ' @all'],
    [v1, {}, 'no TiFlash', /"replicas":0.*"tiflash":null.*delete .*pvc.*LOST The volume claims/],
    [v1, {}, 'larger volume', /^[^;]*2Ti[^;]*; LOST The volumes/],
    [v1, {}, 'upgrade', /^[^;]*v8.5.1[^;]*; LOST /],
    [v1, {}, 'second TidbCluster', /^kubectl apply[^;]*"tikv":\{"replicas":0[^;]*; [^;]*big .*"replicas":3/],
    [v1, 'second TidbCluster', {}, /^([^;]*big [^;]*"replicas":0[^;]*; ){2}kubectl delete[^;]* big ;/],
    [
      v1,
      'second TidbCluster',
      { ...v1.planned['second TidbCluster'], ...tc({ timezone: 'CET' }) },
      /^(?!.*big)/,
      ' @all',
    ],
    [v1, {}, 'monitor', /kubectl apply[^;]*TidbMonitor[^;]*; UNDO kubectl delete -n shop tidbmonitor watch$/],
    [v1, 'monitor', {}, /^kubectl delete -n shop tidbmonitor watch ; LOST /],
    [v1, {}, tc({ tidb: { config: '# Why.\ntoken-limit=1500' } }), /^$/],
    [
      v1,
      {},
      tc({ tikv: { nodeSelector: { [zone]: 'a' } } }),
      /RISK .*volumes of TiKV, so the Pods are replaced/,
    ],
    [
      v1,
      tc({ affinity: inZones('a', 'b') }),
      tc({ affinity: inZones('a', 'c') }),
      /RISK .*volumes of PD, TiKV, TiFlash, so the Pods are replaced/,
      ' @all',
    ],
    [
      v1,
      tc({ affinity: inZones('a') }),
      tc({ affinity: inZones('a', 'c') }),
      /the Pods are replaced/,
      ' @all',
    ],
    [
      v1,
      {},
      tc({ tikv: { nodeSelector: { disk: 'nvme' } } }),
      /^kubectl patch.*RISK The kind of .*volume.* is unknown/,
    ],
    [v1, {}, tc({ tidb: { nodeSelector: { [zone]: 'a' } } }), /^kubectl patch.*RISK nodeSelector decides/],
    [v2, {}, 'setting without a reload', /; [^;]*\{template: \{metadata: \{annotations: /],
    [v2, {}, 'policies', /^kubectl patch -n shop cluster (?!.*restartedAt)/],
    [v2, {}, 'more PD', /^kubectl patch[^;]*"replicas":5/, ' @all'],
    [v2, { 'PDGroup pd': { spec: { bootstrapped: true } } }, 'more PD', /^kubectl(?!.*bootstrapped)/],
    [v2, { 'PDGroup pd': { spec: { bootstrapped: false } } }, 'more PD', /^refused: .*bootstrapped/],
    [v2, {}, pods('PDGroup pd', { mode: 'ms' }), /^refused: .*only when the PDGroup is created/],
    [
      v2,
      {},
      { 'PDGroup pd': null, 'PDGroup next': v2.base['PDGroup pd'] ?? null },
      /^refused: .*two PDGroups/,
    ],
    [v2, { 'Cluster orders': null }, {}, /^refused: Only the new files have the Cluster/],
    [v2, {}, { 'Cluster orders': null }, /^$/],
    [
      v2,
      {},
      pods('TiDBGroup db', { volumes: [{ name: 'log', mounts: [{ mountPath: '/log' }], storage: '1Gi' }] }),
      /RISK TiDB Operator v2.0 refuses a mount without a type/,
    ],
    [
      v2,
      pods('TiKVGroup kv', { overlay: { pod: { spec: { affinity: inZones('a', 'b') } } } }),
      pods('TiKVGroup kv', { overlay: { pod: { spec: { nodeSelector: { [zone]: 'a' } } } } }),
      /"kv-interim".*the Pods are replaced/,
    ],
    [
      v2,
      pods('PDGroup pd', { server: { ports: { peer: { port: 2380 } } } }),
      pods('PDGroup pd', { server: { ports: { peer: { port: 2390 } } } }),
      /^refused: .*find each other by/,
    ],
    [v1, {}, tc({ tikv: { dataSubDir: 'kv' } }), /^refused: .*files depend on tikv\.dataSubDir/],
    [v1, {}, tc({ clusterDomain: 'cluster.local' }), /^refused: .*find each other by clusterDomain/, ' @all'],
    ...[v1, v2].flatMap((one) =>
      Object.values(one.unknown).map((edit) => [one, {}, edit, /^refused: Not planned: /] as const),
    ),
  ];
  for (const [{ base, planned }, from, to, expected, tier = ''] of rows) {
    const side = (edit: Edit) =>
      objectsOf(base, [typeof edit === 'string' ? (planned[edit] ?? assert.fail(edit)) : edit]);
    it(`${JSON.stringify([from, to]).slice(0, 100)}: ${expected}${tier}`, () =>
      assert.match(summary(runbook(side(from), side(to))), expected));
  }
});

describe('a scale-in of two stores', () => {
  // Sources: pkg/manager/member/tikv_scaler.go of v1.6, and pkg/updater/executor.go of v2.0.1.
  for (const [name, { base }, edit, groups] of [
    ['v1 removes one after the other', v1, tc({ tikv: { replicas: 4 } }), [1, 1]],
    ['v2 removes both at once', v2, { 'TiKVGroup kv': { spec: { replicas: 4 } } }, [2]],
  ] as const)
    it(name, () => {
      const { steps } = runbook(objectsOf(base, []), objectsOf(base, [edit]));
      assert.deepEqual(
        steps.flatMap(({ operations = [] }) => operations.map(({ leaves }) => leaves.length)),
        groups,
      );
    });
});

describe('the summary of a change of manifests', () => {
  for (const [name, expected] of [
    ['version of TiDB', 'changes version of TiDB'],
    ['monitor', 'changes tidbmonitor watch'],
  ] as const)
    it(`${name}: ${expected}`, () => {
      const { difference } = runbook(objectsOf(v1.base, []), objectsOf(v1.base, [v1.planned[name] ?? {}]));
      assert.deepEqual(
        phrasesOf(difference).map(({ text }) => render(text, 'en')),
        [expected],
      );
    });
});

describe('a live object', () => {
  const metadata = {
    uid: '1',
    generation: 4,
    annotations: { 'kubectl.kubernetes.io/last-applied-configuration': '{}' },
  };
  const restarted = { annotations: { 'tidb.pingcap.com/restartedAt': 'today' } };
  const rows: readonly (readonly [Generation, Manifests, tier?: string])[] = [
    [v1, { 'TidbCluster orders': { metadata, status: { clusterID: '7' } } }],
    [v1, tc({ imagePullPolicy: 'IfNotPresent', pd: { initWaitTime: 0, startTimeout: 30 } }), ' @all'],
    [v1, tc({ topologySpreadConstraints: [{ topologyKey: zone, maxSkew: 1 }], tidb: restarted })],
    [v1, tc({ enablePVReclaim: false, tlsCluster: {}, tikv: { maxFailoverCount: 3 } }), ' @all'],
    [v1, tc({ tikv: { requests: { storage: '1024Gi' } } })],
    [v2, { 'PDGroup pd': { spec: { bootstrapped: true, features: ['FeatureModification'] } } }],
    [v2, pods('TiKVGroup kv', { updateStrategy: { config: 'Restart' }, server: { ports: {} } })],
    [v2, { 'TiDBGroup db': { spec: { template: { metadata: restarted } } } }, ' @all'],
  ];
  for (const [{ base }, added, tier = ''] of rows)
    it(`equals its file with ${JSON.stringify(added).slice(0, 110)}${tier}`, () => {
      const [file, live] = [objectsOf(base, []), objectsOf(base, [added])];
      assert.deepEqual([runbook(live, file), runbook(file, live)].map(summary), ['', '']);
    });
});

describe('drawn pairs of manifests', () => {
  /** A patch that takes the last label out leaves an empty map. */
  const normal = (objects: Iterable<Json>) =>
    new Set(
      [...objects].map((object) =>
        JSON.parse(JSON.stringify(object), (key, value) =>
          /^(?:labels|annotations)$/.test(key) && Object.keys(value).length === 0 ? undefined : value,
        ),
      ),
    );
  for (const [name, { base, planned, unknown }, example] of [
    ['v1', v1, ['new password', 'metadata']],
    ['v2', v2, ['more PD', 'policies']],
  ] as const) {
    it(`${name}: the actions lead to the new ones, and the rollback to the old ones unless it names a loss`, () => {
      const edits = fc
        .subarray(Object.keys(planned), { maxLength: 4 })
        .map((names) => names.map((one) => planned[one] ?? {}));
      const odd = fc.option(fc.constantFrom(...Object.values(unknown)), { freq: 2, nil: {} });
      let plans = 0;
      const property = fc.property(edits, edits, fc.oneof(fc.constant({}), odd), (a, b, extra) => {
        const [from, to] = [objectsOf(base, a), objectsOf(base, [...b, extra])];
        const book = runbook(from, to);
        const text = summary(book);
        assert.doesNotMatch(text, /hush|•/);
        if (Object.keys(extra).length === 0) assert.doesNotMatch(text, /Not planned|Kubernetes has|has Pods/);
        if (book.refusals.length > 0) return;
        plans += 1;
        assert.deepEqual(normal(book.state.objects.values()), normal(to));
        const end = book.steps
          .toReversed()
          .flatMap(({ rollback }) => rollback)
          .reduce((state: ClusterState, action) => {
            const applied = action.apply(state);
            return 'state' in applied ? applied.state : assert.fail(render(applied.refusal, 'en'));
          }, book.state);
        if (book.steps.every(({ destroys }) => destroys.length === 0))
          assert.deepEqual(normal(end.objects.values()), normal(from));
      });
      const wanted = example.map((one) => planned[one] ?? assert.fail(one));
      const drawn = costlyRuns(100, 4);
      fc.assert(property, { ...drawn, examples: [[[], wanted, {}]] });
      assert.ok(plans > drawn.numRuns / 4, `only ${plans} pairs have a plan`);
    });
  }
});
