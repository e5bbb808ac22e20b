/** The expected values are what Kustomize v5.8.1 prints for the same files. `real-kustomize.ts` compares random ones. */
import { strict as assert } from 'node:assert';
import { message, verbatim } from '#core/base/messages/message';
import { parseFile } from '#core/base/text/parse';
import { scalarOffsets } from '#core/base/text/tree/scalar-offsets';
import { find, mapAt, scalarAt } from '#core/base/text/tree/walk';
import { isComponent, kustomizationIn, referencesOf } from '#core/workspace/kustomize/build/kustomization';
import { base, built, cluster, findingsOf, pairAt, type Texts, treeOf, valueAt, whereIs } from './built';

const head = 'apiVersion: pingcap.com/v1alpha1, kind: TidbCluster';
const component = 'apiVersion: kustomize.config.k8s.io/v1alpha1\nkind: Component\n';

/** Returns the base with an overlay in `prod`. The overlay's own keys start in line 2. */
const overlay = (keys: string, more: Texts = {}): Texts => ({
  ...base,
  'prod/kustomization.yaml': `resources: [../base]\n${keys}\n`,
  ...more,
});
const merging = (spec: string, name = 'db') =>
  `patches:\n- patch: '{${head}, metadata: {name: ${name}}, spec: ${spec}}'`;
const operating = (operation: string, target = '{kind: TidbCluster}', key = 'patches') =>
  `${key}:\n- target: ${target}\n  patch: |-\n    - ${operation}`;
const nine = '{op: replace, path: /spec/tikv/replicas, value: 9}';

describe('the values that an overlay builds', () => {
  const rows: [string, string, string, unknown][] = [
    [
      'a patch merges maps',
      merging('{tikv: {requests: {memory: 8Gi}}}'),
      'spec.tikv.requests',
      { cpu: '4', memory: '8Gi' },
    ],
    ['a list is replaced whole', merging('{tikv: {env: [{name: B}]}}'), 'spec.tikv.env', [{ name: 'B' }]],
    ['null removes a key', merging('{tikv: {requests: {cpu: null}}}'), 'spec.tikv.requests', {}],
    ['$patch deletes a map', merging('{tikv: {$patch: delete}}'), 'spec', {}],
    [
      '$patch replaces a map',
      merging('{tikv: {$patch: replace, replicas: 1}}'),
      'spec.tikv',
      { replicas: 1 },
    ],
    [
      'a number takes the quotes of the old value',
      merging('{tikv: {requests: {cpu: 8}}}'),
      'spec.tikv.requests.cpu',
      '8',
    ],
    ['yes is a string in a merge patch', merging('{paused: yes}'), 'spec.paused', 'yes'],
    [
      'yes is true in a JSON patch',
      operating('{op: add, path: /spec/paused, value: yes}'),
      'spec.paused',
      true,
    ],
    ['replace adds a missing key', operating('{op: replace, path: /spec/a, value: 1}'), 'spec.a', 1],
    [
      'a dash appends',
      operating('{op: add, path: /spec/tikv/env/-, value: {name: B}}'),
      'spec.tikv.env',
      [{ name: 'A' }, { name: 'B' }],
    ],
    [
      'patches come before the prefix',
      `namePrefix: eu-\n${operating(nine, '{name: eu-db}')}`,
      'spec.tikv.replicas',
      3,
    ],
    [
      'patchesJson6902 come after it',
      `namePrefix: eu-\n${operating(nine, '{name: eu-db}', 'patchesJson6902')}`,
      'spec.tikv.replicas',
      9,
    ],
    ['a pattern must match the whole name', operating(nine, '{name: d}'), 'spec.tikv.replicas', 3],
    [
      'an object without a namespace is in default',
      operating(nine, '{namespace: default}'),
      'spec.tikv.replicas',
      9,
    ],
    [
      'a name has both its prefix and its suffix',
      'namePrefix: eu-\nnameSuffix: "-2"',
      'metadata.name',
      'eu-db-2',
    ],
    ['keys ignore case', 'NameSpace: prod', 'metadata.namespace', 'prod'],
    ['a label stays a string', 'commonLabels: {team: "7"}', 'metadata.labels', { team: '7' }],
  ];
  for (const [title, keys, path, expected] of rows)
    it(title, () => assert.deepEqual(valueAt(built(overlay(keys), 'prod'), path), expected));
});

describe('the selector of a PodDisruptionBudget', () => {
  const rows: [string, string, unknown][] = [
    ['commonLabels: {env: a}', '', { env: 'a' }],
    ['labels: [{pairs: {env: a}}]', '', {}],
    ['commonLabels: {env: a}', 'labels: [{pairs: {env: b}}]', { env: 'b' }],
  ];
  for (const [inner, outer, expected] of rows) {
    it(`is ${JSON.stringify(expected)} after ${inner} ${outer}`, () => {
      const files = overlay(outer, {
        'base/kustomization.yaml': `resources: [db.yaml]\n${inner}`,
        'base/db.yaml':
          '{apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: db}, spec: {selector: {matchLabels: {}}}}',
      });
      assert.deepEqual(valueAt(built(files, 'prod'), 'spec.selector.matchLabels'), expected);
    });
  }
});

describe('the places of what an overlay builds', () => {
  const patch = `apiVersion: pingcap.com/v1alpha1\nkind: TidbCluster\nmetadata:\n  name: db\nspec:\n  tikv:\n    replicas: 5\n    config: |\n      a = 1\n`;
  const inFile = overlay('patches: [{path: tikv.yaml}]', { 'prod/tikv.yaml': patch });
  const inline = overlay(`patches:\n- patch: |\n${patch.replace(/^(?=.)/gm, '    ')}`);
  const own = 'prod/kustomization.yaml';
  const rows: [string, Texts, string, string, string][] = [
    ['a patched value', inFile, 'spec.tikv.replicas', 'prod/tikv.yaml:7 replicas', 'prod/tikv.yaml:7 5'],
    ['an untouched value', inFile, 'spec.tikv.requests.cpu', 'base/db.yaml:9 cpu', 'base/db.yaml:9 "4"'],
    [
      'a name that the patch only repeats',
      inFile,
      'metadata.name',
      'base/db.yaml:4 name',
      'base/db.yaml:4 db',
    ],
    ['an inline patch', inline, 'spec.tikv.replicas', `${own}:10 replicas`, `${own}:10 5`],
    ['a quoted patch', overlay(merging('{a: 1}')), 'spec.a', `${own}:3 a`, `${own}:3 1`],
    [
      'a JSON patch',
      overlay(operating(nine)),
      'spec.tikv.replicas',
      `${own}:5 /spec/tikv/replicas`,
      `${own}:5 9`,
    ],
    ['a prefix', overlay('namePrefix: eu-'), 'metadata.name', `${own}:2 namePrefix`, `${own}:2 eu-`],
    ['a namespace', overlay('namespace: prod'), 'metadata.namespace', `${own}:2 namespace`, `${own}:2 prod`],
    [
      'a label',
      overlay('labels: [{pairs: {env: prod}}]'),
      'metadata.labels.env',
      `${own}:2 env`,
      `${own}:2 prod`,
    ],
  ];
  for (const [title, files, path, key, value] of rows) {
    it(`${title} stands where it was written`, () => {
      const pair = pairAt(built(files, 'prod'), path);
      assert.deepEqual(
        [pair?.key, pair?.value].map((node) => node && whereIs(node, files)),
        [key, value],
      );
    });
  }

  it('a merged map has the key of the patch', () => {
    const pair = pairAt(built(inFile, 'prod'), 'spec.tikv');
    assert.equal(pair && whereIs(pair.key, inFile), 'prod/tikv.yaml:6 tikv');
  });

  it('a configuration inside an inline patch has the offsets of its characters', () => {
    const config = scalarAt(mapAt(built(inline, 'prod').objects[0]?.root, 'spec', 'tikv'), 'config');
    assert.ok(config);
    const from = scalarOffsets(config)?.[4] ?? 0;
    assert.equal(whereIs({ block: config.block, from, to: from + 1 }, inline), `${own}:12 1`);
  });

  it('an inline patch moves with an edit above it', () => {
    const tree = treeOf(inline);
    const pair = pairAt(built(inline, 'prod', tree), 'spec.tikv.replicas');
    const [previous, text] = [tree.fileAt(own), `namespace: prod\n${inline[own]}`];
    assert.ok(pair && previous && 'documents' in previous);
    parseFile(own, text, previous);
    assert.equal(whereIs(pair.key, { [own]: text }), `${own}:11 replicas`);
  });
});

describe('the record of a build', () => {
  const files = overlay('components: [../big]', {
    'big/kustomization.yaml': `${component}${merging('{tikv: {replicas: 9}}')}`,
    'all/kustomization.yaml': 'resources: [../prod]',
  });

  it('names the layers that include, change and patch an object', () => {
    const {
      objects: [object],
      sources,
    } = built(files, 'all');
    assert.deepEqual(
      object?.layers.map(({ folder }) => folder),
      ['base', 'prod', 'all'],
    );
    assert.deepEqual(
      object?.changedBy.map(({ folder }) => folder),
      ['prod'],
    );
    assert.deepEqual(
      object?.patches.map(({ layer }) => [layer.folder, isComponent(layer)]),
      [['big', true]],
    );
    assert.deepEqual(sources.toSorted(), Object.keys(files).sort());
  });

  it('shares all that has not changed', () => {
    const tree = treeOf(files);
    const [before, after] = ['base', 'prod'].map((folder) => built(files, folder, tree).objects[0]);
    assert.equal(before?.root, before?.source);
    const [one, other] = [before, after].map((object) =>
      find(mapAt(object?.root, 'spec', 'tikv'), 'requests'),
    );
    assert.equal(one, other);
    assert.equal(built(files, 'prod', tree), built(files, 'prod', tree));
  });

  it('lists a deleted object apart', () => {
    const { objects, deleted } = built(overlay(merging('{}, $patch: delete')), 'prod');
    assert.deepEqual([objects.length, deleted.length], [0, 1]);
  });

  it('lists the local references of a kustomization', () => {
    const keys = `bases: [https://example.com/a, b.yaml]\ncomponents: [../big/]\npatchesStrategicMerge: [c.yaml, "kind: A"]\npatches: [{path: ../d.yaml}, {patch: x}]`;
    const layer = kustomizationIn('prod', treeOf(overlay(keys)));
    assert.deepEqual(layer && referencesOf(layer).map(({ kind, path }) => `${kind} ${path}`), [
      'resource base',
      'resource prod/b.yaml',
      'component big',
      'patch prod/c.yaml',
      'patch d.yaml',
    ]);
  });
});

describe('the gaps of a build', () => {
  const replacing = (select: string) =>
    `replacements: [{source: {kind: A}, targets: [{select: ${select}, fieldPaths: [a]}]}]`;
  const withSidecar = merging('{containers: [{image: "busybox:1"}]}');
  const rows: [string, string[]][] = [
    ['transformers: [a.yaml]', ['transformers']],
    ['transformers: []', []],
    ['generators: [a.yaml]', ['generators']],
    ['helmCharts: [{name: a}]', ['helmCharts']],
    ['configurations: [a.yaml]', ['configurations']],
    ['crds: [a.yaml]', ['crds']],
    ['openapi: {path: a.json}', ['openapi']],
    ['vars: [{name: A}]', ['vars']],
    [replacing('{kind: TidbCluster}'), ['replacements']],
    [replacing('{name: db}'), ['replacements']],
    [replacing('{kind: Deployment}'), []],
    ['replacements: [{path: a.yaml}]', ['replacements']],
    ['images: [{name: pingcap/tikv, newTag: v1}]', []],
    [`images: [{name: busybox, newTag: v1}]\n${withSidecar}`, ['images']],
    [`images: [{name: busy, newTag: v1}]\n${withSidecar}`, []],
    ['labels: [{pairs: {a: b}, fields: [{path: spec/labels}]}]', ['fields']],
    ['secretGenerator: [{name: a, literals: [b=c]}]', []],
    ['configMapGenerator: [{name: a, literals: [b=c]}]', []],
    ['configMapGenerator: [{name: db-tikv, files: [config-file=tikv.toml]}]', ['configMapGenerator']],
    ['bases: ["https://me:secret@example.com/a?token=secret"]', ['https://example.com/a']],
    ['components: [github.com/a/b?ref=v1]', ['github.com/a/b?ref=v1']],
    ['namePrefix: "{{ env }}-"', ['namePrefix']],
    [operating(nine, '{name: "{{ name }}"}'), ['patches']],
    [operating(nine, '{kind: Service, name: "{{ name }}"}'), []],
    [operating(nine, '{name: "(a+)+b"}'), ['patches']],
    [operating(nine, '{name: "(?i)DB"}'), ['patches']],
    [merging('{}', '__NAME__'), ['patches']],
  ];
  for (const [keys, names] of rows) {
    it(`${keys.replaceAll('\n', ' ')} gives ${names.join() || 'none'}`, () => {
      const files = overlay(keys);
      const result = built(files, 'prod');
      const errors = findingsOf(result, files).filter((line) => line.startsWith('error'));
      assert.deepEqual([result.gaps.map(({ name }) => name), errors], [names, []]);
    });
  }
});

describe('the findings of a build', () => {
  const patchFile = (text: string) => overlay('patches: [{path: a.yaml}]', { 'prod/a.yaml': text });
  const web = 'apiVersion: apps/v1\nkind: Deployment\nmetadata: {name: web}\nspec: {}';
  const rows: [string, Texts, RegExp | undefined][] = [
    ['a misspelt name', overlay(merging('{}', 'dbb')), /^error kustomize\/no-target \S+:3 dbb: .*`name: db`/],
    [
      'a wrong namespace',
      overlay(merging('{}', 'db, namespace: a')),
      /^error kustomize\/no-target \S+ a: .*`namespace: default`/,
    ],
    [
      'an idle target',
      overlay(operating(nine, '{kind: TiDBCluster}')),
      /^information kustomize\/no-target \S+ TiDBCluster: .*`kind: TidbCluster`/,
    ],
    [
      'replicas of a TidbCluster',
      overlay('replicas: [{name: db, count: 5}]'),
      /^error kustomize\/no-target \S+ db: /,
    ],
    [
      'a target that a remote base may have',
      overlay(`bases: [https://example.com/a]\n${merging('{}', 'dbb')}`),
      undefined,
    ],
    [
      'a misspelt name beside a harmless replacement',
      overlay(`replacements: [{targets: [{select: {kind: Job}}]}]\n${merging('{}', 'dbb')}`),
      /^error kustomize\/no-target/,
    ],
    [
      'a patch of a generated Secret',
      overlay(
        `secretGenerator: [{name: a}]\npatches: [{patch: "{apiVersion: v1, kind: Secret, metadata: {name: a}}"}]`,
      ),
      undefined,
    ],
    [
      'an operation on a Deployment',
      overlay(`bases: [web.yaml]\n${operating('{op: remove, path: /spec/a/1}', '{name: web}')}`, {
        'prod/web.yaml': web,
      }),
      undefined,
    ],
    [
      'a generator that merges into nothing',
      overlay('configMapGenerator: [{name: a, behavior: merge}]'),
      /^error kustomize\/no-target \S+ a: /,
    ],
    ['a repeated key', overlay('namespace: a\nnamespace: b'), undefined],
    ['an empty patch', patchFile(''), undefined],
    [
      'only empty patches under the older key',
      overlay('patchesStrategicMerge: [a.yaml]', { 'prod/a.yaml': '' }),
      /are empty/,
    ],
    [
      'a misspelt option',
      overlay(`${merging('{}')}\n  options: {allowNameChang: true}`),
      /`allowNameChange`/,
    ],
    ['a file outside the folder', overlay('bases: [../web.yaml]', { 'web.yaml': web }), undefined],
    [
      'a missing patch',
      overlay('patches: [{path: a.yaml}]'),
      /^error kustomize\/build \S+:2 a.yaml: prod\/a.yaml is missing/,
    ],
    [
      'a folder without a kustomization',
      overlay('bases: [../web]', { 'web/a.yaml': web }),
      /folder web is missing/,
    ],
    ['a syntax error', patchFile('a: [1'), /^error kustomize\/build \S+:2 a.yaml: .*prod\/a.yaml, line 1/],
    [
      'a syntax error in an inline patch',
      overlay('patches:\n- patch: |\n    password: "secret'),
      /^error kustomize\/build \S+:4 .*: This patch is not valid YAML/,
    ],
    ['a patch without a name', patchFile('kind: TidbCluster'), /prod\/a.yaml:1 kind: .*`metadata.name`/],
    ['a JSON patch without a target', patchFile(`- ${nine}`), /without a `target`/],
    ['a list that is not JSON', overlay(`patches: [{target: {}, patch: "[${nine}]"}]`), /strict JSON/],
    ['a list over a map', overlay(merging('{tikv: [1]}')), /:3 tikv: `tikv` is a map in TidbCluster db/],
    [
      'a missing path',
      overlay(operating('{op: add, path: /spec/pd/replicas, value: 1}')),
      /:5 \/spec\/pd\/replicas: TidbCluster db has no `\/spec\/pd`/,
    ],
    [
      'a failed test',
      overlay(operating('{op: test, path: /kind, value: secret}')),
      /^(?!.*secret).*another value at `\/kind`/,
    ],
    ['an unknown key', overlay('patchs: []'), /:2 patchs: .*`patches`/],
    ['a number as a suffix', overlay('nameSuffix: 2'), /:2 2: .*needs a string/],
    [
      'a duplicate',
      overlay('bases: [db.yaml]', { 'prod/db.yaml': cluster }),
      /:2 db.yaml: TidbCluster db .* twice.*base\/db.yaml/,
    ],
    [
      'a cycle',
      overlay('bases: [../a]', { 'a/kustomization.yaml': 'resources: [../prod]' }),
      /a\/kustomization.yaml:1 ..\/prod: .*includes itself/,
    ],
    [
      'a base above its overlay',
      overlay('bases: [..]', { 'kustomization.yaml': 'resources: []' }),
      /its folder contains this one/,
    ],
    [
      'a component among the resources',
      overlay('bases: [../a]', { 'a/kustomization.yaml': component }),
      /is a component/,
    ],
    ['two kustomizations', overlay('', { 'prod/Kustomization': 'resources: []' }), /two kustomizations/],
    ['an empty kustomization', { 'prod/kustomization.yaml': '' }, /is empty/],
  ];
  for (const [title, files, expected] of rows) {
    it(`${title} gives ${expected ? 'one' : 'none'}`, () => {
      const findings = findingsOf(built(files, 'prod'), files);
      assert.equal(findings.length, expected ? 1 : 0, findings.join('\n'));
      if (expected) assert.match(findings.join(), expected);
    });
  }

  it('an unreadable file gives its reason', () => {
    const { paths, fileAt } = treeOf(base);
    const tree = {
      paths,
      fileAt: (path: string) => (path === 'base/db.yaml' ? message(verbatim('Denied.')) : fileAt(path)),
    };
    assert.match(
      findingsOf(built(base, 'base', tree), base).join(),
      /base\/db.yaml cannot be read.*Denied\.$/,
    );
  });
});

describe('a build that would not end', () => {
  const chain = (length: number, textOf: (next: string) => string): Texts =>
    Object.fromEntries(
      Array.from({ length }, (_, index) => [
        `${index}/kustomization.yaml`,
        textOf(`../${(index + 1) % length}`),
      ]),
    );
  const copies = Array.from(
    { length: 60 },
    (_, index) => `{op: copy, from: /spec, path: /spec/${index}}`,
  ).join('\n    - ');
  const rows: [string, Texts, string][] = [
    [
      '40 diamonds',
      { ...chain(41, (next) => `resources: [${next}, ${next}]`), '40/kustomization.yaml': 'resources: []' },
      '0',
    ],
    ['40 diamonds in a cycle', chain(40, (next) => `resources: [${next}, ${next}]`), '0'],
    ['40 diamonds of components', chain(40, (next) => `${component}components: [${next}, ${next}]`), '0'],
    ['a chain of 5,000 @all', chain(5000, (next) => `resources: [${next}]`), '0'],
    ['an object that is doubled 60 times', overlay(operating(copies)), 'prod'],
  ];
  for (const [title, files, top] of rows)
    it(`is refused: ${title}`, () => assert.match(findingsOf(built(files, top), files).join(), /too large/));
});
