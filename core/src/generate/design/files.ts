/** Writes the files of a candidate, and describes the cluster in them. */

import { hoursOfMonth } from '../../answers/size/machines';
import { companionRoles } from '../../base/facts/hardware';
import { podShareOf } from '../../base/facts/pod-share';
import { flowText } from '../../base/text/edit/render';
import type { TiFlashMode } from '../../input/cluster/cluster';
import type { CatalogueMachine } from '../../input/formats/plan/plan';
import type { Description } from '../../model/description/describe';
import type { Component } from '../../model/results/size-result';
import { keepsBackups } from '../../model/sizing/backups/inputs';
import type { InputFile } from '../../workspace/files';
import { clusterFiles, describeWritten } from '../new/cluster-files';
import { exampleAddress, type Layout, share } from '../new/layout';
import { comment } from '../new/messages';
import { bucketPolicy, isOnS3, policyFileName } from '../new/tiflash-s3';
import { versionOf } from './arrangements';
import { readsClose } from './bill/close-reads';
import { type Candidate, type Choice, choicesOf, groupsOf } from './candidate';
import type { Role } from './catalogue';
import { leaderFiles } from './leaders';
import { planLines } from './plan-lines';
import { priceComments } from './price-notes';
import { nodesOn, tidbMemoryBesidePd } from './sharing';
import { levelOf, type Wish } from './wish';

export const fileNames = { topology: 'topology.yaml', plan: 'topology.plan.yaml' } as const;

/** Returns the topology and its plan, plus the S3 bucket policy and the leader files if the design needs them. */
export function filesOf(wish: Wish, candidate: Candidate, layout = layoutOf(wish, candidate)): InputFile[] {
  const { language, platform, name = fileNames.topology } = wish.options;
  const { level, nodes } = candidate;
  const { machines, zones } = layout;
  const purpose = {
    survive: level !== 'host' && level === levelOf(wish) ? level : 'machine',
    machines: { count: machines.length },
    zones: { count: zones.length, ...(wish.plan.sites.length > 0 && { given: zones }) },
  } as const;
  const isTiUP = platform === 'tiup';
  const pods = {
    pd: podOf(nodes.pd),
    tikv: podOf(nodes.tikv),
    tidb: podOf(nodes.tidb, false),
    ...(nodes.tiflash && { tiflash: podOf(nodes.tiflash) }),
    ...(nodes.tiproxy && { tiproxy: podOf(nodes.tiproxy, false) }),
    ...(nodes.ticdc && { ticdc: podOf(nodes.ticdc) }),
    ...(nodes.monitoring && { monitoring: podOf(nodes.monitoring) }),
  };
  const choices = choicesOf(candidate);
  // A manifest names its zones, but not their regions.
  const sites = candidate.places.map(({ zone, region = '' }) => ({ zone, region }));
  const plan = [
    ...priceComments(wish),
    ...planLines(wish.plan.root, {
      'objectives.survive': levelOf(wish),
      'objectives.budget': undefined,
      ...(!layout.hasZones && { 'workload.zone': undefined }),
      ...(!layout.hasZones && readsClose(wish) && { 'workload.replicaRead': undefined }),
      catalogue: undefined,
      sharing: undefined,
      environment: undefined,
      hardware: undefined,
      hosts: undefined,
      sites: isTiUP || machines[0]?.region === undefined ? undefined : flowText(sites),
      'prices.node': undefined,
      ...Object.fromEntries(choices.map(({ role, machine }) => [`prices.${role}`, priceText(machine)])),
      ...(!nodes.monitoring && { 'prices.monitoring': undefined }),
      ...(candidate.tiflash && !isOnS3(layout) && !keepsBackups(wish.plan) && { 'prices.s3': undefined }),
    }),
    ...(isTiUP
      ? [
          ...comment('designed', language, 0),
          'hardware:',
          ...choices.map(({ role, machine }) => `  ${role}: ${hardwareText(machine, role)}`),
        ]
      : (nodes.tikv.machine.diskIops ?? nodes.tikv.machine.diskBytesPerSecond) === undefined
        ? []
        : ['hardware:', `  tikv: { ${diskText(nodes.tikv.machine, 'tikv')} }`]),
  ];
  return [
    ...clusterFiles(layout, { platform, name, purpose, pods, planLines: plan }, language),
    ...(isOnS3(layout) ? [{ path: policyFileName, text: bucketPolicy() }] : []),
    ...leaderFiles(wish, layout),
  ];
}

/** Returns the description that every command would read from the candidate's files. */
export function describeCandidate(wish: Wish, candidate: Candidate): Description {
  return describeWritten(filesOf(wish, candidate));
}

/** Formats a price for a plan, per hour unless the monthly price has clearly fewer digits. */
export function priceText({ price }: Pick<CatalogueMachine, 'price'>): string | undefined {
  if (price === undefined) return undefined;
  const [hourly, monthly] = [price, price * hoursOfMonth].map((value) => `${Number(value.toPrecision(12))}`);
  return (hourly?.length ?? 0) <= (monthly?.length ?? 0) + 3 ? `${hourly} USD/h` : `${monthly} USD/month`;
}

const tiflashModes: Readonly<Partial<Record<Component, TiFlashMode>>> = {
  tiflash: 'coupled',
  'tiflash-write': 'write',
  'tiflash-compute': 'compute',
};

function layoutOf(wish: Wish, candidate: Candidate): Layout {
  const { level, places, replicas, nodes, isPdShared, isIsolatedByHost } = candidate;
  const regions = new Set(places.map(({ region }) => region));
  const hasRegions = regions.size > 1 && !regions.has(undefined);
  const groups = groupsOf(wish, candidate);
  const order = (['pd', 'tidb', 'tikv', 'tiflash', ...companionRoles] as const).flatMap((own) =>
    groups.filter(({ role }) => role === own),
  );
  const machines = places.flatMap(({ zone, region, rack }, place) =>
    order
      .flatMap(({ component, machines: count }) =>
        Array<Component>(share(count, places.length, place)).fill(component),
      )
      .map((component, at) => ({
        address: exampleAddress(place, at),
        zone,
        rack,
        region: hasRegions ? region : undefined,
        pd: at < share(replicas, places.length, place),
        tidb: component === 'tidb',
        tikv: component === 'tikv',
        tiflash: tiflashModes[component],
        tiproxy: component === 'tiproxy',
        ticdc: component === 'ticdc',
        monitoring: component === 'monitoring',
      })),
  );
  const stores = nodesOn(wish, 'tikv', nodes.tikv.machine);
  const monitor = machines.findLastIndex(({ tidb, monitoring }) => (nodes.monitoring ? monitoring : tidb));
  return {
    machines: machines.map((machine, at) => ({ ...machine, monitoring: at === monitor })),
    zones: [...new Set(places.map(({ zone }) => zone))],
    hasZones: level === 'zone' || level === 'region',
    readsClose: readsClose(wish),
    isShared: false,
    stores: nodes.tikv.count,
    copies: replicas,
    // Without isolation, PD rebuilds the copies of a lost zone in the other zones, which would need room for them.
    isolation: places.length >= replicas && !isIsolatedByHost ? level : 'host',
    version: versionOf(wish),
    split: stores > 1 ? { ...nodes.tikv.machine, stores } : undefined,
    tidbMemoryBytes: isPdShared ? tidbMemoryBesidePd(nodes.tidb.machine) : undefined,
    tiflashDiskBytes: nodes.tiflash?.machine.diskBytes,
  };
}

function diskText({ diskBytes, diskIops, diskBytesPerSecond }: CatalogueMachine, role: Role): string {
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

export function hardwareText(machine: CatalogueMachine, role: Role): string {
  const { cpuCores, memoryBytes } = machine;
  const disk = role === 'tiproxy' || machine.diskBytes === 0 ? '' : `, ${diskText(machine, role)}`;
  return `{ cpu: ${cpuCores}, memory: ${exactBytes(memoryBytes, planUnits)}${disk} }`;
}

function podOf({ machine }: Choice, hasVolume = true) {
  const { cpuCores, memoryBytes, diskBytes } = podShareOf(machine);
  const storage = exactBytes(diskBytes, podUnits);
  return { cpu: cpuCores, memory: exactBytes(memoryBytes, podUnits), ...(hasVolume && { storage }) };
}

const sizes = [1024 ** 4, 1e12, 1024 ** 3, 1e9, 1024 ** 2, 1e6, 1];
const planUnits = [' TiB', ' TB', ' GiB', ' GB', ' MiB', ' MB', ' B'];
const podUnits = ['Ti', 'T', 'Gi', 'G', 'Mi', 'M', ''];

/** Formats bytes in the largest unit that needs no rounding. */
function exactBytes(bytes: number, units: readonly string[]): string {
  const whole = Math.floor(bytes);
  const at = sizes.findIndex((size) => whole % size === 0);
  return `${whole / (sizes[at] ?? 1)}${units[at]}`;
}
