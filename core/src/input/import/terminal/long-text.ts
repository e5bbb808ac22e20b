/** Limits the number of lines of a pasted text, because splitting a huge text could fill the memory. */

import { message, tr } from '../../../base/messages/message';
import type { InventoryResult } from '../inventory';
import { importProblem } from './block';

const tooManyLines = tr(
  'The text has more than {limit} lines. Export a schema with `mysqldump --no-data`, and read Regions with --pd or --state.',
);

/** The maximum number of lines in a text. Even 256 MiB of `pd-ctl region` output have fewer. */
const maxLines = 12_000_000;
/** A text with more lines than this is read only if its first `headLength` characters are recognized. */
const longTextLines = 1_000_000;
const headLength = 256 * 1024;

/**
 * Returns `read(text)`. For a long text, it first tries `read` on the start alone, and returns undefined if that is not
 * recognized. A recognized text above `maxLines` gives a problem.
 */
export function withinLineLimit(text: string, read: (text: string) => InventoryResult): InventoryResult {
  if (!hasMoreLines(text, longTextLines)) return read(text);
  if (read(text.slice(0, headLength)) === undefined) return undefined;
  return hasMoreLines(text, maxLines)
    ? importProblem(message(tooManyLines, { limit: maxLines }), undefined)
    : read(text);
}

function hasMoreLines(text: string, limit: number): boolean {
  if (text.length <= limit) return false;
  return ['\n', '\r'].some((lineBreak) => {
    let count = 0;
    for (
      let offset = text.indexOf(lineBreak);
      offset >= 0 && count <= limit;
      offset = text.indexOf(lineBreak, offset + 1)
    )
      count++;
    return count > limit;
  });
}
