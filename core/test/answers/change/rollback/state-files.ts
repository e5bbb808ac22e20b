/** A state of a plan as the files that its operator would have at that moment. */

import type { ClusterState } from '#core/answers/actions/action';
import { ruleGroupIn, ruleJson } from '#core/answers/actions/pd-rules';
import { hostPort } from '#core/answers/actions/shell';
import { labelsKey, topologyText, withoutServers } from '#core/answers/actions/stored-topology';
import { valueAt } from '#core/base/text/json/value';
import { yamlOf } from '../manifest-pairs';
import { healthDump, storeDump } from '../written';
import { planOf, podDump, type Texts } from './drawn-changes';

export function filesOfState(state: ClusterState): Texts {
  return state.described.isKubernetes ? manifestsOf(state) : tiupFilesOf(state);
}

/** So that equal states have equal files. */
function sorted<Value>(map: ReadonlyMap<string, Value>): [string, Value][] {
  return [...map].sort(([a], [b]) => a.localeCompare(b));
}

function manifestsOf({ objects, dead }: ClusterState): Texts {
  const stores = Number(valueAt(objects.get('tidbcluster orders'), ['spec', 'tikv', 'replicas']));
  return {
    'topology.yaml': yamlOf(sorted(objects).map(([, object]) => object)),
    'topology.plan.yaml': 'workload: { data: 5 GB }\n',
    ...(dead.size > 0 && { 'state/store.json': podDump(stores, (pod) => dead.has(pod)) }),
  };
}

/** Settings and labels are those that PD has, and a store that is scaled in counts as gone. */
function tiupFilesOf(state: ClusterState): Texts {
  const { described, topology, sql } = state;
  const { replication } = described.view.config;
  const inForce = new Map([
    ...(topology.maps.get('server_configs > pd') ?? []),
    ['replication.max-replicas', `${replication.maxReplicas}`],
    ['replication.location-labels', `[${replication.locationLabels}]`],
    ['replication.isolation-level', `"${replication.isolationLevel}"`],
    ['replication.strictly-match-label', `${replication.strictlyMatchLabel}`],
  ]);
  const { servers, maps, leaving } = withoutServers(topology, [...topology.leaving]);
  const held = new Map(maps).set('server_configs > pd', inForce);
  for (const { node, store } of described.stores.filter(({ node }) => node.role === 'tikv')) {
    // While a level is renamed, PD has both labels and places copies by one.
    const labels = store.labels
      .filter(({ key }) => replication.locationLabels.includes(key))
      .map(({ key, value }) => `${key}: ${value}`)
      .sort();
    held.set(
      `${node.id} > config`,
      new Map(maps.get(`${node.id} > config`)).set(labelsKey, `{ ${labels.join(', ')} }`),
    );
  }
  const text = topologyText({
    servers: new Map(sorted(servers)),
    maps: new Map(sorted(held).map(([owner, values]) => [owner, new Map(sorted(values))])),
    written: new Map(),
    leaving,
  });
  const hostsOf = (role: string) =>
    [...servers.values()].flatMap((one) => (one.role === role ? (one.host?.value ?? []) : [])).sort();
  const rules = described.rules?.rules.filter(({ groupId }) => groupId === 'pd') ?? [];
  const { index, override } = ruleGroupIn(described.rules, 'pd');
  const bundle = { group_id: 'pd', group_index: index, group_override: override, rules: rules.map(ruleJson) };
  const policy = sql.get('POLICY p');
  return {
    'topology.yaml': `# regionwise: version=${described.version}\n${text}`,
    'topology.plan.yaml': planOf(
      [...hostsOf('pd'), ...hostsOf('tidb')],
      text.includes('east') ? 'east' : 'z1',
    ),
    ...(rules.some(({ id }) => id !== 'default') && { 'rules.json': JSON.stringify([bundle]) }),
    ...(policy && {
      'policies.sql': `CREATE PLACEMENT POLICY p ${policy};\nALTER TABLE d.t PLACEMENT POLICY = p;\n`,
    }),
    ...dumpsOf(state, new Set(servers.keys())),
  };
}

/** Only where a node is dead: no other file can say that. */
function dumpsOf({ described, dead }: ClusterState, ids: ReadonlySet<string>): Texts {
  const hostOf = (id: string) => hostPort(id).replace(/:\d+$/, '');
  const nodes = described.nodes.filter(({ id }) => ids.has(id));
  const down = nodes.find(({ id }) => dead.has(id));
  if (down === undefined) return {};
  const stores = described.stores
    .filter(({ node }) => ids.has(node.id))
    .map(({ node, store }) => ({
      host: hostOf(node.id),
      port: node.role === 'tiflash' ? 3930 : 20160,
      labels: Object.fromEntries(store.labels.map(({ key, value }) => [key, value])),
      state: dead.has(node.id) ? 'Down' : 'Up',
    }));
  const members = nodes.flatMap(({ id, role }) => (role === 'pd' ? hostOf(id) : []));
  return { 'state/store.json': storeDump(stores), 'state/health.json': healthDump(members, hostOf(down.id)) };
}
