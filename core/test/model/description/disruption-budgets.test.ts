import assert from 'node:assert/strict';
import { stringify } from 'yaml';
import { describeCluster } from '#core/model/description/describe';
import { disruptionBudgetsOf } from '#core/model/description/pods/disruption-budgets';
import type { InputFile } from '#core/workspace/files';
import { inputFilesOf, unreadFiles } from '#core/workspace/record/record';
import { openWorkspace } from '#core/workspace/workspace';

const manifest = (labels = '{}') => `apiVersion: pingcap.com/v1alpha1
kind: TidbCluster
metadata: { name: db, namespace: shop, labels: ${labels} }
spec:
  version: v8.5.2
  pd: { replicas: 3, config: {} }
  tikv: { replicas: 7, labels: { tier: store }, config: {} }
`;
const groups = `apiVersion: core.pingcap.com/v1alpha1
kind: TiKVGroup
metadata: { name: kv, namespace: shop }
spec: { cluster: { name: db }, replicas: 7, template: { spec: { version: v8.5.2 } } }
`;
const instance = 'app.kubernetes.io/instance';
const component = 'app.kubernetes.io/component';
const selector = { matchLabels: { [component]: 'tikv' } };
const budget = (spec: object, more: object = {}) => ({
  apiVersion: 'policy/v1',
  kind: 'PodDisruptionBudget',
  metadata: { name: 'limit', namespace: 'shop' },
  spec: { selector, ...spec },
  ...more,
});
const one = { maxUnavailable: 1 };
const matching = (matchLabels: object) => budget({ ...one, selector: { matchLabels } });
const expression = (key: string, operator: string, ...values: string[]) =>
  budget({ ...one, selector: { matchExpressions: [{ key, operator, values }] } });
const listOf = (...items: object[]) => ({ apiVersion: 'v1', items, kind: 'List' });

function opened(files: readonly InputFile[]) {
  const workspace = openWorkspace(files);
  const cluster = workspace.clusters.find(({ isBase, isPatch }) => !isBase && !isPatch) ?? assert.fail();
  const budgets = disruptionBudgetsOf(describeCluster(cluster, undefined));
  const limits = budgets.map(({ nodes, maxAway }) => `${maxAway ?? '?'} of ${nodes.size}`).join();
  return { workspace, cluster, limits };
}

describe('PodDisruptionBudgets', () => {
  const rows: readonly (readonly [name: string, budget: object, limits: string, cluster?: string])[] = [
    ['a number that may leave', budget({ maxUnavailable: 2 }), '2 of 7'],
    ['more than there are', budget({ maxUnavailable: 9 }), '7 of 7'],
    ['30 % of 7 may leave, rounded up', budget({ maxUnavailable: '30%' }), '3 of 7'],
    ['a number that must stay', budget({ minAvailable: 5 }), '2 of 7'],
    ['50 % of 7 must stay, rounded up', budget({ minAvailable: '50%' }), '3 of 7'],
    ['too many must stay', budget({ minAvailable: 8 }), '0 of 7'],
    ['no limit, with which no Pod is expected', budget({}), '0 of 7'],
    ['both limits', budget({ ...one, minAvailable: 1 }), '? of 7'],
    ['a quoted number', budget({ maxUnavailable: '1' }), '? of 7'],
    ['more than 100 %', budget({ minAvailable: '150%' }), '? of 7'],
    ['a placeholder as the limit', budget({ maxUnavailable: `$\{MAX}` }), '? of 7'],
    ['another namespace', budget(one, { metadata: { name: 'limit', namespace: 'web' } }), ''],
    ['no namespace', budget(one, { metadata: { name: 'limit' } }), '1 of 7'],
    ['no selector', budget({ ...one, selector: null }), ''],
    ['an empty selector', budget({ ...one, selector: {} }), '1 of 10'],
    ['that in v1beta1', budget({ ...one, selector: {} }, { apiVersion: 'policy/v1beta1' }), ''],
    ['that, where other Pods may be enough', budget({ minAvailable: 20, selector: {} }), '? of 10'],
    [
      'the discovery Pod counts',
      budget({ minAvailable: 10, selector: { matchLabels: { [instance]: 'db' } } }),
      '1 of 10',
    ],
    ['a label of the spec', matching({ tier: 'store' }), '1 of 7'],
    ['another cluster', matching({ [instance]: 'web' }), ''],
    ['the cluster’s own label', matching({ [instance]: 'web' }), '1 of 10', manifest(`{ ${instance}: web }`)],
    ['the name beside that label', matching({ [instance]: 'db' }), '', manifest(`{ ${instance}: web }`)],
    ['the name of a Pod', matching({ 'statefulset.kubernetes.io/pod-name': 'db-tikv-0' }), '1 of 1'],
    ['a label that no file shows', matching({ tier: 'store', 'tidb.pingcap.com/store-id': '4' }), '? of 7'],
    ['a placeholder in the selector', matching({ tier: 'store', [instance]: `$\{NAME}` }), '? of 7'],
    ['NotIn', expression(component, 'NotIn', 'tikv'), '1 of 3'],
    ['Exists', expression('tier', 'Exists'), '1 of 7'],
    ['an unknown operator', expression('tier', 'Is', 'store'), '? of 10'],
    ['a selector without matchLabels', budget({ ...one, selector: { tier: 'store' } }), '? of 10'],
    ['a number that must stay, in v2', budget({ minAvailable: 6 }), '1 of 7', groups],
    ['a number that may leave, in v2', budget(one), '0 of 7', groups],
    ['a percentage, in v2', budget({ minAvailable: '50%' }), '0 of 7', groups],
    [
      'Pods of v2 that Kubernetes has counted',
      budget(one, { status: { expectedPods: 7 } }),
      '1 of 7',
      groups,
    ],
  ];
  for (const [name, object, limits, cluster = manifest()] of rows)
    it(`${name}: ${limits || 'no Pod'}`, () =>
      assert.equal(
        opened([{ path: 'db.yaml', text: `${cluster}---\n${stringify(object)}` }]).limits,
        limits,
      ));

  const db = { path: 'db.yaml', text: manifest() };
  const written = stringify(budget(one));
  const saved = listOf(
    budget({ maxUnavailable: 2 }, { metadata: { name: 'limit', namespace: 'shop', uid: 'a' } }),
  );
  const beside = { path: 'limits.yaml', text: written, companion: true } as const;
  const inState = { path: 'state/pdb.json', text: JSON.stringify(saved), state: true } as const;
  const patch =
    'patches: [{ target: { kind: PodDisruptionBudget }, patch: "- { op: replace, path: /spec/maxUnavailable, value: 3 }" }]';
  const base = [
    { ...db, path: 'base/db.yaml' },
    { ...beside, path: 'base/limits.yaml' },
    { path: 'base/kustomization.yaml', text: 'resources: [db.yaml, limits.yaml]' },
  ];
  const layouts: readonly (readonly [name: string, files: readonly InputFile[], limits: string])[] = [
    ['a file beside it', [db, beside], '1 of 7'],
    ['a named file', [db, { path: 'other/limits.yaml', text: written }], '1 of 7'],
    ['a saved list', [db, { path: 'all.yaml', text: stringify(saved) }], '2 of 7'],
    ['a saved list outranks the manifest', [db, beside, inState], '2 of 7'],
    [
      'an overlay',
      [...base, { path: 'prod/kustomization.yaml', text: `namespace: prod\nresources: [../base]\n${patch}` }],
      '3 of 7',
    ],
    [
      'a kustomization that changes only the budget',
      [db, beside, { path: 'kustomization.yaml', text: `resources: [db.yaml, limits.yaml]\n${patch}` }],
      '3 of 7',
    ],
  ];
  for (const [name, files, limits] of layouts)
    it(`${name}: ${limits}, and the file counts as used`, () => {
      const { workspace, cluster, ...found } = opened(files);
      const uses = inputFilesOf(cluster, workspace).filter(({ path }) => /limits|all|pdb/.test(path));
      assert.deepEqual([found.limits, [...new Set(uses.map(({ use }) => use))]], [limits, ['used']]);
      assert.deepEqual(unreadFiles(cluster, workspace, 'stops'), []);
    });

  it('does not take an empty list of budgets for one of Pods', () => {
    const { workspace, cluster, limits } = opened([db, { ...inState, text: JSON.stringify(listOf()) }]);
    assert.deepEqual(
      [limits, unreadFiles(cluster, workspace, 'stops'), cluster.kubernetes?.sources],
      ['', [], undefined],
    );
  });

  const broken: readonly (readonly [name: string, file: InputFile])[] = [
    ['a list breaks off', { ...beside, text: stringify(saved).replace('kind: List', '') }],
    ['a saved list is empty', { ...inState, text: '' }],
    ['an error was saved', { ...inState, text: 'error: You must be logged in to the server' }],
    ['a saved list ends before its first kind', { ...inState, text: '{"apiVersion":"v1","items":[{"api' }],
  ];
  for (const [name, file] of broken)
    it(`doubts only a drain if ${name}`, () => {
      const { workspace, cluster } = opened([db, file]);
      assert.deepEqual(
        [unreadFiles(cluster, workspace).length, unreadFiles(cluster, workspace, 'stops').length],
        [0, 1],
      );
    });
});
