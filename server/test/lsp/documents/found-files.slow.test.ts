/** Every entrance must find the same files of a cluster: a named folder, a named topology, `check` and the editor. */

import { strict as assert } from 'node:assert';
import { readFileSync } from 'node:fs';
import { threeZones } from '../../../../core/test/three-zones';
import { Desk } from '../../cli/command';
import { runInProcess } from '../../cli/in-process';
import { LanguageClient } from '../language-client';

type Files = Readonly<Record<string, string>>;

const stored = (name: string) => readFileSync(`server/test/acceptance/survive/folder-list-1/${name}`, 'utf8');
const manifest = stored('tidb-cluster.yaml');
const onKubernetes = { 'main.yaml': manifest, 'nodes.txt': stored('nodes.txt') };
const topology = threeZones('')[0]?.text ?? '';
const withTiup = { 'main.yaml': topology, 'main.plan.yaml': threeZones('')[1]?.text ?? '' };
const otherTopology = topology.replaceAll('10.0.', '10.9.');
const policy = `CREATE PLACEMENT POLICY far CONSTRAINTS="[+zone=mars]";
CREATE PLACEMENT POLICY near CONSTRAINTS="{+zone=z1: 2, +zone=z2: 1}";
ALTER TABLE t PLACEMENT POLICY = far;
ALTER TABLE u PLACEMENT POLICY = near;
`;

/** Returns a table of Pods. Each digit is the Node of a TiKV, and the Nodes 0 and 3 share a zone. */
function pods(tikv: string): string {
  const rows = Object.entries({ pd: '012', tikv, tidb: '45' }).flatMap(([role, nodes]) =>
    [...nodes].map(
      (node, at) => `pay-${role}-${at} 1/1 Running 0 9d 10.2.0.1 ip-10-1-${node}-7.ec2.internal`,
    ),
  );
  return ['NAME READY STATUS RESTARTS AGE IP NODE', ...rows, ''].join('\n');
}

/** Each row has the files, whether a zone's loss is safe, and the code that the file causes in `check` and the editor. */
const rows: [title: string, files: Files, isSafe: boolean, code?: string][] = [
  ['Pods in three zones', { ...onKubernetes, 'pods.txt': pods('012') }, true],
  ['two TiKV in one zone', { ...onKubernetes, 'pods.txt': pods('013') }, false],
  ['an empty table', { ...onKubernetes, 'pods.txt': '' }, false, 'state/empty-dump'],
  ['an empty list in YAML', { ...onKubernetes, 'all-pods.yaml': '\n' }, false, 'state/empty-dump'],
  ['no resources', { ...onKubernetes, 'pods.json': 'No resources found in db namespace.\n' }, false],
  ['JSON that breaks off', { ...onKubernetes, 'pods.json': '{\n  "apiVersion": "v1",\n  "ite' }, false],
  ['rows without a header', { ...onKubernetes, 'db-pods.txt': pods('012').replace(/.*\n/, '') }, false],
  [
    'other files with such names',
    {
      ...onKubernetes,
      'pods.txt': pods('012'),
      'ssh-nodes.txt': '10.0.0.1\n10.0.0.2\n',
      'nodes.json': '{"workers": 3}',
      'nodes.yaml': 'apiVersion: karpenter.sh/v1\nkind: NodePool\n',
      'test-pods.yaml': 'apiVersion: v1\nkind: Pod\nmetadata:\n  name: busybox\n',
    },
    true,
  ],
  ['an empty list beside a TiUP topology', { ...withTiup, 'pods.txt': '' }, true],
  ['a policy in a subfolder', { ...withTiup, 'db/policies.sql': policy }, false],
  ['a policy three folders down', { ...withTiup, 'app/a/b/0042.sql': policy }, false],
  ['the policy of a copy', { ...withTiup, 'main.alternatives/a/db/policies.sql': policy }, true],
  ['a schema in a subfolder', { ...withTiup, 'db/schema.sql': 'CREATE TABLE t (a INT);' }, true],
];

describe('the files of a cluster', () => {
  const desks: Desk[] = [];
  afterEach(() => desks.pop()?.clear());

  function folderWith(files: Files) {
    const desk = new Desk().write(files);
    desks.push(desk);
    return {
      desk,
      run: (line: string) => runInProcess({ args: line.split(' '), cwd: desk.folder, env: {} }),
    };
  }

  async function inEditor(files: Files, path: string, withReport = true) {
    const uris = new Map(Object.entries(files).map(([name, text]) => [`file:///r/${name}`, text]));
    const client = await LanguageClient.ready({ files: uris, root: 'file:///r', pull: true, here: true });
    const uri = client.openAt(`file:///r/${path}`, files[path] ?? '');
    const report = withReport ? JSON.stringify(await client.request('regionwise/report', { uri })) : '';
    const codes = (await client.pull(uri)).items.map(({ code }) => String(code)).sort();
    await client.stop();
    return { report, codes, asked: client.asked };
  }

  function codesIn(json: string, path: string): string[] {
    const { files }: { files: { path: string; findings: { code: string }[] }[] } = JSON.parse(json);
    return files.flatMap((file) => (file.path === path ? file.findings.map(({ code }) => code) : [])).sort();
  }

  // These rows vary a path that another row takes.
  const variants: readonly string[] = [
    'an empty list in YAML',
    'JSON that breaks off',
    'a policy three folders down',
  ];
  for (const [title, files, isSafe, code] of rows)
    it(`are the same at each entrance with ${title}${variants.includes(title) ? ' @all' : ''}`, async () => {
      const { run } = folderWith(files);
      for (const operand of ['.', 'main.yaml'])
        assert.equal((await run(`survive ${operand} --require zone`)).code === 0, isSafe, operand);
      const checked = (await run('check . --format json')).out;
      for (const path of Object.keys(files).filter((name) => /^main\.yaml|^(?:db|app)\//.test(name))) {
        const expected = codesIn(checked, path);
        assert.deepEqual(codesIn((await run(`check ${path} --format json`)).out, path), expected, path);
        assert.deepEqual((await inEditor(files, path, false)).codes, expected, path);
        if (files[path] === policy) assert.ok(expected.length > 0);
      }
      if (code) assert.ok(codesIn(checked, 'main.yaml').includes(code));
    });

  it('give the editor the zones of the Pods, and the policies of a subfolder', async () => {
    const listed = await inEditor({ ...onKubernetes, 'pods.txt': pods('013') }, 'main.yaml');
    assert.match(listed.report, /zone us-east-1a/);
    assert.match((await inEditor({ ...withTiup, 'db/policies.sql': policy }, 'main.yaml')).report, /mars/);
  });

  for (const [title, files] of Object.entries({
    'beside it': { ...withTiup, 'dev.yaml': otherTopology, 'db/policies.sql': policy },
    'in a subfolder': { ...withTiup, 'dev/topology.yaml': otherTopology, 'db/policies.sql': policy },
    'that is a later version': {
      ...withTiup,
      'next/topology.yaml': topology,
      'next/db/policies.sql': policy,
    },
    'on Kubernetes': { 'main.yaml': manifest, 'dev.yaml': manifest.replace('pay', 'dev'), 'pods.txt': '' },
  }))
    it(`do not include what may belong to a second cluster ${title}`, async () => {
      const { out } = await folderWith(files).run('survive main.yaml --format json');
      assert.match(out, /"inputFiles"/);
      assert.doesNotMatch(out, /policies\.sql|pods\.txt/);
    });

  it('include the subfolders in a revision', async () => {
    const { desk, run } = folderWith({ ...withTiup, 'db/policies.sql': policy.replace('mars', 'z1') });
    desk.git('init').git('add', '.').git('commit', '-m', 'Add');
    assert.match((await run('change HEAD:main.yaml main.yaml')).out, /nothing to do/);
  });

  it('are found in a large repository within the limit of 1,000 files', async () => {
    const unrelated = Array.from({ length: 1200 }, (_, at) => [`app${at % 300}/${at}.json`, '{}']);
    const files = { ...withTiup, ...Object.fromEntries(unrelated), 'sql/policies.sql': policy };
    const { report, asked } = await inEditor(files, 'main.yaml');
    assert.match(report, /mars/);
    assert.match(report, /too many files/);
    assert.ok(asked.length < 1100, `${asked.length} reads`);
  });
});
