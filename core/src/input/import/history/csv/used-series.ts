/** Decides which series of a history are used space, and so are added up. */

import { groupBy } from '../../../../base/collections/maps';
import { sum } from '../../../../base/collections/sum';
import { addressIn, type KnownStore, namesTiflash, type Places, placeIn, placesOf } from '../known';

export interface SizeSeries {
  readonly name: string;
  /** The header of its column, and that column's number, counted from 1. */
  readonly column: { readonly name: string; readonly number: number };
  /** The bytes at each time of the file, in order. NaN if the series has no value then. */
  readonly bytes: Float64Array;
  /** The smallest change that its newest value can show. */
  readonly roundingBytes: number;
  /** The first line with a figure that is no size. */
  readonly badLine: number | undefined;
}

/** One series, or those of several stores or zones that have the same measure. */
type Group = readonly SizeSeries[];

export interface UsedSeries {
  /** The series to add up. Empty if there is none, or if the user must choose among `choices`. */
  readonly added: Group;
  /** The stores or zones of the file. They differ from `added` if only the total is complete. */
  readonly parts: Group;
  readonly total?: SizeSeries;
  readonly available: Group;
  readonly capacity: Group;
  /** The headers of the columns with sizes. */
  readonly choices: readonly string[];
}

const words = (latin: string, han: string) => new RegExp(`(?<![a-z])(?:${latin})(?![a-z])|${han}`, 'i');
const usedWords = words('used|usage|belegt|utilis[ée]e?|usado', '已用|(?<![未可])使用|占用');
const availableWords = words(
  'avail|available|free|unused|remaining|frei|verfügbar|libre|disponible',
  '可用(?!区)|剩余|空闲|[未可]使用',
);
const capacityWords = words('capacity|quota|limit|kapazität|capacité', '容量');
const totalWords = words('total|sum|summe|gesamt', '合计|总');

/** Returns whether a name says that it is about used space. */
export const namesUsedSpace = (name: string) => usedWords.test(name);
export const namesAvailableSpace = (name: string) => availableWords.test(name) && !namesUsedSpace(name);
export const namesCapacity = (name: string) => capacityWords.test(name) && !namesUsedSpace(name);

/** Even an empty store takes more. Smaller figures are counts, or lack their unit. */
const minBytes = 1e7;
const maxBytes = 1e17;

const mostOf = ({ bytes }: SizeSeries) => bytes.reduce((most, value) => Math.max(most, value || 0), 0);
const countOf = ({ bytes }: SizeSeries) => bytes.reduce((count, value) => count + Number(value > 0), 0);
const distinctOf = ([first]: Group) => new Set(first?.bytes.filter((value) => value > 0)).size;
const nameOf = ([first]: Group) => first?.name ?? '';

/** Returns the used space among the series of a file. `chosen` has the headers or numbers that the user gave. */
export function usedSeriesOf(
  all: Group,
  stores: readonly KnownStore[],
  chosen: readonly string[],
): UsedSeries {
  const sizes = withoutRepeats(
    all.filter(
      (one) => mostOf(one) >= minBytes && mostOf(one) <= maxBytes && !namesTiflash(one.name, stores),
    ),
  );
  const places = placesOf(stores);
  const byShape = groupBy(sizes, (one) => shapeOf(one, places));
  const groups: Group[] = [...byShape.values()];
  const available = groups.filter((group) => namesAvailableSpace(nameOf(group)));
  // As in the output of `df`, a column such as `Size` or `Total` may be the capacity. It hardly ever changes.
  const mostDistinct = Math.max(...groups.map(distinctOf));
  const isSteady = (group: Group) =>
    distinctOf(group) === 1 ? mostDistinct > 1 : mostDistinct > 3 * distinctOf(group);
  const capacity = groups.filter((group) => {
    const name = nameOf(group);
    if (available.includes(group) || namesUsedSpace(name)) return false;
    if (isSteady(group)) return namesCapacity(name) || totalWords.test(name) || /size/i.test(name);
    return namesCapacity(name) && distinctOf(group) <= Math.max(1, Math.max(...group.map(countOf)) / 4);
  });
  const others = {
    available: available.toSorted((a, b) => b.length - a.length)[0] ?? [],
    capacity: capacity[0] ?? [],
    choices: [...new Set(sizes.map(({ column }) => column.name))],
  };
  if (chosen.length > 0) {
    const picked = chosen.map((name) => seriesNamed(sizes, name));
    const added = picked.every(({ length }) => length > 0) ? [...new Set(picked.flat())] : [];
    return { ...others, added, parts: added };
  }
  const candidates = groups.filter((group) => !available.includes(group) && !capacity.includes(group));
  const stated = totalOf(candidates.filter((group) => !isSteady(group) || totalWords.test(nameOf(group))));
  if (stated) return { ...others, ...stated };
  const preferences = [
    (group: Group) => byShape.get('@') === group || byShape.get('@-store-#') === group,
    (group: Group) => namesUsedSpace(nameOf(group)),
    (group: Group) => group.length > 1,
  ];
  const [best = [], rival] = preferences.reduce(
    (left, isPreferred) => (left.some(isPreferred) ? left.filter(isPreferred) : left),
    candidates,
  );
  const added = rival ? [] : best;
  return { ...others, added, parts: added, ...(candidates.length === 0 && { choices: [] }) };
}

/** Returns a name with a sign in the place of its address, zone and numbers. Series of one shape are added up. */
function shapeOf({ name, column }: SizeSeries, places: readonly Places[]): string {
  // Rows with a name are stores or zones, unless the name tells their measure.
  const isNamedRow = name !== column.name && !addressIn(name);
  const measures = [usedWords, availableWords, capacityWords, totalWords];
  if (isNamedRow) return `${measures.map((one) => one.test(name))} ${column.name}`;
  // A header such as `tikv-1 (2 TB)` may have a remark of its own.
  const text = name
    .toLowerCase()
    .replace(/\s*[([（][^)\]）]*[)\]）]/g, (remark) =>
      measures.some((one) => one.test(remark)) || !namesOne(name.toLowerCase().replace(remark, ''), places)
        ? remark
        : '',
    );
  const address = addressIn(text)?.text;
  const level = address ? undefined : places.find((one) => placeIn(text, one));
  const marked = level ? text.replace(placeIn(text, level) ?? '', `<${level.key}>`) : text;
  return (address ? text.replace(address, '@') : marked).replace(/\d+(?:[a-z](?![a-z]))?/g, '#');
}

/** Returns whether a name has an address, a zone or a number. */
const namesOne = (name: string, places: readonly Places[]) =>
  /\d/.test(name) || places.some((level) => placeIn(name, level));

/** Joins the series of one store. PD's panels have one for each PD that was the leader, and Grafana may number those. */
function withoutRepeats(series: Group): SizeSeries[] {
  const storeOf = ({ name }: SizeSeries) => /^(\S+-store-\d+)(?: \d+)?$/.exec(name)?.[1];
  return [...groupBy(series, (one) => storeOf(one) ?? one).values()].map(([first, ...others]) => {
    const name = storeOf(first);
    if (name === undefined) return first;
    const bytes = first.bytes.map((own, at) =>
      others.reduce((found, one) => found || (one.bytes[at] ?? 0), own),
    );
    return {
      ...first,
      name,
      column: first.name === first.column.name ? { ...first.column, name } : first.column,
      bytes,
    };
  });
}

/** Returns the series of the column with this header or number, or of the only header that contains the text. */
function seriesNamed(series: Group, wanted: string): Group {
  const text = wanted.trim().toLowerCase();
  const tests = [
    ({ name, column }: SizeSeries) => [name, column.name].some((one) => one.toLowerCase() === text),
    ({ column }: SizeSeries) => `${column.number}` === text,
    ({ column }: SizeSeries) => column.name.toLowerCase().includes(text),
  ];
  const found = tests.map((test) => series.filter(test)).find(({ length }) => length > 0) ?? [];
  return new Set(found.map(({ column }) => column.number)).size === 1 ? found : [];
}

/** Returns the column that is the sum of others, or else the largest one if its name says that it is the total. */
function totalOf(groups: readonly Group[]): Pick<UsedSeries, 'added' | 'parts' | 'total'> | undefined {
  const singles = groups
    .flatMap((group) => (group.length === 1 ? group : []))
    .sort((a, b) => mostOf(b) - mostOf(a));
  for (const total of singles) {
    const isNamed = totalWords.test(total.name);
    const parts = [...groups, singles]
      .map((group) => group.filter((one) => one !== total))
      .find((group) => group.length > (isNamed ? 0 : 1) && isSumOf(total, group));
    // The parts also show when stores come or go.
    if (parts)
      return { added: parts.some((part) => countOf(part) >= countOf(total)) ? parts : [total], parts, total };
  }
  const total = singles.find(({ name }) => totalWords.test(name) && namesUsedSpace(name)) ?? singles[0];
  if (total === undefined || !totalWords.test(total.name)) return undefined;
  const others = groups.filter((group) => !group.includes(total));
  const outranks = (group: Group) =>
    (group.length === 1 && namesUsedSpace(nameOf(group))) || group.some((one) => mostOf(one) > mostOf(total));
  const isOutranked = !namesUsedSpace(total.name) && others.some(outranks);
  return isOutranked
    ? undefined
    : { added: [total], parts: others.find(({ length }) => length > 1) ?? [], total };
}

function isSumOf(total: SizeSeries, parts: Group): boolean {
  const rounding = sum([total, ...parts].map(({ roundingBytes }) => roundingBytes)) / 2;
  const agreeing = total.bytes.filter(
    (bytes, at) => Math.abs(bytes - sum(parts.map((part) => part.bytes[at] || 0))) <= rounding + bytes / 1000,
  );
  return agreeing.length >= 0.8 * countOf(total);
}
