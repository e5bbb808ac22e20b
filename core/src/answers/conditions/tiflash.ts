/** Whether TiFlash still answers queries after a failure. `survive` and `simulate` both ask here. */

import { type Message, message, type Template, tr } from '../../base/messages/message';
import { isForTiflash } from '../../model/description/classes';
import type { Description } from '../../model/description/describe';
import { factSources } from '../../model/description/facts';
import { domainOf, type Node } from '../../model/description/nodes';
import { holdsRegions } from '../../model/description/stores';
import { type Check, trouble } from '../../model/results/verdict';
import { assumedFacts, locationAssumption } from './assumptions';

const messages = {
  fails: { ...tr('{headline}, but TiFlash queries fail'), short: tr('Survives, but not TiFlash') },
  failsAlone: { ...tr('Survives, but TiFlash queries fail'), short: tr('Survives, but not TiFlash') },
  open: {
    ...tr('{headline}, if enough TiFlash nodes are elsewhere'),
    short: tr('TiFlash’s location is unknown'),
  },
  openAlone: {
    ...tr('Survives, if enough TiFlash nodes are elsewhere'),
    short: tr('TiFlash’s location is unknown'),
  },
};

/** TiDB's documentation recommends two replicas for a table that must stay available. */
const usualReplicas = 2;

/** The TiFlash nodes in one failure. */
export interface TiflashFailure {
  /** All that the cluster has at that moment. */
  readonly nodes: readonly Node[];
  readonly failed: readonly Node[];
  /** Those whose location is unknown, and that may fail too. */
  readonly perhaps: readonly Node[];
  /** What the verdict would say without TiFlash, the fullest wording first. */
  readonly headlines: readonly Message[];
}

/** The condition on TiFlash, by the first failure that breaks it. No condition for a cluster without TiFlash. */
export function tiflashChecks(cluster: Description, failures: readonly TiflashFailure[]): Check[] {
  if (!cluster.nodes.some(({ role }) => role === 'tiflash')) return [];
  const replicas = fewestReplicas(cluster);
  const stops = (nodes: readonly Node[], failed: readonly Node[]) =>
    stopsQueries(cluster, nodes, failed, replicas ?? usualReplicas);
  const certain = failures.find(({ nodes, failed }) => stops(nodes, failed));
  const open = failures.find(
    ({ nodes, failed, perhaps }) => perhaps.length > 0 && stops(nodes, [...failed, ...perhaps]),
  );
  const worded = ({ headlines }: TiflashFailure, whole: Template, alone: Template) => [
    ...headlines.map((headline) => message(whole, { headline })),
    message(alone),
  ];
  return [
    {
      what: 'tiflash',
      trouble: certain
        ? trouble('warning', ...worded(certain, messages.fails, messages.failsAlone))
        : open && trouble('unknown', ...worded(open, messages.open, messages.openAlone)),
      rests: [
        ...(replicas === undefined ? [{ sources: ['workload.tables[].tiflash', factSources.rules] }] : []),
        ...(open === undefined ? [] : [locationAssumption(cluster)]),
        ...assumedFacts(cluster, 'storeStates'),
      ],
    },
  ];
}

/** Of the table with the fewest TiFlash replicas. Undefined where no rule and no table of the plan has any. */
function fewestReplicas({ classes, demand }: Description): number | undefined {
  const counts = [
    ...classes.flatMap(({ rules }) => rules.filter(isForTiflash).map(({ count }) => count)),
    ...(demand.subject.plan?.workload.tables ?? []).map(({ tiflash }) => tiflash?.value ?? 0),
  ].filter((count) => count > 0);
  return counts.length === 0 ? undefined : Math.min(...counts);
}

/** A query needs one replica of each of its Regions, and a Compute Node where the data is in S3. */
function stopsQueries(
  cluster: Description,
  nodes: readonly Node[],
  failed: readonly Node[],
  replicas: number,
): boolean {
  const compute = nodes.filter((node) => !holdsRegions(node));
  if (compute.length > 0 && compute.every((node) => failed.includes(node))) return true;
  const stores = nodes.filter(holdsRegions);
  const lost = stores.filter((node) => failed.includes(node));
  if (lost.length === 0 || lost.length < Math.min(replicas, stores.length)) return false;
  return replicas < 2 || !cluster.levels.some((level) => keepsReplicaOutside(stores, lost, level));
}

/** PD spreads replicas by the stores' own labels. So one is outside, if all lost stores share a value that another lacks. */
function keepsReplicaOutside(stores: readonly Node[], lost: readonly Node[], level: string): boolean {
  const isLabelled = ({ labels }: Node) =>
    labels.some(({ key }) => key.toLowerCase() === level.toLowerCase());
  const values = (nodes: readonly Node[]) =>
    new Set(nodes.map((node) => domainOf(node, level)?.toLowerCase())).size;
  return stores.every(isLabelled) && values(lost) === 1 && values(stores) > 1;
}
