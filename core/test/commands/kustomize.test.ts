import { strict as assert } from 'node:assert';
import { render } from '#core/base/messages/message';
import { analyse } from '#core/check/analyse';
import { fixAll } from '#core/check/fix';
import { checkFixes, fixesOf } from '#core/check/offered-fixes';
import { withControlValue } from '#core/generate/what-if/rewrite';
import { check, overview, size, survive } from '#core/index';
import type { InputFile } from '#core/workspace/files';
import { open } from '#core/workspace/open';
import { proposalOf, textIn } from '#core/workspace/proposal/proposal';

const head = 'apiVersion: pingcap.com/v1alpha1\nkind: TidbCluster\nmetadata: {name: orders}\n';
const manifest = `${head}spec:
  version: v8.5.3
  pvReclaimPolicy: Retain
  topologySpreadConstraints: [{topologyKey: kubernetes.io/hostname}]
  pd: {baseImage: pingcap/pd, replicas: 3, requests: {storage: 20Gi}, config: {}}
  tikv: {baseImage: pingcap/tikv, replicas: 3, requests: {storage: 500Gi}, config: {}}
  tidb: {baseImage: pingcap/tidb, replicas: 2, config: {}}
`;
const merge = `${head}spec: {pd: {replicas: 1}}\n`;
const operations = '- {op: replace, path: /spec/pd/replicas, value: 1}\n';
const quoted = JSON.stringify;
const inline = (target: string) => `patches: [{patch: ${quoted(operations)}, target: {${target}}}]`;

type Texts = Readonly<Record<string, string>>;

const base: Texts = { 'base/db.yaml': manifest, 'base/kustomization.yaml': 'resources: [db.yaml]\n' };
const overlay = (edits: string, folder = 'prod'): Texts => ({
  [`${folder}/kustomization.yaml`]: `resources: [../base]\n${edits}\n`,
});

/** Returns the files as the command line reads them, if the user names the folder `named`, or else all. */
const filesOf = (texts: Texts, named = ''): InputFile[] =>
  Object.entries(texts).map(([path, text]) =>
    path.startsWith(named)
      ? { path, text, inFolder: true, ...(named === '' && { inSubfolder: true }) }
      : { path, text, companion: true },
  );

function surviveOf(texts: Texts, named?: string) {
  const answer = survive(filesOf(texts, named), { require: 'host' });
  assert.ok(answer.ok, answer.ok ? '' : render(answer.problem, 'en'));
  return answer.result;
}

function findingsOf(texts: Texts, named?: string) {
  const answer = check(filesOf(texts, named));
  assert.ok(answer.ok);
  return answer.result.files.flatMap(({ path, findings }) =>
    findings.map((finding) => ({ ...finding, place: `${path}:${finding.range.start.line + 1}` })),
  );
}

/** A form, the overlay's edits, the mark of the overlay, and further files. One PD fails, and three pass. */
const forms: readonly (readonly [string, string, 'failed' | 'ok' | 'unknown', Texts?])[] = [
  ['a file', 'patches: [{path: p.yaml}]', 'failed', { 'prod/p.yaml': merge }],
  ['a patch named like the manifest', 'patches: [{path: db.yaml}]', 'failed', { 'prod/db.yaml': merge }],
  ['an inline patch', `patches: [{patch: ${quoted(merge)}}]`, 'failed'],
  ['a target by kind', inline('kind: TidbCluster'), 'failed'],
  ['a label that is added after the patch', `${inline('labelSelector: a=b')}\ncommonLabels: {a: b}`, 'ok'],
  ['a name that is given after the patch', `${inline('name: eu-orders')}\nnamePrefix: eu-`, 'ok'],
  ['another cluster', inline('kind: TidbCluster, name: billing'), 'ok'],
  ['a patch of a Deployment', inline('kind: Deployment'), 'ok'],
  [
    'JSON 6902',
    'patchesJson6902: [{path: p.yaml, target: {kind: TidbCluster, name: orders}}]',
    'failed',
    { 'prod/p.yaml': operations },
  ],
  [
    'a component',
    'components: [../small]',
    'failed',
    { 'small/kustomization.yaml': `kind: Component\n${inline('kind: TidbCluster')}` },
  ],
  ['a replacement', 'replacements: [{path: r.yaml}]', 'unknown'],
  [
    'a replacement that may undo a failure',
    `${inline('name: orders')}\nreplacements: [{path: r.yaml}]`,
    'unknown',
  ],
  ['a patch that is not listed', 'namespace: shop', 'unknown', { 'prod/p.yaml': merge }],
];

describe('a Kustomize overlay', () => {
  for (const [form, edits, mark, more] of forms)
    it(`is ${mark} with ${form}`, () => {
      const texts = { ...base, ...overlay(edits), ...more };
      for (const named of ['', 'prod/']) {
        const { outcome, safety } = surviveOf(texts, named);
        assert.equal(outcome.status, mark);
        assert.equal(safety?.answer, { failed: 'unsafe', ok: 'safe', unknown: 'unknown' }[mark]);
      }
      if (mark !== 'ok' && form !== 'a patch that is not listed')
        assert.notEqual(surviveOf(texts, 'base/').outcome.status, 'ok');
    });

  it('names what is not applied, with the command that renders it', () => {
    const { warnings } = surviveOf({ ...base, ...overlay('transformers: [t.yaml]') });
    assert.match(String(warnings), /`transformers` \(prod\/kustomization.yaml:2\).*kubectl kustomize prod /);
  });

  for (const [fault, texts, cause] of [
    [
      'a missing base',
      { 'prod/kustomization.yaml': `resources: [../bsae]\n${inline('kind: TidbCluster')}` },
      /bsae/,
    ],
    ['a missing patch', overlay('patches: [{path: p.yaml}]'), /p\.yaml/],
    [
      'a tab in a patch',
      { ...overlay('patches: [{path: p.yaml}]'), 'prod/p.yaml': `${head}spec:\n\tpaused: true\n` },
      /tabs/,
    ],
    ['a cycle', { ...overlay('components: [.]') }, /prod\/kustomization.yaml:2/],
    [
      'a patch of nothing',
      overlay(`patches: [{patch: ${quoted(merge.replace('orders', 'odrers'))}}]`),
      /odrers/,
    ],
  ] as const)
    it(`is refused for ${fault}, and keeps its row`, () => {
      const files = filesOf({ ...base, ...texts });
      const [answer, rows] = [survive(files), overview(files)];
      assert.match(answer.ok ? '' : render(answer.problem, 'en'), cause);
      assert.ok(rows.ok);
      const row = rows.result.clusters.find(({ path }) => path.startsWith('prod/'));
      assert.match(row?.problem ?? '', cause);
      assert.equal(row?.outcome.status, 'failed');
      assert.ok(findingsOf({ ...base, ...texts }).some(({ severity }) => severity === 'error'));
    });

  for (const body of ['$patch: delete', 'spec: {tiflash: {$patch: delete}}'])
    it(`finds no error in ${body}`, () => {
      const patch = { 'prod/p.yaml': head + body };
      for (const texts of [{ ...base, ...overlay('patches: [{path: p.yaml}]'), ...patch }, patch])
        assert.deepEqual(
          findingsOf(texts).filter(({ severity }) => severity === 'error'),
          [],
        );
    });

  it('gets no ✓ beside a plan file that is named after its patch', () => {
    const texts = {
      ...base,
      ...overlay('patches: [{path: p.yaml}]'),
      'prod/p.yaml': `${head}spec: {paused: false}`,
    };
    const found = findingsOf({ ...texts, 'prod/p.plan.yaml': 'workload: {qps: 9000}' });
    assert.match(
      found.map(({ message }) => message).join(),
      /Rename prod\/p.plan.yaml to prod\/db.plan.yaml/,
    );
  });

  it('names a remote base, and is neither passed nor failed', () => {
    const files = filesOf({
      'prod/kustomization.yaml': `resources: [https://example.com/db]\n${inline('kind: TidbCluster')}`,
    });
    const [checked, rows] = [check(files), overview(files)];
    assert.match(String(checked.ok && checked.result.warnings), /example\.com\/db.*kubectl kustomize prod /);
    assert.equal(rows.ok && rows.result.clusters[0]?.outcome.status, 'unknown');
  });

  for (const [fault, broken] of [
    ['is binary', { ...base, 'base/db.yaml': '\0\x01\0' }],
    ['lacks its manifest', { 'base/kustomization.yaml': 'resources: [db.yaml]' }],
  ] as const)
    it(`has an error if its base ${fault}`, () => {
      const found = findingsOf({ ...broken, ...overlay(inline('kind: TidbCluster')) }, 'prod/');
      assert.ok(found.some(({ severity }) => severity === 'error'));
    });

  it('has the policies of its base', () => {
    const sql =
      'CREATE PLACEMENT POLICY p CONSTRAINTS="[+disk=ssd]";\nALTER DATABASE a PLACEMENT POLICY=p;\n';
    const found = findingsOf({ ...base, ...overlay('namespace: shop'), 'base/policies.sql': sql }, 'prod/');
    assert.ok(
      found.some(({ place, message }) => place === 'base/policies.sql:1' && message.startsWith('In prod: ')),
    );
  });
});

describe('a base', () => {
  it('says that it is one, even without an overlay', () => {
    assert.match(surviveOf(base).outcome.headline, /^Base only: /);
  });

  it('keeps its ✓ if no overlay changes its spec', () => {
    const { outcome, warnings } = surviveOf({ ...base, ...overlay('namespace: shop') }, 'base/');
    assert.equal(outcome.status, 'ok');
    assert.match(String(warnings), /Its overlay is prod\./);
  });

  for (const [change, patch] of [
    ['removes PD', `${head}spec: {pd: null}`],
    [
      'leaves a Pod out',
      head.replace('orders', `orders, annotations: {tikv.tidb.pingcap.com/delete-slots: '[0]'}`),
    ],
  ])
    it(`loses its ✓ if an overlay ${change}`, () => {
      const texts = {
        ...base,
        ...overlay('patches: [{path: p.yaml}]'),
        'prod/p.yaml': patch ?? '',
        ...overlay('', 'dev'),
      };
      assert.equal(surviveOf(texts, 'base/').outcome.status, 'unknown');
      assert.deepEqual(rowsOf(texts), ['dev/orders', 'prod/orders']);
    });

  const rowsOf = (texts: Texts) => {
    const answer = overview(filesOf(texts));
    return answer.ok ? answer.result.clusters.map(({ name }) => name).sort() : [];
  };
  const flux = 'apiVersion: kustomize.toolkit.fluxcd.io/v1\nkind: Kustomization\nspec: {path: ./base}\n';
  for (const [layout, texts, names] of [
    ['two overlays with one name', { ...overlay(''), ...overlay('', 'dev') }, ['dev/orders', 'prod/orders']],
    ['a prefix', { ...overlay('namePrefix: a-'), ...overlay('', 'dev') }, ['a-orders', 'orders']],
    [
      'Flux beside an overlay',
      { ...overlay('namePrefix: a-'), 'fleet/db.yaml': flux },
      ['a-orders', 'orders'],
    ],
    [
      'Flux above an overlay',
      { ...overlay('namePrefix: a-'), 'fleet/db.yaml': flux.replace('base', 'prod') },
      ['a-orders'],
    ],
    [
      'an overlay of an overlay',
      { ...overlay('namePrefix: a-'), 'eu/kustomization.yaml': 'resources: [../prod]\nnameSuffix: -eu' },
      ['a-orders-eu'],
    ],
    [
      'a kustomization that only lists the overlays',
      { ...overlay('namePrefix: a-'), ...overlay('', 'dev'), 'kustomization.yaml': 'resources: [prod, dev]' },
      ['a-orders', 'orders'],
    ],
  ] as const)
    it(`gives the rows ${names} with ${layout}`, () =>
      assert.deepEqual(rowsOf({ ...base, ...texts }), names));
});

describe('the groups of Operator 2 in an overlay', () => {
  const object = (kind: string, name: string, spec: string) =>
    `apiVersion: core.pingcap.com/v1alpha1\nkind: ${kind}\nmetadata: {name: ${name}}\nspec: ${spec}\n`;
  const template = (volumes: string) =>
    `{cluster: {name: orders}, replicas: 3, template: {spec: {version: v8.5.3${volumes}}}}`;
  const disk = ', volumes: [{name: data, mounts: [{type: data}], storage: 100Gi}]';
  const groups = [
    object('Cluster', 'orders', '{}'),
    object('PDGroup', 'pd', template(disk)),
    object('TiKVGroup', 'kv', template(disk)),
    object('TiDBGroup', 'db', template('')),
  ].join('---\n');
  const advised = `patches: [{target: {kind: .*Group}, patch: "- {op: replace, path: /spec/cluster/name, value: a-orders}"}]`;

  for (const [edits, mark, severities] of [
    ['namePrefix: a-', 'unknown', ['warning']],
    [`namePrefix: a-\n${advised}`, 'ok', []],
    ['namespace: shop', 'ok', []],
  ] as const)
    it(`are ${mark} after ${edits}`, () => {
      const texts = { ...base, 'base/db.yaml': groups, ...overlay(edits) };
      const answer = survive(filesOf(texts));
      assert.equal(answer.ok && answer.result.outcome.status, mark);
      const found = findingsOf(texts).filter(({ code }) => code === 'k8s/cluster-not-here');
      assert.deepEqual(
        found.map(({ severity }) => severity),
        severities,
      );
    });
});

describe('a list of all applications', () => {
  it('leaves the cluster to its own overlay', () => {
    const list = {
      'all/kustomization.yaml': 'resources: [../prod, web.yaml]',
      'all/web.yaml': 'apiVersion: v1\nkind: Service\nmetadata: {name: web}',
    };
    for (const named of ['', 'all/', 'prod/'])
      assert.equal(
        surviveOf({ ...base, ...overlay('namePrefix: a-'), ...list }, named).path,
        'prod/kustomization.yaml',
      );
  });
});

describe('a finding of an overlay', () => {
  const small = { ...base, 'base/db.yaml': manifest.replace('pd, replicas: 3', 'pd, replicas: 1') };
  const large = inline('kind: TidbCluster').replace('value: 1', 'value: 3');
  const singles = (texts: Texts, named?: string) =>
    findingsOf(texts, named)
      .filter(({ code }) => code === 'pd/single-member')
      .map(({ place, severity, message }) =>
        `${place} ${severity} ${/^(?:In|Only in) [^:]*/.exec(message) ?? ''}`.trim(),
      );

  for (const [form, texts, named, wanted] of [
    [
      'stands in the patch',
      { ...base, ...overlay('patches: [{path: p.yaml}]'), 'prod/p.yaml': merge },
      '',
      'prod/p.yaml:4 warning',
    ],
    [
      'names each overlay that has it',
      { ...small, ...overlay(''), ...overlay('', 'dev'), ...overlay(large, 'eu') },
      '',
      'base/db.yaml:8 warning In prod, dev',
    ],
    [
      'is shown in a base that was not named',
      { ...small, ...overlay('') },
      'prod/',
      'base/db.yaml:8 warning In prod',
    ],
    [
      'is a note if only the base has it',
      { ...small, ...overlay(large) },
      '',
      'base/db.yaml:8 information Only in the base, and in none of its overlays',
    ],
  ] as const)
    it(form, () => assert.deepEqual(singles(texts, named), [wanted]));

  it('is silenced by a comment on the line that wrote the value', () => {
    const patch = merge.replace('spec:', '# regionwise-disable-next-line pd/single-member\nspec:');
    assert.deepEqual(singles({ ...base, ...overlay('patches: [{path: p.yaml}]'), 'prod/p.yaml': patch }), []);
  });
});

describe('an edit for one overlay', () => {
  const plan = { 'base/db.plan.yaml': 'workload:\n  sizeOnDisk: 300 GiB\n  qps: 500\n' };
  const faulty = manifest
    .replace('pvReclaimPolicy', 'pvReclaimPolcy')
    .replace('pd, replicas: 3', 'pd, replicas: 2');
  const texts = { ...base, ...plan, ...overlay('namePrefix: a-') };

  it('is offered for the findings in the base, and changes only the overlay', () => {
    const files = filesOf({ ...texts, 'base/db.yaml': faulty }, 'prod/');
    const analysis = analyse(files, { language: 'en' });
    const paths = fixesOf([...analysis.byFile.values()].flat()).flatMap((chosen) => {
      const changes = checkFixes([chosen], analysis);
      return changes.ok ? changes.result.map(({ path }) => path) : [];
    });
    assert.deepEqual([...new Set(paths.map((path) => path.split('/')[0]))], ['prod']);
    assert.deepEqual(fixAll(files, { language: 'en' }).changes, []);
  });

  it('mends the base if that is named, and all its overlays have the mistake', () => {
    const { changes } = fixAll(
      filesOf({ ...texts, 'base/db.yaml': manifest.replace('pvReclaimPolicy', 'pvreclaimpolicy') }),
      { language: 'en' },
    );
    assert.deepEqual(
      changes.map(({ path, after }) => [path, after]),
      [['base/db.yaml', manifest]],
    );
  });

  for (const [key, value, paths] of [
    ['tikv', 6, ['prod/kustomization.yaml', 'prod/tidb-cluster-patch.yaml']],
    ['qps', 900, ['prod/db.plan.yaml']],
  ] as const)
    it(`writes ${key} of What if into ${paths}`, () => {
      const opened = open(filesOf(texts, 'prod/'), {}).proposal;
      assert.ok(opened.ok);
      const edited = withControlValue(proposalOf(opened.result.workspace, opened.result.cluster), [
        key,
        value,
      ]);
      assert.ok(edited.ok, edited.ok ? '' : render(edited.problem, 'en'));
      assert.deepEqual(edited.result.changes.map(({ path }) => path).sort(), paths);
      // The copy of the plan file has all that the base's had.
      assert.match(textIn(edited.result.files, edited.result.plan?.path ?? ''), /sizeOnDisk: 300 GiB/);
    });

  it('keeps the base’s other figures under --set', () => {
    const answer = size(filesOf(texts, 'prod/'), { flags: { set: ['workload.qps=900'] } });
    assert.ok(answer.ok, answer.ok ? '' : render(answer.problem, 'en'));
    assert.match(JSON.stringify(answer.result), new RegExp(`${300 * 2 ** 30}`));
    assert.doesNotMatch(JSON.stringify(answer.result), /\.yaml#/);
  });
});
