import { strict as assert } from 'node:assert';
import { parseFile } from '#core/base/text/parse';
import type { Place } from '#core/base/text/tree/node';
import { absolute } from '#core/base/text/tree/place';
import { originsOf } from '#core/workspace/kustomize/rendered/origins';
import { base, type Files, header, lines, rendered } from './overlay';

const files: Files = {
  ...base,
  'prod/kustomization.yaml': lines(
    'resources: [../base]',
    'namePrefix: prod-',
    'patches:',
    '  - path: tikv.yaml',
    '  - target: { kind: TidbCluster }',
    '    patch: |-',
    '      - { op: replace, path: /spec/tikv/limits/cpu, value: "16" }',
    '      - op: add',
    '        path: /spec/pd/config',
    '        value: |',
    '          [replication]',
    '          max-replicas = 5',
    '      - { op: add, path: /spec/tikv/tolerations/-, value: { key: spot } }',
    '  - target: { kind: TidbCluster }',
    `    patch: '[{"op": "add", "path": "/spec/tidb", "value": {"config": "lease = \\"45s\\"\\n"}}]'`,
  ),
  'prod/tikv.yaml': header() + lines('spec:', '  tikv:', '    replicas: 5'),
};

describe('originsOf', () => {
  const { objects, text } = rendered(files);
  const printed = parseFile('rendered.yaml', `# A comment\n${text}`);
  const block = { path: printed.path, text: printed.text, start: 0 };
  /** Returns the file, the line and the first line of the text of each origin. */
  const origins = (place: Place) =>
    originsOf(place, printed, objects).map((origin) => {
      const [{ from, to }, source = ''] = [absolute(origin), files[origin.block.path]];
      return `${origin.block.path}:${source.slice(0, from).split('\n').length} ${source.slice(from, to).split('\n')[0]}`;
    });

  // The brackets mark the place within the printed text.
  const rows: readonly (readonly [marked: string, ...origins: string[]])[] = [
    ['«version»', 'base/cluster.yaml:6 version'],
    ['«version: v8.5.0»', 'base/cluster.yaml:6 version: v8.5.0'],
    ['    replicas: «5»', 'prod/tikv.yaml:7 5', 'base/cluster.yaml:10 3'],
    ['«key: spot»', 'prod/kustomization.yaml:13 key: spot'],
    ['reserve-space = «"5GiB"»', 'base/cluster.yaml:17 "5GiB"'],
    ['«reserve-space»', 'base/cluster.yaml:17 reserve-space'],
    ['lease = "«45s»', 'prod/kustomization.yaml:15 45s'],
    ['max-replicas = «5»', 'prod/kustomization.yaml:12 5'],
    ['cpu: «"16"»', 'prod/kustomization.yaml:7 "16"', 'base/cluster.yaml:11 "8"'],
    [
      '«tikv»:',
      'prod/tikv.yaml:6 tikv',
      'prod/kustomization.yaml:13 { op: add, path: /spec/tikv/tolerations/-, value: { key: spot } }',
      'prod/kustomization.yaml:7 { op: replace, path: /spec/tikv/limits/cpu, value: "16" }',
      'base/cluster.yaml:9 tikv',
    ],
  ];
  for (const [marked, ...expected] of rows)
    it(`finds ${marked.trim()}`, () => {
      const start = printed.text.indexOf(marked.replace(/[«»]/g, ''));
      const place = { block, from: start + marked.indexOf('«'), to: start + marked.indexOf('»') - 1 };
      assert.deepEqual(origins(place), expected);
    });

  it('finds a whole document in its own file', () => {
    assert.equal(
      origins({ block, from: 0, to: block.text.length })[0],
      'base/cluster.yaml:1 apiVersion: pingcap.com/v1alpha1',
    );
  });

  it('gives a valid place for every range', () => {
    for (let from = 0; from <= block.text.length; from++)
      for (const length of [0, 1, 7, 40]) {
        const found = originsOf(
          { block, from, to: Math.min(from + length, block.text.length) },
          printed,
          objects,
        );
        assert.ok(found.length > 0);
        for (const at of found) assert.ok(at.from >= 0 && at.from <= at.to && at.to <= at.block.text.length);
      }
  });
});
