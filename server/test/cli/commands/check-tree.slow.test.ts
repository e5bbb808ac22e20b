import { strict as assert } from 'node:assert';
import fc from 'fast-check';
import type { CheckResult } from '#core/model';
import { costlyRuns } from '../../../../tools/mocha/runs';
import { LanguageClient } from '../../lsp/language-client';
import { healthy, misspelt } from '../../lsp/topologies';
import { Desk } from '../command';
import { runInProcess } from '../in-process';

type Files = Record<string, string>;

const v2 = (kind: string, spec: string) =>
  `apiVersion: core.pingcap.com/v1alpha1\nkind: ${kind}\nmetadata: { name: shop }\nspec: { ${spec} }\n`;
const group = (kind: string, replicas: number, config = '') =>
  v2(
    kind,
    `cluster: { name: shop }, replicas: ${replicas}, template: { spec: { version: v8.5.0, config: "${config}",
  volumes: [{ name: data, mounts: [{ type: data }], storage: 100Gi }] } }`,
  );
const v1 = (name: string, ...spec: string[]) =>
  `apiVersion: pingcap.com/v1alpha1\nkind: TidbCluster\nmetadata: { name: ${name} }\nspec:\n  ${spec.join('\n  ')}\n`;
const pods = (role: string, replicas: number) =>
  `${role}: { replicas: ${replicas}, baseImage: pingcap/${role}, config: {}, requests: { storage: 100Gi } }`;
const manifest = v1('shop', 'version: v8.5.0', pods('pd', 3), pods('tikv', 3));
const policy = 'CREATE PLACEMENT POLICY p CONSTRAINTS="[+disk=ssd]";\nALTER DATABASE d PLACEMENT POLICY=p;\n';
const store = (zone: number) =>
  `tikv_servers:\n  - host: 10.1.${zone}.13\n    config:\n      server.labels: { zone: z${zone}, host: h${zone + 6} }\n`;
const groups = (stores: number): Files => ({
  'cluster.yaml': v2('Cluster', ''),
  'pd.yaml': group('PDGroup', 3, 'replication.max-replicas = 3'),
  'tikv.yaml': group('TiKVGroup', stores),
});
const unrelated: Files = {
  'empty.yaml': '',
  'broken.yaml': 'server: [\n',
  'app.yaml': 'apiVersion: v1\nkind: Service\nmetadata: { name: events-server }\n',
};
const inFolder = (folder: string, files: Files): Files =>
  Object.fromEntries(Object.entries(files).map(([name, text]) => [folder + name, text]));

/** The kinds of environment. All their clusters have the same name. */
const environments: Files[] = [
  groups(2),
  groups(3),
  {
    'main.yaml': manifest,
    'more.yaml': v1('more', 'version: v8.5.0', 'cluster: { name: shop }', pods('tikv', 1)),
  },
  {
    'kustomization.yaml': 'patches:\n  - path: patches/pd.yaml\n',
    'patches/pd.yaml': v1('shop', 'pd: { replicas: 2 }', 'tikv: { replicas: 3 }'),
  },
  { 'z1.yaml': store(1), 'state/store.json': '{"count": 3, "stores": [' },
  { 'no-version.yaml': v1('shop', pods('pd', 2), pods('tikv', 3)) },
  {
    'Shop.yaml': healthy.replace('  - host: 10.1.3.1\n', ''),
    'shop.plan.yaml': 'hosts: { 10.9.9.9: { cpu: 8 } }\n',
    'scale-out.yaml': 'pd_servers:\n  - host: 10.1.3.1\n',
    'scale-out-z1.yaml': store(1),
  },
  { 'topology.yaml': healthy, 'topology.yaml.j2': misspelt, 'scale-out.yaml': store(2) },
  {
    'pd-1.toml': 'replication.location-labels = ["zone"]\n',
    'tikv-1.toml': 'server.labels = { dc = "a" }\n',
  },
];

const folder = fc.constantFrom(...environments).chain((files) => {
  const entries = Object.entries({ ...files, 'policy.sql': policy });
  return fc
    .subarray(entries, { minLength: entries.length - 2 })
    .map((some): Files => Object.fromEntries(some));
});
const trees = fc.tuple(folder, folder, folder).map(([root, dev, prod]) => ({
  ...root,
  ...inFolder('dev/', { ...dev, ...unrelated }),
  ...inFolder('prod/', prod),
  'far/policy.sql': policy,
}));

describe('a tree of files', () => {
  const desk = new Desk();
  let count = 0;
  after(() => desk.clear());

  function written(files: Files) {
    desk.write(inFolder(`${++count}/`, files));
    const cwd = `${desk.folder}/${count}`;
    return (...args: string[]) => runInProcess({ args, cwd, env: { LC_ALL: 'C' } });
  }

  it('gets the findings that its files get one by one, on the command line and in the editor', async () => {
    const law = async (files: Files) => {
      const run = written(files);
      const check = async (path: string): Promise<CheckResult> =>
        JSON.parse((await run('check', path, '--format', 'json')).out);
      const whole = await check('.');
      const client = await LanguageClient.ready({
        pull: true,
        root: 'file:///tree',
        files: new Map(Object.entries(inFolder('file:///tree/', files))),
      });
      try {
        for (const [path, text] of Object.entries(files)) {
          // A dump has its findings in its topology. Named alone, it is read as pasted output.
          if (path.includes('state/')) continue;
          const findingsIn = (result: CheckResult) =>
            result.files.find((file) => file.path === path)?.findings ?? [];
          assert.deepEqual(findingsIn(whole), findingsIn(await check(path)), path);
          const uri = client.openAt(`file:///tree/${path}`, text);
          await client.ask('textDocument/documentSymbol', uri);
          const [inEditor, inTree] = [(await client.pull(uri)).items, findingsIn(whole)].map((findings) =>
            findings.map(({ code, range }) => `${path} ${range.start.line} ${code}`).sort(),
          );
          assert.deepEqual(inEditor, inTree);
          client.close(uri);
        }
      } finally {
        await client.stop();
      }
    };
    const everyKind = Object.assign({}, ...environments.map((files, index) => inFolder(`${index}/`, files)));
    await fc.assert(fc.asyncProperty(trees, law), {
      ...costlyRuns(40, 2),
      examples: [[everyKind], [{ 'pd.yaml': group('PDGroup', 3), 'tikv.yaml': group('TiKVGroup', 3) }]],
      endOnFailure: true,
    });
  });

  const twoEnvironments = { ...inFolder('dev/', groups(3)), ...inFolder('prod/', groups(2)) };
  const farPolicy = { 'db/topology.yaml': healthy, 'sql/policy.sql': policy };
  const zones = { 'topology.yaml': healthy, 'z1.yaml': store(1), 'z2.yaml': store(2), 'z3.yaml': store(3) };
  const dashboards = `apiVersion: v1\nkind: ConfigMap\ndata:\n  a: "${'{\\"panel\\": 1}\\n\\\n    '.repeat(60_000)}"\n`;
  const rows: [what: string, files: Files, line: string, code: number, output: RegExp][] = [
    ['keeps named environments apart', twoEnvironments, 'check dev prod', 1, /more-than-stores/],
    ['offers each environment', twoEnvironments, 'survive .', 2, /shop \(dev\/.*shop \(prod\//],
    [
      'leaves policies that may be those of an unfinished cluster',
      { 'a.yaml': manifest, 'sql/policy.sql': policy, 'next/pd.yaml': group('PDGroup', 3) },
      'check .',
      0,
      /^(?!.*label disk)/s,
    ],
    ['joins named folders', farPolicy, 'check db sql', 1, /label disk/],
    ['gives the policies to the only cluster', farPolicy, 'survive .', 0, /No store matches/],
    [
      'says nothing of other YAML',
      { ...unrelated, 'a.yaml': manifest },
      'check .',
      0,
      /^(?!.*empty).* in 1 file\n/s,
    ],
    ['has a result without any cluster', unrelated, 'check . --format json', 2, /"files": \[\]/],
    ['blames no other YAML', { ...unrelated, 'kustomization.yaml': '' }, 'survive .', 2, /None of/],
    [
      'says how to render Helm values',
      { 'values.yaml': 'pd:\n  replicas: 3\ntikv:\n' },
      'check .',
      2,
      /helm template/,
    ],
    [
      'prefers the rendered file',
      { 'a.yaml': healthy, 'a.yaml.tpl': healthy },
      'survive . --all',
      0,
      /6 stores/,
    ],
    [
      'accepts a large ConfigMap',
      { 'a.yaml': `${manifest}---\n${dashboards}` },
      'check .',
      0,
      /^(?!.*too-large)/s,
    ],
    ['adds up the scale-out files', zones, 'survive . --all', 0, /9 stores/],
    ['takes the chosen scale-out file', zones, 'survive . --cluster z2.yaml --all', 0, /7 stores/],
    ['keeps alternatives apart', { ...zones, 'z2.yaml': store(1) }, 'survive .', 2, /several clusters/],
  ];
  for (const [what, files, line, expectedCode, output] of rows) {
    it(`${line} ${what}`, async () => {
      const { code, out, err } = await written(files)(...line.split(' '));
      assert.match(out + err, output);
      assert.equal(code, expectedCode);
    });
  }

  it('keeps all scale-out files in a written folder', async () => {
    const run = written({ 'topology.yaml': healthy, ...inFolder('next/', zones) });
    await run('compare', 'topology.yaml', 'next', '--output', 'wanted');
    assert.match((await run('survive', 'wanted', '--all')).out, /9 stores/);
  });

  it('has one plan file in the editor on a disk that ignores case', async () => {
    const saved = 'hardware: { default: { cpu: 16, memory: 64 GiB } }\n';
    const files = new Map([['file:///a/shop.plan.yaml', saved]]);
    files.get = (uri) => (uri.toLowerCase() === 'file:///a/shop.plan.yaml' ? saved : undefined);
    const client = await LanguageClient.ready({ files, pull: true });
    const uri = client.openAt('file:///a/Shop.yaml', healthy);
    await client.ask('textDocument/documentSymbol', uri);
    const before = (await client.pull(uri)).items;
    client.openAt('file:///a/shop.plan.yaml', saved.replace('64 GiB', '1 GiB'));
    const { items } = await client.pull(uri);
    await client.stop();
    assert.deepEqual(
      [before, items].map((found) => found.some(({ code }) => `${code}`.includes('memory'))),
      [false, true],
    );
  });
});
