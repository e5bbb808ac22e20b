/** Decides which series of a history are used space, and so are added up. */

import { groupBy } from '../../../../base/collections/maps';
import { sum } from '../../../../base/collections/sum';
import { addressIn, type KnownStore, namesTiflash } from '../known';
import { groupsOf, identityOf, type SeriesGroup } from './groups';
import { type SizeSeries, statisticsOf } from './series';
import { partsOf } from './sums';

type Series = readonly SizeSeries[];

/** A column whose values are those of others, added up. */
export interface Sum {
  readonly total: SizeSeries;
  readonly parts: Series;
  /** The parts that are not used space. */
  readonly foreign: Series;
}

export interface UsedSeries {
  /** The series to add up. Empty if there is none, or if the user must choose among `choices`. */
  readonly added: Series;
  /** The stores or zones of the file. They differ from `added` if only the total is complete. */
  readonly parts: Series;
  readonly total?: SizeSeries;
  readonly available: Series;
  readonly capacity: Series;
  /** The sizes of other things, such as backups. */
  readonly others: Series;
  readonly sums: readonly Sum[];
  /** The names of the columns with sizes. */
  readonly choices: readonly string[];
}

/** Even an empty store takes more. Smaller figures are counts, or lack their unit. */
const minBytes = 1e7;
const maxBytes = 1e17;

/** Of the columns whose names do not say so, only this many of the largest are tried as totals. */
const maxUnnamedTotals = 4;

const seriesIn = (groups: readonly SeriesGroup[]) => groups.flatMap(({ series }) => series);
const sizeOf = ({ series }: SeriesGroup) => sum(series.map(({ most }) => most));
const changesOf = ({ series }: SeriesGroup) => Math.max(...series.map(({ changes }) => changes));
const isSingle = ({ series }: SeriesGroup) => series.length === 1;
const isUsed = ({ measure }: SeriesGroup) => measure === 'used';
/** Returns whether a column says that it has all the used space, as `Used` and `TiKV` do and `tikv-1` does not. */
const claimsAll = (group: SeriesGroup) =>
  isSingle(group) && (isUsed(group) || group.namesTikv) && !/[#@<]/.test(group.shape);

/** Returns the used space among the series of a file. `chosen` has the names or numbers that the user gave. */
export function usedSeriesOf(
  all: Series,
  stores: readonly KnownStore[],
  chosen: readonly string[],
): UsedSeries {
  const sizes = withoutRepeats(all.filter(({ most }) => most >= minBytes && most <= maxBytes));
  const groups = groupsOf(sizes, stores).filter(({ measure }) => measure !== 'derived');
  const available = groups.filter(({ measure }) => measure === 'available');
  const others = groups.filter(({ measure }) => measure === 'other');
  const ofDisks = groups.filter((group) => !others.includes(group));
  const steady = ofDisks.filter((group) => isCapacity(group, ofDisks));
  const sums = sumsAmong(groups.filter((group) => !steady.includes(group)));
  const capacity = [
    ...steady,
    ...sums.flatMap(({ total, parts }) =>
      !isUsed(total) && parts.some((one) => available.includes(one)) ? total : [],
    ),
  ];
  const choosable = sizes.filter(({ name }) => !namesTiflash(name, stores));
  const known = {
    available: available.toSorted((a, b) => b.series.length - a.series.length)[0]?.series ?? [],
    capacity: capacity[0]?.series ?? [],
    others: seriesIn(others),
    sums: sums.flatMap(({ total, parts, foreign }) =>
      total.series.map((one) => ({ total: one, parts: seriesIn(parts), foreign: seriesIn(foreign) })),
    ),
    choices: [...new Set(choosable.map(({ column }) => column.name))],
  };
  if (chosen.length > 0) {
    const picked = chosen.map((name) => seriesNamed(choosable, name));
    const added = picked.every(({ length }) => length > 0) ? [...new Set(picked.flat())] : [];
    return { ...known, added, parts: added };
  }
  // A column that says `Used` counts although it includes logs, unless one of its parts has the used space alone.
  const mixed = sums.flatMap(({ total, parts, foreign }) =>
    foreign.length > 0 &&
    (total.isTotal || !isUsed(total) || parts.some((one) => !foreign.includes(one) && claimsAll(one)))
      ? total
      : [],
  );
  const excluded = new Set([...available, ...capacity, ...mixed]);
  const candidates = preferred(
    ofDisks.filter((group) => !excluded.has(group)),
    [({ includesOther }) => !includesOther],
  );
  if (candidates.length === 0 && sizes.length === seriesIn([...available, ...capacity]).length)
    return { ...known, added: [], parts: [], choices: [] };
  const whole = sums.filter(({ total, foreign }) => foreign.length === 0 && candidates.includes(total));
  return { ...known, ...(byTotal(candidates, whole) ?? byNames(candidates)) };
}

/** Returns whether a group is the size of the disks. As in the output of `df`, it may be called `Size` or `Total`. */
function isCapacity(group: SeriesGroup, all: readonly SeriesGroup[]): boolean {
  if (isUsed(group) || group.measure === 'available') return false;
  // Disks change seldom, and the data all the time.
  const isSteady = all.some((other) => changesOf(other) > 2 * changesOf(group));
  if (group.measure !== 'capacity') return isSteady && (group.isTotal || /size/.test(group.shape));
  return isSteady || changesOf(group) + 1 <= Math.max(1, ...group.series.map(({ count }) => count / 4));
}

interface GroupSum {
  readonly total: SeriesGroup;
  readonly parts: readonly SeriesGroup[];
  readonly foreign: readonly SeriesGroup[];
}

/** Returns the columns that are the sum of others, the largest first. */
function sumsAmong(groups: readonly SeriesGroup[]): GroupSum[] {
  const isForeign = ({ measure }: SeriesGroup) => measure === 'other' || measure === 'available';
  return groups
    .filter((group) => isSingle(group) && !isForeign(group))
    .sort((a, b) => sizeOf(b) - sizeOf(a))
    .filter((group, rank) => rank < (group.isTotal ? 4 : 1) * maxUnnamedTotals)
    .flatMap((total) => {
      const rest = groups.filter((group) => group !== total);
      const parts = total.series[0] && partsOf(total.series[0], rest, total.isTotal ? 1 : 2);
      if (!parts) return [];
      // Beside `Used`, a part with an unknown name is something else.
      const hasOwn = !isUsed(total) && parts.some((part) => claimsAll(part) && !isForeign(part));
      const foreign = parts.filter((part) => isForeign(part) || (hasOwn && !isUsed(part) && !part.namesTikv));
      return { total, parts, foreign };
    });
}

type Choice = Pick<UsedSeries, 'added' | 'parts' | 'total'>;

/** Chooses the column that is the sum of others, or else the only one whose name says that it is the total. */
function byTotal(
  candidates: readonly SeriesGroup[],
  [largest, ...smaller]: readonly GroupSum[],
): Choice | undefined {
  const named = preferred(
    candidates.filter((group) => isSingle(group) && group.isTotal && group.measure !== 'capacity'),
    [isUsed],
  );
  const group = largest?.total ?? (named.length === 1 ? named[0] : undefined);
  const total = group?.series[0];
  if (!group || !total) return undefined;
  const rest = candidates.filter((one) => one !== group && !largest?.parts.includes(one));
  if (!isUsed(group) && rest.some((one) => isSingle(one) && isUsed(one))) return undefined;
  if (largest === undefined) {
    // A total that is larger than the used space of the stores has something else in it.
    const outranks = (one: SeriesGroup) => isUsed(one) || sizeOf(one) > 1.1 * total.most;
    if (!isUsed(group) && rest.some(outranks)) return undefined;
    return { added: [total], parts: rest.find((one) => !isSingle(one))?.series ?? [], total };
  }
  // The totals of two zones are each only a part.
  const isWithin = (one: GroupSum) => [one.total, ...one.parts].some((part) => largest.parts.includes(part));
  const parts = seriesIn(largest.parts);
  if (!smaller.every(isWithin) || !canBeAdded(parts.filter(identityOf))) return undefined;
  // The parts also show when stores come or go.
  return { added: parts.some(({ count }) => count >= total.count) ? parts : [total], parts, total };
}

/** Chooses the one group that its name sets above the others. */
function byNames(candidates: readonly SeriesGroup[]): Choice {
  const [best, rival] = preferred(candidates, [
    ({ shape, measure }) => /^@(?:-store-#)?(?: value)?$/.test(shape) && measure !== 'capacity',
    isUsed,
    (group) => !isSingle(group),
    ({ namesTikv }) => namesTikv,
    ({ shape, series }) => series.length === 1 || !/total|小计|合计/.test(shape),
  ]);
  const added = best && !rival && canBeAdded(best.series) ? best.series : [];
  return { added, parts: added };
}

/** Narrows the groups by each test in turn that any of them passes. */
function preferred(
  groups: readonly SeriesGroup[],
  tests: readonly ((group: SeriesGroup) => boolean)[],
): readonly SeriesGroup[] {
  return tests.reduce((left, test) => (left.some(test) ? left.filter(test) : left), groups);
}

/** Returns whether the series are known to be different stores or zones. Two columns of one name may be anything. */
function canBeAdded(series: Series): boolean {
  return [...groupBy(series, identityOf)].every(([name, [first, ...others]]) => {
    // PD keeps stores at about one size, which is all that a file without a header can show.
    if (name === '') return others.every(({ most }) => Math.abs(Math.log(most / first.most)) < Math.log(1.5));
    const address = addressIn(name);
    // A machine may have several stores, and Grafana starts a new series when a label of a store changes.
    const follows = (other: SizeSeries) =>
      first.bytes.filter((bytes, at) => bytes > 0 && (other.bytes[at] ?? 0) > 0).length <= 1 &&
      first.count > 1;
    return (address?.form === 'ip' && address.port === undefined) || others.every(follows);
  });
}

/** Joins the series of one store. PD's panels have one for each PD that was the leader, and Grafana may number those. */
function withoutRepeats(series: Series): SizeSeries[] {
  const storeOf = ({ name }: SizeSeries) => /^(\S+-store-\d+)(?: #?\d+)?$/.exec(name)?.[1];
  return [...groupBy(series, (one) => storeOf(one) ?? one).values()].map(([first, ...others]) => {
    const name = storeOf(first);
    if (name === undefined) return first;
    const bytes = first.bytes.map((own, at) =>
      others.reduce((found, one) => found || (one.bytes[at] ?? 0), own),
    );
    const column = first.row === '' ? { ...first.column, name, labels: [name] } : first.column;
    return { ...first, ...statisticsOf(bytes), name, row: first.row && name, column, bytes };
  });
}

/** Returns the series of the column with this name or number, or of the only column whose name contains the text. */
function seriesNamed(series: Series, wanted: string): Series {
  const text = wanted.trim().toLowerCase();
  const tests = [
    ({ name, column }: SizeSeries) => [name, column.name].some((one) => one.toLowerCase() === text),
    ({ column }: SizeSeries) => `${column.number}` === text,
    ({ column }: SizeSeries) => column.name.toLowerCase().includes(text),
  ];
  const found = tests.map((test) => series.filter(test)).find(({ length }) => length > 0) ?? [];
  return new Set(found.map(({ column }) => column.number)).size === 1 ? found : [];
}
