import { strict as assert } from 'node:assert';
import { spawnSync } from 'node:child_process';
import type { Action, ClusterState } from '#core/answers/actions/action';
import { saveRules } from '#core/answers/actions/pd-rules';
import { isRunning, pdServes } from '#core/answers/actions/processes';
import { storedTopologyOf } from '#core/answers/actions/stored-topology';
import { adviceFor, nextSteps } from '#core/answers/diagnosis/advice/next-steps';
import { troubleOf } from '#core/answers/diagnosis/advice/reached';
import type { Trouble } from '#core/answers/diagnosis/advice/trouble';
import { render } from '#core/base/messages/message';
import { matchesConstraints } from '#core/engines/placement/label-constraint';
import type { RuleRole } from '#core/engines/placement/model/rule';
import { describeCluster } from '#core/model/description/describe';
import { resolveFailure } from '#core/model/description/failures/failure-domain';
import { clusterOf, zoned } from '../../../cluster-of';

const autoSync = {
  'replication-mode.replication-mode': 'dr-auto-sync',
  'replication-mode.dr-auto-sync.label-key': 'zone',
};
const twoSites = zoned(2, 3, autoSync).replace('pd_servers:\n', 'pd_servers:\n  - host: 10.0.1.2\n');
const fiveMembers = zoned(3, 2).replace(
  'pd_servers:\n',
  'pd_servers:\n  - host: 10.0.1.8\n  - host: 10.0.1.9\n',
);
const pods = `apiVersion: pingcap.com/v1alpha1
kind: TidbCluster
metadata: { name: shop, namespace: db }
spec: { version: VERSION, pd: { replicas: 3 }, tikv: { replicas: 3 }, tidb: { replicas: 2 } }
`;

type Loss = 'none' | 'quorums' | 'copies';

/** What is lost for good, the cluster, the failure, what that does to Regions, and what the steps must say is gone. */
const rows: readonly (readonly [string, string, string, Loss, RegExp])[] = [
  ['PD’s majority', zoned(3, 2), 'pd=pd-10.0.1.1-2379,pd=pd-10.0.2.1-2379', 'none', /settings and/],
  [
    'three of five members',
    fiveMembers,
    'pd=pd-10.0.1.1-2379,pd=pd-10.0.1.8-2379,pd=pd-10.0.1.9-2379',
    'none',
    /settings and/,
  ],
  [
    'all of PD',
    zoned(3, 2),
    'pd=pd-10.0.1.1-2379,pd=pd-10.0.2.1-2379,pd=pd-10.0.3.1-2379',
    'none',
    /rules are lost/,
  ],
  ['a quorum', zoned(3, 2), 'host=z1h2,host=z2h2', 'quorums', /last writes/],
  ['a quorum and one member', zoned(3, 2), 'host=z1h1,host=z2h2', 'quorums', /last writes/],
  ['all copies of some Regions', zoned(3, 2), 'host=z1h2,host=z2h2,host=z3h2', 'copies', /from a backup/],
  ['two zones', zoned(3, 2), 'zone=z1,zone=z2', 'quorums', /last writes/],
  ['the primary site', twoSites, 'zone=z1', 'quorums', /DR_STATE says sync/],
  ['everything', zoned(3, 2), 'zone=z1,zone=z2,zone=z3', 'copies', /after the backup are lost/],
  ['PD’s majority in Pods', pods, 'pd=shop-pd-0,pd=shop-pd-1', 'none', /settings and/],
  ['all Pods of PD', pods, 'pd=shop-pd-0,pd=shop-pd-1,pd=shop-pd-2', 'none', /rules are lost/],
  ['a quorum in Pods', pods, 'store=shop-tikv-0,store=shop-tikv-1', 'quorums', /last writes/],
  [
    'PD and a quorum in Pods',
    pods,
    'pd=shop-pd-0,pd=shop-pd-1,store=shop-tikv-0,store=shop-tikv-1',
    'quorums',
    /last writes/,
  ],
  [
    'all Pods of TiKV',
    pods,
    'store=shop-tikv-0,store=shop-tikv-1,store=shop-tikv-2',
    'copies',
    /after the backup/,
  ],
];

function applied(state: ClusterState, action: Action): ClusterState {
  const result = action.apply(state);
  return 'state' in result ? result.state : assert.fail(render(result.refusal, 'en'));
}

/** Two voters at the primary site, a follower and a learner at the other. */
function withSiteRules(state: ClusterState): ClusterState {
  const [usual] = state.cluster.rules?.rules ?? [];
  assert.ok(usual);
  const rule = (role: RuleRole, count: number, zone: string) => ({
    ...usual,
    id: `${zone}-${role}`,
    role,
    count,
    labelConstraints: [{ key: 'zone', op: 'in' as const, values: [zone] }],
  });
  return applied(
    state,
    saveRules([rule('voter', 2, 'z1'), rule('follower', 1, 'z2'), rule('learner', 1, 'z2')], [usual]),
  );
}

function failed(text: string, version: string, failure: string, loss: Loss): [ClusterState, Trouble] {
  const file = clusterOf(
    text === pods ? text.replace('VERSION', version) : `# regionwise: version=${version}\n${text}`,
  );
  const described = describeCluster(file);
  const found = resolveFailure(described, failure);
  assert.ok(found.ok, failure);
  const dead = new Set(found.result.flatMap(({ nodes }) => nodes.map(({ id }) => id)));
  const empty = { pdSettings: new Map(), sql: new Map(), objects: new Map() };
  const plain = { ...empty, cluster: described, topology: storedTopologyOf(file), dead };
  const state = text === twoSites ? withSiteRules(plain) : plain;
  const trouble = troubleOf({
    cluster: state.cluster,
    domains: found.result,
    service: { pd: pdServes(state) ? 'quorum' : 'lost', tidb: 1 },
    noQuorum: loss === 'none' ? 0 : 0.5,
    lost: loss === 'copies' ? 0.1 : 0,
    missing: 0,
    obstacles: [],
  });
  return [state, trouble];
}

/** What keeps the cluster from serving. */
function faultsOf(state: ClusterState, before: ClusterState, loss: Loss): string[] {
  const { cluster, dead, recovery, topology, pdSettings } = state;
  const stores = cluster.stores.filter(({ node }) => isRunning(state, node.id));
  const clients = cluster.nodes.filter(({ id, role }) => role !== 'pd' && !dead.has(id));
  const isRestored =
    dead.size === 0 &&
    recovery?.givenUp === undefined &&
    stores.every(({ node }) => before.dead.has(node.id));
  const waited = cluster.stores.filter(
    ({ node }) => before.dead.has(node.id) && !recovery?.givenUp?.includes(node.id),
  );
  const faults = {
    'PD has no leader': !pdServes(state),
    'a node is stopped': clients.some(({ id }) => !isRunning(state, id)),
    'PD does not know a store': stores.some(
      ({ node }) => !before.dead.has(node.id) && recovery?.unregistered?.includes(node.id),
    ),
    'Regions wait for a dead store': loss !== 'none' && !isRestored && waited.length > 0,
    'a rule has too few stores': cluster.rules?.rules.some(
      ({ labelConstraints, count }) =>
        labelConstraints.length > 0 &&
        stores.filter(({ store }) => matchesConstraints(store, labelConstraints)).length < count,
    ),
    'writes wait for the lost site':
      cluster.requests.drAutoSync !== undefined &&
      pdSettings.get('replication-mode.replication-mode') !== 'majority',
    'TiUP still has a dead node': [...dead].some((id) => topology.servers.has(id)),
  };
  return Object.entries(faults).flatMap(([fault, isThere]) => (isThere ? fault : []));
}

describe('a recovery ends with a serving cluster', () => {
  for (const [what, text, failure, loss, gone] of rows) {
    // Before v6.3 there is no --auto-detect, before v6.1 no online recovery, and before v5.3 no --from-old-member.
    for (const version of text === pods ? ['v8.5.0'] : ['v8.5.0', 'v6.1.0', 'v5.4.0', 'v5.1.0']) {
      it(`after ${what}, on ${version}`, () => {
        const [before, trouble] = failed(text, version, failure, loss);
        assert.notDeepEqual(faultsOf(before, before, loss), []);
        // Nothing comes back: the steps that ask for that are left out.
        const steps = adviceFor(trouble, 'en').filter(
          ({ title }) => !/^Bring back|^No TiKV/.test(render(title, 'en')),
        );
        const actions = steps.flatMap(({ commands }) =>
          commands.filter((command) => typeof command !== 'string'),
        );
        assert.deepEqual(faultsOf(actions.reduce(applied, before), before, loss), []);
        assert.match(steps.map(({ title }) => render(title, 'en')).join(' '), gone);
      });
    }
  }
});

describe('the commands of a recovery', () => {
  const linesOf = (trouble: Trouble) =>
    nextSteps(trouble, 'en').flatMap(({ setup = [], commands }) => [...setup, ...commands]);
  const all = () =>
    rows.flatMap(([, text, failure, loss]) =>
      linesOf({ ...failed(text, 'v8.5.0', failure, loss)[1], hasTls: true }),
    );

  it('are valid for a shell', () => {
    const { status, stderr } = spawnSync('sh', ['-n'], { input: all().join('\n'), encoding: 'utf8' });
    assert.equal(status, 0, stderr);
  });

  it('use TLS, and give pd-ctl no input', () => {
    for (const line of all().filter((one) => /ctl:\S+ pd|pd-ctl|--endpoints/.test(one))) {
      assert.match(line, /https:.* --cacert /);
      assert.match(line, /<\/dev\/null|--endpoints/);
    }
  });

  it('have addresses of IPv6 in brackets', () => {
    const text = zoned(3, 2).replace(/10\.0\.(\d)\.(\d)/g, '"fd00::$1:$2"');
    const lines = linesOf(failed(text, 'v8.5.0', 'zone=z1,zone=z2', 'quorums')[1]).join('\n');
    assert.match(lines, /--endpoints=http:\/\/'\[fd00::3:1\]:2379'/);
    assert.doesNotMatch(lines, /fd00::\d:\d:\d/);
  });

  it('ask for each variable once', () => {
    const exports = linesOf(failed(twoSites, 'v8.5.0', 'zone=z1', 'quorums')[1]).filter((line) =>
      line.startsWith('export'),
    );
    assert.deepEqual(
      exports.map((line) => /\w+(?==)/.exec(line)?.[0]),
      ['CLUSTER', 'PD_DEPLOY_DIR', 'DATABASE', 'TABLE'],
    );
  });
});
