/** What each program prints of a drawn cluster. */

import { aligned, box, display } from '../../../input/import/pasted-texts';
import { addressOf, type Drawn, type DrawnNode, labelsOf, ofRole, podOf, portsOf, version } from './drawn';

const json = (value: unknown) => `${JSON.stringify(value, undefined, 2)}\n`;

function tiupDisplay(cluster: Drawn): string {
  const row = (role: string, host: string, ports: readonly number[], status: string) => {
    const directory = `${role}-${ports[0]}`;
    const data = role === 'tidb' ? '-' : `/data/${directory}`;
    return [
      `${host}:${ports[0]}`,
      role,
      host,
      ports.join('/'),
      'linux/x86_64',
      status,
      data,
      `/deploy/${directory}`,
    ];
  };
  const rows = cluster.nodes.map((node) => {
    const ports = Object.values(portsOf(cluster, node));
    const listed =
      node.role === 'tiflash' && cluster.isOldTiup
        ? ports.slice(0, -1).toSpliced(1, 0, ...ports.slice(-1))
        : ports;
    return row(node.role, node.machine.address, listed, node.isDown ? 'Down' : 'Up');
  });
  const prometheus = cluster.isOldTiup ? [9090, 12020] : [9090, 9115, 9100, 12020];
  return display([
    ['ID', 'Role', 'Host', 'Ports', 'OS/Arch', 'Status', 'Data Dir', 'Deploy Dir'],
    ...rows,
    row('prometheus', '10.0.1.1', prometheus, 'Up'),
  ]);
}

const regions = 600;

/** How many Regions each store has, if each copy goes as far from the others as the labels allow, and then to the emptiest store. */
function regionCounts(cluster: Drawn): Map<DrawnNode, number> {
  const counts = new Map<DrawnNode, number>();
  const place = (stores: readonly DrawnNode[], copies: number) => {
    const chosen: DrawnNode[] = [];
    const beside = (store: DrawnNode, level: 'zone' | 'host', key: 'zone' | 'name') =>
      cluster.levels.includes(level)
        ? chosen.filter(({ machine }) => machine[key] === store.machine[key]).length
        : 0;
    const cost = (store: DrawnNode) =>
      (100 * beside(store, 'zone', 'zone') + beside(store, 'host', 'name')) * 2 * regions +
      (counts.get(store) ?? 0);
    while (chosen.length < copies) {
      const [best] = stores.filter((store) => !chosen.includes(store)).sort((a, b) => cost(a) - cost(b));
      if (best === undefined) return;
      chosen.push(best);
      counts.set(best, (counts.get(best) ?? 0) + 1);
    }
  };
  const [tikv, tiflash] = [ofRole(cluster, 'tikv'), ofRole(cluster, 'tiflash')];
  for (let region = 0; region < regions; region++) {
    place(tikv, cluster.replicas);
    place(tiflash, cluster.tiflashReplicas);
  }
  return counts;
}

function storesOf(cluster: Drawn) {
  const counts = regionCounts(cluster);
  return ofRole(cluster, 'tikv', 'tiflash').map((node, at) => {
    const labels = { ...labelsOf(cluster, node), ...(node.role === 'tiflash' && { engine: 'tiflash' }) };
    const count = counts.get(node) ?? 0;
    const leaders = node.role === 'tikv' && !node.isDown ? Math.round(count / cluster.replicas) : 0;
    return {
      store: {
        id: at + 1,
        address: addressOf(cluster, node),
        labels: Object.entries(labels).map(([key, value]) => ({ key, value })),
        version: version.slice(1),
        state_name: node.isDown ? 'Down' : 'Up',
      },
      status: {
        capacity: '1000GiB',
        available: `${1000 - count / 20}GiB`,
        used_size: `${count / 20}GiB`,
        leader_count: leaders,
        leader_size: 100 * leaders,
        region_count: count,
        region_size: 100 * count,
      },
    };
  });
}

function membersOf(cluster: Drawn) {
  return ofRole(cluster, 'pd').map((node) => ({
    name: cluster.platform === 'tiup' ? `pd-${node.index}` : addressOf(cluster, node).replace(/:\d+$/, ''),
    member_id: node.index + 1,
    client_urls: [`http://${addressOf(cluster, node)}`],
    health: !node.isDown,
  }));
}

function rulesOf({ replicas, levels, tiflashReplicas }: Drawn) {
  const all = { start_key: '', end_key: '', location_labels: levels };
  const learners = {
    ...{ group_id: 'tiflash', id: 'table-100-r', ...all, role: 'learner', count: tiflashReplicas },
    label_constraints: [{ key: 'engine', op: 'in', values: ['tiflash'] }],
  };
  return [
    { group_id: 'pd', id: 'default', ...all, role: 'voter', count: replicas },
    ...(tiflashReplicas > 0 ? [learners] : []),
  ];
}

function storeStatus(cluster: Drawn): string {
  const rows = storesOf(cluster).map(({ store, status }) => ({
    STORE_ID: store.id,
    ADDRESS: store.address,
    STORE_STATE: 0,
    STORE_STATE_NAME: store.state_name,
    LABEL: store.labels.length === 0 ? 'null' : JSON.stringify(store.labels),
    VERSION: store.version,
    CAPACITY: status.capacity,
    AVAILABLE: status.available,
    LEADER_COUNT: status.leader_count,
    LEADER_SIZE: status.leader_size,
    REGION_COUNT: status.region_count,
    REGION_SIZE: status.region_size,
  }));
  return box([Object.keys(rows[0] ?? {}), ...rows.map((row) => Object.values(row).map(String))]);
}

/** It lists dead stores, but no other node that is down. */
function clusterInfo(cluster: Drawn): string {
  const rows = cluster.nodes
    .filter(({ role, isDown }) => !isDown || role === 'tikv' || role === 'tiflash')
    .map((node) => {
      const status = node.role === 'tiflash' ? 'flash_proxy_status_port' : 'status_port';
      return [node.role, addressOf(cluster, node), addressOf(cluster, node, status), version.slice(1)];
    });
  return box([['TYPE', 'INSTANCE', 'STATUS_ADDRESS', 'VERSION'], ...rows]);
}

function pods(cluster: Drawn): string {
  const rows = cluster.nodes.map((node) => {
    const { name, namespace } = podOf(cluster, node);
    const state = node.isDown ? ['0/1', 'CrashLoopBackOff', '7 (2m ago)'] : ['1/1', 'Running', '0'];
    return [namespace, name, ...state, '9d', '10.8.0.1', node.machine.name, '<none>', '<none>'];
  });
  const header = ['NAMESPACE', 'NAME', 'READY', 'STATUS', 'RESTARTS', 'AGE', 'IP', 'NODE'];
  return aligned([[...header, 'NOMINATED NODE', 'READINESS GATES'], ...rows]);
}

/** Nodes have zones only where PD has: the original has no other way to name them. */
function kubernetesNodes({ machines, levels }: Drawn): string {
  const rows = machines.map(({ name, zone }) => {
    const labels = `kubernetes.io/hostname=${name}${levels.includes('zone') ? `,topology.kubernetes.io/zone=${zone}` : ''}`;
    return [name, 'Ready', '<none>', '90d', 'v1.31.2', labels];
  });
  return aligned([['NAME', 'STATUS', 'ROLES', 'AGE', 'VERSION', 'LABELS'], ...rows]);
}

/** By the command that prints each. */
export const printers = {
  'tiup cluster display': tiupDisplay,
  'kubectl get pods -o wide': pods,
  'kubectl get nodes --show-labels': kubernetesNodes,
  'pd-ctl store': (cluster) => {
    const stores = storesOf(cluster);
    return json({ count: stores.length, stores });
  },
  'pd-ctl config show replication': ({ replicas, levels }) =>
    json({ 'max-replicas': replicas, 'location-labels': levels.join(','), 'isolation-level': '' }),
  'pd-ctl config show schedule': () => json({ 'max-store-down-time': '30m0s', 'leader-schedule-limit': 4 }),
  'pd-ctl config placement-rules show': (cluster) => json(rulesOf(cluster)),
  'pd-ctl member': (cluster) =>
    json({
      header: { cluster_id: 7 },
      members: membersOf(cluster).map(({ health: _, ...member }) => member),
    }),
  'pd-ctl health': (cluster) => json(membersOf(cluster)),
  TIKV_STORE_STATUS: storeStatus,
  CLUSTER_INFO: clusterInfo,
} satisfies Record<string, (cluster: Drawn) => string>;

export type Source = keyof typeof printers;

/** The programs that can be asked on the cluster's platform. SQL needs a TiDB that is up. */
export function sourcesOf(cluster: Drawn): Source[] {
  const hasSql = ofRole(cluster, 'tidb').some(({ isDown }) => !isDown);
  const isAbsent = (source: string) =>
    source.startsWith(cluster.platform === 'tiup' ? 'kubectl' : 'tiup') || (!hasSql && /^[A-Z]/.test(source));
  return (Object.keys(printers) as Source[]).filter((source) => !isAbsent(source));
}
