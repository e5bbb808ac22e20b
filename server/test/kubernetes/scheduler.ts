/** Compares the scheduler's engine and our designs with a real kube-scheduler. The Nodes are only objects. */

import { strict as assert } from 'node:assert';
import { inspect } from 'node:util';
import { parseAllDocuments, stringify } from 'yaml';
import { groupBy } from '#core/base/collections/maps';
import { randomStream } from '#core/base/random';
import { nodeFilter } from '#core/engines/scheduler/filters';
import type { KubernetesNode, Pod } from '#core/engines/scheduler/model';
import { nodesOfPools } from '#core/generate/new/node-pools';
import { openWorkspace } from '#core/workspace/workspace';
import { designed } from '../../../core/test/generate/design/wishes';
import { plansWithPools } from '../../../core/test/generate/new/on-pools';
import { type ApiServer, schedulerName } from './api-server';
import type { NamedCheck } from './checks';
import { type DrawnPod, drawQuestion, namespaces, type Question } from './questions';

const questionCount = 200;

/** Only the Node of a question has this resource. Unlike a selector, it does not change the domains of a spread. */
const askedResource = { 'example.com/asked': '1' };

export function schedulerChecks(server: ApiServer): NamedCheck[] {
  return [
    ...plansWithPools.map(
      ([name, , plan], index): NamedCheck => [
        `scheduler: places all Pods of a design for ${name}`,
        () => tryDesign(server, `design-${index}`, plan),
      ],
    ),
    [`scheduler: agrees with the engine on ${questionCount} questions`, () => tryQuestions(server)],
  ];
}

const objectOf = (kind: string, metadata: object, spec: object = {}) => ({
  apiVersion: 'v1',
  kind,
  metadata,
  spec,
});

function nodeObject(
  { name, labels, taints = [], cpuCores, memoryBytes, closed }: KubernetesNode,
  resources = {},
) {
  // The controller of Nodes would add this taint.
  const cordon = closed ? [{ key: 'node.kubernetes.io/unschedulable', effect: 'NoSchedule' }] : [];
  return {
    ...objectOf(
      'Node',
      { name, labels: Object.fromEntries(labels) },
      { taints: [...taints, ...cordon], unschedulable: closed !== undefined },
    ),
    status: { allocatable: { cpu: `${cpuCores}`, memory: `${memoryBytes}`, pods: '110', ...resources } },
  };
}

function podObject(name: string, { namespace, labels, requests, spec }: DrawnPod, more: object, limits = {}) {
  const containers = [{ name: 'main', image: 'none', resources: { requests, limits } }];
  return objectOf('Pod', { name, namespace, labels }, { ...spec, ...more, containers });
}

/** Creates the objects, and returns the Node of each Pod by its name. A Pod that stays Pending has the empty string. */
async function placed(server: ApiServer, items: readonly object[]): Promise<Map<string, string>> {
  await server.run('kubectl create --validate=false -f -', {
    input: JSON.stringify({ apiVersion: 'v1', kind: 'List', items }),
  });
  const columns = '{range .items[*]}{.metadata.name},{.spec.nodeName},{.status.conditions[0].reason} {end}';
  let rows: string[][] = [];
  await server.schedule(async () => {
    const text = await server.run(
      `kubectl get pods -A --field-selector spec.schedulerName=${schedulerName} -o jsonpath='${columns}'`,
    );
    rows = text
      .trim()
      .split(' ')
      .map((row) => row.split(','));
    return rows.every(([, node, reason]) => node || reason === 'Unschedulable');
  });
  return new Map(rows.map(([name = '', node = '']) => [name, node]));
}

/** Returns the Pods of a manifest as TiDB Operator v1 makes them, PD first. It does not use our reader. */
function podsOfManifest(text: string, namespace: string): DrawnPod[] {
  return parseAllDocuments(text).flatMap((document) => {
    const { metadata, spec } = document.toJS();
    const components = ['pd', 'tikv', 'tidb', 'tiflash', 'tiproxy', 'ticdc', 'prometheus'].filter(
      (key) => spec[key],
    );
    return components.flatMap((component) => {
      const {
        replicas = 1,
        requests,
        nodeSelector,
        tolerations,
        affinity,
        topologySpreadConstraints = [],
      } = { ...spec, ...spec[component] };
      const labels = { instance: metadata.name, component };
      const strict = {
        maxSkew: 1,
        whenUnsatisfiable: 'DoNotSchedule',
        labelSelector: { matchLabels: labels },
      };
      return Array<DrawnPod>(replicas).fill({
        namespace,
        labels,
        requests: { cpu: requests.cpu, memory: requests.memory },
        spec: {
          nodeSelector,
          tolerations,
          affinity,
          topologySpreadConstraints: topologySpreadConstraints.map((own: object) => ({ ...strict, ...own })),
        },
      });
    });
  });
}

async function tryDesign(server: ApiServer, namespace: string, plan: string): Promise<void> {
  const { result, files } = designed(plan, { platform: 'kubernetes' });
  const nodes = nodesOfPools(result.designs[0]?.pools ?? []);
  const pods = podsOfManifest(files[0]?.text ?? '', namespace);
  assert.ok(nodes.length > 0, result.summary);
  try {
    const nodeOfPod = await placed(server, [
      objectOf('Namespace', { name: namespace }),
      ...nodes.map((node) => nodeObject(node)),
      // The scheduler reads the Pods in the order of their names.
      ...pods.map((pod, index) => podObject(`pod-${1000 + index}`, pod, { schedulerName })),
    ]);
    assert.deepEqual([...nodeOfPod.values()].sort(), nodes.map(({ name }) => name).sort());
  } finally {
    await server.run(`kubectl delete pods,nodes --all -n ${namespace} --force --wait=false`);
  }
}

/** Returns what our reader makes of the Pod as the overlay of a group of TiDB Operator v2. */
function readPod({ namespace, labels, requests, spec, volume }: DrawnPod): Pod {
  const template = {
    spec: { version: 'v8.5.0', resources: requests, overlay: { pod: { metadata: { labels }, spec } } },
  };
  const text = stringify({
    ...objectOf('TiKVGroup', { name: 'kv', namespace }, { cluster: { name: 'db' }, replicas: 1, template }),
    apiVersion: 'core.pingcap.com/v1alpha1',
  });
  const set = openWorkspace([{ path: 'kv.yaml', text }]).clusters[0]?.kubernetes?.podSets[0];
  assert.ok(set, text);
  return { ...set.constraints, ...(volume && { volume }) };
}

/** Returns a volume on the Nodes that the Pod's `volume` allows, and a claim that is bound to it. */
function volumeObjects({ name, pod: { namespace, volume } }: Question): object[] {
  const [accessModes, size] = [['ReadWriteOnce'], { storage: '1Gi' }];
  const nodeAffinity = { required: { nodeSelectorTerms: [{ matchExpressions: volume }] } };
  const annotations = { 'pv.kubernetes.io/bind-completed': 'yes' };
  return [
    objectOf(
      'PersistentVolume',
      { name },
      { accessModes, capacity: size, local: { path: '/data' }, nodeAffinity },
    ),
    objectOf(
      'PersistentVolumeClaim',
      { name, namespace, annotations },
      { accessModes, resources: { requests: size }, volumeName: name },
    ),
  ];
}

function questionObjects(question: Question): object[] {
  const { name, pod, nodes } = question;
  const volumes = pod.volume && [{ name: 'data', persistentVolumeClaim: { claimName: name } }];
  return [
    ...nodes.flatMap(({ node, pods }, index) => [
      nodeObject(node, index === 0 ? askedResource : {}),
      ...pods.map((one, at) => podObject(`${node.name}-${at}`, one, { nodeName: node.name })),
    ]),
    ...(volumes ? volumeObjects(question) : []),
    podObject(name, pod, { schedulerName, volumes }, askedResource),
  ];
}

async function tryQuestions(server: ApiServer): Promise<void> {
  const random = randomStream(Number(process.env.SEED ?? 1), 'questions');
  const questions = Array.from({ length: questionCount }, (_, index) => drawQuestion(random, `q${index}`));
  const groups = questions.flatMap(({ nodes }) =>
    nodes.map(({ node, pods }) => ({ node, count: 1, pods: pods.map(readPod) })),
  );
  const nodeOfPod = await placed(server, [
    ...namespaces.map((name) => objectOf('Namespace', { name })),
    ...questions.flatMap(questionObjects),
  ]);
  assert.equal(nodeOfPod.size, questionCount);
  const answers = questions.map((question) => {
    const asked = groups.find(({ node }) => node === question.nodes[0]?.node);
    assert.ok(asked);
    return { engine: nodeFilter(readPod(question.pod), groups)(asked)?.filter ?? 'fits', ...question };
  });
  const counts = [...groupBy(answers, ({ engine }) => engine)].map(
    ([answer, { length }]) => `${answer} ${length}`,
  );
  console.log(`       The engine's answers: ${counts.sort().join(', ')}`);
  const wrong = answers.filter(({ name, engine }) => (engine === 'fits') !== Boolean(nodeOfPod.get(name)));
  assert.ok(
    wrong.length === 0,
    `They differ on ${wrong.map(({ name }) => name)}. The first is ${inspect(wrong[0], { depth: null, compact: 9, breakLength: 160 })}`,
  );
  const share = answers.filter(({ engine }) => engine === 'fits').length / questionCount;
  assert.ok(share > 0.25 && share < 0.75, 'Both answers must be common.');
}
