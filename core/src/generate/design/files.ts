/** Writes the files of a candidate, which is a proposed new cluster, and reads them back into a `Description`. */

import { offerFor } from '../../answers/size/prices/offers';
import { companionRoles } from '../../base/facts/hardware';
import { podShareOf } from '../../base/facts/pod-share';
import { flowText } from '../../base/text/edit/render';
import { hoursPerMonth } from '../../base/units/factors';
import type { TiFlashMode } from '../../input/cluster/cluster';
import { planOn } from '../../input/formats/plan/period';
import type { CatalogueMachine } from '../../input/formats/plan/plan';
import { type Description, describeCluster } from '../../model/description/describe';
import type { NodePool } from '../../model/results/design-result';
import type { Component } from '../../model/results/size-result';
import { keepsBackups } from '../../model/sizing/backups/inputs';
import type { InputFile } from '../../workspace/files';
import { clusterFiles, describeWritten } from '../new/cluster-files';
import { evenShare, exampleAddress, type StarterLayout } from '../new/layout';
import { explanationLines } from '../new/messages';
import { isolatesSites, namedLayouts } from '../new/named-layouts';
import { nodePoolsOf, type Pods } from '../new/node-pools';
import { bucketPolicy, isOnS3, policyFileName } from '../new/tiflash-s3';
import { versionOf } from './arrangements';
import { usesCloseReads } from './bill/close-reads';
import { choicesOf, type DesignCandidate, type MachineChoice, nodeGroupsOf } from './candidate';
import type { DesignRole } from './catalogue';
import { leaderFiles } from './leaders';
import { planLines } from './plan-lines';
import { priceComments } from './price-notes';
import { nodesPerMachineOf, tidbMemoryBesidePd } from './sharing';
import { linksWithin } from './sites/links';
import { catalogueListOf, hasPrices, rebuildChanges, survivedLevelOf, type Wish } from './wish';

export const fileNames = { topology: 'topology.yaml', plan: 'topology.plan.yaml' } as const;

/**
 * Returns the topology and its plan. If the design needs them, also returns the S3 bucket policy and the files that
 * keep the leaders in the application's zone.
 */
export function candidateFiles(wish: Wish, candidate: DesignCandidate): InputFile[] {
  const layout = layoutOf(wish, candidate);
  const { language, platform, name = fileNames.topology } = wish.options;
  const { level, nodes } = candidate;
  const { machines, zones } = layout;
  // The requirements that the topology's opening comments mention.
  const purpose = {
    survive: level !== 'host' && level === survivedLevelOf(wish) ? level : 'machine',
    machines: { count: machines.length },
    zones: { count: zones.length, ...(wish.plan.sites.length > 0 && { given: zones }) },
  } as const;
  const isTiUP = platform === 'tiup';
  const pods = podsOf(candidate);
  const choices = choicesOf(candidate);
  // A Kubernetes manifest names its zones but not their regions, so the plan lists them under `sites`.
  const sites = candidate.domains.map(({ zone, region = '' }) => ({ zone, region }));
  // Copy the user's plan and override these keys. The keys that only guide the search for a design are set to
  // undefined, which removes them.
  const plan = [
    ...priceComments(wish),
    ...planLines(wish.plan.root, {
      'objectives.survive': survivedLevelOf(wish),
      ...rebuildChanges(wish),
      'objectives.budget': undefined,
      ...(!layout.hasZones && { 'workload.zone': undefined }),
      ...(!layout.hasZones && usesCloseReads(wish) && { 'workload.replicaRead': undefined }),
      catalogue: undefined,
      sharing: undefined,
      environment: undefined,
      hardware: undefined,
      hosts: undefined,
      sites: isTiUP || machines[0]?.region === undefined ? undefined : flowText(sites),
      ...linksWithin(wish.plan, layout),
      'prices.node': undefined,
      ...priceKeys(wish, candidate, layout),
      ...(!nodes.monitoring && { 'prices.monitoring': undefined }),
      ...(candidate.tiflash && !isOnS3(layout) && !keepsBackups(wish.plan) && { 'prices.s3': undefined }),
    }),
    ...(isTiUP
      ? [
          ...explanationLines('designed', language, 0),
          'hardware:',
          // A section for each role would give each role a disk of its own.
          ...(candidate.isAllShared
            ? [`  default: ${hardwareText(nodes.tikv.machine, 'tikv')}`]
            : choices.map(({ role, machine }) => `  ${role}: ${hardwareText(machine, role)}`)),
        ]
      : (nodes.tikv.machine.diskIops ?? nodes.tikv.machine.diskBytesPerSecond) === undefined
        ? []
        : ['hardware:', `  tikv: { ${diskText(nodes.tikv.machine, 'tikv')} }`]),
  ];
  const written = clusterFiles(layout, { platform, name, purpose, pods, planLines: plan }, language);
  return [
    ...written,
    ...(isOnS3(layout) ? [{ path: policyFileName, text: bucketPolicy() }] : []),
    ...leaderFiles(wish, layout, written),
  ];
}

/**
 * Returns the plan's keys for the prices of the machines. A design on a cloud names the list, so that other hardware gets
 * another price later. It states a price only where the list would give a different one, as for local disks.
 */
function priceKeys(
  wish: Wish,
  candidate: DesignCandidate,
  layout: StarterLayout,
): Record<string, string | undefined> {
  const list = catalogueListOf(wish);
  // The list would add the traffic between zones to a design that was chosen without it.
  const usesList = list !== undefined && (!layout.hasZones || wish.plan.prices.traffic !== undefined);
  const isListPrice = (role: DesignRole, machine: CatalogueMachine) => {
    const isShared =
      layout.isShared ||
      (role === 'tikv' ? layout.split : candidate.isPdShared && (role === 'pd' || role === 'tidb'));
    if (!usesList || isShared) return false;
    const isPod = wish.options.platform !== 'tiup';
    const { cpuCores, memoryBytes } = isPod ? podShareOf(machine) : machine;
    const disks = isPod && role === 'tidb' ? [] : [machine];
    return offerFor(list, role, { cores: cpuCores, memoryBytes }, disks).hourly === machine.price;
  };
  return Object.fromEntries([
    ['prices.list', usesList ? list.name : hasPrices(wish) ? wish.plan.prices.list?.value : undefined],
    ...(usesList ? (wish.listPrices ?? []) : []).map((key) => [`prices.${key}`, undefined]),
    ...choicesOf(candidate).map(({ role, machine }) => [
      `prices.${role}`,
      isListPrice(role, machine) ? undefined : priceText(machine),
    ]),
  ]);
}

/** Returns the description that every command would read from the candidate's files. */
export function describeCandidate(wish: Wish, candidate: DesignCandidate): Description {
  const written = describeWritten(candidateFiles(wish, candidate));
  const [{ cluster, plan }, { today }] = [written.source, wish.options];
  return plan?.asOf && today ? describeCluster(cluster, planOn(plan, today)) : written;
}

/** Formats a price for a plan, per hour unless the monthly price is more than three digits shorter. */
export function priceText({ price }: Pick<CatalogueMachine, 'price'>): string | undefined {
  if (price === undefined) return undefined;
  const [hourly, monthly] = [price, price * hoursPerMonth].map((value) => `${Number(value.toPrecision(12))}`);
  return (hourly?.length ?? 0) <= (monthly?.length ?? 0) + 3 ? `${hourly} USD/h` : `${monthly} USD/month`;
}

const tiflashModes: Readonly<Partial<Record<Component, TiFlashMode>>> = {
  tiflash: 'coupled',
  'tiflash-write': 'write',
  'tiflash-compute': 'compute',
};

/** Spreads the candidate's machines evenly over its failure domains, and decides which components run on each. */
function layoutOf(wish: Wish, candidate: DesignCandidate): StarterLayout {
  const { level, domains, replicas, nodes, isPdShared, isIsolatedByHost, isAllShared } = candidate;
  const regions = new Set(domains.map(({ region }) => region));
  const hasRegions = regions.size > 1 && !regions.has(undefined);
  const groups = nodeGroupsOf(wish, candidate);
  const orderedGroups = (['pd', 'tidb', 'tikv', 'tiflash', ...companionRoles] as const).flatMap(
    (wantedRole) => groups.filter(({ role }) => role === wantedRole),
  );
  const machines = domains.flatMap(({ zone, region, rack }, domainIndex) =>
    orderedGroups
      .flatMap(({ component, machines: count }) =>
        Array<Component>(evenShare(count, domains.length, domainIndex)).fill(component),
      )
      .map((component, index) => ({
        address: exampleAddress(domainIndex, index),
        zone,
        rack,
        region: hasRegions ? region : undefined,
        // PD runs on the first machines of a domain. If there are no dedicated PD machines, those are TiDB machines.
        pd: index < evenShare(replicas, domains.length, domainIndex),
        tidb: component === 'tidb' || isAllShared === true,
        tikv: component === 'tikv',
        tiflash: tiflashModes[component],
        tiproxy: component === 'tiproxy',
        ticdc: component === 'ticdc',
        monitoring: component === 'monitoring',
      })),
  );
  const storesPerMachine = nodesPerMachineOf(wish, 'tikv', nodes.tikv.machine);
  // Without a machine of its own, monitoring runs on the last TiDB machine.
  const monitoringIndex = machines.findLastIndex(({ tidb, monitoring }) =>
    nodes.monitoring ? monitoring : tidb,
  );
  const zones = [...new Set(domains.map(({ zone }) => zone))];
  const hasZones = level === 'zone' || level === 'region';
  const named = namedLayouts[wish.options.layout ?? (hasRegions ? 'three-regions' : 'three-zones')];
  return {
    machines: machines.map((machine, index) => ({ ...machine, monitoring: index === monitoringIndex })),
    zones,
    hasZones,
    // The application's zone is listed first, and the far city last.
    leaderZone: wish.plan.workload.zone && hasZones ? zones[0] : undefined,
    farRegion: named.hasFarCity && hasRegions ? [...regions].at(-1) : undefined,
    tikvSettings: named.tikvSettings,
    readsClose: usesCloseReads(wish),
    isShared: isAllShared === true,
    sharedMemoryBytes: candidate.sharedMemoryBytes,
    stores: nodes.tikv.count,
    copies: replicas,
    isolation: isolatesSites(domains.length, replicas) && !isIsolatedByHost ? level : 'host',
    version: versionOf(wish),
    split: storesPerMachine > 1 ? { ...nodes.tikv.machine, stores: storesPerMachine } : undefined,
    tidbMemoryBytes: isPdShared && !isAllShared ? tidbMemoryBesidePd(nodes.tidb.machine) : undefined,
    tiflashDiskBytes: nodes.tiflash?.machine.diskBytes,
  };
}

function diskText({ diskBytes, diskIops, diskBytesPerSecond }: CatalogueMachine, role: DesignRole): string {
  const size = exactBytes(diskBytes, planUnits);
  const speeds = [
    ...(diskIops === undefined ? [] : [`iops: ${diskIops}`]),
    ...(diskBytesPerSecond === undefined
      ? []
      : [`bandwidth: ${exactBytes(diskBytesPerSecond, planUnits)}/s`]),
  ];
  // Only the speed of TiKV's disks is judged.
  return role === 'tikv' && speeds.length > 0
    ? `disks: [{ size: ${size}, ${speeds.join(', ')} }]`
    : `disk: ${size}`;
}

export function hardwareText(machine: CatalogueMachine, role: DesignRole): string {
  const { typeName, cpuCores, memoryBytes } = machine;
  const size = typeName
    ? `type: ${typeName}`
    : `cpu: ${cpuCores}, memory: ${exactBytes(memoryBytes, planUnits)}`;
  const disk = role === 'tiproxy' || machine.diskBytes === 0 ? '' : `, ${diskText(machine, role)}`;
  return `{ ${size}${disk} }`;
}

/** Returns the node pools that the candidate's manifest selects, or undefined for TiUP. */
export function candidatePools(wish: Wish, candidate: DesignCandidate): NodePool[] | undefined {
  return wish.options.platform === 'tiup'
    ? undefined
    : nodePoolsOf(layoutOf(wish, candidate), podsOf(candidate));
}

function podsOf({ nodes }: DesignCandidate): Pods {
  return {
    pd: podOf(nodes.pd),
    tikv: podOf(nodes.tikv),
    tidb: podOf(nodes.tidb, false),
    ...(nodes.tiflash && { tiflash: podOf(nodes.tiflash) }),
    ...(nodes.tiproxy && { tiproxy: podOf(nodes.tiproxy, false) }),
    ...(nodes.ticdc && { ticdc: podOf(nodes.ticdc) }),
    ...(nodes.monitoring && { monitoring: podOf(nodes.monitoring) }),
  };
}

function podOf({ machine }: MachineChoice, hasVolume = true) {
  const { cpuCores, memoryBytes, diskBytes } = podShareOf(machine);
  const storage = exactBytes(diskBytes, podUnits);
  return {
    cpu: cpuCores,
    memory: exactBytes(memoryBytes, podUnits),
    node: machine,
    ...(hasVolume && { storage }),
  };
}

/** The units in bytes, largest first. The two lists below name them in the same order, for a plan and for a manifest. */
const unitBytes = [1024 ** 4, 1e12, 1024 ** 3, 1e9, 1024 ** 2, 1e6, 1];
const planUnits = [' TiB', ' TB', ' GiB', ' GB', ' MiB', ' MB', ' B'];
const podUnits = ['Ti', 'T', 'Gi', 'G', 'Mi', 'M', ''];

/** Formats bytes in the largest unit that needs no rounding. */
function exactBytes(bytes: number, units: readonly string[]): string {
  const wholeBytes = Math.floor(bytes);
  const index = unitBytes.findIndex((size) => wholeBytes % size === 0);
  return `${wholeBytes / (unitBytes[index] ?? 1)}${units[index]}`;
}
