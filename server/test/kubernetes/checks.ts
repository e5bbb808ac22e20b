/** What is tried on the API server. Each check has namespaces of its own. */
import { strict as assert } from 'node:assert';
import { restartAnnotation } from '#core/answers/actions/kubectl';
import { render } from '#core/base/messages/message';
import { toEnd } from '#core/base/steps';
import type { Json } from '#core/base/text/json/value';
import { change } from '#core/commands/change';
import { designing } from '#core/generate/design/design';
import { beginCluster } from '#core/generate/new/begin';
import type { ChangeResult } from '#core/model/results/proposal/change-result';
import {
  filesOf,
  type Manifests,
  objectsOf,
  secrets,
  v1,
  v2,
  yamlOf,
} from '../../../core/test/answers/change/manifest-pairs';
import { moves } from '../../../core/test/answers/change/moved-pods';
import { eachValueOnce } from '../../../tools/mocha/combinations';
import type { ApiServer } from './api-server';
import { tryReplacingPods } from './moved-pods';

export type NamedCheck = readonly [name: string, run: () => Promise<void>];

const shells = ['bash', 'dash'];

const kinds = 'tidbcluster,tidbmonitor,cluster,pdgroup,tikvgroup,tidbgroup,tiflashgroup';

/** What the server, kubectl, the operator and a restart add. */
const added = [
  ...['uid', 'resourceVersion', 'generation', 'creationTimestamp', 'namespace', 'status', 'bootstrapped'],
  ...['kubectl.kubernetes.io/last-applied-configuration', restartAnnotation],
];

/** Edits that are also tried from NEW to OLD, because that takes other commands than their rollback. */
const reversed = ['second TidbCluster', 'monitor', 'other group of TiDB'];

const tiflash = 'workload: { qps: 2000, tables: [{ rows: 1e9, row: 200 B, tiflash: 2 }] }';

/** Plans whose designs have every kind of manifest between them. */
const wishes = {
  'three zones on AWS': 'workload: { data: 1 TB, qps: 5000 }\nobjectives: { survive: zone }\ncatalogue: aws',
  'leaders in one of three regions': `workload: { data: 1 TB, zone: w }
objectives: { survive: region }
sites: [{ zone: e, region: east }, { zone: w, region: west }, { zone: n, region: north }]`,
  'TiFlash on its own disks': tiflash,
  'TiFlash on S3': `workload: { qps: 2000, tables: [{ rows: 5e10, row: 200 B, tiflash: 2 }] }
prices: { s3: 0.001 USD/GB/month }
catalogue: [{ name: big, cpu: 48, memory: 192 GiB, disk: 1 TB, price: 1 USD/h }] # example prices`,
};

/** Without a namespace, so that one plan serves both shells. */
function manifests(base: Manifests, edits: readonly Manifests[]): string {
  return yamlOf(objectsOf(base, edits, null));
}

const generations = Object.entries({ v1, v2 });

type Change = readonly [name: string, from: string, to: string];

const changes: readonly Change[] = [
  ...generations.flatMap(([generation, { base, planned }]) =>
    Object.entries(planned).flatMap(([name, edit]): Change[] => {
      const [old, edited] = [manifests(base, []), manifests(base, [edit])];
      const back: Change = [`${generation}: ${name}, taken away`, edited, old];
      return [[`${generation}: ${name}`, old, edited], ...(reversed.includes(name) ? [back] : [])];
    }),
  ),
  ...Object.entries(moves).map(([name, [from, to]]): Change => [`moved Pods, ${name}`, from, to]),
];

function plan(from: string, to: string): ChangeResult {
  const answer = change({ today: filesOf(from), wanted: filesOf(to) }, { language: 'en' });
  if (!answer.ok) assert.fail(render(answer.problem, 'en'));
  assert.deepEqual(answer.result.refused, []);
  assert.doesNotMatch(JSON.stringify(answer.result), /hush|•/);
  return answer.result;
}

/** No Pod runs, so there is no pd-ctl, no SQL, no instance and no StatefulSet. The checks set the variables, or leave them out on purpose. */
function scriptOf(
  { setup }: ChangeResult,
  steps: readonly { readonly commands: readonly string[] }[],
): string {
  const commands = steps
    .flatMap((step) => step.commands)
    .filter((command) => /^kubectl (?!exec|delete .* statefulset|wait .* pd -l)/m.test(command))
    // No operator runs, so a wait for it would not end.
    .map((command) => command.replace(/(?:until_rolled|kubectl wait .* tidbcluster) [^&\n]*/g, 'true '));
  return [...setup.filter((line) => !line.startsWith('export ')), ...commands].join('\n');
}

/** The objects in kubectl's JSON, in any order. */
function objectsIn(json: string): Set<Json> {
  const all: Json[] = JSON.parse(`[${json.replace(/^\}\s*\{/gm, '},{')}]`, (key, value) => {
    const isEmpty = /^(?:metadata|labels|annotations)$/.test(key) && Object.keys(value).length === 0;
    return added.includes(key) || isEmpty ? undefined : (value?.kind === 'List' && value.items) || value;
  });
  return new Set(all.flat());
}

export function checks(server: ApiServer): NamedCheck[] {
  let count = 0;
  const deploy = async (input: string) => {
    const NAMESPACE = `test-${count++}`;
    const namespace = yamlOf([{ apiVersion: 'v1', kind: 'Namespace', metadata: { name: NAMESPACE } }]);
    const bootstrap = `kubectl patch -n ${NAMESPACE} pdgroup pd --type merge -p '{"spec":{"bootstrapped":true}}'`;
    // `apply` and validation each load the schemas, which takes most of kubectl's time. The dry run validates.
    const create = `kubectl create -n ${NAMESPACE} --save-config --validate=false -f -`;
    await server.run(`${create}\n${input.includes('PDGroup') ? bootstrap : ''}`, {
      input: `${namespace}---\n${input}`,
    });
    return NAMESPACE;
  };
  const get = (namespace: string, format = 'json') =>
    server.run(`kubectl get -n ${namespace} ${kinds} -o ${format}`);
  const stored = new Map<string, Set<Json>>();
  /** What the server would make of a file. */
  const asStored = async (input: string) => {
    const objects =
      stored.get(input) ??
      objectsIn(await server.run('kubectl create -n default --dry-run=server -o json -f -', { input }));
    stored.set(input, objects);
    return objects;
  };

  const tryPlan = async (from: string, to: string, ownShell: string) => {
    const result = plan(from, to);
    const { steps, rollback = [] } = result;
    // Shells differ in their escapes and substitutions, and only a command with a secret depends on those.
    const hasSecret = result.setup.some((line) => line.startsWith('json_text()'));
    const [old, wanted] = [await asStored(from), await asStored(to)];
    const inShell = async (shell: string) => {
      const NAMESPACE = await deploy(from);
      const options = { shell, variables: { ...secrets, NAMESPACE } };
      await server.run(scriptOf(result, steps), options);
      assert.deepEqual(objectsIn(await get(NAMESPACE)), wanted);
      await server.run(scriptOf(result, rollback), options);
      if (steps.every(({ destroys = [] }) => destroys.length === 0))
        assert.deepEqual(objectsIn(await get(NAMESPACE)), old);
    };
    await Promise.all((hasSecret ? shells : [ownShell]).map(inShell));
  };

  const tryWithoutSecret = async (name: string) => {
    const [from, to] = [manifests(v1.base, []), manifests(v1.base, [v1.planned[name] ?? {}])];
    const NAMESPACE = await deploy(from);
    const result = plan(from, to);
    // As pasted into a terminal, where a failed line does not stop the next.
    const script = `set +e\n${scriptOf(result, result.steps)}`;
    for (const shell of shells)
      await assert.rejects(
        server.run(script, { shell, variables: { NAMESPACE } }),
        /parameter (?:null or )?not set/,
      );
    assert.deepEqual(objectsIn(await get(NAMESPACE)), await asStored(from));
  };

  const tryLive = async (file: string) => {
    const namespace = await deploy(file);
    const single = file.includes('---')
      ? []
      : ['yaml', 'json'].map((format) =>
          server.run(`kubectl get -n ${namespace} tidbcluster orders -o ${format}`),
        );
    for (const live of await Promise.all([get(namespace, 'yaml'), get(namespace), ...single]))
      assert.deepEqual([plan(live, file).steps, plan(file, live).steps], [[], []]);
  };

  let hasNamespace = false;
  /** Runs the commands in the comment of a manifest. */
  const tryManifest = async (name: string, text: string) => {
    server.write(name, text);
    const commands: readonly string[] = text.match(/(?<=^# +)kubectl .*/gm) ?? [];
    assert.ok(commands.includes(`kubectl apply -f ${name}`));
    // A namespace does not go away without a controller, so only the first file creates it.
    await server.run([...commands.slice(hasNamespace ? 1 : 0), `kubectl delete -f ${name}`].join('\n'));
    hasNamespace = true;
  };

  const tryDesigns = async (text: string) => {
    const answer = toEnd(
      designing({ path: 'shop.plan.yaml', text }, { language: 'en', platform: 'kubernetes' }),
    );
    if (!answer.ok) assert.fail(render(answer.problem, 'en'));
    assert.ok(answer.result.files.length > 0, answer.result.result.summary);
    for (const [topology] of answer.result.files)
      await tryManifest(topology?.path ?? '', topology?.text ?? '');
  };

  const tryNew = async (machines: string, zones: string, survive: string) => {
    const made = beginCluster(
      { platform: 'kubernetes', machines, zones, survive, data: '100 GB' },
      { language: 'en' },
    );
    if (!('files' in made)) assert.fail(made.question.problem ?? made.question.title);
    const [{ name, text }] = made.files;
    await tryManifest(name, text);
  };

  return [
    ...eachValueOnce(changes, shells).map(
      ([[name, from, to], shell]): NamedCheck => [name, () => tryPlan(from, to, shell)],
    ),
    ...generations.map(([generation, { base, planned }]): NamedCheck => {
      const edits = Object.values(planned).filter((edit) => edit !== planned['no TiFlash']);
      return [
        `${generation}: live objects equal their file`,
        () => tryLive(manifests(base, [])).then(() => tryLive(manifests(base, edits))),
      ];
    }),
    ['moved Pods, one at a time', () => tryReplacingPods(server)],
    ['a patch stops without its secret', () => tryWithoutSecret('block cache beside a key')],
    ['a new object stops without its secret', () => tryWithoutSecret('monitor')],
    ['new: one machine', () => tryNew('1', '1', 'nothing')],
    ['new: three machines', () => tryNew('3', '1', 'machine')],
    ['new: three zones', () => tryNew('9', 'a,b,c', 'zone')],
    ...Object.entries(wishes).map(([name, text]): NamedCheck => [`design: ${name}`, () => tryDesigns(text)]),
  ];
}
