/** Recognizes kubectl's Pods and Nodes in a text, even a truncated one. Nothing here parses the text. */

import { tableFormOf } from './table';

/** Matches the kind of a Pod, a Node or a list of them, in JSON or YAML. */
const kindPattern = /\bkind["']? *:\s*["']?(?:Pod|Node)(?:List)?["']? *(?:[,}#\r\n]|$)/;
/** Matches the list that kubectl prints if it finds nothing. */
const emptyList =
  /\bitems["']?:\s*\[\s*\],?\s*["']?kind["']?:\s*["']?List\b|\bkind["']?:\s*["']?List["']?,?\s*["']?items["']?:\s*\[\s*\]/;
/** Matches what makes a file one of our other inputs, whatever else it has. */
const otherInput =
  /^(?:[- ]{0,4}kind: ["']?(?:Tidb\w+|Cluster|\w+Group|ConfigMap|StorageClass|Kustomization)\b|\w+_servers:|hosts:|sites:|workload:)|"kind":\s*"(?:TidbCluster|Cluster|\w+Group)",\s*"(?:metadata|spec)"/m;
/** The number of characters within which a file of objects names the kind of the first. */
const headLength = 16_384;

/** Returns whether a text names the kind of a Pod or a Node, or has an empty list. */
export function namesPodOrNode(text: string): boolean {
  return kindPattern.test(text) || emptyList.test(text);
}

/** Returns whether a text begins as JSON, and has Pods or Nodes. */
export function isKubectlJson(text: string): boolean {
  return (
    /^(?:\[\s*)?\{\s*"(?:apiVersion|kind|items|metadata|spec|status)"/.test(text) && namesPodOrNode(text)
  );
}

/** Returns whether a file has Pods or Nodes anywhere, perhaps beside a manifest. */
export function hasKubectlOutput(path: string, text: string): boolean {
  return mayBeFromKubectl(path) && (namesPodOrNode(text) || hasTable(text));
}

/** Returns whether a file has Pods or Nodes, and none of our other inputs. Such a file gets no syntax tree. */
export function isKubectlOutput(path: string, text: string): boolean {
  // Only a terminal's log may have much other output first.
  const head = /\.(?:json|ya?ml)$/i.test(path) ? text.slice(0, headLength) : text;
  return hasKubectlOutput(path, head) && !otherInput.test(text);
}

/** A README shows the output of an example, and a kustomization names kinds to patch. */
function mayBeFromKubectl(path: string): boolean {
  return !/\.(?:sql|toml|(?:plan|scenario|regionwise)\.ya?ml)$|(?:^|\/)(?:readme|kustomization\.)[^/]*$/i.test(
    path,
  );
}

function hasTable(text: string): boolean {
  // A terminal may put a time or colours around the header.
  const headers = text.match(/(?<![A-Z_])(?:NAME|POD|NODE)[A-Z]*[ \t|]+[A-Z][A-Z \t|-]*/g) ?? [];
  return headers.some(tableFormOf);
}
