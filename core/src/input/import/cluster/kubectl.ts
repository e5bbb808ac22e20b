/** Parses the tables of `kubectl get pods` and `kubectl get nodes`. */

import { message } from '../../../base/messages/message';
import type { Labels } from '../inventory';
import { endOfNotes, isEllipsis } from '../tables/stray';
import {
  brokenBlock,
  importedResult,
  type OutputBlock,
  type PastePosition,
  type Row,
  rowOf,
  warnIfUnterminated,
} from '../terminal/block';
import { cellsByTitlePosition, isBlank, isPrompt, nextNonBlank } from '../terminal/lines';
import { messages } from '../terminal/messages';
import { labelsOf } from './node';
import { readPods } from './pods';

const podsHeader =
  /^(?:NAMESPACE\s+)?NAME\s+READY\s+STATUS\s+RESTARTS\s+AGE(?:\s+IP\s+NODE(?:\s+NOMINATED NODE\s+READINESS GATES)?)?/;
const nodesHeader = /^NAME\s+STATUS\s+ROLES\s+AGE\s+VERSION/;
const podRow = /^(?:\S+\s+){1,2}\d+\/\d+(?:\s|$)/;
const nodeRow = /^\S+\s+(?:Ready|NotReady|Unknown)/;
/** Matches the columns that `-o wide` and `--show-labels` add to a table of Nodes. */
const wideColumns = /^(?:(?:in|ex)ternal-ip|os-image|kernel-version|container-runtime|labels)$/;
/** The label keys that are tried for a column of `-L` if the command line does not name its key. */
const defaultLabelKeys = [
  'topology.kubernetes.io/zone',
  'topology.kubernetes.io/region',
  'kubernetes.io/hostname',
];

/**
 * Reads the table that starts in the given line. Returns undefined if no table of Pods or Nodes starts there.
 * `command` is the command line above it.
 */
export function readKubectl({
  lines,
  lineIndex: headerIndex,
  command,
}: PastePosition): OutputBlock | undefined {
  const header = lines[headerIndex]?.text.trimEnd() ?? '';
  const standardTitles = (podsHeader.exec(header) ?? nodesHeader.exec(header))?.[0];
  if (standardTitles === undefined) return undefined;
  const isPods = podsHeader.test(header);
  const rowPattern = isPods ? podRow : nodeRow;
  const columns = columnNamesIn(standardTitles);
  const rows: { cells: Row; line: number }[] = [];
  let index = nextNonBlank(lines, headerIndex + 1);
  for (; index < lines.length; index = nextNonBlank(lines, index + 1)) {
    const { text = '', number = 0 } = lines[index] ?? {};
    if (!rowPattern.test(text) || isPrompt(text)) {
      // A line that is not a row normally ends the table. The table is reported as damaged instead if the line is the
      // truncated start of a row, or if more rows follow after an ellipsis or after notes such as warnings.
      const isTruncatedRow =
        /^[a-z\d][a-z\d.-]*(?:\s{2,}\S+){0,2}\s*$/.test(text) && !isBlank(lines[index - 1]?.text ?? '');
      const indexAfterNotes = endOfNotes(lines, index, (line) => rowPattern.test(line) || /^NAME/.test(line));
      const isBetweenRows = indexAfterNotes > index && rowPattern.test(lines[indexAfterNotes]?.text ?? '');
      const isEllipsisBeforeRow =
        isEllipsis(text) && rowPattern.test(lines[nextNonBlank(lines, index + 1)]?.text ?? '');
      if (isTruncatedRow || isBetweenRows || isEllipsisBeforeRow)
        return brokenBlock(lines, index, message(messages.badRow));
      break;
    }
    // RESTARTS may read `3 (2d ago)`, which counts as one word.
    const words = text.match(/\S+(?: \(\w+ ago\))?/g) ?? [];
    // LABELS is the last column. `labels` is undefined if the row ends before it.
    const labels = header.endsWith(' LABELS') ? words[columns.length] && words.at(-1) : '';
    // A truncated row ends before its labels, inside a label's key, or inside `<none>`.
    const isTruncated =
      labels === undefined || !/^$|^<none>$|=[^,]*$/.test(labels) || /^<[a-z]*$/.test(words.at(-1) ?? '');
    if (words.length < columns.length || isTruncated)
      return brokenBlock(lines, index, message(messages.badRow));
    const cellsByPosition = rowOf(columnNamesIn(header), cellsByTitlePosition(header, text));
    rows.push({
      cells: new Map([...cellsByPosition, ...rowOf(columns, words), ['labels', labels]]),
      line: number,
    });
  }
  if (rows.length === 0) return brokenBlock(lines, headerIndex, message(messages.badRow));
  if (isPods) return warnIfUnterminated(lines, { end: index, content: readPods({ columns, rows }, command) });
  // `-L` adds a column for each label that it names. Its cells may be blank, so only their position identifies them.
  // If the spaces of the header are collapsed, the positions are lost and these columns are ignored.
  const labelColumns = /\S \S/.test(header)
    ? []
    : columnNamesIn(header)
        .slice(columns.length)
        .filter((name) => !wideColumns.test(name));
  const machines = new Map(
    rows.map(({ cells }) => [cells.get('name') ?? '', machineLabels(cells, labelColumns, command)]),
  );
  return warnIfUnterminated(lines, { end: index, content: importedResult({ machines }) });
}

function columnNamesIn(header: string): string[] {
  return header.toLowerCase().match(/nominated node|readiness gates|\S+/g) ?? [];
}

/**
 * Returns a Node's labels. `-L` titles a column with only the last part of the label's key, such as ZONE, so the full
 * key is taken from the command.
 */
function machineLabels(cells: Row, labelColumns: readonly string[], command: string): Labels {
  const requestedKeys = [...command.matchAll(/\s(?:-L|--label-columns)[= ]?['"]?([\w./,-]+)/g)].flatMap(
    ([, list = '']) => list.split(','),
  );
  const pairs = labelColumns.flatMap((column) => {
    const key = [...requestedKeys, ...defaultLabelKeys].find(
      (one) => one.split('/').at(-1)?.toLowerCase() === column,
    );
    const value = cells.get(column);
    return value ? [[key ?? column, value] as const] : [];
  });
  return { ...Object.fromEntries(pairs), ...labelsOf(cells.get('labels') ?? '', '=') };
}
