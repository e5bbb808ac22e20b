/** Recognizes a file with kubectl's Pods or Nodes, and reads one that is a single list in JSON or YAML. */

import { message, tr } from '../../../base/messages/message';
import { asArray, type Json, parseJsonValue, toJson } from '../../../base/text/json/value';
import { parseFile } from '../../../base/text/parse';
import type { ImportResult } from '../inventory';
import { importProblem } from '../terminal/block';
import { isKubectlList, readKubectlList } from './kubectl-json';

const brokenYaml = tr(
  'The YAML breaks off or is not valid here. Run the command again, and redirect it to a file.',
);

/** The number of characters within which a list names the kind of its first item. */
const headLength = 16_384;
const tableHeader = /NAME\s+(?:READY\s+STATUS\s+RESTARTS|STATUS\s+ROLES)\s+AGE/;
/** Matches what makes a file a topology or a manifest, whatever else it has. */
const clusterInYaml =
  /^(?:[- ]{0,4}kind: ["']?(?:TidbCluster|Cluster|\w+Group)\b|\w+_servers:|hosts:|sites:|workload:)/m;
const clusterInList = /^[- ] kind: (?:TidbCluster|Cluster|\w+Group)\b/m;
const clusterInJson = /"kind":\s*"(?:TidbCluster|Cluster|\w+Group)",\s*"(?:metadata|spec)"/;

/** Returns whether a file has the output of `kubectl get pods` or `get nodes`, even a truncated one. It parses nothing. */
export function isKubectlOutput(path: string, text: string): boolean {
  if (/\.(?:sql|toml|md|(?:plan|scenario|regionwise)\.ya?ml)$/i.test(path)) return false;
  // Only a terminal's log may have much other output first.
  const searched = /\.(?:json|ya?ml)$/i.test(path) ? text.slice(0, headLength) : text;
  if (isYamlList(text)) return true;
  if (searched.includes('"items"') && /"kind":\s*"(?:Pod|Node)(?:List)?"/.test(searched))
    return !clusterInJson.test(text) && !clusterInYaml.test(searched);
  return tableHeader.test(searched) && !clusterInYaml.test(text);
}

function isYamlList(text: string): boolean {
  const head = text.slice(0, headLength);
  return (
    head.includes('items:') &&
    /^items:\r?$/m.test(head) &&
    /^(?:[- ]{2,4}kind: (?:Pod|Node)|kind: (?:Pod|Node)List)\r?$/m.test(head) &&
    !(/^items:\r?\n-/m.test(head) && !text.includes('\n---') ? clusterInList : clusterInYaml).test(text)
  );
}

/** Reads a text that is one list, without splitting it into lines. Returns undefined for other texts and for broken JSON. */
export function readWholeList(text: string): ImportResult {
  if (isYamlList(text)) return readYamlList(text);
  const root = isKubectlList(text.slice(0, headLength)) ? parseJsonValue(text) : undefined;
  return root === undefined ? undefined : readKubectlList(root, 1);
}

/** The fields that make up most of an item, and that nothing reads. */
const unusedFields =
  'annotations|managedFields|images|nodeInfo|addresses|capacity|containers|initContainers|volumes';
/** The characters after which a batch of items ends, because a whole list may exceed the limits of the parser. */
const batchLength = 128 * 1024;

function readYamlList(text: string): ImportResult {
  const brokenAt = (offset: number) =>
    importProblem(message(brokenYaml), text.slice(0, offset).split('\n').length);
  // kubectl prints the kind after the items, so a list without one is cut off.
  const kinds = [...text.matchAll(/^kind: (\w*List)\b/gm)];
  if (kinds.length < [...text.matchAll(/^items:/gm)].length) return brokenAt(text.trimEnd().length);
  const dash = /^items:\r?\n( *- )/m.exec(text)?.[1] ?? '- ';
  const starts = [...text.matchAll(new RegExp(`^(?:${dash}|[^\\s#])`, 'gm'))];
  const items: Json[] = [];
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
    const batch = text.slice(index, next?.index);
    // An unused field may define an anchor.
    const { documents, problems } = parseFile(
      'items.yaml',
      /[:-] &\w/.test(batch) ? batch : batch.replace(unused, ''),
    );
    if (problems.some(({ code }) => code !== 'yaml/template')) return brokenAt(index);
    items.push(...asArray(toJson(documents[0]?.root, 'kubernetes')));
  }
  return readKubectlList({ kind: kinds[0]?.[1] ?? '', items }, 1);
}
