/** Reads the Pods and Nodes that a real kubectl prints, in each of its forms. */

import { strict as assert } from 'node:assert';
import { survive } from '#core/index';
import type { ApiServer } from './api-server';
import type { NamedCheck } from './checks';

const zoneKey = 'topology.kubernetes.io/zone';
const objectForms = ['-o json', '-o yaml', '-o kyaml'];
const forms = {
  nodes: [
    ...objectForms,
    '--show-labels',
    '-o wide --show-labels',
    `-L ${zoneKey}`,
    `-o wide -L ${zoneKey},ssd`,
  ],
  pods: [...objectForms, '-o wide', '-A -o wide --show-labels', '-o wide --show-kind -L app'],
};

const manifest = {
  path: 'db.yaml',
  text: `apiVersion: pingcap.com/v1alpha1
kind: TidbCluster
metadata: { name: db, namespace: lists }
spec:
  version: v8.5.2
  topologySpreadConstraints: [{ topologyKey: ${zoneKey} }]
  pd: { replicas: 3, requests: { storage: 20Gi }, config: { replication: { location-labels: [zone, host] } } }
  tikv: { replicas: 3, requests: { storage: 500Gi }, config: {} }
`,
};

/** The letter in a Node's name is its zone. The Node of the last TiKV is lost. */
const places = { pd: ['a1', 'b1', 'c1'], tikv: ['a1', 'b1', 'c2'] };
const labels = { check: 'lists' };

const nodes = ['a1', 'b1', 'c1', 'c2'].map((name) => ({
  apiVersion: 'v1',
  kind: 'Node',
  metadata: { name, labels: { ...labels, 'kubernetes.io/hostname': name, [zoneKey]: name[0] } },
  status: {
    conditions: [{ type: 'Ready', status: name === 'c2' ? 'Unknown' : 'True' }],
    nodeInfo: { kubeletVersion: 'v1.34.3', osImage: 'Ubuntu 22.04.4 LTS' },
  },
}));

const pods = Object.entries(places).flatMap(([role, names]) =>
  names.map((nodeName, at) => ({
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: `db-${role}-${at}`, namespace: 'lists', labels },
    spec: { nodeName, containers: [{ name: 'main', image: 'none' }] },
  })),
);

/** A restart in the future makes kubectl print `1 (<invalid> ago)`. */
const status = {
  phase: 'Running',
  containerStatuses: [
    {
      ...{ name: 'main', image: 'none', imageID: '', ready: true, restartCount: 1, state: { running: {} } },
      lastState: { terminated: { exitCode: 1, finishedAt: '2200-01-01T00:00:00Z' } },
    },
  ],
};

export function listCheck(server: ApiServer): NamedCheck {
  const get = async (kind: string, form: string) => ({
    path: `${kind}.out`,
    text: await server.run(`KUBECTL_KYAML=true kubectl get ${kind} -n lists -l check=lists ${form}`),
  });
  const run = async () => {
    await server.run('kubectl create namespace lists; kubectl create --validate=false -f -', {
      input: JSON.stringify({ apiVersion: 'v1', kind: 'List', items: [...nodes, ...pods] }),
    });
    const names = pods.map(({ metadata }) => metadata.name).join(' ');
    await server.run(`kubectl patch pod ${names} -n lists --subresource status --type merge -p "$PATCH"`, {
      variables: { PATCH: JSON.stringify({ status }) },
    });
    for (const [at, form] of forms.nodes.entries()) {
      const podForm = forms.pods[at % forms.pods.length] ?? '';
      const answer = survive([manifest, await get('nodes', form), await get('pods', podForm)], {
        require: 'zone',
      });
      const { safety, warnings } = answer.ok
        ? answer.result
        : { safety: undefined, warnings: [answer.problem] };
      // With one of three stores down, the loss of either other zone leaves one replica.
      assert.deepEqual(
        [safety?.unsafe.toSorted(), warnings],
        [['zone=a', 'zone=b'], undefined],
        `${form}, ${podForm}`,
      );
    }
    // The checks of the scheduler count all Nodes.
    await server.run('kubectl delete nodes,pods -n lists -l check=lists --force --wait=false');
  };
  return ['lists: every form of kubectl gives the same answer', run];
}
