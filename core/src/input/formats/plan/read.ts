/** Reads `<topology>.plan.yaml`. Invalid values become findings, and valid values are used. */

import { present } from '../../../base/collections/present';
import { costsPerQuery } from '../../../base/facts/query-costs';
import type { Finding } from '../../../base/findings/finding';
import { type Message, tr } from '../../../base/messages/message';
import { parseFile } from '../../../base/text/parse';
import type { MapNode, ParsedFile } from '../../../base/text/tree/node';
import { firstDocumentPlace } from '../../../base/text/tree/place';
import {
  asMap,
  asScalar,
  asSequence,
  entries,
  find,
  firstToken,
  resolve,
  scalarAt,
} from '../../../base/text/tree/walk';
import { profiles } from '../../../engines/formula/catalogue';
import { surviveLevel } from '../../cluster/survive-objective';
import { type Codes, schemaError } from '../schema/messages';
import { validate } from '../schema/validate';
import { checkAnalytics, checkContradictions, checkStatements } from './contradictions';
import { checkFormulas, readFormulas } from './formulas';
import { planTree } from './keys';
import { otherSizeKeys, otherSizes } from './other-sizes';
import type {
  CatalogueMachine,
  Disk,
  Hardware,
  HostPlan,
  Plan,
  ScheduledNodes,
  Site,
  Statements,
  Table,
  Workload,
} from './plan';
import { type AnalyticQuery, memoryRoles } from './plan';
import { planCodes, Reader } from './reader';

export interface PlanFile {
  readonly plan: Plan;
  readonly findings: readonly Finding[];
}

/** Reads the first document of a file that is known to be a plan (`isPlan`). */
export function readPlan(parsed: ParsedFile): PlanFile {
  const root = asMap(parsed.documents[0]?.root);
  const place = firstDocumentPlace(parsed);
  const at = new Reader(root, planTree);
  const formulas = readFormulas(at.below('formulas').map);
  const plan = present<Plan>({
    path: parsed.path,
    place,
    root,
    version: at.text('version'),
    proxy: at.text('proxy'),
    environment: at.text('environment'),
    workload: readWorkload(at.below('workload')),
    observed: readObserved(at.below('observed')),
    objectives: readObjectives(at.below('objectives')),
    backups: readBackups(at.below('backups')),
    hardware: new Map(at.below('hardware').each((inner, key) => [key, readHardware(inner)] as const)),
    hosts: new Map(at.below('hosts').each((inner, key, pair) => [key, readHost(inner, pair)] as const)),
    sites: at.items('sites', readSite),
    catalogue: at.items('catalogue', readCatalogueMachine),
    catalogueName: at.text('catalogue'),
    sharing:
      asSequence(find(root, 'sharing')?.value)?.items.flatMap((item) => asScalar(item)?.text ?? []) ?? [],
    network: readNetwork(at.below('network')),
    failures: readFailures(at.below('failures')),
    prices: readPrices(at.below('prices')),
    computeNodes: at.below('schedule').items('computeNodes', readScheduled),
    profile: at.word('profile', profiles),
    formulas,
  });
  const findings = [
    ...validate(parsed.documents[0]?.root, planTree, planCodes, 'plan'),
    ...checkStatements(plan, planCodes),
    ...checkAnalytics(plan, planCodes),
    ...checkCatalogue(root, planCodes),
    ...checkContradictions(plan, planCodes),
    ...checkFormulas(formulas),
  ];
  return { plan, findings };
}

function readWorkload(at: Reader): Workload {
  const cdc = at.text('cdc');
  return present<Workload>({
    ...readData(at),
    hotData: at.quantity('hotData', 'share') ?? at.quantity('hotData', 'bytes'),
    growth: at.quantity('growth', 'growth') ?? at.quantity('growth', 'byteRate'),
    qps: at.quantity('qps', 'rate'),
    qpsGrowth: at.quantity('qpsGrowth', 'growth'),
    connections: at.quantity('connections', 'count'),
    tableCount: at.quantity('tableCount', 'count'),
    cdc: cdc?.value === 'all' ? { ...cdc, value: 'all' } : at.quantity('cdc', 'rate'),
    reads: at.quantity('reads', 'share'),
    statements: readStatements(at.below('statements')),
    costPerQuery: at.word('costPerQuery', costsPerQuery),
    autocommit: at.quantity('autocommit', 'share'),
    replicaRead: at.text('replicaRead'),
    zone: at.text('zone'),
    tables: at.items('tables', readTable),
    analytics: at.items('analytics', readAnalyticQuery),
  });
}

function readData(at: Reader): Pick<Workload, 'data' | 'dataFrom'> {
  const data = at.quantity('data', 'bytes');
  if (data !== undefined) return { data };
  for (const key of otherSizeKeys) {
    const size = at.quantity(key, 'bytes');
    if (size === undefined) continue;
    const { low, mid, high } = size.value;
    const { factor } = otherSizes[key];
    const value = { ...size.value, low: low * factor.low, mid: mid * factor.mid, high: high * factor.high };
    return { data: { ...size, value }, dataFrom: key };
  }
  return {};
}

function readStatements(at: Reader): Statements | undefined {
  if (at.map === undefined || at.map.pairs.length === 0) return undefined;
  return present<Statements>({
    pointGet: at.quantity('pointGet', 'share'),
    rangeScan: at.quantity('rangeScan', 'share'),
    write: at.quantity('write', 'share'),
  });
}

function readAnalyticQuery(at: Reader, place: MapNode): AnalyticQuery {
  return present<AnalyticQuery>({
    place,
    rows: at.quantity('rows', 'count'),
    costPerQuery: at.word('costPerQuery', costsPerQuery),
    cpuTime: at.quantity('cpuTime', 'duration'),
    perHour: at.quantity('perHour', 'count'),
    atOnce: at.integer('atOnce'),
    within: at.quantity('within', 'duration'),
  });
}

function readTable(at: Reader, place: MapNode): Table {
  return present<Table>({
    place,
    name: at.text('name'),
    rows: at.quantity('rows', 'count'),
    row: at.quantity('row', 'bytes'),
    primary: at.text('primary'),
    clustered: at.boolean('clustered'),
    indexes: at.integer('indexes'),
    partitions: at.integer('partitions'),
    tiflash: at.integer('tiflash'),
  });
}

function readObserved(at: Reader): Plan['observed'] {
  return present<Plan['observed']>({
    regions: at.quantity('regions', 'count'),
    storeUsed: at.quantity('storeUsed', 'bytes'),
    ingest: at.quantity('ingest', 'byteRate'),
    qps: at.quantity('qps', 'rate'),
    tidbCpu: at.quantity('tidbCpu', 'share'),
    tikvCpu: at.quantity('tikvCpu', 'share'),
    tiflashCpu: at.quantity('tiflashCpu', 'share'),
    tiflashDiskBandwidth: at.quantity('tiflashDiskBandwidth', 'share'),
    tiflashNetwork: at.quantity('tiflashNetwork', 'share'),
    ...Object.fromEntries(
      memoryRoles.map((role) => [`${role}Memory`, at.quantity(`${role}Memory`, 'bytes')]),
    ),
  });
}

function readObjectives(at: Reader): Plan['objectives'] {
  const survive = at.text('survive');
  return present<Plan['objectives']>({
    survive: survive && { ...survive, ...surviveLevel(survive.value) },
    rto: at.quantity('rto', 'duration'),
    rpo: at.quantity('rpo', 'duration'),
    restore: at.quantity('restore', 'duration'),
    p99: at.quantity('p99', 'duration'),
    headroom: at.quantity('headroom', 'share'),
    budget: at.quantity('budget', 'nodePrice'),
  });
}

function readBackups(at: Reader): Plan['backups'] {
  return present<Plan['backups']>({
    snapshots: at.integer('snapshots'),
    log: at.quantity('log', 'duration'),
  });
}

function readHardware(at: Reader): Hardware {
  const one = at.quantity('disk', 'bytes');
  const listed = at.items('disks', (inner) =>
    present<Disk>({
      path: inner.text('path'),
      size: inner.quantity('size', 'bytes'),
      iops: inner.quantity('iops', 'rate'),
      bandwidth: inner.quantity('bandwidth', 'byteRate'),
    }),
  );
  return present<Hardware>({
    cpu: at.quantity('cpu', 'cores'),
    memory: at.quantity('memory', 'bytes'),
    disks: one === undefined ? listed : [{ size: one }, ...listed],
    numa: at.integer('numa'),
  });
}

function readHost(at: Reader, pair: MapNode['pairs'][number]): HostPlan {
  return {
    ...readHardware(at),
    key: pair.key,
    labels: entries(at.below('labels').map).flatMap(({ key, value }) => {
      const scalar = asScalar(value);
      if (scalar === undefined || scalar.text === '') return [];
      return [{ key: key.text, value: scalar.text, keyAt: key, valueAt: scalar }];
    }),
  };
}

function readSite(at: Reader): Site | undefined {
  const zone = at.text('zone');
  return zone && present<Site>({ zone: zone.value, region: at.text('region')?.value, at: zone.at });
}

function readCatalogueMachine(at: Reader, map: MapNode): CatalogueMachine | undefined {
  const name = at.text('name')?.value;
  const cpuCores = at.quantity('cpu', 'cores')?.value.mid;
  const memoryBytes = at.quantity('memory', 'bytes')?.value.mid;
  if (name === undefined || cpuCores === undefined || memoryBytes === undefined) return undefined;
  return present<CatalogueMachine>({
    name,
    cpuCores,
    memoryBytes,
    diskBytes: at.quantity('disk', 'bytes')?.value.mid ?? 0,
    diskIops: at.quantity('iops', 'rate')?.value.mid,
    diskBytesPerSecond: at.quantity('bandwidth', 'byteRate')?.value.mid,
    price: at.quantity('price', 'nodePrice')?.value.mid,
    for: asSequence(find(map, 'for')?.value)?.items.flatMap((item) => asScalar(item)?.text ?? []),
    available: at.integer('available')?.value,
  });
}

function readNetwork(at: Reader): Plan['network'] {
  return present<Plan['network']>({
    host: at.quantity('host', 'duration'),
    zone: at.quantity('zone', 'duration'),
    region: at.quantity('region', 'duration'),
    bandwidth: at.quantity('bandwidth', 'byteRate'),
  });
}

function readFailures(at: Reader): Plan['failures'] {
  const levels = at.each((_inner, key) => ({ key, value: at.quantity(key, 'frequency') }));
  return present<Plan['failures']>({
    repair: at.quantity('repair', 'duration'),
    levels: new Map(levels.flatMap(({ key, value }) => (value === undefined ? [] : [[key, value] as const]))),
  });
}

function readPrices(at: Reader): Plan['prices'] {
  const nodes = at.each((_inner, key) => ({ key, value: at.quantity(key, 'nodePrice') }));
  return present<Plan['prices']>({
    nodes: new Map(nodes.flatMap(({ key, value }) => (value === undefined ? [] : [[key, value] as const]))),
    s3: at.quantity('s3', 'storagePrice'),
    traffic: at.quantity('traffic', 'trafficPrice'),
  });
}

function readScheduled(at: Reader): ScheduledNodes | undefined {
  const hours = at.text('hours');
  const [from, to] = (hours?.value ?? '').split('-').map(Number);
  const replicas = at.integer('replicas')?.value;
  if (hours?.at === undefined || from === undefined || to === undefined || replicas === undefined)
    return undefined;
  return { from, to, replicas, at: hours.at };
}

const messages = {
  empty: tr('The catalogue has no machine. List at least one, or write `catalogue: generic`'),
  missing: tr('This machine has no {key}. Each needs name, cpu and memory'),
  twice: tr('Another machine is named “{name}” too'),
  noPrice: tr('This machine has no price, but others have one. Give a price for all or for none'),
};

/** Returns the errors in the `catalogue` of a plan. */
function checkCatalogue(root: MapNode | undefined, codes: Codes): Finding[] {
  const pair = find(root, 'catalogue');
  if (pair === undefined) return [];
  const value = resolve(pair.value);
  if (value?.kind === 'map' || asScalar(value)?.text) return [];
  const machines = (asSequence(value)?.items ?? []).flatMap((item) => asMap(item) ?? []);
  if (machines.length === 0) return [schemaError(codes.value, pair.key, messages.empty)];
  const isPriced = machines.some((machine) => find(machine, 'price') !== undefined);
  const names = new Set<string>();
  return machines.flatMap((machine): Finding[] => {
    const name = scalarAt(machine, 'name');
    const at = name ?? firstToken(machine);
    const key = ['name', 'cpu', 'memory'].find((one) => find(machine, one) === undefined);
    if (key !== undefined) return [schemaError(codes.value, at, messages.missing, { key })];
    if (name === undefined) return [];
    if (names.has(name.text)) return [schemaError(codes.value, at, messages.twice, { name: name.text })];
    names.add(name.text);
    return isPriced && find(machine, 'price') === undefined
      ? [schemaError(codes.value, at, messages.noPrice)]
      : [];
  });
}

/** Returns the first error that the reader finds in the text of a plan. */
export function firstPlanError(text: string): Message | undefined {
  const { findings } = readPlan(parseFile('topology.plan.yaml', text));
  return findings.find(({ severity }) => severity === 'error')?.message;
}
