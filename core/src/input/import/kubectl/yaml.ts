/** Reads the YAML that kubectl prints: lists, separate documents and KYAML. No problem quotes the text. */

import { message, tr } from '../../../base/messages/message';
import { asArray, type Json, toJson } from '../../../base/text/json/value';
import { parseFile } from '../../../base/text/parse';
import type { InventoryResult } from '../inventory';
import { importedResult, importProblem, type OutputBlock, type PastePosition } from '../terminal/block';
import { isBlank, isPrompt, nextNonBlank, type TerminalLine } from '../terminal/lines';
import { namesPodOrNode } from './detect';
import { isCutOff, listingOf } from './objects';

const brokenYaml = tr(
  'The YAML breaks off or is not valid here. Run the command again, and redirect it to a file.',
);

/** Matches the keys at the top of a list, a Pod or a Node. */
const topKey = '["\']?(?:apiVersion|kind|items|metadata|spec|status)["\']? *:';
const firstLine = new RegExp(`^ *(?:(?:- |\\[?\\{ *(?!"))?${topKey}|\\{\\s*$)`);
/** Matches what may stand at the left edge of such YAML. A `{` begins the next output. */
const edge = `${topKey}|-\\s|---|\\.\\.\\.\\s|[#}\\]]`;
const [edgeLine, foreignLine] = [new RegExp(`^(?:${edge})`), new RegExp(`^(?!${edge})\\S`, 'm')];

/** Reads a text that is nothing but such YAML, without splitting it into lines. Returns undefined for other texts. */
export function readWholeYaml(text: string): InventoryResult {
  return /^(?:---\s+)?(?:apiVersion|kind|items):/.test(text) && !foreignLine.test(text)
    ? readDocuments(text, 1)
    : undefined;
}

/** Reads the YAML that starts in the given line, which may be indented. Returns undefined if none starts there. */
export function readKubectlYaml({ lines, lineIndex }: PastePosition): OutputBlock | undefined {
  const { text: first = '', number = 0 } = lines[lineIndex] ?? {};
  if (!firstLine.test(first)) return undefined;
  // KYAML begins like JSON, but its keys have no quotes.
  if (first.trim() === '{' && !/^\s*\w+:/.test(lines[nextNonBlank(lines, lineIndex + 1)]?.text ?? ''))
    return undefined;
  const indent = first.search(/\S/);
  // Indented YAML below a key or other indented text is a value, such as the template in a ConfigMap.
  if (indent > 0 && /^(?:\s|-|[\w./-]+:)/.test(lineAbove(lines, lineIndex))) return undefined;
  const belongs = (text: string) =>
    isBlank(text) ||
    text.search(/\S/) > indent ||
    (text.search(/\S/) === indent && edgeLine.test(`${text.slice(indent)} `) && !isPrompt(text));
  let end = lineIndex + 1;
  while (end < lines.length && belongs(lines[end]?.text ?? '')) end++;
  const text = lines.slice(lineIndex, end).map((line) => `${line.text.slice(indent)}\n`);
  return { end, content: readDocuments(text.join(''), number) };
}

function lineAbove(lines: readonly TerminalLine[], lineIndex: number): string {
  let index = lineIndex - 1;
  while (index >= 0 && isBlank(lines[index]?.text ?? '')) index--;
  return lines[index]?.text ?? '';
}

/** Reads each document that has a Pod, a Node or an empty list. `line` is the number of the text's first line. */
function readDocuments(text: string, line: number): InventoryResult {
  const listings = [];
  let documentLine = line;
  for (const document of documentsIn(text)) {
    const { root = null, brokenAt } =
      namesPodOrNode(document) || /^items:/m.test(document) ? objectIn(document) : {};
    if (brokenAt !== undefined)
      return importProblem(message(brokenYaml), documentLine + lineBreaksIn(document.slice(0, brokenAt)));
    const listing = listingOf(root, documentLine);
    if (listing !== undefined) listings.push({ listing });
    if (document.length < text.length) documentLine += lineBreaksIn(document);
  }
  return importedResult(...listings);
}

function lineBreaksIn(text: string): number {
  return text.split('\n').length - 1;
}

/** Splits a text at `---`, and where a top key repeats, as it does if `>>` has joined the output of two commands. */
function documentsIn(text: string): string[] {
  const starts = [0];
  let keys = new Set<string>();
  for (const { 0: key, index } of text.matchAll(/^(?:---|\w+:)/gm)) {
    if (key === '---' || keys.has(key)) {
      starts.push(index);
      keys = new Set();
    }
    keys.add(key);
  }
  return starts.map((start, at) => text.slice(start, starts[at + 1]));
}

/** The fields that make up most of an item, and that nothing reads. */
const unusedFields =
  'annotations|managedFields|images|nodeInfo|addresses|capacity|containers|initContainers|volumes';
/** The characters after which a batch of items ends, because a whole list may exceed the limits of the parser. */
const batchLength = 128 * 1024;

/** Returns the object of a document, or the offset at which it is broken. */
function objectIn(document: string): { readonly root?: Json; readonly brokenAt?: number } {
  const end = document.trimEnd().length;
  const dash = /^items: *(?:#.*)?\r?\n(?:\s*#.*\n|\s*\n)*( *- )/m.exec(document)?.[1];
  const isKyamlList = /^ {2}items: \[\{\s*$/m.test(document);
  if (dash === undefined && !isKyamlList) {
    const root = parsed(document);
    if (root === undefined) return { brokenAt: 0 };
    return isCutOff(root) || document.trimEnd().endsWith('items:') ? { brokenAt: end } : { root };
  }
  // kubectl prints the kind after the items, so a list without one is cut off.
  const kind = (isKyamlList ? /^ {2}kind: "(\w*List)"/m : /^kind: +["']?(\w*List)\b/m).exec(document)?.[1];
  if (kind === undefined) return { brokenAt: end };
  const items: Json[] = [];
  for (const { index, text } of dash === undefined ? kyamlItems(document) : batchesOf(document, dash)) {
    const batch = parsed(text);
    if (batch === undefined) return { brokenAt: index };
    items.push(...asArray(batch));
  }
  return { root: { kind, items } };
}

function parsed(text: string): Json | undefined {
  const { documents, problems } = parseFile('items.yaml', text);
  return problems.some(({ code }) => code !== 'yaml/template')
    ? undefined
    : toJson(documents[0]?.root, 'kubernetes');
}

/** Yields the items of a list in block style as shorter lists. `dash` is the text that begins an item. */
function* batchesOf(document: string, dash: string) {
  const starts = [...document.matchAll(new RegExp(`^(?:${dash}|[^\\s#])`, 'gm'))];
  const indent = ' '.repeat(dash.length + 2);
  const unused = new RegExp(
    `\\n${indent}(?:${unusedFields}):\\r?(?:\\n${indent}[- ][^\\n]*|\\n\\r?(?=\\n))+`,
    'g',
  );
  let batchStart: number | undefined;
  for (const [at, start] of starts.entries()) {
    if (start[0] !== dash) continue;
    const index: number = batchStart ?? start.index;
    const next = starts[at + 1];
    batchStart = next?.[0] === dash && next.index - index < batchLength ? index : undefined;
    if (batchStart !== undefined) continue;
    const batch = document.slice(index, next?.index);
    // An unused field may define an anchor.
    yield { index, text: /[:-] &\w/.test(batch) ? batch : batch.replace(unused, '') };
  }
}

/** Yields each item of a list in KYAML as a list of its own. */
function* kyamlItems(document: string) {
  for (const { 1: fields, index } of document.matchAll(/^ {2}(?:items: \[|\}, )\{([\s\S]*?)(?=^ {2}\})/gm))
    yield { index, text: `[{${fields}}]` };
}
