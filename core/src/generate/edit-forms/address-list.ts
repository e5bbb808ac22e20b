/**
 * Reads a pasted list of addresses. One word too many or too few would give all later addresses to the wrong machines,
 * so a list is refused unless the part of every word is clear.
 */

import { tr } from '../../base/messages/message';
import { type Result, refused } from '../../base/result';
import { isAddress } from '../../workspace/rename/machine';
import { itemsOf, wordsOf } from '../reshape/operands';

const messages = {
  word: tr('Nothing was pasted, because “{word}” is no whole address. Paste one address on each line.'),
  mixed: tr(
    'Nothing was pasted, because “{word}” may be a machine or a remark. Paste one address on each line.',
  ),
};

export interface ListedAddress {
  readonly address: string;
  /** The other words of its line in a table, such as the machine's name. */
  readonly remarks: readonly string[];
}

/** Matches the bullet or the number of a line, and the key of a YAML entry. */
const linePrefix = /^\s*(?:[-*•]\s+|\(?\d{1,3}(?:[.:]\s+|[)）、]\s*))?(?:host:\s+)?/;
const headingWord =
  /^(?:ips?|ipv[46]|(?:ip[-_]?)?addr(?:ess(?:es)?)?|(?:host|hostname|name|server|machine|node)s?|.*(?:地址|主机名?|节点|机器|\p{Script=Han}ip))[:：]?$/iu;

const looksLikeIp = (word: string) => /^\d+\.+\d+\.|:.*:/.test(word);

/** Returns the addresses in their order. It skips numbering and a heading, and expands `10.0.1.4-6` and `10.0.1.4, 5, 6`. */
export function readAddressList(text: string): Result<ListedAddress[]> {
  const lines = text
    .split(/[\r\n]+/)
    .map((line) => line.replace(/[|"'`[\]]/g, ' ').replace(linePrefix, ''))
    .filter((line) => /[\p{L}\d]/u.test(line));
  const firstWords = itemsOf(lines[0] ?? '');
  const hasHeading =
    lines.length > 1 && firstWords.some((word) => headingWord.test(word)) && !firstWords.some(looksLikeIp);
  if (hasHeading) lines.shift();
  // Below a heading with several columns, a number is a column too.
  const isExpanded = !hasHeading || firstWords.length === 1;
  const rows = lines.map((line) =>
    isExpanded ? wordsOf(line).flatMap((list) => withWholeAddresses(itemsOf(list))) : itemsOf(line),
  );
  // A first column that counts the rows is their numbering.
  if (rows.length > 1 && rows.every((row, index) => row.length > 1 && row[0] === String(index + 1)))
    for (const row of rows) row.shift();
  const hasIps = rows.flat().some(looksLikeIp);
  const isMachine = (word: string) => !hasIps || looksLikeIp(word);
  const bad = rows.flat().find((word) => isMachine(word) && !isAddress(word));
  if (bad !== undefined) return refused(messages.word, { word: bad });
  const remark = hasIps
    ? (rows.find((row) => !row.some(isMachine)) ?? rows.flat()).find((word) => !isMachine(word))
    : lines.map((line) => wordsOf(line).slice(1).at(-1)).find((word) => lines.length > 1 && word);
  // In a table, each row has one IP address. Commas may separate machines too, so they need a heading to mean columns.
  const isTable =
    hasIps &&
    rows.length > 1 &&
    rows.every((row) => row.filter(isMachine).length === 1 && row.length === rows[0]?.length) &&
    (hasHeading || lines.every((line) => wordsOf(line).length === itemsOf(line).length));
  if (remark !== undefined && !isTable)
    return refused(isAddress(remark) ? messages.mixed : messages.word, { word: remark });
  const result = rows.flatMap((row) => {
    const remarks = row.filter((word) => !isMachine(word));
    return row.filter(isMachine).map((address) => ({ address, remarks }));
  });
  return { ok: true, result };
}

/** Expands ranges, and numbers that count on from an address. Any other number may be a column, such as the cores. */
function withWholeAddresses(words: readonly string[]): string[] {
  const whole: string[] = [];
  for (const word of words) {
    const [, before, number] = /^((?:\d+\.){3})(\d+)$/.exec(whole.at(-1) ?? '') ?? [];
    const [, subnet, from, to] = /^((?:\d+\.){3})([1-9]\d{0,2})[-–~～]\1?(\d{1,3})$/.exec(word) ?? [];
    if (Number(from) < Number(to))
      for (let last = Number(from); last <= Number(to); last++) whole.push(`${subnet}${last}`);
    else whole.push(before !== undefined && word === String(Number(number) + 1) ? before + word : word);
  }
  return whole;
}
