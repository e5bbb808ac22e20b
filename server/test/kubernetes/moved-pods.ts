/** Tries the commands that replace single Pods. No operator runs, so the checks create the Pods and claims themselves. */
import { strict as assert } from 'node:assert';
import type { Action } from '#core/answers/actions/action';
import {
  deleteNode,
  deleteNodesOfZone,
  replaceLostInstance,
  replaceLostMember,
  replaceLostStore,
  replaceOldestInstance,
  replacePendingInstance,
  replacePendingMember,
} from '#core/answers/actions/pod-replacement';
import { setupLines } from '#core/answers/actions/setup';
import { rendered, type Words } from '#core/base/messages/rendered';
import type { Json } from '#core/base/text/json/value';
import { yamlOf } from '../../../core/test/answers/change/manifest-pairs';
import type { ApiServer } from './api-server';

const names = ['a', 'b', 'c', 'd'];
const group = { object: { kind: 'pdgroup', name: 'pd' }, path: [] };

/** A stand-in for the CRD of PD's instances, without its schema. */
const instanceCrd = {
  apiVersion: 'apiextensions.k8s.io/v1',
  kind: 'CustomResourceDefinition',
  metadata: { name: 'pds.core.pingcap.com' },
  spec: {
    group: 'core.pingcap.com',
    scope: 'Namespaced',
    names: { kind: 'PD', plural: 'pds' },
    versions: [
      {
        name: 'v1alpha1',
        served: true,
        storage: true,
        schema: { openAPIV3Schema: { type: 'object', 'x-kubernetes-preserve-unknown-fields': true } },
      },
    ],
  },
};

function objectsOf(name: string) {
  const labels = {
    'pingcap.com/group': 'pd',
    'pingcap.com/component': 'pd',
    'pingcap.com/instance': name,
    'tidb.pingcap.com/pod-name': name,
  };
  const metadata = { name, labels };
  const claim = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } };
  return [
    { apiVersion: 'v1', kind: 'Pod', metadata, spec: { containers: [{ name, image: 'none' }] } },
    { apiVersion: 'v1', kind: 'PersistentVolumeClaim', metadata, spec: claim },
    {
      apiVersion: 'core.pingcap.com/v1alpha1',
      kind: 'PD',
      metadata,
      status: { conditions: [{ type: 'Ready', status: 'True' }] },
    },
  ];
}

/** Each action in turn, whether PD agrees to it, and what it must delete. Only the Pod `b` is Pending. */
const rows: readonly (readonly [Action, boolean, string])[] = [
  [replacePendingInstance(group), true, 'PD/b'],
  [replacePendingMember('a', 'c'), true, ''],
  [replacePendingMember('b', 'a'), false, ''],
  [replacePendingMember('b', 'a'), true, 'Pod/b,PersistentVolumeClaim/b'],
  [replacePendingInstance(group), true, ''],
  [replaceLostStore('c'), false, ''],
  [replaceLostStore('c'), true, 'Pod/c,PersistentVolumeClaim/c'],
  [replaceLostMember('d'), true, 'Pod/d,PersistentVolumeClaim/d'],
  [replaceLostInstance('pd'), true, 'PD/d'],
  [replaceOldestInstance(group), true, 'PD/a'],
  [deleteNode, true, 'Node/lost'],
];

export async function tryReplacingPods(server: ApiServer): Promise<void> {
  const namespace = 'replaced';
  const create = `kubectl create -n ${namespace} --validate=false -f -`;
  const named = (kind: string, name: string) => ({ apiVersion: 'v1', kind, metadata: { name } });
  await server.run(
    `${create}\nkubectl wait crd --all --for=condition=Established --timeout=10m\nkubectl api-resources`,
    {
      input: yamlOf([named('Namespace', namespace), named('Node', 'lost'), instanceCrd]),
    },
  );
  const pending =
    '{"status":{"conditions":[{"type":"PodScheduled","status":"False","reason":"Unschedulable"}]}}';
  await server.run(`${create}\nkubectl patch -n ${namespace} pod b --subresource status -p '${pending}'`, {
    input: yamlOf(names.flatMap<Json>(objectsOf)),
  });
  // Without a controller a deleted claim stays, but its line gains the time of the deletion.
  const columns = '{range .items[*]}{.kind}/{.metadata.name}{.metadata.deletionTimestamp} {end}';
  const listed = async () =>
    (await server.run(`kubectl get -n ${namespace} pod,pvc,pd,node -o jsonpath='${columns}'`)).split(' ');
  let before = await listed();
  for (const [index, [action, agrees, deleted]] of rows.entries()) {
    const commands = action.commands({
      platform: 'kubernetes',
      cluster: 'db',
      namespace,
      version: '',
      pdAddress: 'a',
    });
    const script = [`pd() { ${agrees}; }; store_gone() { pd; }; member_name() { :; }`, ...commands].join(
      '\n',
    );
    const run = server.run(script, {
      shell: index % 2 ? 'bash' : 'dash',
      variables: { PD_INSTANCE: 'd', NODE: 'lost' },
    });
    await (agrees ? run : assert.rejects(run));
    const after = await listed();
    assert.equal(`${before.filter((line) => !after.includes(line))}`, deleted, script);
    before = after;
  }
  await tryZoneCheck(server, namespace);
}

/** Runs `zones_even` on kubectl's own tables. Two Pods are in the zone `x`, and one is in `z`. */
async function tryZoneCheck(server: ApiServer, namespace: string): Promise<void> {
  const access = { platform: 'kubernetes', cluster: 'db', namespace, version: '' } as const;
  const objects = ['x1', 'x2', 'z1'].flatMap((name): Json[] => {
    const metadata = { name, labels: { site: name.charAt(0) } };
    return [
      { apiVersion: 'v1', kind: 'Node', metadata },
      {
        apiVersion: 'v1',
        kind: 'Pod',
        metadata,
        spec: { nodeName: name, containers: [{ name, image: 'none' }] },
      },
    ];
  });
  const check = `kubectl get -n ${namespace} pod -l site -o wide | zones_even site 2`;
  const script = [
    `kubectl create -n ${namespace} --validate=false -f -`,
    `kubectl patch -n ${namespace} pod x1 x2 z1 --subresource status -p '{"status":{"phase":"Running"}}'`,
    ...rendered<Words[]>(setupLines({ commands: [check], access }), 'en'),
    `${check} x2 && echo even`,
    `${check} z1 2>/dev/null || echo uneven`,
    ...['x', 'z'].flatMap((zone) => deleteNodesOfZone('site', zone, '').commands(access)),
  ];
  assert.match(
    await server.run(script.join('\n'), { input: yamlOf(objects) }),
    /^even$.*^uneven$.*"z1" deleted/ms,
  );
}
