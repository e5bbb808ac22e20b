/** Describes the peak load and the fullest disk of a simulation. */

import { formatIn, type Language, render, tr } from '../../../base/messages/message';
import { printShare } from '../../../base/units/print';
import { markOf } from '../../../model/results/outcome';
import { busyShare } from '../../../model/results/overload';
import { resourceNames } from '../../../model/results/resource';
import type { LoadResult, SimulateResult } from '../../../model/results/results';
import { scopeName } from '../../../model/sizing/components';
import type { Value } from '../../summary';

const messages = {
  fullest: tr('The fullest disk is that of {address}, at {share}.'),
  unknown: tr('unknown'),
  noLoad: tr('the QPS or the cores are not given'),
  used: tr('{resource} {share}'),
  loadOf: tr('{scope}, was {share}'),
};

/** The smallest growth of a disk's fill, as a fraction, that is reported. */
const minReportedGrowth = 0.005;

function busiestOf(load: readonly LoadResult[]): LoadResult | undefined {
  return load.reduce((most, next) => (most && most.peak >= next.peak ? most : next), load[0]);
}

/** Returns the busiest resource. A disk counts only if it is nearly full or gets fuller. */
function peakLoad({ load }: SimulateResult): LoadResult | undefined {
  return busiestOf(
    load.filter(
      ({ resource, before, peak }) =>
        resource !== 'disk-space' || peak > Math.min(busyShare, before + minReportedGrowth),
    ),
  );
}

/**
 * Returns a note on the fullest disk, if that disk is nearly full or an operation moved data. Returns no note if a
 * figure already shows the disk.
 */
export function fullestDiskNote(result: SimulateResult, language: Language): Value[] {
  const { load, stores, operations, writes } = result;
  const addresses = new Set(stores.map(({ address }) => address));
  const disk = busiestOf(
    load.filter(({ scope, resource }) => resource === 'disk-space' && addresses.has(scope)),
  );
  if (disk === undefined || disk === peakLoad(result) || writes !== undefined) return [];
  const text = formatIn(language)(messages.fullest, { address: disk.scope, share: printShare(disk.peak) });
  if (disk.peak > busyShare) return [{ text, status: markOf(result, 'repair') }];
  return operations.some(({ bytes }) => bytes > 0) ? [{ text }] : [];
}

/** Returns the figure *Peak load*: the busiest resource, with its use before the failure. */
export function loadValue(result: SimulateResult, language: Language): Value {
  const format = formatIn(language);
  const share = (value: number) => render(printShare(value), language);
  const busiest = peakLoad(result);
  // A verdict that depends on an unknown load names it as an assumption, so the figure would only repeat that.
  if (busiest === undefined)
    return { text: format(messages.unknown), note: format(messages.noLoad), isDetail: true };
  const { scope, resource, before, peak } = busiest;
  const name = format(resourceNames[resource]).trim();
  return {
    text: format(messages.used, { resource: name, share: share(peak) }),
    status: peak > busyShare ? (markOf(result, 'load') ?? markOf(result, 'repair')) : undefined,
    note:
      share(before) === share(peak)
        ? scopeName(scope)
        : format(messages.loadOf, { scope: scopeName(scope), share: share(before) }),
  };
}
