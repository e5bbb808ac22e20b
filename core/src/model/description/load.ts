/** Today's load of a cluster, as the sizing works it out: middle values, as plain data. */

import { type Message, message, type Template } from '../../base/messages/message';
import { usualSampling } from '../../engines/formula/sampling';
import type { Cluster, Instance } from '../../input/cluster/cluster';
import type { Plan } from '../../input/formats/plan/plan';
import type { Resource } from '../results/resource';
import { scopeName } from '../sizing/components';
import { connectionLimits, meanConnectionLimit } from '../sizing/connections';
import { coreParts } from '../sizing/hardware';
import { sum } from '../sizing/intervals';
import { fillSheet } from '../sizing/sheet';
import { type Subject, subjectOf } from '../sizing/subject';
import { queryNodes, tiflashQueryWorks } from '../sizing/tiflash-queries';
import type { Work } from '../sizing/work';
import { tidbWorks, tikvWorks } from '../sizing/works';
import type { Node } from './nodes';

const scopes = ['tidb', 'tikv'] as const;

/** What the nodes of a component share of one resource. The unit is what a usual node has of it. */
export interface SharedLoad extends Pick<Work, 'resource' | 'copied'> {
  readonly scope: (typeof scopes)[number] | 'tiflash';
  /** With all nodes up. */
  readonly amount: number;
  /** Of each Region; 1 for TiDB and TiFlash. */
  readonly copies: number;
  /** By the node's id. A node that joins later has 1. */
  readonly capacities: ReadonlyMap<string, number>;
  readonly isMeasured: boolean;
}

const said = {
  shared: {
    en: 'The load is the plan’s, with all nodes up. The nodes that are left share it by their size, including the writes to rebuilt copies.',
    'zh-cn': '负载取自规划文件，对应全部节点在线时。剩余节点按各自的规格分担负载，包括对重建副本的写入。',
  },
  modelled: {
    en: 'The CPU use of {scope} is estimated from the queries. To use a measured value, set observed.{key}Cpu in the plan.',
    'zh-cn': '{scope} 的 CPU 使用率按查询量估算。在规划文件中填写 observed.{key}Cpu 即可改用实测值。',
  },
  unknown: {
    en: 'Overload is not checked for the CPU of {scopes}. To check it, set {keys} in the plan.',
    'zh-cn': '未检查 {scopes} 的 CPU 是否过载。如需检查，请在规划文件中填写 {keys}。',
  },
} satisfies Record<string, Template>;

/** Middle values do not depend on the samples. */
const fewSamples = { ...usualSampling, samples: 10 };

/** Empty where no plan gives a load. `copies`: of a Region on TiKV, the mean. */
export function sharedLoads(cluster: Cluster, plan: Plan | undefined, copies: number): SharedLoad[] {
  if (plan === undefined) return [];
  const { workload, observed } = plan;
  const cpu = observed.tidbCpu ?? observed.tikvCpu;
  const tiflash = tiflashQueryWorks(cluster, plan);
  if (
    (cpu ?? tiflash[0] ?? workload.qps ?? observed.qps ?? observed.ingest ?? workload.connections) ===
    undefined
  )
    return [];
  const subject = subjectOf(cluster, plan, copies);
  // The textbook profile takes no measurements.
  const profile = cpu === undefined ? (plan.profile?.value ?? 'physical') : 'physical';
  const { sheet } = fillSheet(subject, profile, [], fewSamples);
  const works = { tidb: tidbWorks(sheet), tikv: tikvWorks(sheet, undefined), tiflash };
  return [...scopes, 'tiflash' as const].flatMap((scope) =>
    works[scope].flatMap((work) => sharedLoad(subject, scope, work) ?? []),
  );
}

function sharedLoad(subject: Subject, scope: SharedLoad['scope'], work: Work): SharedLoad | undefined {
  const { resource, copied } = work;
  const { count, cpuCores } = subject.shapes[scope];
  const isMeasured =
    scope === 'tiflash' || (resource === 'cpu' && subject.plan?.observed[`${scope}Cpu`] !== undefined);
  // An estimated load on a guessed machine is no ground for a verdict.
  if (count === 0 || (resource === 'cpu' && !isMeasured && cpuCores === undefined)) return undefined;
  const capacities = capacitiesOf(subject, scope, resource);
  // A measured share is of all cores, whereas the sizing takes every node for a usual one.
  const scale = isMeasured ? sum([...capacities.values()]) / capacities.size : 1;
  const amount = work.nodes.mid * work.limit * scale;
  return {
    scope,
    resource,
    amount,
    copied,
    copies: scope === 'tikv' ? subject.copies : 1,
    capacities,
    isMeasured,
  };
}

function capacitiesOf({ cluster, shapes }: Subject, scope: SharedLoad['scope'], resource: Resource) {
  const nodes =
    scope === 'tiflash' ? queryNodes(cluster) : cluster.instances.filter(({ role }) => role === scope);
  const relative = (usual: number | undefined, own: (node: Instance) => number | undefined) =>
    new Map(nodes.map((node) => [node.id, usual ? (own(node) ?? usual) / usual : 1]));
  switch (resource) {
    case 'cpu':
      return relative(shapes[scope].cpuCores, coreParts(cluster));
    case 'iops':
      return relative(shapes[scope].diskIops, ({ resources }) => resources.diskIops?.value);
    case 'disk-bandwidth':
      return relative(
        shapes[scope].diskBytesPerSecond,
        ({ resources }) => resources.diskBytesPerSecond?.value,
      );
    case 'connections':
      return relative(meanConnectionLimit(cluster), connectionLimits(cluster));
    default:
      return relative(1, () => 1);
  }
}

interface Loaded {
  readonly load: readonly SharedLoad[];
  readonly nodes: readonly Node[];
}

/** What an answer on overload assumes, and what it leaves out. */
export function loadAssumptions({ load, nodes }: Loaded): Message[] {
  const modelled = load.filter(({ resource, isMeasured }) => resource === 'cpu' && !isMeasured);
  return [
    ...(load.length === 0 ? [] : [message(said.shared)]),
    ...modelled.map(({ scope }) => message(said.modelled, { scope: scopeName(scope), key: scope })),
    ...uncheckedLoad({ load, nodes }),
  ];
}

/** Names the components whose CPU use is not known. */
export function uncheckedLoad({ load, nodes }: Loaded): Message[] {
  const present = nodes.some(({ role }) => role === 'tiflash') ? [...scopes, 'tiflash'] : scopes;
  const open = present.filter((scope) => !load.some((one) => one.scope === scope && one.resource === 'cpu'));
  const keys = open.map((scope) => `observed.${scope}Cpu`).join(', ');
  return open.length === 0 ? [] : [message(said.unknown, { scopes: open.map(scopeName).join(', '), keys })];
}
