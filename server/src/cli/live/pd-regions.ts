/** All Regions of a PD, page by page. */

import type { Client } from './client';
import { messages } from './messages';
import { pdApi, pdJson } from './pd-api';

/** PD allows 10,240. Smaller pages hold its lock for less time, and need less memory here. */
const pageSize = 2048;
/** Their pages take about 1 GB of memory. */
const regionsMost = 20_000_000;

/** Keys are hexadecimal, in capitals. */
interface Region {
  readonly start_key: string;
  readonly end_key: string;
}

interface Page {
  readonly regions: readonly Region[];
  /** The items of the list, without its brackets. */
  readonly text: string;
}

export interface RegionList {
  readonly count: number;
  /** Whether the Regions cover all keys. */
  readonly isComplete: boolean;
  /** As `pd-ctl region` prints it. It can be read more than once. */
  readonly text: Iterable<string>;
}

/**
 * `counted` is PD's own count before the first page. Pages are kept compressed: a million Regions take tens of MB, and
 * leave no temporary file. Throws `LiveError`.
 */
export async function readRegions(
  client: Client,
  counted: number,
  onPage: (count: number) => void,
): Promise<RegionList> {
  if (counted > regionsMost)
    throw client.error(messages.tooManyRegions, { count: counted, most: regionsMost });
  // Regions split while they are read, but not this many.
  const most = 2 * counted + 1000;
  let received = 0;
  const { deflateRawSync, inflateRawSync } = await import('node:zlib');
  const packed: Buffer[] = [];
  let count = 0;
  let isComplete = true;
  let packedEnd = '';
  const pack = ({ regions, text }: Page) => {
    if (regions.length === 0) return;
    for (const { start_key, end_key } of regions) {
      isComplete &&= start_key <= packedEnd;
      packedEnd = end_key;
    }
    // The copy frees the rest of zlib's buffer.
    packed.push(Buffer.from(deflateRawSync((count === 0 ? '' : ',\n') + text, { level: 1 })));
    count += regions.length;
    onPage(count);
  };
  let previous = pageOf([]);
  let key = '';
  do {
    const page = await readPage(client, key);
    received += page.regions.length;
    if (received > most) throw client.error(messages.endlessPages, { count: counted, most });
    const [first, last] = [page.regions[0], page.regions.at(-1)];
    if (first === undefined || last === undefined) break;
    const isBehind = first.end_key !== '' && first.end_key <= key;
    if (isBehind || (last.end_key !== '' && last.end_key <= key)) throw client.error(messages.stuckPages);
    // Pages are no snapshot. A Region that merged since the last page replaces those that it now covers.
    const kept = previous.regions.filter(({ start_key }) => start_key < first.start_key);
    pack(kept.length === previous.regions.length ? previous : pageOf(kept));
    previous = page;
    key = last.end_key;
  } while (key !== '');
  pack(previous);
  function* parts(): Generator<string> {
    yield `{"count":${count},"regions":[\n`;
    for (const page of packed) yield inflateRawSync(page).toString();
    yield '\n]}\n';
  }
  return { count, isComplete: isComplete && count > 0 && key === '', text: { [Symbol.iterator]: parts } };
}

async function readPage(client: Client, hexKey: string): Promise<Page> {
  // The key goes as raw bytes, because PD before v8.5 ignores `format=hex`.
  const reply = await client.get(
    `${pdApi}/regions/key?key=${hexKey.replace(/../g, '%$&')}&limit=${pageSize}`,
  );
  const isHex = (key: unknown) => typeof key === 'string' && key.length % 2 === 0 && /^[0-9A-F]*$/.test(key);
  const page = pdJson<{ count: number; regions: readonly Region[] | null }>(
    client,
    reply,
    ({ count, regions }) =>
      count === 0
        ? true
        : regions?.every(({ start_key, end_key }) => isHex(start_key) && isHex(end_key)) === true,
  );
  const regions = page.regions ?? [];
  // Writing the Regions again would take as long as reading them. PD's own text serves where the list is all it has.
  const { text } = reply;
  return Object.keys(page).join() === 'count,regions' && regions.length > 0
    ? { regions, text: text.slice(text.indexOf('[') + 1, text.lastIndexOf(']')) }
    : pageOf(regions);
}

/** A page of some of the Regions, written anew. */
function pageOf(regions: readonly Region[]): Page {
  return { regions, text: JSON.stringify(regions).slice(1, -1) };
}
