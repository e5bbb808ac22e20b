/** Limits the number of lines of a pasted text, because splitting a huge text could fill the memory. */

import { message, tr } from '../../../base/messages/message';
import type { Read } from '../inventory';
import { refused } from './block';

const tooManyLines = tr(
  'The text has more than {limit} lines. Dump a schema with `mysqldump --no-data`, and read Regions with --pd or --state.',
);

/** The most lines in a text. 256 MiB of `pd-ctl region` output have fewer. */
const linesMost = 12_000_000;
/** A text with more lines than this is read only if its first `headLength` characters are recognized. */
const manyLines = 1_000_000;
const headLength = 256 * 1024;

/**
 * Returns `read(text)`. Gives a problem if the text has too many lines, and undefined if it is long and its start is
 * unknown.
 */
export function withinLineLimit(text: string, read: (text: string) => Read): Read {
  if (!hasMoreLines(text, manyLines)) return read(text);
  if (read(text.slice(0, headLength)) === undefined) return undefined;
  return hasMoreLines(text, linesMost)
    ? refused(message(tooManyLines, { limit: linesMost }), undefined)
    : read(text);
}

function hasMoreLines(text: string, most: number): boolean {
  if (text.length <= most) return false;
  return ['\n', '\r'].some((end) => {
    let count = 0;
    for (let at = text.indexOf(end); at >= 0 && count <= most; at = text.indexOf(end, at + 1)) count++;
    return count > most;
  });
}
