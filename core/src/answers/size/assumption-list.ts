/** Lists the assumptions of the `size` command for one cluster. */

import { sum } from '../../base/collections/sum';
import { queryFactors } from '../../base/facts/query-costs';
import { type Message, message, type Template, tr } from '../../base/messages/message';
import { printBytes, printNumber } from '../../base/units/print';
import { printFigureInterval } from '../../engines/formula/derivation';
import type { Sheet } from '../../engines/formula/sheet';
import { lacksKey } from '../../input/formats/plan/key-facts';
import { planKeys } from '../../input/formats/plan/keys';
import { placedFleetOf } from '../../model/capacity/assumed-domains';
import { domainPath } from '../../model/capacity/tolerance';
import { absentNodes } from '../../model/description/absent-nodes';
import type { Description } from '../../model/description/describe';
import { isUseEstimated } from '../../model/description/stores';
import { networkAssumptionsOf } from '../../model/network/assumptions';
import { hasLongLink } from '../../model/network/waits';
import { levelWord } from '../../model/results/names';
import { assumptionTexts } from '../../model/sizing/assumptions';
import { instancesOf } from '../../model/sizing/components';
import { knowsTraffic } from '../../model/sizing/link-traffic';
import { isCpuEstimated, queryClassOf } from '../../model/sizing/measured/query-class';
import { statedFillOf } from '../../model/sizing/measured/stated-fill';
import { hasTiFlashTables, hasWorkload, isDisaggregated, type Subject } from '../../model/sizing/subject';
import { knowsTiflashCpu } from '../../model/sizing/tiflash/queries';
import { typicalStoreSettings } from '../../model/sizing/typical-settings';
import { fileSystemAssumptions } from './disk-contents/file-system';
import { unpricedMachineCount } from './prices/machines';

/** The largest number of Regions with published experience. TiDB's documentation mentions tens of millions. */
const maxPublishedRegions = 5e7;

const nodesDownNote = tr(
  'These nodes are down: {names}. The needed counts and the use are those of the cluster once they are back or replaced.',
);

const tiflashNotes = {
  scans: tr(
    'The CPU time of analytic queries is estimated from their rows, and may be off by a factor of 3.5. A measured `cpuTime` is more reliable.',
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

/** Returns a message for each assumption that applies. */
export function assumptionsOf(described: Description, sheet: Sheet): Message[] {
  const { subject } = described.demand;
  // `shapes` has the number of nodes and the hardware of each role.
  const { plan, workload, cluster, stores, replicas, measured, domains, shapes, regionBytes } = subject;
  const messages: Message[] = [...workload.assumptions, ...described.commonAssumptions];
  const addIf = (condition: boolean, template: Template, args: Message['args'] = {}) => {
    if (condition) messages.push(message(template, args));
  };
  const down = [...absentNodes(described).silent].map(({ id }) => id);
  addIf(down.length > 0, nodesDownNote, { names: down.join(', ') });
  addIf(!hasWorkload(subject), assumptionTexts.noPlan);
  addIf(plan !== undefined && !workload.knowsData && !statedFillOf(subject), assumptionTexts.noData);
  addIf(hasWorkload(subject) && !workload.knowsQueries, assumptionTexts.noQps);
  addIf(subject.isTikvAlone, assumptionTexts.tikvAlone);
  addIf(shapes.tikv.count === 0, assumptionTexts.noStores, { count: stores });
  addIf(workload.knowsData && !subject.statesRegionSize, assumptionTexts.regionSize, {
    size: printBytes(regionBytes, 'binary'),
    version: cluster.version.value,
  });
  for (const { path, assumption, formula } of planKeys) {
    // Nothing is assumed about a formula that the profile lacks, or that the plan overrides by name.
    if (!assumption || plan?.formulas.some(({ name }) => name === formula)) continue;
    addIf(lacksKey(cluster, plan, path) && (!formula || sheet.value(formula) !== undefined), assumption);
  }
  addIf(
    shapes.tikv.count > 0 && shapes.tikv.diskBytes === undefined && workload.knowsData,
    assumptionTexts.diskClass,
  );
  const unknownDiskCount = instancesOf(cluster, 'tikv').filter(
    ({ resources }) => resources.diskBytes === undefined,
  ).length;
  addIf(unknownDiskCount > 0 && unknownDiskCount < shapes.tikv.count, assumptionTexts.someDisks, {
    unknown: unknownDiskCount,
    all: shapes.tikv.count,
  });
  messages.push(...fileSystemAssumptions(described));
  const { groups, tolerance, nodesWithAssumedDomain, rules } = placedFleetOf(described);
  addIf(tolerance.missingLevel !== undefined, assumptionTexts.unknownSurviveLevel, {
    level: tolerance.missingLevel ?? '',
  });
  addIf(nodesWithAssumedDomain.length > 0, assumptionTexts.unknownLocations, {
    count: nodesWithAssumedDomain.length,
    level: levelWord(tolerance.keys.at(-1) ?? ''),
    domains: new Set(groups.map(({ location }) => domainPath(location, tolerance.keys))).size,
  });
  const hasSharedMachines = groups.some(
    ({ processes }) => new Set(processes.map(({ component }) => component)).size > 1,
  );
  addIf(hasSharedMachines && workload.knowsQueries, assumptionTexts.sharedCores);
  // The data classes are assumed to be equally large. That matters only if the rules use more than the first class
  // (index 0).
  addIf(
    described.areSharesAssumed &&
      workload.knowsData &&
      cluster.placement !== undefined &&
      rules.some(({ dataClass }) => dataClass > 0),
    assumptionTexts.equalClasses,
  );
  const unpricedCount = unpricedMachineCount(subject);
  addIf(unpricedCount > 0 && sheet.value('total_cost') !== undefined, assumptionTexts.unpriced, {
    count: unpricedCount,
  });
  const regions = sheet.value('regions_count')?.mid ?? 0;
  addIf(regions > maxPublishedRegions, assumptionTexts.extrapolatedRegions, { count: printNumber(regions) });
  const machines = sum(domains.domains.map((domain) => domain.machines.length));
  addIf(machines > 0 && machines < replicas, assumptionTexts.tooFewMachines, { machines, replicas });
  const isPhysicalProfile = subject.profile === 'physical';
  // `isCounted` is false if the used bytes come from the plan's `observed` section, and not from a dump.
  addIf(isPhysicalProfile && measured.usedBytes?.isCounted === false, assumptionTexts.measuredUse);
  addIf(described.stores.some(isUseEstimated), assumptionTexts.estimatedUse);
  addIf(
    isPhysicalProfile && workload.knowsData && !workload.knowsQueries && plan?.observed.ingest === undefined,
    assumptionTexts.noWrites,
  );
  const crossesZones = knowsTraffic(subject) && subject.network.sites.all.length > 1;
  const compression = crossesZones && typicalStoreSettings(cluster).word('server.grpc-compression-type');
  addIf(compression === 'gzip' || compression === 'deflate', assumptionTexts.compressedTraffic);
  addIf(isDisaggregated(cluster), assumptionTexts.disaggregated);
  const hasUnlistedTiflashTables =
    shapes.tiflash.count > 0 && !isDisaggregated(cluster) && !hasTiFlashTables(plan);
  addIf(hasUnlistedTiflashTables && measured.tiflashBytes === undefined, assumptionTexts.tiflashTables);
  addIf(measured.tiflashBytes?.isCounted === true, assumptionTexts.tiflashCounted);
  const isAnalyticCpuEstimated =
    plan?.workload.analytics.some(({ cpuTime }) => cpuTime === undefined) === true;
  addIf(isAnalyticCpuEstimated, tiflashNotes.scans);
  addIf((sheet.value('tiflash_deadline_cores')?.mid ?? 0) > 0, tiflashNotes.deadline);
  addIf(isAnalyticCpuEstimated && isDisaggregated(cluster), tiflashNotes.onS3);
  addIf(shapes.tiflash.count > 0 && hasTiFlashTables(plan) && !knowsTiflashCpu(plan), tiflashNotes.noQueries);
  addIf((sheet.value('tiflash_write_cores')?.mid ?? 0) > 0, tiflashNotes.writes);
  if (isPhysicalProfile) messages.push(...cpuAndLatencyNotes(subject, sheet));
  const judgesP99 = plan?.objectives.p99 !== undefined && workload.knowsQueries;
  if (judgesP99 || hasLongLink(subject.network)) messages.push(...networkAssumptionsOf(subject.network));
  addIf(!isPhysicalProfile && plan?.objectives.p99 !== undefined, assumptionTexts.noLatency);
  // The `textbook` profile follows a published guide whose example has a wrong sum. This note points that out.
  addIf(!isPhysicalProfile, assumptionTexts.textbookMistake);
  return messages;
}

/**
 * Returns notes on the model of CPU and latency, and on its corrections by measurements. `sheet` must use the
 * `physical` profile.
 */
function cpuAndLatencyNotes(subject: Subject, sheet: Sheet): Message[] {
  const { plan, workload } = subject;
  if (plan === undefined) return [];
  const { tidbCpu, tikvCpu } = plan.observed;
  const wantedP99 = plan.objectives.p99?.value;
  const notes: Message[] = [];
  const isTidbCpuModelled = isCpuEstimated(subject, 'tidb');
  if (workload.knowsQueries && (isTidbCpuModelled || tikvCpu === undefined)) {
    notes.push(message(assumptionTexts.cpuFromBenchmarks));
    const queryClass = isTidbCpuModelled && queryClassOf(subject, 'tidb');
    if (queryClass === 'unknown')
      notes.push(message(assumptionTexts.costPerQuery, { factor: queryFactors.unknown.tidb.mid }));
    if (queryClass === 'counted')
      notes.push(message(assumptionTexts.countedQueries, { most: queryFactors.counted.tidb.high }));
    if (lacksKey(subject.cluster, plan, 'workload.autocommit') && sheet.value('write_share')?.high)
      notes.push(message(assumptionTexts.autocommit));
  }
  if (tidbCpu !== undefined) notes.push(...measuredCpuNotes(sheet, 'TiDB'));
  if (tikvCpu !== undefined) notes.push(...measuredCpuNotes(sheet, 'TiKV'));
  return wantedP99 === undefined || !workload.knowsQueries
    ? notes
    : [...notes, message(assumptionTexts.latency), message(assumptionTexts.latencyGuide)];
}

/** Returns a note that compares the measured cores of a role with the cores that the formulas predict. */
function measuredCpuNotes(sheet: Sheet, role: 'TiDB' | 'TiKV'): Message[] {
  const modelled = sheet.value(`${role.toLowerCase()}_cores_modelled`);
  const measured = sheet.value(`${role.toLowerCase()}_cores_needed`);
  if (!modelled?.mid || !measured?.mid) return [];
  return [
    message(assumptionTexts.measuredCpu, {
      role,
      measured: printFigureInterval(measured, 'count'),
      modelled: printFigureInterval(modelled, 'count'),
    }),
  ];
}
