/** The expected values follow the `Generator` of fluxcd/pkg/kustomize, and `kustomize.Build` and `findManifests` of Argo CD. */
import { strict as assert } from 'node:assert';
import { deliveriesIn, deliveriesOf } from '#core/input/formats/gitops';
import { build } from '#core/workspace/kustomize/build/build';
import { identityOf } from '#core/workspace/kustomize/build/identity';
import { kustomizationIn } from '#core/workspace/kustomize/build/kustomization';
import { base, built, cluster, findingsOf, type Texts, treeOf, valueAt } from './built';

const flux = (spec: string) =>
  `{apiVersion: kustomize.toolkit.fluxcd.io/v1, kind: Kustomization, metadata: {name: app}, spec: {path: ./db, ${spec}}}`;
const argo = (source: string, rest = '') =>
  `{apiVersion: argoproj.io/v1alpha1, kind: Application, metadata: {name: app}, spec: {source: {path: db, ${source}}, ${rest}}}`;
const argoSet = (source: string, rest = '') =>
  `{apiVersion: argoproj.io/v1alpha1, kind: ApplicationSet, metadata: {name: app}, spec: {template: {spec: {source: {path: db, ${source}}}}, ${rest}}}`;
const helm = (spec: string) =>
  `{apiVersion: helm.toolkit.fluxcd.io/v2, kind: HelmRelease, metadata: {name: app}, spec: {chart: {spec: {chart: db}}, ${spec}}}`;
const scaling = (count: number | string, target = '{name: db}') =>
  `patches: [{target: ${target}, patch: "- {op: replace, path: /spec/tikv/replicas, value: ${count}}"}]`;

const plain: Texts = { 'db/db.yaml': cluster };
const kustomized = (keys = ''): Texts => ({
  ...base,
  'db/kustomization.yaml': `resources: [../base]\n${keys}`,
});

/** Builds the folder `db` with the delivery in the file `path`. */
function delivered(files: Texts, path = 'app.yaml') {
  const tree = treeOf(files);
  const file = tree.fileAt(path);
  const [delivery] = file && 'documents' in file ? deliveriesIn(file) : [];
  assert.ok(delivery);
  return build({ path, root: delivery.root, folder: 'db', delivery }, tree);
}

describe('the values that Flux and Argo CD deploy', () => {
  const [replicas, name, namespace] = ['spec.tikv.replicas', 'metadata.name', 'metadata.namespace'];
  const big = { 'big/kustomization.yaml': `kind: Component\n${scaling(9)}` };
  const rows: [string, Texts, string, string, unknown][] = [
    ['Flux patches a plain folder', plain, flux(scaling(5)), replicas, 5],
    ['Flux patches after the kustomization', kustomized(scaling(4)), flux(scaling(5)), replicas, 5],
    [
      'Flux patches before the prefix of the kustomization',
      kustomized('namePrefix: a-'),
      flux(scaling(5, '{name: a-db}')),
      replicas,
      3,
    ],
    [
      'the prefix of Flux replaces that one',
      kustomized('namePrefix: a-'),
      flux('namePrefix: b-'),
      name,
      'b-db',
    ],
    ['targetNamespace wins', kustomized('namespace: a'), flux('targetNamespace: b'), namespace, 'b'],
    ['a component of Flux applies', { ...kustomized(), ...big }, flux('components: [../big]'), replicas, 9],
    [
      'it comes before the patches of the kustomization',
      { ...kustomized(scaling(4)), ...big },
      flux('components: [../big]'),
      replicas,
      4,
    ],
    [
      'a missing one may be ignored',
      plain,
      flux('components: [a], ignoreMissingComponents: true'),
      replicas,
      3,
    ],
    [
      'commonMetadata comes last',
      kustomized('commonLabels: {a: b}'),
      flux('commonMetadata: {labels: {a: c}}'),
      'metadata.labels.a',
      'c',
    ],
    [
      'an older merge patch applies',
      plain,
      flux(
        'patchesStrategicMerge: [{apiVersion: pingcap.com/v1alpha1, kind: TidbCluster, metadata: {name: db}, spec: {tikv: {replicas: 5}}}]',
      ),
      replicas,
      5,
    ],
    [
      'an older JSON patch applies',
      plain,
      flux('patchesJson6902: [{target: {name: db}, patch: [{op: add, path: /spec/a, value: 1}]}]'),
      'spec.a',
      1,
    ],
    ['postBuild changes nothing', plain, flux('postBuild: {substitute: {a: b}}'), replicas, 3],
    [
      'Argo CD patches after the kustomization',
      kustomized(scaling(4)),
      argo(`kustomize: {${scaling(5)}}`),
      replicas,
      5,
    ],
    [
      'the suffix of Argo CD replaces that of the kustomization',
      kustomized('nameSuffix: -a'),
      argo('kustomize: {nameSuffix: -b}'),
      name,
      'db-b',
    ],
    [
      'Argo CD adds labels',
      kustomized(),
      argo('kustomize: {commonLabels: {a: b}, labelWithoutSelector: true}'),
      'metadata.labels.a',
      'b',
    ],
    ['the destination fills in a namespace', plain, argo('', 'destination: {namespace: b}'), namespace, 'b'],
    [
      'the destination replaces none',
      kustomized('namespace: a'),
      argo('', 'destination: {namespace: b}'),
      namespace,
      'a',
    ],
    [
      'a file in the folder overrides the Application',
      { ...kustomized(), 'db/.argocd-source-app.yaml': `kustomize: {${scaling(7)}}` },
      argo(`kustomize: {${scaling(5)}}`),
      replicas,
      7,
    ],
    [
      'that of another Application does not',
      { ...kustomized(), 'db/.argocd-source-web.yaml': `kustomize: {${scaling(7)}}` },
      argo(''),
      replicas,
      3,
    ],
  ];
  for (const [title, folder, app, path, expected] of rows) {
    it(title, () => {
      const files = { ...folder, 'app.yaml': app };
      const result = delivered(files);
      const errors = findingsOf(result, files).filter((line) => line.startsWith('error'));
      assert.deepEqual([valueAt(result, path), result.gaps, errors], [expected, [], []]);
    });
  }

  it('a file of overrides is a delivery of its own folder', () => {
    const files = { ...kustomized(), 'db/.argocd-source.yaml': `kustomize: {${scaling(7)}}` };
    const result = delivered(files, 'db/.argocd-source.yaml');
    assert.deepEqual(
      [valueAt(result, replicas), result.objects[0]?.layers.at(-1)?.delivery?.isOwnFolder],
      [7, true],
    );
  });

  it('a delivery is the outermost layer, and has changed only what it edits', () => {
    const paths = (app: string) => {
      const [object] = delivered({ ...kustomized('namespace: a'), 'app.yaml': app }).objects;
      return [object?.layers, object?.changedBy].map((layers) =>
        layers?.map(({ path }) => path.split('/')[0]).join(' '),
      );
    };
    assert.deepEqual(paths(flux('')), ['base db app.yaml', 'db']);
    assert.deepEqual(paths(flux(scaling(5))), ['base db app.yaml', 'db app.yaml']);
  });

  it('an overlay patches the object of a delivery', () => {
    const patches =
      'patches: [{target: {name: app}, patch: "- {op: replace, path: /spec/path, value: ./prod}"}]';
    const files = { 'app.yaml': flux(''), 'kustomization.yaml': `resources: [app.yaml]\n${patches}` };
    assert.deepEqual(
      built(files, '')
        .objects.flatMap(({ root }) => deliveriesOf(root))
        .map(({ source }) => source),
      ['./prod'],
    );
  });

  it('the Kustomization of Flux is no kustomization', () => {
    assert.equal(kustomizationIn('a', treeOf({ 'a/kustomization.yaml': flux('') })), undefined);
  });
});

describe('the files that Flux and Argo CD read in a folder without a kustomization', () => {
  const named = (name: string) => cluster.replace('name: db', `name: ${name}`);
  const folder = {
    'db/a.yaml': named('a'),
    'db/a.plan.yaml': 'workload: {qps: 1}',
    'db/deep/b.yml': named('b'),
    'db/own/kustomization.yaml': 'resources: [c.yaml]\nnamePrefix: own-',
    'db/own/c.yaml': named('c'),
    'db/own/d.yaml': named('d'),
    'dbx/e.yaml': named('e'),
  };
  const rows: [string, string][] = [
    [flux(''), 'a b own-c'],
    [argo(''), 'a'],
    [argo('directory: {recurse: true}'), 'a b c d'],
    [argo('directory: {recurse: true, exclude: "own/*"}'), 'a b'],
    [argo('directory: {recurse: true, include: "{*.yml,own/d.yaml}"}'), 'b d'],
    [helm(''), 'a b c d'],
  ];
  for (const [app, names] of rows) {
    it(`${app.replace(/.*spec: (?=\{(?:path|source|chart):.*)/, '')} gives ${names}`, () => {
      const { objects, findings } = delivered({ ...folder, 'app.yaml': app });
      assert.deepEqual([objects.map(({ root }) => identityOf(root).name).join(' '), findings], [names, []]);
    });
  }
});

describe('the gaps of a delivery', () => {
  const rows: [string, string, string[]][] = [
    ['post-renderers', helm('postRenderers: [{kustomize: {}}]'), ['postRenderers']],
    ['a plugin', argo('plugin: {name: a}'), ['plugin']],
    ['images that the cluster does not have', argo('kustomize: {images: [a=b:1]}'), []],
    ['a templated patch', argoSet(`kustomize: {${scaling('{{ count }}')}}`), ['patches']],
    [
      'a templated patch of a Service',
      argoSet(`kustomize: {${scaling('{{ count }}', '{kind: Service}')}}`),
      [],
    ],
    ['a templated namespace', argoSet('kustomize: {namespace: "{{ env }}"}'), ['namespace']],
    ['a templatePatch of the source', argoSet('', 'templatePatch: "spec: {source: {}}"'), ['templatePatch']],
    [
      'a templatePatch from a parameter',
      argoSet('', 'templatePatch: "spec: {{ .spec }}"'),
      ['templatePatch'],
    ],
    [
      'a templatePatch of the policy',
      argoSet(
        '',
        'templatePatch: "{{ if .auto }}\\nspec:\\n  syncPolicy:\\n    automated:\\n      prune: {{ .prune }}\\n{{ end }}"',
      ),
      [],
    ],
  ];
  for (const [title, app, names] of rows)
    it(`${title}: ${names.join() || 'none'}`, () =>
      assert.deepEqual(
        delivered({ ...kustomized(), 'app.yaml': app }).gaps.map(({ name }) => name),
        names,
      ));
});
