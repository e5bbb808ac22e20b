/** New nodes join before old ones leave. Source: docs.pingcap.com, scale-tidb-using-tiup and scale-a-tidb-cluster. */

import { message, type Template } from '../../../base/messages/message';
import type { Instance, Role } from '../../../input/cluster/cluster';
import { countedNodes } from '../difference/phrases';
import type { Phase, Runbook, StepKind } from '../runbook';

const servers: StepKind = {
  title: { en: 'Add {nodes}', 'zh-cn': '扩容 {nodes}' },
  before: [],
  waitFor: { en: 'The state of {names} is Up.', 'zh-cn': '以下节点变为 Up：{names}。' },
  ifSkipped: {
    en: 'The cluster lacks these nodes, and nothing takes over from those that leave.',
    'zh-cn': '集群将缺少这些节点，被移除的节点也无人接替。',
  },
  undo: { en: 'Scale them in again.', 'zh-cn': '再将其缩容。' },
  minutes: 5,
};

const stores: StepKind = {
  ...servers,
  waitFor: {
    en: 'The state of {names} is Up, and the number of Regions there has stopped rising.',
    'zh-cn': '以下节点变为 Up，且 Region 数不再上升：{names}。',
  },
  undo: {
    en: 'Scale them in again. PD then moves their copies back.',
    'zh-cn': '再将其缩容，PD 会迁回其上的副本。',
  },
};

const gateways: StepKind = {
  ...servers,
  waitFor: {
    en: 'The state of {names} is Up, and the load balancer sends connections there.',
    'zh-cn': '以下节点变为 Up，且已加入负载均衡：{names}。',
  },
};

const ready = {
  machines: {
    en: 'TiUP reaches the machines over SSH, and their data directories are empty.',
    'zh-cn': 'TiUP 能通过 SSH 访问这些机器，且数据目录为空。',
  },
  pods: {
    en: 'The Nodes have room for the Pods, no scale-in is running, and no volume claim of an earlier Pod with the same name is left.',
    'zh-cn': 'Node 有足够资源，没有进行中的缩容，且没有同名旧 Pod 遗留的 PVC。',
  },
} satisfies Record<string, Template>;

/** In groups of one role. */
export function byRole(instances: readonly Instance[]): Instance[][] {
  return [...new Set(instances.map(({ role }) => role))].map((role) =>
    instances.filter((one) => one.role === role),
  );
}

export function isStore({ role }: { readonly role: Role }): boolean {
  return role === 'tikv' || role === 'tiflash';
}

/** One step for instances of one role. `waits`: until new stores have their share of the data. */
export function join(book: Runbook, instances: readonly Instance[], waits = true): void {
  const [first] = instances;
  if (first === undefined) return;
  const { deployer, difference, steps, cluster } = book;
  // A Compute Node at the address of an old store does not bring that store back.
  const joins = book.nodesOf(instances.filter(({ tiflashMode }) => tiflashMode !== 'compute'));
  const isGateway = first.role === 'tidb' || first.role === 'tiproxy';
  book.add({
    kind: isStore(first) && waits ? stores : isGateway ? gateways : servers,
    args: { nodes: countedNodes(difference, instances), names: book.names(instances) },
    commands: [...deployer.scaleOut(instances, steps.length + 1), deployer.show],
    before: [message(cluster.isKubernetes ? ready.pods : ready.machines)],
    operations: [book.operation('scaleOut', { joins, endsAtOnce: !waits })],
    at: instances.map(({ head }) => head),
  });
}

export const addServers: Phase = (book) => {
  for (const instances of byRole(book.difference.added.filter((one) => !isStore(one)))) join(book, instances);
};
