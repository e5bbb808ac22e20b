import { strict as assert } from 'node:assert';
import { render } from '#core/base/messages/message';
import { applyEdits } from '#core/base/text/edit/edit';
import { writeBack } from '#core/workspace/kustomize/rendered/write-back';
import { base, type Files, header, lines, rendered } from './overlay';

type Replacement = readonly [old: string | RegExp, by: string];

/** Returns the changed files after a replacement in the printed text, or the refusal. */
function written(files: Files, [old, by]: Replacement): Files | string {
  const { text, errors, ...overlay } = rendered(files);
  assert.deepEqual(errors, []);
  assert.notEqual(text.replace(old, by), text);
  const changes = writeBack({ ...overlay, after: text.replace(old, by) });
  if (!changes.ok) return render(changes.problem, 'en');
  for (const { path, before, after, edits } of changes.result) {
    assert.equal(before, files[path] ?? '');
    assert.equal(applyEdits(before, edits), after);
  }
  return Object.fromEntries(changes.result.map(({ path, after }) => [path, after]));
}

const [own, patch, created] = ['prod/kustomization.yaml', 'prod/patch.yaml', 'prod/tidb-cluster-patch.yaml'];
const bare = lines('resources:', '  - ../base');
const listsCreated = lines('patches:', '  - path: tidb-cluster-patch.yaml');
const tikv = (...texts: string[]) =>
  header() + lines('spec:', '  tikv:', ...texts.map((text) => `    ${text}`));
const withPatch = (text: string) => ({
  [own]: bare + lines('patches:', '  - path: patch.yaml'),
  [patch]: text,
});
const inline = (key: string, ...texts: string[]) =>
  lines(
    `${key}:`,
    '  - target: { kind: TidbCluster, name: db }',
    '    patch: |-',
    ...texts.map((text) => `      ${text}`),
  );
const stores = (count: number): Replacement => [/(?<=tikv:\n +replicas: )\d+/, String(count)];
const sevenStores = tikv('replicas: 7');
const indented = (text: string, width: number) => text.replace(/^(?=.)/gm, ' '.repeat(width));
const flux = lines(
  'apiVersion: kustomize.toolkit.fluxcd.io/v1',
  'kind: Kustomization',
  'spec:',
  '  path: ./base',
);
const argo = lines(
  'apiVersion: argoproj.io/v1alpha1',
  'kind: Application',
  'spec:',
  '  source:',
  '    path: base',
);
const inlineSeven =
  lines('patches:', '  - target:', '      kind: TidbCluster', '      name: db', '    patch: |') +
  indented(sevenStores, 6);
const twoClusters = {
  'base/kustomization.yaml': lines('resources: [cluster.yaml, other.yaml]'),
  'base/other.yaml': header('other') + lines('spec: { version: v7.5.0 }'),
};

/** Each row has the files beside the base, the edit of the printed text, and the changed files or the refusal. */
const rows: readonly (readonly [title: string, files: Files, edit: Replacement, expected: Files | string])[] =
  [
    ['ignores a comment', { [own]: bare }, ['spec:', 'spec: # new'], {}],
    [
      'changes a value in its patch',
      withPatch(tikv('replicas: 5 # busy')),
      stores(7),
      { [patch]: tikv('replicas: 7 # busy') },
    ],
    [
      'keeps quotes and line ends',
      withPatch(tikv("limits: { memory: '48Gi' }").replaceAll('\n', '\r\n')),
      [/memory: .*/, 'memory: 64Gi\n      storage: 1Ti\n    image: mine'],
      { [patch]: tikv("limits: { memory: '64Gi', storage: 1Ti }", 'image: mine').replaceAll('\n', '\r\n') },
    ],
    [
      'changes only the differing lines of a string',
      withPatch(tikv('config: | # TOML', '    a = 1', '', '    b = 2', '    c = 3')),
      [/a = 1(.*)c = 3/s, 'a = 9$1c = 3\n      d = 4'],
      { [patch]: tikv('config: | # TOML', '    a = 9', '', '    b = 2', '    c = 3', '    d = 4') },
    ],
    [
      'changes a value in an inline patch',
      { [own]: bare + inline('patches', ...tikv('replicas: 5').trimEnd().split('\n')) },
      stores(7),
      { [own]: bare + inline('patches', ...sevenStores.trimEnd().split('\n')) },
    ],
    ...['patches', 'patchesJson6902'].map((key): (typeof rows)[number] => [
      `changes the value of an operation in ${key}`,
      { [own]: bare + inline(key, '- { op: replace, path: /spec/tikv/replicas, value: 5 }') },
      stores(7),
      { [own]: bare + inline(key, '- { op: replace, path: /spec/tikv/replicas, value: 7 }') },
    ]),
    [
      'removes the operation that added a key',
      {
        [own]:
          bare +
          inline(
            'patches',
            '- { op: add, path: /spec/a, value: 1 }',
            '- { op: add, path: /spec/b, value: 2 }',
          ),
      },
      ['  a: 1\n', ''],
      { [own]: bare + inline('patches', '- { op: add, path: /spec/b, value: 2 }') },
    ],
    [
      'changes an owned resource',
      { [own]: lines('resources: [db.yaml]'), 'prod/db.yaml': tikv('replicas: 5') },
      stores(7),
      { 'prod/db.yaml': sevenStores },
    ],
    [
      'gives a user of an anchor its own value',
      withPatch(`${header()}spec:\n  pd: &small { replicas: 5 }\n  tikv:\n    <<: *small\n`),
      stores(7),
      {
        [patch]: `${header()}spec:\n  pd: &small { replicas: 5 }\n  tikv:\n    <<: *small\n    replicas: 7\n`,
      },
    ],
    [
      'adds a value to the patch',
      withPatch(tikv('image: mine')),
      stores(7),
      { [patch]: tikv('image: mine', 'replicas: 7') },
    ],
    [
      'copies a whole string',
      withPatch(sevenStores),
      ['5GiB', '9GiB'],
      { [patch]: tikv('replicas: 7', 'config: |', '  [storage]', '  reserve-space = "9GiB"') },
    ],
    [
      'keeps a comment out of a new string',
      withPatch(tikv('replicas: 7', '    # more later')),
      ['5GiB', '9GiB'],
      {
        [patch]: tikv('replicas: 7', 'config: |', '  [storage]', '  reserve-space = "9GiB"', '# more later'),
      },
    ],
    [
      'ends an inline patch with a string',
      { 'deploy.yaml': flux + indented(inlineSeven, 2) },
      ['5GiB', '9GiB'],
      {
        'deploy.yaml':
          flux +
          indented(inlineSeven, 2) +
          indented(lines('config: |', '  [storage]', '  reserve-space = "9GiB"'), 12),
      },
    ],
    [
      'changes the string at the end of an inline patch, and adds a key after it',
      { [own]: bare + inline('patches', ...tikv('config: |', '  a = 1').trimEnd().split('\n')) },
      ['a = 1', 'a = 2\n    image: mine'],
      {
        [own]: bare + inline('patches', ...tikv('config: |', '  a = 2', 'image: mine').trimEnd().split('\n')),
      },
    ],
    [
      'copies a whole list',
      withPatch(sevenStores),
      ['value: tikv', 'value: store'],
      { [patch]: tikv('replicas: 7', 'tolerations:', '  - key: dedicated', '    value: store') },
    ],
    [
      'inserts an item between others',
      withPatch(tikv('tolerations:', '- key: a # first', '# last', '- key: c')),
      ['- key: c', '- key: b\n      - key: c'],
      { [patch]: tikv('tolerations:', '- key: a # first', '- key: b', '# last', '- key: c') },
    ],
    [
      'removes a key of the patch',
      withPatch(tikv('replicas: 7', 'image: mine')),
      ['    image: mine\n', ''],
      { [patch]: sevenStores },
    ],
    [
      'removes a key of the base',
      withPatch(sevenStores),
      ['    replicas: 7\n', ''],
      { [patch]: tikv('replicas: null') },
    ],
    ['creates a patch', { [own]: bare }, stores(7), { [created]: sevenStores, [own]: bare + listsCreated }],
    [
      'empties a map with a comment by an operation, because a merge patch makes Kustomize fail',
      { 'base/cluster.yaml': tikv('limits: # small', '  cpu: 1'), [own]: bare },
      ['\n      cpu: 1', ' {}'],
      {
        [own]:
          bare +
          inlineSeven.replace(
            /(?<=\|\n).*/s,
            indented(lines('- op: remove', '  path: /spec/tikv/limits/cpu'), 6),
          ),
      },
    ],
    [
      'indents a new list like the others',
      { [own]: lines('resources:', '- ../base') },
      stores(7),
      {
        [created]: sevenStores,
        [own]: lines('resources:', '- ../base', 'patches:', '- path: tidb-cluster-patch.yaml'),
      },
    ],
    [
      'takes a free file name',
      { [own]: bare, [created]: '' },
      stores(7),
      {
        'prod/tidb-cluster-db-patch.yaml': sevenStores,
        [own]: bare + listsCreated.replace('-patch', '-db-patch'),
      },
    ],
    [
      'names the object as the patches see it',
      {
        'base/kustomization.yaml': 'resources: [cluster.yaml]\nnamePrefix: eu-\nnamespace: tidb\n',
        [own]: `${bare}nameSuffix: -prod\nnamespace: prod\n`,
      },
      stores(7),
      {
        [created]: sevenStores.replace('name: db', 'name: eu-db\n  namespace: tidb'),
        [own]: `${bare}nameSuffix: -prod\nnamespace: prod\n${listsCreated}`,
      },
    ],
    [
      'leaves a component alone',
      {
        [own]: `${bare}components: [big]\n`,
        'prod/big/kustomization.yaml': lines(
          'apiVersion: kustomize.config.k8s.io/v1alpha1',
          'kind: Component',
          'patches: [{ path: patch.yaml }]',
        ),
        'prod/big/patch.yaml': tikv('replicas: 5'),
      },
      stores(7),
      { [created]: sevenStores, [own]: `${bare}components: [big]\n${listsCreated}` },
    ],
    [
      'leaves a patch alone that also changes another object',
      {
        ...twoClusters,
        [own]: `${bare}patches:\n  - { path: patch.yaml, target: { kind: TidbCluster } }\n`,
        [patch]: tikv('replicas: 5'),
      },
      stores(7),
      {
        [created]: sevenStores,
        [own]: `${bare}patches:\n  - { path: patch.yaml, target: { kind: TidbCluster } }\n  - path: tidb-cluster-patch.yaml\n`,
      },
    ],
    [
      'overrides an operation that runs after all merge patches',
      { [own]: bare + inline('patchesJson6902', '- { op: remove, path: /spec/version }') },
      ['spec:', 'spec:\n  version: v9.0.0'],
      {
        [own]:
          bare +
          inline(
            'patchesJson6902',
            '- { op: remove, path: /spec/version }',
            '- op: add',
            '  path: /spec/version',
            '  value: v9.0.0',
          ),
      },
    ],
    [
      'gives Flux an inline patch',
      { 'deploy.yaml': flux },
      stores(7),
      { 'deploy.yaml': flux + indented(inlineSeven, 2) },
    ],
    [
      'reuses the inline patch of Flux',
      { 'deploy.yaml': flux + indented(inlineSeven, 2) },
      ['replicas: 7', 'replicas: 7\n    image: mine'],
      { 'deploy.yaml': `${flux}${indented(inlineSeven, 2)}            image: mine\n` },
    ],
    [
      'gives Argo CD an inline patch',
      { 'deploy.yaml': argo },
      stores(7),
      { 'deploy.yaml': `${argo}    kustomize:\n${indented(inlineSeven, 6)}` },
    ],
    [
      'adds a resource without the prefix',
      { [own]: `${bare}namePrefix: prod-\n` },
      [/$/, `---\n${header('prod-olap', 'TiFlashGroup')}spec:\n  replicas: 2 # assumed\n`],
      {
        'prod/tiflash-group.yaml': `${header('olap', 'TiFlashGroup')}spec:\n  replicas: 2 # assumed\n`,
        [own]: `${bare}  - tiflash-group.yaml\nnamePrefix: prod-\n`,
      },
    ],
    [
      'deletes a dropped object',
      { ...twoClusters, [own]: bare },
      [/---.*/s, ''],
      {
        'prod/tidb-cluster-delete.yaml': `${header('other')}$patch: delete\n`,
        [own]: bare + listsCreated.replace('-patch', '-delete'),
      },
    ],
    [
      'refuses to take the prefix off a name',
      { [own]: `${bare}namePrefix: prod-\n` },
      ['prod-db', 'db'],
      'No patch of this overlay can change metadata.name of TidbCluster prod-db in that way. Edit prod/kustomization.yaml by hand.',
    ],
    [
      'refuses to add an object for Flux',
      { 'deploy.yaml': flux },
      [/$/, `---\n${header('olap', 'TiFlashGroup')}`],
      'TiFlashGroup olap could not be added to this overlay. Edit deploy.yaml by hand.',
    ],
  ];

describe('writeBack', () => {
  for (const [title, files, edit, expected] of rows)
    it(title, () => assert.deepEqual(written({ ...base, ...files }, edit), expected));

  it('leaves the objects alone that were not printed', () => {
    const { objects, text, layer, tree } = rendered({ ...base, ...twoClusters, [own]: bare });
    const after = text.replace(/---.*/s, '');
    assert.deepEqual(writeBack({ layer, tree, objects: objects.slice(0, 1), after }), {
      ok: true,
      result: [],
    });
  });
});
