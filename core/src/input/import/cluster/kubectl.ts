/** Parses the tables of `kubectl get pods` and `kubectl get nodes`. */

import { message } from '../../../base/messages/message';
import type { Labels } from '../inventory';
import { endOfNotes, isEllipsis } from '../tables/stray';
import { type Block, broken, found, type Position, type Row, rowOf, withOpenEnd } from '../terminal/block';
import { cellsBelow, isBlank, isPrompt, nextFilled } from '../terminal/lines';
import { messages } from '../terminal/messages';
import { labelsOf } from './node';
import { readPods } from './pods';

const podsHeader =
  /^(?:NAMESPACE\s+)?NAME\s+READY\s+STATUS\s+RESTARTS\s+AGE(?:\s+IP\s+NODE(?:\s+NOMINATED NODE\s+READINESS GATES)?)?/;
const nodesHeader = /^NAME\s+STATUS\s+ROLES\s+AGE\s+VERSION/;
const podRow = /^(?:\S+\s+){1,2}\d+\/\d+(?:\s|$)/;
const nodeRow = /^\S+\s+(?:Ready|NotReady|Unknown)/;
const wideColumns = /^(?:(?:in|ex)ternal-ip|os-image|kernel-version|container-runtime|labels)$/;
const usualKeys = ['topology.kubernetes.io/zone', 'topology.kubernetes.io/region', 'kubernetes.io/hostname'];

export function readKubectl({ lines, at, command }: Position): Block | undefined {
  const header = lines[at]?.text.trimEnd() ?? '';
  const fixed = (podsHeader.exec(header) ?? nodesHeader.exec(header))?.[0];
  if (fixed === undefined) return undefined;
  const isPods = podsHeader.test(header);
  const row = isPods ? podRow : nodeRow;
  const columns = namesIn(fixed);
  const rows: { cells: Row; line: number }[] = [];
  let index = nextFilled(lines, at + 1);
  for (; index < lines.length; index = nextFilled(lines, index + 1)) {
    const { text = '', number = 0 } = lines[index] ?? {};
    if (!row.test(text) || isPrompt(text)) {
      // A line directly below a row may be the truncated start of another row.
      const isStart =
        /^[a-z\d][a-z\d.-]*(?:\s{2,}\S+){0,2}\s*$/.test(text) && !isBlank(lines[index - 1]?.text ?? '');
      const next = endOfNotes(lines, index, (line) => row.test(line) || /^NAME/.test(line));
      const isBetweenRows = next > index && row.test(lines[next]?.text ?? '');
      const isAfterDots = isEllipsis(text) && row.test(lines[nextFilled(lines, index + 1)]?.text ?? '');
      if (isStart || isBetweenRows || isAfterDots) return broken(lines, index, message(messages.badRow));
      break;
    }
    // RESTARTS may read `3 (2d ago)`.
    const words = text.match(/\S+(?: \(\w+ ago\))?/g) ?? [];
    const labels = header.endsWith(' LABELS') ? words[columns.length] && words.at(-1) : '';
    const isCut =
      labels === undefined || !/^$|^<none>$|=[^,]*$/.test(labels) || /^<[a-z]*$/.test(words.at(-1) ?? '');
    if (words.length < columns.length || isCut) return broken(lines, index, message(messages.badRow));
    const below = rowOf(namesIn(header), cellsBelow(header, text));
    rows.push({ cells: new Map([...below, ...rowOf(columns, words), ['labels', labels]]), line: number });
  }
  if (rows.length === 0) return broken(lines, at, message(messages.badRow));
  if (isPods) return withOpenEnd(lines, { end: index, read: readPods({ columns, rows }, command) });
  // The columns of `-L` may be blank, so they are identified by position.
  const added = /\S \S/.test(header)
    ? []
    : namesIn(header)
        .slice(columns.length)
        .filter((name) => !wideColumns.test(name));
  const machines = new Map(
    rows.map(({ cells }) => [cells.get('name') ?? '', machineLabels(cells, added, command)]),
  );
  return withOpenEnd(lines, { end: index, read: found({ machines }) });
}

function namesIn(header: string): string[] {
  return header.toLowerCase().match(/nominated node|readiness gates|\S+/g) ?? [];
}

/** Returns a Node's labels. `-L` names a column after the last part of the key, so the full key comes from the command. */
function machineLabels(cells: Row, added: readonly string[], command: string): Labels {
  const asked = [...command.matchAll(/\s(?:-L|--label-columns)[= ]?['"]?([\w./,-]+)/g)].flatMap(
    ([, list = '']) => list.split(','),
  );
  const pairs = added.flatMap((column) => {
    const key = [...asked, ...usualKeys].find((one) => one.split('/').at(-1)?.toLowerCase() === column);
    const value = cells.get(column);
    return value ? [[key ?? column, value] as const] : [];
  });
  return { ...Object.fromEntries(pairs), ...labelsOf(cells.get('labels') ?? '', '=') };
}
