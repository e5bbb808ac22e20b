/** Describes the peak load and the fullest disk of a simulation. */

import { message, tr, trAs } from '../../../base/messages/message';
import { printShare } from '../../../base/units/print';
import { markOf } from '../../../model/results/outcome';
import { busyShare, loadName } from '../../../model/results/overload';
import { resourceNames } from '../../../model/results/resource';
import type { LoadResult, SimulateResult } from '../../../model/results/results';
import type { Statement } from '../../summary';
import { statementsOf } from '../parts';
import type { SimulationFigure } from './figure';

const messages = {
  resource: tr('{scope}’s {resource}'),
  resourceIn: tr('{resource} of {scope}'),
  disks: tr('{scope}’s disks'),
  fullestDisk: tr('Fullest disk'),
  rises: tr('{share}, up from {before}'),
  fills: tr('{share} full, up from {before}'),
  staysFull: tr('{share} full'),
  full: trAs('after a share of a disk', 'full'),
  upFrom: tr('up from {before}'),
  asBefore: tr('as before'),
  store: tr('store {address}'),
  fullest: tr('The disk of store {address} is the fullest, and gets {share} full.'),
  takesOver: tr(
    '{scope} uses {before} of its {resource} even with all nodes up, and fewer nodes must now do the same work.',
  ),
  rebuilds: tr('PD rebuilds the missing replicas on {scope}, which must then take their writes too.'),
  lacks: tr('The load needs more {resource} than {scope} has.'),
  tooFull: tr(
    'A store refuses writes when its disk is full, and too few other replicas are left to take them.',
  ),
};

/** The smallest growth of a disk's fill, as a fraction, that is reported. */
const minReportedGrowth = 0.005;

function busiestOf(load: readonly LoadResult[]): LoadResult | undefined {
  return load.reduce((most, next) => (most && most.peak >= next.peak ? most : next), load[0]);
}

/** Returns the use above which a resource is busy. A TiKV's disk is so from the fill at which PD stops filling it. */
function busyAbove({ stores, lowSpaceRatio = 1 }: SimulateResult, { scope, resource }: LoadResult): number {
  const isTikv = scope === 'tikv' || stores.some(({ address, role }) => address === scope && role === 'tikv');
  return resource === 'disk-space' && isTikv ? Math.min(busyShare, lowSpaceRatio) : busyShare;
}

/** Returns the busiest resource. A disk counts only if it is nearly full or gets fuller. */
function peakLoad(result: SimulateResult): LoadResult | undefined {
  return busiestOf(
    result.load.filter(
      (one) =>
        one.resource !== 'disk-space' ||
        one.peak > Math.min(busyAbove(result, one), one.before + minReportedGrowth),
    ),
  );
}

function isStoreDisk({ stores }: SimulateResult, { scope, resource }: LoadResult): boolean {
  return resource === 'disk-space' && stores.some(({ address }) => address === scope);
}

/** Says why the nodes are overloaded, and names the fullest disk if the figure does not. */
export function loadStatements(result: SimulateResult): Statement[] {
  const { load, operations, writes, outcome, failure } = result;
  const busiest = peakLoad(result);
  const disk = busiestOf(load.filter((one) => isStoreDisk(result, one)));
  const isNearlyFull = disk !== undefined && disk.peak > busyAbove(result, disk);
  const namesDisk =
    disk !== busiest && !writes && (isNearlyFull || operations.some(({ bytes }) => bytes > 0));
  const overload = ({ resource, before, peak, dueTo, ...name }: LoadResult) => {
    const args = {
      scope: loadName(name),
      resource: message(resourceNames[resource]),
      before: printShare(before),
    };
    if (resource === 'disk-space') return outcome.status === 'failed' && message(messages.tooFull);
    if (dueTo === 'repair') return message(messages.rebuilds, args);
    if (failure !== '' && peak > before) return message(messages.takesOver, args);
    return peak > 1 && message(messages.lacks, args);
  };
  return [
    ...statementsOf(
      { id: 'overload', topic: 'load:cause', part: 'why' },
      outcome.decidedBy === 'load' && busiest && overload(busiest),
    ),
    ...statementsOf(
      {
        id: 'fullest-disk',
        topic: 'disks:fullest',
        part: isNearlyFull ? 'also' : 'why',
        rank: 'main',
        status: isNearlyFull ? markOf(result, 'repair') : undefined,
      },
      disk &&
        namesDisk &&
        message(messages.fullest, { address: disk.scope, share: printShare(disk.peak, 'rough') }),
    ),
  ];
}

/** Returns the figure of the busiest resource. There is none if the load is unknown. */
export function loadFigure(result: SimulateResult): SimulationFigure | undefined {
  const busiest = peakLoad(result);
  if (busiest === undefined) return undefined;
  const { scope, resource, before, peak } = busiest;
  const [isDisk, isOneStore] = [resource === 'disk-space', isStoreDisk(result, busiest)];
  const status =
    peak > busyAbove(result, busiest) ? (markOf(result, 'load') ?? markOf(result, 'repair')) : undefined;
  // A headline may have the share of a busy resource, with its decimal.
  const print = (value: number) => printShare(value, status ? 'usual' : 'rough');
  const args = { share: print(peak), before: print(before) };
  const rises = peak > before && args.share.text !== args.before.text;
  const steady = isDisk ? message(messages.staysFull, args) : args.share;
  const name = loadName(busiest);
  const ofResource = typeof name === 'string' ? messages.resource : messages.resourceIn;
  const label = message(isOneStore ? messages.fullestDisk : isDisk ? messages.disks : ofResource, {
    scope: name,
    resource: message(resourceNames[resource]),
  });
  const [value, earlier] = [printShare(peak, 'rough'), printShare(before, 'rough')];
  const change = value.text === earlier.text ? messages.asBefore : messages.upFrom;
  return {
    id: 'figure-load',
    topic: 'load',
    part: 'figures',
    label,
    text: rises ? message(isDisk ? messages.fills : messages.rises, args) : steady,
    note: isOneStore ? message(messages.store, { address: scope }) : undefined,
    status,
    rank: rises ? undefined : 'detail',
    large: {
      id: 'load',
      label,
      value,
      suffix: isDisk ? message(messages.full) : undefined,
      note: peak < before ? undefined : message(change, { before: earlier }),
      status,
    },
  };
}
