/**
 * Tries the commands of `maintenance`. kubectl drains, deletes and patches for real. No PD, kubelet or operator runs, so
 * a mock answers `kubectl exec`, and the check creates the Pods that an operator would.
 */
import { strict as assert } from 'node:assert';
import { stringify } from 'yaml';
import { groups, tidbCluster, zone } from '../../../core/test/answers/change/moved-pods';
import { scriptsOf, wavesOf } from '../../../core/test/answers/maintenance/waves-of';
import { mockCluster } from '../../../tools/shell/mock-cluster';
import type { ApiServer } from './api-server';
import type { NamedCheck } from './checks';

type Operator = 'v1' | 'v2';

/** Three Nodes in three zones each run PD and TiKV. The first two also run TiDB. */
function clusterOf(operator: Operator, namespace: string) {
  const nodes = [0, 1, 2].map((at) => `${namespace}-${at}`);
  const groupNames = { pd: 'pd', tikv: 'kv', tidb: 'db' };
  const pods = Object.entries(groupNames).flatMap(([role, group]) =>
    nodes.slice(0, role === 'tidb' ? 2 : 3).map((nodeName, at) => {
      const id = operator === 'v1' ? `orders-${role}-${at}` : `${group}-${role}-x7k2p${at}`;
      const labels =
        operator === 'v1'
          ? { 'app.kubernetes.io/instance': 'orders', 'app.kubernetes.io/component': role }
          : { 'pingcap.com/cluster': 'orders', 'pingcap.com/component': role, 'pingcap.com/group': group };
      // A drain refuses a Pod without a controller, and a plain one refuses an emptyDir.
      const ownerReferences = [
        { apiVersion: 'v1', kind: 'Owner', name: 'owner', uid: '1', controller: true },
      ];
      const spec = {
        nodeName,
        containers: [{ name: role, image: 'none' }],
        volumes: [{ name: 'log', emptyDir: {} }],
      };
      const object = {
        apiVersion: 'v1',
        kind: 'Pod',
        metadata: { name: id, namespace, labels, ownerReferences },
        spec,
      };
      return { id, role, address: `${id}.peer.${namespace}.svc:1`, object };
    }),
  );
  const nodeObjects = nodes.map((name) => ({
    apiVersion: 'v1',
    kind: 'Node',
    metadata: { name, labels: { [zone]: name, 'kubernetes.io/hostname': name } },
  }));
  return { nodes, nodeObjects, pods };
}

const listOf = (items: readonly object[]) => stringify({ apiVersion: 'v1', kind: 'List', items });

/** Returns the printed commands' changes, in their order. */
async function changesOf(
  server: ApiServer,
  operator: Operator,
  namespace: string,
  kind: 'drain' | 'moved' | 'pod',
) {
  const { nodes, nodeObjects, pods } = clusterOf(operator, namespace);
  const manifest = (operator === 'v1' ? tidbCluster : groups)({});
  const tikv = pods.find(({ role }) => role === 'tikv')?.id ?? '';
  await server.run(
    `mkdir ${namespace}; cat >${namespace}/all.yaml; kubectl create namespace ${namespace}; kubectl create -n ${namespace} --validate=false -f ${namespace}/all.yaml`,
    { input: `${manifest}\n---\n${listOf(nodeObjects)}` },
  );
  for (const { id, object } of pods) server.write(`${namespace}/${id}.json`, JSON.stringify(object));
  const ready = `'{"status":{"phase":"Running","conditions":[{"type":"Ready","status":"True"}]}}'`;
  const revive = `revive() { for file in $(command kubectl create $(printf ' -f %s.json' ${pods.map(({ id }) => id).join(' ')}) --validate=false -o name 2>/dev/null); do
    command kubectl patch -n ${namespace} "$file" --subresource status --type merge -p ${ready}; done; }`;
  await server.run(`cd ${namespace}; ${revive}; revive`);
  const files = {
    'cluster.yaml': manifest,
    'nodes.yaml': await server.run(`kubectl get node ${nodes.join(' ')} -o yaml`),
    'pods.yaml': await server.run(`kubectl get pod -n ${namespace} -o yaml`),
  };
  const stop = kind === 'pod' ? `store=${operator === 'v1' ? tikv : 'kv-tikv-0'}` : `machine=${nodes[0]}`;
  const steps = scriptsOf(wavesOf(files, { stop: [stop] }));
  // The second TiKV has come to the first Node since the Pods were listed.
  const other = pods.filter(({ role }) => role === 'tikv')[1]?.id;
  const move = `sed -i 's/${nodes[1]}/${nodes[0]}/' ${other}.json; command kubectl delete pod -n ${namespace} ${other} --force; revive`;
  const script = String.raw`set +e; cd ${namespace}
${mockCluster(pods, [[1, 2, 3]])}
${revive}
# This does a kubelet's part: it ends the Pods that are being deleted.
reap() { command kubectl get pod -n ${namespace} -o jsonpath='{range .items[?(@.metadata.deletionTimestamp)]}{.metadata.name}{"\n"}{end}' |
  while read -r pod; do note "ended $pod"; command kubectl delete pod -n ${namespace} "$pod" --force; done; }
kubectl() {
  case $1 in
    exec) pod=$4; shift 6; mock_pd "$pod" "$@" ;;
    get) command kubectl "$@" ;;
    drain | delete) rm -f code; { command kubectl "$@"; echo $? >code; } &
      until [ -s code ]; do reap; done; wait; [ "$1" = drain ] || revive; return "$(cat code)" ;;
    uncordon) command kubectl "$@" && note uncordon && revive ;;
    patch) command kubectl "$@" && note "paused $(command kubectl get -n ${namespace} tidbcluster orders -o jsonpath='{.spec.paused}')" ;;
  esac
}
# A failed check is not repeated twelve times.
sleep() { tries=0; }
{
${kind === 'moved' ? move : ''}
${steps.join('\n')}
} >output 2>&1
command kubectl get node ${nodes.join(' ')} -o jsonpath='{.items[*].spec.unschedulable}' >>log
command kubectl delete node ${nodes.join(' ')} >/dev/null
cat log`;
  const log = await server.run(script, {
    shell: operator === 'v1' ? 'dash' : 'bash',
    variables: { NAMESPACE: namespace },
  });
  const lines = log
    .trim()
    .split('\n')
    .map((line) => line.trim());
  // The Pods of one drain end in any order.
  const ended = lines.filter((line) => line.startsWith('ended')).sort();
  return lines.map((line) => (line.startsWith('ended') ? ended.shift() : line));
}

const rows = [
  [
    'v1',
    'drain',
    [
      'paused true',
      'evict 1',
      'lead orders-pd-1',
      'ended orders-pd-0',
      'ended orders-tidb-0',
      'ended orders-tikv-0',
      'uncordon',
      'return 1',
      'paused',
    ],
  ],
  ['v1', 'pod', ['paused true', 'evict 1', 'ended orders-tikv-0', 'return 1', 'paused']],
  ['v1', 'moved', ['paused true', 'uncordon', 'paused']],
  [
    'v2',
    'drain',
    ['lead pd-pd-x7k2p1', 'ended db-tidb-x7k2p0', 'ended kv-tikv-x7k2p0', 'ended pd-pd-x7k2p0', 'uncordon'],
  ],
  ['v2', 'pod', ['ended kv-tikv-x7k2p0']],
] as const;

const titles = {
  drain: 'drains a Node',
  pod: 'restarts a Pod',
  moved: 'drains no Node to which a store has moved',
};

export function waveChecks(server: ApiServer): NamedCheck[] {
  return rows.map(([operator, kind, changes]) => [
    `${operator}: maintenance ${titles[kind]}`,
    async () =>
      assert.deepEqual(await changesOf(server, operator, `wave-${operator}-${kind}`, kind), changes),
  ]);
}
