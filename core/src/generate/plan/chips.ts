/**
 * Lists the assumptions of an answer that a key of the plan can settle. A report shows each as a chip that asks for
 * the key.
 */

import { assumedFill } from '../../base/facts/assumed-fill';
import { roleName } from '../../base/facts/roles';
import { type Language, type Message, message, render, tr, translate } from '../../base/messages/message';
import { checkEdits, type FileChange } from '../../base/text/edit/checked-edits';
import type { ParsedFile } from '../../base/text/tree/node';
import { printBytes, printNumber, printShare, printValue, roundFamily } from '../../base/units/print';
import { type Description, describeCluster } from '../../model/description/describe';
import { guessedMachines } from '../../model/description/nodes';
import { usualReplicas } from '../../model/description/tiflash/spread';
import { usualRoundTripMs } from '../../model/facts/round-trips';
import type { Condition } from '../../model/results/outcome';
import type { Chip, ChipTopic } from '../../model/results/report';
import { subnetEdits } from '../../rules/labels/subnet-zones';
import { allQuestions } from './ask';
import type { PlannedCluster } from './question';

const messages = {
  bySubnet: tr('zones by subnet'),
  confirm: tr('Write these zones into the plan'),
  hosts: tr('machines in any zone'),
  sites: tr('Nodes in any zone'),
  data: tr('disks {share} full'),
  qps: tr('no queries'),
  growth: tr('no growth'),
  compression: tr('compression {share}'),
  reads: tr('{share} reads'),
  disk: tr('{name} disk not checked'),
  machine: tr('{name} with {cores} cores, {memory}'),
  cores: tr('{name} with {cores} cores'),
  anyMachine: tr('{name} machine not checked'),
  headroom: tr('headroom {share}'),
  cost: tr('simple queries'),
  autocommit: tr('no autocommit'),
  cpu: tr('{name} CPU not measured'),
  noWrites: tr('no writes'),
  cdc: tr('no load on TiCDC'),
  hot: tr('hot data not checked'),
  used: tr('{size} used on each TiKV'),
  ingest: tr('writes of {rate}'),
  inserts: tr('{share} inserts'),
  ceiling: tr('{rows} rows/s a Region'),
  speed: tr('ordinary SSDs'),
  tiflash: tr('{count} TiFlash replicas'),
  sizes: tr('tables of equal size'),
  trip: tr('{ms} ms between {level}s'),
  zone: tr('application in any zone'),
  price: tr('other machines not priced'),
};

/** A key of the plan, its label, the topics that show it, and the other sources in a condition's `rests` that it settles. */
type Row = readonly [key: string, label: Message, topics: readonly ChipTopic[], settles?: readonly string[]];

/** Returns the chips for everything that the files of a cluster leave open, in the best order for answering. */
export function chipsOf(planned: PlannedCluster, language: Language): Chip[] {
  const open = new Map(allQuestions(planned, {}).flatMap((one) => (one.isOpen ? [[one.id, one]] : [])));
  const cluster = describeCluster(planned.cluster, planned.plan);
  return rowsOf(cluster).flatMap(([key, label, topics, settles = []]) => {
    const isGuess = label.template === messages.bySubnet;
    const title = isGuess ? messages.confirm : open.get(key)?.title;
    if (title === undefined) return [];
    const words = { label: render(label, language), question: translate(title, language) };
    return { key, ...words, settles: [key, ...settles], topics, ...(isGuess && { isGuess }) };
  });
}

/**
 * Returns the change to the plan that confirms the zones guessed by subnet. Returns undefined if no zone is guessed
 * or the edit fails.
 */
export function confirmedZones(
  { cluster, plan }: PlannedCluster,
  files: readonly ParsedFile[],
): readonly FileChange[] | undefined {
  const { nodes, demand } = describeCluster(cluster, plan);
  if (guessedMachines(nodes).length === 0) return undefined;
  const checked = checkEdits(subnetEdits(demand.subject.cluster, plan), files);
  return checked.ok ? checked.result : undefined;
}

/** Returns a row for each key that can have a chip. Its label names the value that the answers use while the key is missing. */
function rowsOf(cluster: Description): Row[] {
  const { sheet, subject } = cluster.demand;
  const { knowsData, knowsQueries } = subject.workload;
  const mid = (name: string) => sheet.value(name)?.mid ?? 0;
  const share = (name: string) => ({ share: printShare(mid(name)) });
  const both = ['capacity', 'failures'] as const;
  const writes = ['capacity', 'writes'] as const;
  const growth: Row = ['workload.growth', message(messages.growth), writes];
  const rate = mid('write_rate');
  const ingest = message(rate > 0 ? messages.ingest : messages.noWrites, {
    rate: printValue(rate, 'byteRate'),
  });
  return [
    ['hosts', message(guessedMachines(cluster.nodes).length > 0 ? messages.bySubnet : messages.hosts), both],
    ['sites', message(messages.sites), both],
    ['workload.data', message(messages.data, { share: printShare(assumedFill.mid) }), both, ['workload']],
    ['workload.qps', message(messages.qps), both, ['workload']],
    ...(knowsData ? [growth] : []),
    ['formulas.compression_ratio', message(messages.compression, share('compression_ratio')), writes],
    ['workload.reads', message(messages.reads, share('read_share')), writes],
    ...hardwareRows(cluster),
    ['objectives.headroom', message(messages.headroom, share('headroom')), ['capacity']],
    ['workload.hotData', message(messages.hot), ['capacity']],
    ['observed.storeUsed', message(messages.used, { size: printBytes(mid('storage_per_store')) }), []],
    // If the QPS is known, the write rate is derived from it.
    ['observed.ingest', ingest, knowsQueries ? [] : ['capacity']],
    ['formulas.insert_share', message(messages.inserts, share('insert_share')), []],
    [
      'formulas.hot_region_rows',
      message(messages.ceiling, { rows: printNumber(mid('hot_region_rows')) }),
      [],
    ],
    ['prices.node', message(messages.price), ['capacity']],
    ['workload.costPerQuery', message(messages.cost), ['capacity']],
    ['workload.autocommit', message(messages.autocommit), ['capacity']],
    ['workload.cdc', message(messages.cdc), ['capacity']],
    ...(['tidb', 'tikv', 'tiflash'] as const).map((role): Row => {
      const label = message(messages.cpu, { name: roleName(role) });
      return [`observed.${role}Cpu`, label, both, ['observed']];
    }),
    ...Object.entries(usualRoundTripMs).map(
      ([level, ms]): Row => [`network.${level}`, message(messages.trip, { level, ms: ms.mid }), ['capacity']],
    ),
    ['workload.zone', message(messages.zone), ['capacity']],
    [
      'hardware.tikv.disks',
      message(messages.speed),
      ['writes'],
      ['hardware.tikv.disks.iops', 'hardware.tikv.disks.bandwidth'],
    ],
    ['workload.tables[].tiflash', message(messages.tiflash, { count: usualReplicas }), ['capacity']],
    ['workload.tables[].row', message(messages.sizes), ['capacity'], ['workload.tables', 'workload']],
  ];
}

const machineRoles = ['tikv', 'tiflash', 'tidb', 'pd', 'tiproxy', 'ticdc', 'monitoring'] as const;

/** Returns the rows for the disk, memory and cores of each component. A machine's size applies to all components on it. */
function hardwareRows({ nodes, hardware, demand: { sheet } }: Description): Row[] {
  return machineRoles.flatMap((role): Row[] => {
    const own = nodes.filter((node) => node.role === role);
    const machines = new Set(own.map(({ machine }) => machine));
    const roles = new Set(nodes.filter(({ machine }) => machines.has(machine)).map((node) => node.role));
    const keys = (what: string) => [...roles].map((one) => `hardware.${one}.${what}`);
    const ofCores = own.every(({ id }) => hardware.get(id)?.cores.length) ? [] : ['hardware', ...keys('cpu')];
    const [cores, memory] = ['cores', 'memory'].map((what) => sheet.value(`${role}_node_${what}`)?.mid);
    const args = {
      name: roleName(role),
      cores: printNumber(cores ?? 0),
      memory: printBytes(memory ?? 0, roundFamily(memory ?? 0)),
    };
    const isStore = role === 'tikv' || role === 'tiflash';
    return [
      [
        `hardware.${role}.disk`,
        message(messages.disk, args),
        ['capacity'],
        isStore ? ['hardware', `hardware.${role}.disks`] : [],
      ],
      [
        `hardware.${role}.memory`,
        message(cores && memory ? messages.machine : messages.anyMachine, args),
        ['capacity'],
        [...keys('memory'), ...ofCores],
      ],
      [
        `hardware.${role}.cpu`,
        message(cores ? messages.cores : messages.anyMachine, args),
        ['capacity'],
        ['hardware', ...keys('cpu')],
      ],
    ];
  });
}

/** The chips of one answer, grouped by importance. */
export interface RankedChips {
  /** The chips without which the verdict is unknown. */
  readonly needed: readonly Chip[];
  /** The chips that could change the mark of a condition. */
  readonly turning: readonly Chip[];
  /** The chips that change only figures. */
  readonly others: readonly Chip[];
}

/** Ranks the chips of an answer. `measured` lists the keys that would narrow the answer's ranges, best first. */
export function rankChips(
  chips: readonly Chip[],
  conditions: readonly Condition[],
  topics: readonly ChipTopic[],
  measured: readonly string[] = [],
): RankedChips {
  const left = new Set(chips);
  const take = (isWanted: (chip: Chip) => boolean) =>
    [...left].filter((chip) => isWanted(chip) && left.delete(chip));
  const settling = (sources: readonly string[]) =>
    take(({ settles }) => settles.some((source) => sources.includes(source)));
  const open = conditions.filter(({ status }) => status === 'unknown');
  return {
    needed: settling(open.flatMap(({ rests }) => rests)),
    turning: settling(conditions.flatMap(({ rests }) => rests)),
    others: [
      ...measured.flatMap((key) => settling([key])),
      ...take((chip) => chip.topics.some((topic) => topics.includes(topic))),
    ],
  };
}
