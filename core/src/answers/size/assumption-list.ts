/** Lists the assumptions of `size` for one cluster. */

import { sum } from '../../base/collections/sum';
import { queryFactors } from '../../base/facts/query-costs';
import { type Message, message, type Template, tr } from '../../base/messages/message';
import { printBytes, printNumber } from '../../base/units/print';
import { printFigureInterval } from '../../engines/formula/derivation';
import type { Sheet } from '../../engines/formula/sheet';
import { placedFleetOf } from '../../model/capacity/assumed-domains';
import { domainPath } from '../../model/capacity/tolerance';
import { absentNodes } from '../../model/description/absent-nodes';
import type { Description } from '../../model/description/describe';
import { levelWord } from '../../model/results/names';
import { assumed } from '../../model/sizing/assumptions';
import { instancesOf } from '../../model/sizing/components';
import { hasTiFlashTables, hasWorkload, isDisaggregated, type Subject } from '../../model/sizing/subject';
import { knowsTiflashCpu } from '../../model/sizing/tiflash/queries';
import { unpricedMachines } from './machines';

/** The largest number of Regions with published experience. TiDB's documentation mentions tens of millions. */
const regionsPublished = 5e7;

const shownDown = tr(
  'These nodes are down: {names}. The needed counts and the use are those of the cluster once they are back or replaced.',
);

const tiflashNotes = {
  scans: tr(
    'The CPU time of analytic queries is estimated from their rows, to a factor of 3.5. One measured `cpuTime` is worth more.',
  ),
  onS3: tr('A query is taken to cost the same on S3 as on local disks, once the caches are warm.'),
  deadline: tr(
    'Where a deadline (`within`) decides, the CPU use of TiFlash is that while those queries run, and not the mean.',
  ),
  noQueries: tr(
    'The load of TiFlash’s queries is unknown, and does not count. Give it as `workload.analytics`.',
  ),
  writes: tr(
    'A core of TiFlash is assumed to apply 2 MB of writes a second (0.9 to 6). No limit is published.',
  ),
};

export function assumptionsOf(described: Description, sheet: Sheet): Message[] {
  const { subject } = described.demand;
  const { plan, workload, cluster, stores, replicas, measured, domains, shapes, regionBytes } = subject;
  const messages: Message[] = [...workload.assumptions, ...described.commonAssumptions];
  const add = (condition: boolean, template: Template, args: Message['args'] = {}) => {
    if (condition) messages.push(message(template, args));
  };
  const down = [...absentNodes(described).silent].map(({ id }) => id);
  add(down.length > 0, shownDown, { names: down.join(', ') });
  add(!hasWorkload(subject), assumed.noPlan);
  add(plan !== undefined && !workload.knowsData, assumed.noData);
  add(hasWorkload(subject) && !workload.knowsQueries, assumed.noQps);
  add(subject.isTikvAlone, assumed.tikvAlone);
  add(shapes.tikv.count === 0, assumed.noStores, { count: stores });
  add(workload.knowsData && !subject.statesRegionSize, assumed.regionSize, {
    size: printBytes(regionBytes, 'binary'),
    version: cluster.version.value,
  });
  add(plan?.objectives.headroom === undefined, assumed.headroom);
  add(shapes.tikv.count > 0 && shapes.tikv.diskBytes === undefined && workload.knowsData, assumed.diskClass);
  const unknown = instancesOf(cluster, 'tikv').filter(
    ({ resources }) => resources.diskBytes === undefined,
  ).length;
  add(unknown > 0 && unknown < shapes.tikv.count, assumed.someDisks, { unknown, all: shapes.tikv.count });
  const { groups, tolerance, unplaced, rules } = placedFleetOf(described);
  add(tolerance.missingLevel !== undefined, assumed.survive, { level: tolerance.missingLevel ?? '' });
  add(unplaced.length > 0, assumed.unplaced, {
    count: unplaced.length,
    level: levelWord(tolerance.keys.at(-1) ?? ''),
    domains: new Set(groups.map(({ place }) => domainPath(place, tolerance.keys))).size,
  });
  const isShared = groups.some(
    ({ processes }) => new Set(processes.map(({ component }) => component)).size > 1,
  );
  add(isShared && workload.knowsQueries, assumed.sharedCores);
  add(
    described.areSharesAssumed &&
      workload.knowsData &&
      cluster.placement !== undefined &&
      rules.some(({ dataClass }) => dataClass > 0),
    assumed.equalClasses,
  );
  const others = unpricedMachines(subject);
  add(others > 0 && sheet.value('total_cost') !== undefined, assumed.unpriced, { count: others });
  const regions = sheet.value('regions_count')?.mid ?? 0;
  add(regions > regionsPublished, assumed.beyond, { count: printNumber(regions) });
  const machines = sum(domains.domains.map((domain) => domain.machines.length));
  add(machines > 0 && machines < replicas, assumed.tooFewMachines, { machines, replicas });
  const physical = subject.profile === 'physical';
  add(physical && measured.usedBytes?.isCounted === false, assumed.measuredUse);
  add(
    physical && workload.knowsData && !workload.knowsQueries && plan?.observed.ingest === undefined,
    assumed.noWrites,
  );
  add(isDisaggregated(cluster), assumed.disaggregated);
  const counted = shapes.tiflash.count > 0 && !isDisaggregated(cluster) && !hasTiFlashTables(plan);
  add(counted && measured.tiflashBytes === undefined, assumed.tiflashTables);
  add(measured.tiflashBytes !== undefined, assumed.tiflashCounted);
  const isEstimated = plan?.workload.analytics.some(({ cpuTime }) => cpuTime === undefined) === true;
  add(isEstimated, tiflashNotes.scans);
  add((sheet.value('tiflash_deadline_cores')?.mid ?? 0) > 0, tiflashNotes.deadline);
  add(isEstimated && isDisaggregated(cluster), tiflashNotes.onS3);
  add(shapes.tiflash.count > 0 && hasTiFlashTables(plan) && !knowsTiflashCpu(plan), tiflashNotes.noQueries);
  add((sheet.value('tiflash_write_cores')?.mid ?? 0) > 0, tiflashNotes.writes);
  if (physical) messages.push(...computeNotes(subject, sheet));
  add(!physical && plan?.objectives.p99 !== undefined, assumed.noLatency);
  add(!physical, assumed.slip);
  return messages;
}

/**
 * Returns notes on the model of CPU and latency, and on its corrections by measurements. `sheet` has the physical
 * profile.
 */
function computeNotes(subject: Subject, sheet: Sheet): Message[] {
  const { plan, workload } = subject;
  if (plan === undefined) return [];
  const { tidbCpu, tikvCpu } = plan.observed;
  const wanted = plan.objectives.p99?.value;
  const notes: Message[] = [];
  const modelsTidb = tidbCpu === undefined && !subject.isTikvAlone;
  if (workload.knowsQueries && (modelsTidb || tikvCpu === undefined)) {
    const { costPerQuery, autocommit } = plan.workload;
    notes.push(message(assumed.statements));
    if (!costPerQuery && modelsTidb)
      notes.push(message(assumed.costPerQuery, { most: queryFactors.unknown.tidb.high }));
    if (!autocommit && sheet.value('write_share')?.high) notes.push(message(assumed.autocommit));
  }
  if (tidbCpu !== undefined) notes.push(...correction(sheet, 'TiDB'));
  if (tikvCpu !== undefined) notes.push(...correction(sheet, 'TiKV'));
  const latency = subject.application?.areLeadersNear ? assumed.nearLatency : assumed.latency;
  return wanted === undefined || !workload.knowsQueries
    ? notes
    : [...notes, message(latency), message(assumed.latencyGuide)];
}

function correction(sheet: Sheet, role: 'TiDB' | 'TiKV'): Message[] {
  const modelled = sheet.value(`${role.toLowerCase()}_cores_modelled`);
  const measured = sheet.value(`${role.toLowerCase()}_cores_needed`);
  if (!modelled?.mid || !measured?.mid) return [];
  return [
    message(assumed.measuredCpu, {
      role,
      measured: printFigureInterval(measured, 'count'),
      modelled: printFigureInterval(modelled, 'count'),
    }),
  ];
}
