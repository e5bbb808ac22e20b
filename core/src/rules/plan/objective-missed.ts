/** An objective of the plan that the cluster misses. */

import { addNodes } from '../../answers/size/add-nodes';
import { ordersOf } from '../../answers/size/needs';
import type { Order } from '../../answers/size/order';
import { sum } from '../../base/collections/sum';
import type { Fix } from '../../base/findings/finding';
import { message, type Template } from '../../base/messages/message';
import { type Description, describeCluster } from '../../model/description/describe';
import { componentNames } from '../../model/sizing/components';
import type { RuleContext } from '../context';
import type { Rule } from '../rule';
import { threeZones } from './example';
import { openObjectives } from './judged';
import { p99TooLow } from './p99-too-low';
import { rpoNotKept } from './rpo-not-kept';

const messages = {
  missed: { en: '{why}.', 'zh-cn': '{why}。' },
  add: { en: 'Add {nodes} to the topology', 'zh-cn': '在拓扑中增加 {nodes}' },
} satisfies Record<string, Template>;

export const objectiveMissed: Rule = {
  code: 'plan/objective-missed',
  severity: 'warning',
  title: { en: 'The cluster misses an objective of its plan', 'zh-cn': '集群未达到规划中的目标' },
  why: {
    en: 'The data and the load of the plan are placed on the nodes, with all of them up and after each failure that must be survived. The fix adds the nodes that `regionwise size` orders, with example addresses.\n\nIt is information where only a reserve is used up, where growth causes the miss within a year, and for estimated times.',
    'zh-cn':
      '将规划中的数据和负载分配到各节点，分别检查全部在线时和每种须容忍的故障之后的情况。快速修复会添加 `regionwise size` 给出的节点，地址为示例。\n\n若只是预留量不足、一年内因增长才不达标，或涉及估算的时间，则为信息级别。',
  },
  sources: ['Regionwise: docs/reference/size.md'],
  example: {
    path: 'topology.plan.yaml',
    bad: 'objectives: { survive: host }\nobserved: { tidbCpu: 78 % }\n',
    good: 'objectives: { survive: host }\nobserved: { tidbCpu: 30 % }\n',
    beside: { 'topology.yaml': threeZones },
  },
  check: function* (cluster, context) {
    for (const { status, objective, cause, at, isMild, message: why } of openObjectives(
      cluster,
      context.plan,
    )) {
      // These rules report the same cause at the line of another objective, or in more detail.
      const closer = objective === 'p99' ? p99TooLow : cause === 'quorum' ? rpoNotKept : undefined;
      if (status !== 'missed' || [...(closer?.check(cluster, context) ?? [])].length > 0) continue;
      const fixes =
        cause === 'capacity' && objective !== 'p99'
          ? moreNodes(describeCluster(cluster, context.plan), context)
          : [];
      yield {
        at,
        severity: isMild ? 'information' : 'warning',
        template: messages.missed,
        args: { why },
        fixes,
      };
    }
  },
};

/** An order of more comes from a typing mistake, or calls for a new design. */
const nodesMost = 100;

function moreNodes(cluster: Description, { clusters }: RuleContext): Fix[] {
  // A count that a formula of the plan sets has not been judged.
  const orders = ordersOf(cluster).filter(({ short, because }) => short !== null && because !== null);
  const more = ({ count, present }: Order) => count.mid - present;
  if (orders.length === 0 || sum(orders.map(more)) > nodesMost) return [];
  const edits = addNodes(
    cluster,
    orders,
    clusters.flatMap(({ instances }) => instances.flatMap(({ host }) => host?.value ?? [])),
  );
  const nodes = orders.map((order) => `${more(order)} ${componentNames[order.component]}`).join(', ');
  return edits === undefined ? [] : [{ title: message(messages.add, { nodes }), safe: false, edits }];
}
