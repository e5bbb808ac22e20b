/** Clusters that have lost parts for good, for the tests of their recovery. */

import { strict as assert } from 'node:assert';
import type { Action, ClusterState } from '#core/answers/actions/action';
import { saveRules } from '#core/answers/actions/pd-rules';
import { pdServes } from '#core/answers/actions/processes';
import { storedTopologyOf } from '#core/answers/actions/stored-topology';
import { nextSteps } from '#core/answers/diagnosis/advice/next-steps';
import { clusterTroubleOf } from '#core/answers/diagnosis/advice/reached';
import type { ClusterTrouble } from '#core/answers/diagnosis/advice/trouble';
import { render } from '#core/base/messages/message';
import { rendered, type Words } from '#core/base/messages/rendered';
import type { RuleRole } from '#core/engines/placement/model/rule';
import { describeCluster } from '#core/model/description/describe';
import { resolveFailure } from '#core/model/description/failures/failure-domain';
import { clusterOf, zoned } from '../../../cluster-of';

const autoSync = {
  'replication-mode.replication-mode': 'dr-auto-sync',
  'replication-mode.dr-auto-sync.label-key': 'zone',
};
export const twoSites = zoned(2, 3, autoSync).replace('pd_servers:\n', 'pd_servers:\n  - host: 10.0.1.2\n');
const fiveMembers = zoned(3, 2).replace(
  'pd_servers:\n',
  'pd_servers:\n  - host: 10.0.1.8\n  - host: 10.0.1.9\n',
);
export const pods = `apiVersion: pingcap.com/v1alpha1
kind: TidbCluster
metadata: { name: shop, namespace: db }
spec: { version: VERSION, pd: { replicas: 3 }, tikv: { replicas: 3 }, tidb: { replicas: 2 } }
`;

export type Loss = 'none' | 'quorums' | 'copies';

/** What is lost for good, the cluster, the failure, what that does to Regions, and what the steps must say is gone. */
export const rows: readonly (readonly [string, string, string, Loss, RegExp])[] = [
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
  ['all replicas of some Regions', zoned(3, 2), 'host=z1h2,host=z2h2,host=z3h2', 'copies', /from a backup/],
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

export function applied(state: ClusterState, action: Action): ClusterState {
  const result = action.apply(state);
  return 'state' in result ? result.state : assert.fail(render(result.refusal, 'en'));
}

/** Two voters at the primary site, a follower and a learner at the other. */
function withSiteRules(state: ClusterState): ClusterState {
  const [usual] = state.described.rules?.rules ?? [];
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

export function failed(
  text: string,
  version: string,
  failure: string,
  loss: Loss,
): [ClusterState, ClusterTrouble] {
  const file = clusterOf(
    text === pods ? text.replace('VERSION', version) : `# regionwise: version=${version}\n${text}`,
  );
  const described = describeCluster(file);
  const found = resolveFailure(described, failure);
  assert.ok(found.ok, failure);
  const dead = new Set(found.result.flatMap(({ nodes }) => nodes.map(({ id }) => id)));
  const empty = { pdSettings: new Map(), sql: new Map(), objects: new Map() };
  const plain = { ...empty, described, topology: storedTopologyOf(file), dead };
  const state = text === twoSites ? withSiteRules(plain) : plain;
  const trouble = clusterTroubleOf({
    described: state.described,
    domains: found.result,
    service: { pd: pdServes(state) ? 'quorum' : 'lost', tidb: 1 },
    noQuorumShare: loss === 'none' ? 0 : 0.5,
    noCopyShare: loss === 'copies' ? 0.1 : 0,
    missingCopyShare: 0,
    obstacles: [],
  });
  return [state, trouble];
}

/** Returns the printed lines of a recovery. */
export function linesOf(trouble: ClusterTrouble): string[] {
  return rendered<Words[]>(
    nextSteps(trouble).flatMap(({ setup = [], commands }) => [...setup, ...commands]),
    'en',
  );
}

/** Returns the printed lines of all recoveries, for clusters with TLS. */
export function allLines(): string[] {
  return rows.flatMap(([, text, failure, loss]) =>
    linesOf({ ...failed(text, 'v8.5.0', failure, loss)[1], hasTls: true }),
  );
}
