/** How many nodes of each component its load asks for, resource by resource. */

import type { Plan } from '../../input/formats/plan/plan';
import type { Resource } from '../results/resource';
import type { Component } from '../results/size-result';
import { instancesOf } from './components';
import { survivedBy } from './failure';
import type { End } from './growing';
import type { Load } from './load';
import { hasTiFlashTables, type Subject } from './subject';
import { queryNodes } from './tiflash-queries';
import { busyNodes, nodesFor, type Work } from './work';

/** Nodes for one resource after some months, with the failure that is to be survived. */
export interface Demand {
  readonly resource: Resource;
  readonly nodes: (month: number, end: End) => number;
  /** Whether the nodes that are there do as long as none fails. */
  readonly suffices: (month: number) => boolean;
}

export interface Demands {
  readonly component: Component;
  readonly present: number;
  /** Fewer would not survive a failure, whatever the load is. */
  readonly least: number;
  /** More are ordered by so many, one for each domain. */
  readonly step: number;
  /** None where nobody says what the load is: the nodes that are there are counted. */
  readonly known: readonly Demand[];
}

/** PD stands apart: how many members there are follows from the failures alone. */
export function demandsOf(subject: Subject, load: Load): Demands[] {
  const { cluster, plan, shapes, replicas, workload } = subject;
  const survived = survivedBy(subject);
  const worksOf = (works: readonly Work[], present: number, copies = 1): Demand[] =>
    works.map((work) => ({
      resource: work.resource,
      nodes: (month, end) => nodesFor(work, { survived, onMachine: 1, copies }, load.growing, month, end),
      suffices: (month) => busyNodes(work, load.growing, month, 'mid') <= present,
    }));
  const { domains = 1 } = survived;
  const isSized = workload.knowsData || shapes.tikv.count === 0;
  const tikv: Demands = {
    component: 'tikv',
    present: shapes.tikv.count,
    least: isSized ? replicas : shapes.tikv.count,
    // Each zone then has a copy of everything: the smallest one sets the limit.
    step: domains <= replicas ? domains : 1,
    known:
      plan === undefined
        ? []
        : [...diskDemand(load), ...worksOf(load.works.tikv, shapes.tikv.count, replicas)],
  };
  const tidb: Demands = {
    component: 'tidb',
    present: shapes.tidb.count,
    least: 2,
    step: 1,
    known: worksOf(load.works.tidb, shapes.tidb.count),
  };
  const copies = Math.max(1, ...(plan?.workload.tables ?? []).map(({ tiflash }) => tiflash?.value ?? 0));
  return [
    tikv,
    tidb,
    ...tiflashDemands(cluster, plan, worksOf(load.works.tiflash, queryNodes(cluster).length, copies), copies),
  ];
}

function diskDemand({ disk }: Load): Demand[] {
  if (disk === undefined) return [];
  const { stores, use, limit } = disk;
  return [{ resource: 'disk-space', nodes: stores, suffices: (month) => use(month) <= limit }];
}

/** With storage and compute apart the data is in S3, so that no disk decides. */
function tiflashDemands(
  cluster: Subject['cluster'],
  plan: Plan | undefined,
  known: readonly Demand[],
  copies: number,
): Demands[] {
  const [coupled, write, compute] = (['tiflash', 'tiflash-write', 'tiflash-compute'] as const).map(
    (component) => ({ component, present: instancesOf(cluster, component).length, least: 0, step: 1 }),
  );
  if (coupled === undefined || write === undefined || compute === undefined) return [];
  if (write.present + compute.present > 0) {
    const scheduled = Math.max(0, ...(plan?.computeNodes ?? []).map(({ replicas }) => replicas));
    return [
      { ...write, least: Math.max(2, copies), known: [] },
      { ...compute, least: scheduled, known },
    ];
  }
  const hasTables = hasTiFlashTables(plan);
  if (coupled.present === 0 && !hasTables) return [];
  if (hasTables) return [{ ...coupled, least: Math.max(2, copies), known }];
  // The data is not known, so no node can be called spare.
  return [
    { ...coupled, least: coupled.present, known: known.filter(({ resource }) => resource !== 'disk-space') },
  ];
}

/** The total after some months, for all resources or for some. */
export function countOf(
  { present, least, step, known }: Demands,
  month: number,
  end: End,
  counts: (resource: Resource) => boolean = () => true,
): number {
  if (known.length === 0) return Math.max(present, least);
  const some = known.filter(({ resource }) => counts(resource));
  const count = Math.max(least, ...some.map(({ nodes }) => nodes(month, end)));
  return count > present ? Math.ceil(count / step) * step : count;
}

/** What asks for the most; nothing where fewer would do for the load, or where it is not known. */
export function deciderOf({ known, least }: Demands, month: number): Demand | undefined {
  const counts = known.map((demand) => ({ demand, count: demand.nodes(month, 'mid') }));
  const most = Math.max(least, ...counts.map(({ count }) => count));
  return most > least ? counts.find(({ count }) => count === most)?.demand : undefined;
}
