/** This module reads all Regions from PD, page by page. */

import type { HttpClient } from './client';
import { messages } from './messages';
import { parsePdReply, pdApiPath } from './pd-api';

/**
 * The number of Regions per request. PD allows 10,240, but smaller pages hold PD's lock for less time and use less
 * memory.
 */
const pageSize = 2048;
/** The maximum number of Regions. Their compressed pages take about 1 GB of memory. */
const maxRegions = 20_000_000;

/** The key range of a Region. Keys are in upper-case hexadecimal. */
interface Region {
  readonly start_key: string;
  readonly end_key: string;
}

interface Page {
  readonly regions: readonly Region[];
  /** The JSON of `regions`, without the enclosing brackets. */
  readonly text: string;
}

export interface RegionList {
  readonly count: number;
  /** True if the Regions cover all keys. */
  readonly isComplete: boolean;
  /** The JSON in the format of `pd-ctl region`. It can be iterated more than once. */
  readonly text: Iterable<string>;
}

/**
 * Reads all Regions. `expectedCount` is the number of Regions that PD reported beforehand, and `onPage` receives the
 * number read so far. Pages are compressed in memory, so a million Regions take tens of MB and need no temporary
 * file. Throws `LiveError`.
 */
export async function readRegions(
  client: HttpClient,
  expectedCount: number,
  onPage: (count: number) => void,
): Promise<RegionList> {
  if (expectedCount > maxRegions)
    throw client.error(messages.tooManyRegions, { count: expectedCount, most: maxRegions });
  // Regions may split while they are read, so allow more than expected. Beyond this limit, the paging is taken to be
  // endless.
  const maxReceived = 2 * expectedCount + 1000;
  let receivedCount = 0;
  const { deflateRawSync, inflateRawSync } = await import('node:zlib');
  const compressedPages: Buffer[] = [];
  let count = 0;
  let isComplete = true;
  let lastStoredEndKey = '';
  // Compresses and stores a page. A gap before one of its Regions makes the list incomplete.
  const storePage = ({ regions, text }: Page) => {
    if (regions.length === 0) return;
    for (const { start_key, end_key } of regions) {
      isComplete &&= start_key <= lastStoredEndKey;
      lastStoredEndKey = end_key;
    }
    // Copy the result, so that zlib's larger buffer can be freed.
    compressedPages.push(Buffer.from(deflateRawSync((count === 0 ? '' : ',\n') + text, { level: 1 })));
    count += regions.length;
    onPage(count);
  };
  // A page is stored only after the next page has arrived, because the next page may replace some of its Regions.
  let previousPage = pageOf([]);
  // The empty key is both the start and the end of the key space.
  let nextKey = '';
  do {
    const page = await readPage(client, nextKey);
    receivedCount += page.regions.length;
    if (receivedCount > maxReceived)
      throw client.error(messages.endlessPages, { count: expectedCount, most: maxReceived });
    const [first, last] = [page.regions[0], page.regions.at(-1)];
    if (first === undefined || last === undefined) break;
    const endsBeforeRequestedKey = first.end_key !== '' && first.end_key <= nextKey;
    if (endsBeforeRequestedKey || (last.end_key !== '' && last.end_key <= nextKey))
      throw client.error(messages.repeatedRegions);
    // The pages are not a snapshot. A Region that merged since the last page replaces the Regions that it now covers.
    const remainingRegions = previousPage.regions.filter(({ start_key }) => start_key < first.start_key);
    storePage(
      remainingRegions.length === previousPage.regions.length ? previousPage : pageOf(remainingRegions),
    );
    previousPage = page;
    nextKey = last.end_key;
  } while (nextKey !== '');
  storePage(previousPage);
  function* jsonChunks(): Generator<string> {
    yield `{"count":${count},"regions":[\n`;
    for (const page of compressedPages) yield inflateRawSync(page).toString();
    yield '\n]}\n';
  }
  return {
    count,
    isComplete: isComplete && count > 0 && nextKey === '',
    text: { [Symbol.iterator]: jsonChunks },
  };
}

async function readPage(client: HttpClient, hexKey: string): Promise<Page> {
  // Send the key as raw bytes, because PD before v8.5 ignores `format=hex`.
  const reply = await client.get(
    `${pdApiPath}/regions/key?key=${hexKey.replace(/../g, '%$&')}&limit=${pageSize}`,
  );
  const isHex = (key: unknown) => typeof key === 'string' && key.length % 2 === 0 && /^[0-9A-F]*$/.test(key);
  const page = parsePdReply<{ count: number; regions: readonly Region[] | null }>(
    client,
    reply,
    ({ count, regions }) =>
      count === 0
        ? true
        : regions?.every(({ start_key, end_key }) => isHex(start_key) && isHex(end_key)) === true,
  );
  const regions = page.regions ?? [];
  // Reuse PD's text if the reply has no other list, because serialising the Regions takes as long as parsing them.
  const { text } = reply;
  return Object.keys(page).join() === 'count,regions' && regions.length > 0
    ? { regions, text: text.slice(text.indexOf('[') + 1, text.lastIndexOf(']')) }
    : pageOf(regions);
}

/** Returns a page with these Regions, serialised again. */
function pageOf(regions: readonly Region[]): Page {
  return { regions, text: JSON.stringify(regions).slice(1, -1) };
}
