/** Parses the tables of `kubectl get pods` and `kubectl get nodes`. */

import { message } from '../../../base/messages/message';
import type { KubernetesNode } from '../../../engines/scheduler/model';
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
/** `kubectl get -L KEY` adds a column for a label. If the paste lacks the command line, these keys are tried. */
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
  const allColumns = columnNamesIn(header);
  const hasMoreColumns = allColumns.slice(columns.length).some((name) => name !== 'labels');
  const rows: { cells: Row; line: number }[] = [];
  let index = nextNonBlank(lines, headerIndex + 1);
  for (; index < lines.length; index = nextNonBlank(lines, index + 1)) {
    const { text = '', number = 0 } = lines[index] ?? {};
    if (!rowPattern.test(text) || isPrompt(text)) {
      // A line that is not a row normally ends the table. But the table is damaged if the line is a truncated row, or
      // if it is an ellipsis or a note (such as a warning) with more rows after it.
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
    const cellsByPosition = hasMoreColumns ? rowOf(allColumns, cellsByTitlePosition(header, text)) : [];
    const cells = new Map(cellsByPosition).set('labels', labels);
    for (const [at, column] of columns.entries()) cells.set(column, words[at] ?? '');
    // A list of several kinds prefixes each name with its kind.
    if (text.startsWith('node/')) cells.set('name', words[0]?.slice('node/'.length) ?? '');
    rows.push({ cells, line: number });
  }
  if (rows.length === 0) return brokenBlock(lines, headerIndex, message(messages.badRow));
  if (isPods) return warnIfUnterminated(lines, { end: index, content: readPods({ columns, rows }, command) });
  // The cells of the `-L` label columns may be blank, so they can be found only by position. If the paste has collapsed
  // the header's spaces, the positions are lost and these columns are ignored.
  const labelColumns = /\S \S/.test(header)
    ? []
    : allColumns.slice(columns.length).filter((name) => !wideColumns.test(name));
  const machines = new Map(
    rows.map(({ cells }) => [cells.get('name') ?? '', machineLabels(cells, labelColumns, command)]),
  );
  const kubernetesNodes = header.endsWith(' LABELS') && rows.map(({ cells }) => nodeOf(cells, machines));
  const content = importedResult({ machines, ...(kubernetesNodes && { kubernetesNodes }) });
  return warnIfUnterminated(lines, { end: index, content });
}

/** Returns a Node without taints and sizes, because no table shows them. */
function nodeOf(cells: Row, machines: ReadonlyMap<string, Labels>): KubernetesNode {
  const [name = '', status = ''] = [cells.get('name'), cells.get('status')];
  const cordoned = status.includes('SchedulingDisabled') ? 'cordoned' : undefined;
  return {
    name,
    labels: new Map(Object.entries(machines.get(name) ?? {})),
    closed: status.startsWith('NotReady') ? 'not-ready' : cordoned,
  };
}

function columnNamesIn(header: string): string[] {
  return header.toLowerCase().match(/nominated node|readiness gates|\S+/g) ?? [];
}

/**
 * Returns a Node's labels. The title of a `-L` column, such as ZONE, is only the last part of the label's key, so the
 * full key is taken from the command.
 */
function machineLabels(cells: Row, labelColumns: readonly string[], command: string): Labels {
  const listed = labelsOf(cells.get('labels') ?? '', '=');
  if (labelColumns.length === 0) return listed;
  const requestedKeys = [...command.matchAll(/\s(?:-L|--label-columns)[= ]?['"]?([\w./,-]+)/g)].flatMap(
    ([, list = '']) => list.split(','),
  );
  const pairs = labelColumns.flatMap((column) => {
    const key = [...requestedKeys, ...defaultLabelKeys].find(
      (labelKey) => labelKey.split('/').at(-1)?.toLowerCase() === column,
    );
    const value = cells.get(column);
    return value ? [[key ?? column, value] as const] : [];
  });
  return { ...Object.fromEntries(pairs), ...listed };
}
