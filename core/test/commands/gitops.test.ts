import { strict as assert } from 'node:assert';
import { render } from '#core/base/messages/message';
import { survive } from '#core/index';

const head = 'apiVersion: pingcap.com/v1alpha1\nkind: TidbCluster\n';
const v1 = `${head}metadata: {name: orders, namespace: shop, labels: {tier: data}}
spec:
  version: v8.5.3
  topologySpreadConstraints: [{topologyKey: kubernetes.io/hostname}]
  pd: {baseImage: pingcap/pd, replicas: 3, requests: {storage: 20Gi}, config: {}}
  tikv: {baseImage: pingcap/tikv, replicas: 3, requests: {storage: 500Gi}, config: {}}
  tidb: {baseImage: pingcap/tidb, replicas: 2, config: {}}
`;
const v2 = ['PD', 'TiKV', 'TiDB']
  .map(
    (kind) => `apiVersion: core.pingcap.com/v1alpha1
kind: ${kind}Group
metadata: {name: ${kind.toLowerCase()}}
spec: {cluster: {name: orders}, replicas: 3, template: {spec: {version: v8.5.3}}}
`,
  )
  .join('---\n');

const quoted = JSON.stringify;
const operations = [{ op: 'replace', path: '/spec/pd/replicas', value: 1 }];
const merge = (name: string) => ({
  apiVersion: 'pingcap.com/v1alpha1',
  kind: 'TidbCluster',
  metadata: { name, namespace: 'shop' },
  spec: { pd: { replicas: 1 } },
});
const aimed = (target: object) => ({ patches: [{ target, patch: quoted(operations) }] });
const ours = aimed({ kind: 'TidbCluster' });
const object = (apiVersion: string, kind: string, spec: object) =>
  `apiVersion: ${apiVersion}\nkind: ${kind}\nmetadata: {name: db}\nspec: ${quoted(spec)}\n`;
const flux = (spec: object) =>
  object('kustomize.toolkit.fluxcd.io/v1', 'Kustomization', { path: './apps/db', ...spec });
const argo = (spec: object, kind = 'Application') => object('argoproj.io/v1alpha1', kind, spec);
const source = (kustomize: object, path = 'apps/db') => ({ source: { path, kustomize } });
const release = (kustomize: object) =>
  object('helm.toolkit.fluxcd.io/v2', 'HelmRelease', {
    chart: { spec: { chart: 'tidb-cluster' } },
    targetNamespace: 'shop',
    postRenderers: [{ kustomize }],
  });

const filesWith = (deployer: string, more: Record<string, string> = {}) =>
  Object.entries({
    'apps/db/cluster.yaml': v1,
    'apps/db/kustomization.yaml': 'resources: [cluster.yaml]',
    'apps/web/kustomization.yaml': 'resources: []',
    'small/kustomization.yaml': quoted({ kind: 'Component', ...ours }),
    'fleet/db.yaml': deployer,
    ...more,
  }).map(([path, text]) => ({ path, text, inFolder: true, inSubfolder: true }) as const);

const build = 'flux build kustomization db --path apps/db --kustomization-file fleet/db.yaml --dry-run';
const nested = {
  patches: [
    {
      target: { kind: 'Kustomization' },
      patch: quoted([{ op: 'add', path: '/spec/patches', value: ours.patches }]),
    },
  ],
};

/** A form, the file of Flux or Argo CD, the mark or else the command that renders it, and further files. One PD fails. */
const rows: readonly (readonly [string, string, (string | undefined)?, Record<string, string>?])[] = [
  ['a target by kind', flux(ours), 'failed'],
  ['a target by name', flux(aimed({ name: 'orders' })), 'failed'],
  ['a target by pattern', flux(aimed({ kind: 'Tidb.*', name: '(orders|billing)' })), 'failed'],
  ['a target by label', flux(aimed({ labelSelector: 'tier in (data, cache),!canary' })), 'failed'],
  [
    'a label that Flux adds after the patches',
    flux({ ...aimed({ labelSelector: 'a=b' }), commonMetadata: { labels: { a: 'b' } } }),
  ],
  ['a strategic merge', flux({ patches: [{ patch: quoted(merge('orders')) }] }), 'failed'],
  ['the older list of merges', flux({ patchesStrategicMerge: [merge('orders')] }), 'failed'],
  [
    'the older list of JSON patches',
    flux({ patchesJson6902: [{ target: { name: 'orders' }, patch: operations }] }),
    'failed',
  ],
  [
    'a baseImage, which Kustomize leaves alone',
    flux({ images: [{ name: 'pingcap/tikv', newTag: 'v7.5.0' }] }),
  ],
  ['a component', flux({ components: ['../../small'] }), 'failed'],
  ['a later document', `${flux({ path: './apps/web' })}---\n${flux(ours)}`, 'failed'],
  ['a folder without a kustomization', flux({ ...ours, path: './apps/' }), 'failed'],
  ['a repository above the working folder', flux({ ...ours, path: './k8s/apps/db' }), 'failed'],
  ['the root of a repository', flux({ ...ours, path: './' }), 'flux build kustomization db --path ./ '],
  ['a file of Kustomize’s name', '', 'failed', { 'fleet/kustomization.yaml': flux(ours) }],
  [
    'an overlay',
    flux({ ...ours, path: 'prod' }),
    'failed',
    { 'prod/kustomization.yaml': `resources: [../apps/db]\npatches: ${quoted(ours.patches)}` },
  ],
  ['a patch of its patches', flux({}), 'failed', { 'root.yaml': flux({ ...nested, path: './fleet' }) }],
  [
    'a group of Operator v2',
    flux(JSON.parse(quoted(aimed({ kind: 'PDGroup', name: 'pd' })).replace('/pd', ''))),
    'failed',
    { 'apps/db/cluster.yaml': v2 },
  ],
  ['a post-renderer', release(ours), 'helm get manifest shop-db'],
  ['an Application', argo(source(ours)), 'failed'],
  ['a second source', argo({ sources: [source({}, 'apps/web').source, source(ours).source] }), 'failed'],
  [
    'an ApplicationSet',
    argo({ template: { spec: source(ours, '{{.path.path}}') } }, 'ApplicationSet'),
    'argocd app manifests NAME',
  ],
  [
    'a generator’s template',
    argo({ generators: [{ list: { template: { spec: source(ours) } } }] }, 'ApplicationSet'),
    'failed',
  ],
  ['no patch', flux({ postBuild: { substitute: { a: 'b' } } })],
  ['a Deployment', flux(aimed({ kind: 'Deployment', name: 'orders' }))],
  ['another cluster', flux(aimed({ kind: 'TidbCluster', name: 'billing' }))],
  ['another namespace', flux(aimed({ kind: 'TidbCluster', namespace: 'test' }))],
  ['another label', flux(aimed({ labelSelector: 'tier=web' }))],
  ['another image', flux({ images: [{ name: 'pingcap/tidb-operator', newTag: 'v1.6.0' }] })],
  ['another folder', flux({ ...ours, path: './apps/web' })],
  ['all objects of an unknown folder', flux({ ...aimed({ labelSelector: '!skip' }), path: './elsewhere' })],
  ['a kind of Operator v2', flux(aimed({ kind: 'PDGroup' }))],
  ['a post-renderer of a Deployment', release(aimed({ kind: 'Deployment' }))],
  ['an Application of another folder', argo(source(ours, 'apps/web'))],
  [
    'what flux build has printed',
    flux(ours),
    undefined,
    { 'apps/db/cluster.yaml': v1.replace('tier', 'kustomize.toolkit.fluxcd.io/name') },
  ],
];

describe('the patches of Flux and Argo CD', () => {
  for (const [form, deployer, mark = 'ok', more] of rows)
    it(`give ${mark} for ${form}`, () => {
      const answer = survive(filesWith(deployer, more));
      assert.ok(answer.ok, answer.ok ? '' : render(answer.problem, 'en'));
      const { outcome, warnings } = answer.result;
      const isApplied = mark === 'ok' || mark === 'failed';
      assert.equal(outcome.status, isApplied ? mark : 'unknown');
      assert.equal(
        String(warnings).includes(`as in \`${isApplied ? '' : mark}`),
        !isApplied,
        String(warnings),
      );
    });
});

describe('the example for a placeholder', () => {
  const fromCluster = { postBuild: { substituteFrom: [{ kind: 'ConfigMap', name: 'sizes' }] } };
  for (const [placeholder, deployer, command] of [
    [`\${TIKV:=6}`, '', 'flux envsubst < apps/db/cluster.yaml'],
    [`\${TIKV}`, '', 'envsubst < apps/db/cluster.yaml'],
    [`\${TIKV:=6}`, flux({ postBuild: { substitute: { TIKV: '2' } } }), build],
    [`\${TIKV}`, flux(fromCluster), build.replace(' --dry-run', '')],
    ['__TIKV__', '', "sed 's/__TIKV__/VALUE/g' apps/db/cluster.yaml"],
    ['{{ .Values.tikv }}', '', 'helm template .'],
  ] as const)
    it(`is ${command} for ${placeholder}`, () => {
      const text = v1.replace('tikv, replicas: 3', () => `tikv, replicas: ${placeholder}`);
      const answer = survive(filesWith(deployer, { 'apps/db/cluster.yaml': text }));
      const problem = answer.ok ? '' : render(answer.problem, 'en');
      assert.ok(problem.includes(`\`${command} | regionwise`), problem);
    });
});
