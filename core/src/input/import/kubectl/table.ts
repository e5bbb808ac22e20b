/** Reads the tables of `kubectl get pods` and `kubectl get nodes`. It finds each column by its title. */

import { message } from '../../../base/messages/message';
import { labelsOf } from '../node';
import { endOfNotes, isEllipsis } from '../tables/stray';
import {
  brokenBlock,
  importedResult,
  type OutputBlock,
  type PastePosition,
  type TerminalRow,
  warnIfUnterminated,
} from '../terminal/block';
import { isBlank, isPrompt, nextNonBlank } from '../terminal/lines';
import { messages } from '../terminal/messages';
import { exactCells, titlesIn, wordsIn } from './cells';
import type { KubectlNode, KubectlPod } from './listing';

/** Each form has the titles that begin its header, and a pattern for the words that begin its rows. */
const forms = [
  {
    kind: 'pods',
    header:
      /^(?:namespace )?name ready status restarts age(?: ip node(?: nominated node readiness gates)?)?(?= |$)/,
    row: /^(?:\S+ ){1,2}\d+\/\d+(?: |$)/,
  },
  { kind: 'nodes', header: /^name status roles age version(?= |$)/, row: /^\S+ (?:Ready|NotReady|Unknown)/ },
  // With `-o custom-columns`, the user chooses the titles. Only the usual ones tell what a column holds.
  {
    kind: 'pods',
    header:
      /^(?=.*\bnode)(?=.*\b(?:name|pod)\b)(?:(?:namespace|name|pod|status|phase|node|nodename|ip)(?: |$))+$/,
    row: /^(?:[a-z\d][a-z\d.-]*|<none>) (?!.*[^\w <>.:-])/,
  },
  {
    kind: 'nodes',
    header: /^name (?:region zone|zone(?: region)?)$/,
    row: /^[a-z\d][a-z\d.-]*(?: [\w<>.-]+){1,2}$/,
  },
] as const;

/** Matches the titles that `-o wide` and `--show-labels` add to a table of Nodes. */
const wideTitles = /^(?:(?:in|ex)ternal-ip|os-image|kernel-version|container-runtime|labels)$/;
/** `kubectl get -L KEY` adds a column for a label. If the paste lacks the command line, these keys are tried. */
const defaultLabelKeys = [
  'topology.kubernetes.io/zone',
  'topology.kubernetes.io/region',
  'kubernetes.io/hostname',
];

/** Returns the form of the table that has this header, or undefined if the line is no such header. */
export function tableFormOf(header: string) {
  if (!/^[| ]*(?:NAME|POD|NODE)/.test(header)) return undefined;
  const titles = titlesIn(header).join(' ');
  return forms.find((form) => form.header.test(titles));
}

/**
 * Reads the table that starts in the given line. Returns undefined if no table of Pods or Nodes starts there.
 * `command` is the command line above it.
 */
export function readKubectlTable({ lines, lineIndex, command }: PastePosition): OutputBlock | undefined {
  const { text: untrimmed = '', number: line = 0 } = lines[lineIndex] ?? {};
  const header = untrimmed.trimEnd();
  const form = tableFormOf(header);
  if (form === undefined) return undefined;
  const titles = titlesIn(header);
  const fixedCount = titlesIn(form.header.exec(titles.join(' '))?.[0] ?? '').length;
  const isRow = (text: string) => /^\S/.test(text) && form.row.test(wordsIn(text).join(' '));
  const badRow = (index: number) => brokenBlock(lines, index, message(messages.badRow));
  const rows: (readonly (string | undefined)[])[] = [];
  let index = nextNonBlank(lines, lineIndex + 1);
  // Markdown has a rule below the header.
  if (/^\|[ :|-]+$/.test(lines[index]?.text ?? '')) index++;
  for (; index < lines.length; index = nextNonBlank(lines, index + 1)) {
    const text = lines[index]?.text ?? '';
    if (!isRow(text) || isPrompt(text)) {
      // A line that is not a row normally ends the table. But the table is damaged if the line is a truncated row, or
      // if it is an ellipsis or a note (such as a warning) with more rows after it.
      const isTruncatedRow =
        /^[a-z\d][a-z\d./-]*(?:\s{2,}\S+){0,2}\s*$/.test(text) && !isBlank(lines[index - 1]?.text ?? '');
      const indexAfterNotes = endOfNotes(lines, index, (one) => isRow(one) || /^[| ]*NAME/.test(one));
      const isBetweenRows = indexAfterNotes > index && isRow(lines[indexAfterNotes]?.text ?? '');
      const isEllipsisBeforeRow =
        isEllipsis(text) && isRow(lines[nextNonBlank(lines, index + 1)]?.text ?? '');
      if (isTruncatedRow || isBetweenRows || isEllipsisBeforeRow) return badRow(index);
      break;
    }
    const cells = exactCells(header, text) ?? cellsByWords(titles, fixedCount, text);
    if (isTruncated(titles, fixedCount, cells)) return badRow(index);
    rows.push(cells);
  }
  if (rows.length === 0) return badRow(lineIndex);
  const named = rows.map((cells) => cellsByTitle(titles, cells));
  const nodes = form.kind === 'nodes' ? rows.map((cells) => nodeOf(titles, cells, command)) : [];
  if (index >= lines.length && !isBlank(lines.at(-1)?.text ?? '') && endsInsideLabel(nodes))
    return badRow(index);
  const listing = {
    line,
    pods: form.kind === 'pods' ? named.map((cells) => podOf(cells, command)) : [],
    nodes,
    isList: true,
    ...(named[0]?.get('age') === '-' && { isCopy: true as const }),
  };
  return warnIfUnterminated(lines, { end: index, content: importedResult({ listing }) });
}

/**
 * Returns the cells of a row whose spaces were changed. The `fixedCount` columns that kubectl always fills have one word
 * each. A cell of `-L` may be blank, so it is undefined unless the number of words tells.
 */
function cellsByWords(titles: readonly string[], fixedCount: number, row: string): (string | undefined)[] {
  const words = wordsIn(row);
  // OS-IMAGE has any number of words. The two columns after it end with the runtime, as in `containerd://1.7`.
  const [imageAt, runtimeAt] = [titles.indexOf('os-image'), words.findIndex((word) => word.includes('://'))];
  const knowsImage = imageAt >= 0 && runtimeAt > imageAt + 1;
  if (knowsImage) words.splice(imageAt + 1, runtimeAt - imageAt - 2);
  const knownCount = knowsImage ? imageAt + 3 : fixedCount;
  const labels = titles.at(-1) === 'labels' ? [words.length > knownCount ? words.pop() : undefined] : [];
  const count = titles.length - labels.length;
  const areFilled = words.length === count && (imageAt < 0 || knowsImage);
  const cells = Array.from({ length: count }, (_, at) =>
    at < knownCount || areFilled ? words[at] : words.length === knownCount ? '' : undefined,
  );
  return [...cells, ...labels];
}

/** A truncated row ends before a column that is always filled, inside a label's key, or inside `<none>`. */
function isTruncated(titles: readonly string[], fixedCount: number, cells: readonly (string | undefined)[]) {
  const last = cells.findLastIndex(Boolean);
  return (
    last < fixedCount - 1 ||
    /^<[a-z]*$/.test(cells[last] ?? '') ||
    (titles.at(-1) === 'labels' && !/^<none>$|=[^,]*$/.test(cells.at(-1) ?? ''))
  );
}

/** Returns true if the last label of the last Node is only the beginning of the value that another Node has. */
function endsInsideLabel(nodes: readonly KubectlNode[]): boolean {
  const [key = '', value = ''] = [...(nodes.at(-1)?.labels ?? [])].at(-1) ?? [];
  const others = nodes.slice(0, -1).flatMap(({ labels }) => labels.get(key) ?? []);
  return (
    value !== nodes.at(-1)?.name && !others.includes(value) && others.some((one) => one.startsWith(value))
  );
}

/** Returns the first word of each filled cell. Of two equal titles, the first is kubectl's own. */
function cellsByTitle(titles: readonly string[], cells: readonly (string | undefined)[]): TerminalRow {
  return new Map(
    titles
      .flatMap((title, at) => {
        const [word] = cells[at]?.split(' ') ?? [];
        return word && word !== '<none>' ? [[title, word] as const] : [];
      })
      .reverse(),
  );
}

/** A list of several kinds prefixes each name with its kind. */
function nameIn(cells: TerminalRow): string {
  return (cells.get('name') ?? cells.get('pod') ?? '').replace(/^(?:pod|node)\//, '');
}

function podOf(cells: TerminalRow, command: string): KubectlPod {
  const commandNamespace = /\s(?:-n|--namespace)[= ]*([a-z\d][a-z\d-]*)(?:\s|$)/.exec(command)?.[1] ?? '';
  const status = cells.get('status') ?? cells.get('phase');
  const node = cells.get('node') ?? cells.get('nodename');
  const isReady = ['ready', 'readiness gates'].every((title) => /^(\d*)\/?\1$/.test(cells.get(title) ?? ''));
  const labels = cells.get('labels');
  return {
    name: nameIn(cells),
    namespace: cells.get('namespace') ?? commandNamespace,
    ...(status && { state: status === 'Running' && !isReady ? 'NotReady' : status }),
    ...(node && { node }),
    ...(labels && { labels: labelsOf(labels, '=') }),
  };
}

/** Returns a Node without taints and sizes, because no table shows them. */
function nodeOf(
  titles: readonly string[],
  cells: readonly (string | undefined)[],
  command: string,
): KubectlNode {
  const named = cellsByTitle(titles, cells);
  const status = named.get('status') ?? 'Unknown';
  const cordoned = status.includes('SchedulingDisabled') ? 'cordoned' : undefined;
  return {
    name: nameIn(named),
    ...(titles.at(-1) === 'labels'
      ? { labels: new Map(Object.entries(labelsOf(named.get('labels') ?? '', '='))) }
      : labelColumns(titles, cells, command)),
    closed: status.startsWith('NotReady') ? 'not-ready' : cordoned,
    ...(status === 'Unknown' && { lacksState: true }),
  };
}

/** The title of a `-L` column, such as ZONE, is only the last part of the label's key, so the command gives the key. */
function labelColumns(
  titles: readonly string[],
  cells: readonly (string | undefined)[],
  command: string,
): Pick<KubectlNode, 'labels' | 'shownKeys'> {
  const requestedKeys = [...command.matchAll(/\s(?:-L|--label-columns)[= ]?['"]?([\w./,-]+)/g)].flatMap(
    ([, list = '']) => list.split(','),
  );
  const values = new Map<string, string>();
  for (const [at, title] of titles.entries()) {
    const value = cells[at]?.split(' ')[0];
    if (at <= Math.max(0, titles.indexOf('version')) || wideTitles.test(title) || value === undefined)
      continue;
    const key = [...requestedKeys, ...defaultLabelKeys].find(
      (one) => one.split('/').at(-1)?.toLowerCase() === title && !values.has(one),
    );
    values.set(key ?? title, value === '<none>' ? '' : value);
  }
  return { labels: new Map([...values].filter(([, value]) => value)), shownKeys: [...values.keys()] };
}
