/** Combines pasted output with a topology. The topology defines the cluster, and the output adds its running state. */

import type { Result } from '../../base/result';
import { dumpPath } from '../../generate/import/from-dumps';
import { mergedDumps } from '../../generate/import/merged-dumps';
import { type DumpKind, kindByName } from '../../input/formats/pd/kind';
import type { ImportedNode, Inventory } from '../../input/import/inventory';
import type { InputFile } from '../../workspace/files';
import { resolvePath } from '../../workspace/paths';
import { type Origin, withOrigins } from './origins';

/** A file of pasted output, with its parsed content. */
interface Output {
  readonly file: InputFile;
  readonly parts: readonly Inventory[];
}

/**
 * Runs `ask` with the node states that the outputs list, and with their dumps as if they were in the folder `state`.
 * `check` gets no dumps: hooks pass it every file of a repository, and any JSON could resemble PD's settings.
 */
export function askBesideTopology<T>(
  files: readonly InputFile[],
  outputs: readonly Output[],
  isCheck: boolean,
  ask: (files: readonly InputFile[]) => Result<T>,
): Result<T> {
  if (outputs.length === 0) return ask(files);
  const nodesOf = new Map(outputs.map(({ file, parts }) => [file, parts.flatMap(nodesIn)]));
  const shown = files.map((file) => {
    const nodes = nodesOf.get(file);
    return nodes === undefined ? file : { ...file, nodes };
  });
  const made = isCheck
    ? []
    : dumpsIn(
        outputs,
        files.filter(({ state }) => state),
      );
  if (made.length === 0) return ask(shown);
  const answer = ask([...shown, ...made.map(({ file }) => file)]);
  return withOrigins(answer, made);
}

/** Returns the nodes of an inventory. Pods are tagged with the inventory's name and namespace. */
function nodesIn({ nodes = [], name = '', namespace }: Inventory): readonly ImportedNode[] {
  return namespace === undefined ? nodes : nodes.map((node) => ({ ...node, owner: { name, namespace } }));
}

function dumpsIn(outputs: readonly Output[], own: readonly InputFile[]): Origin[] {
  const dumpsOf = ({ parts }: Output) => parts.flatMap(({ dumps = [] }) => dumps);
  const [first] = outputs;
  if (first === undefined) return [];
  return mergedDumps(outputs.flatMap(dumpsOf)).flatMap(({ kind, text }) => {
    const path = pastedDumpPath(kind, first.file.path, own);
    const { file: source } = outputs.find((one) => dumpsOf(one).some((dump) => dump.kind === kind)) ?? first;
    if (path === undefined || typeof text !== 'string') return [];
    return { file: { path, text, state: true, governed: source.governed ?? [] }, source };
  });
}

/**
 * Returns the path for a pasted dump: in the folder of the `own` dumps, or else in `state` next to `beside`. Returns
 * undefined if that folder already has a dump of this kind and the two cannot be merged.
 */
export function pastedDumpPath(
  kind: DumpKind,
  beside: string,
  own: readonly InputFile[],
): string | undefined {
  const [first] = own;
  if (first === undefined) return resolvePath(beside, dumpPath(kind));
  const name = dumpPath(kind).replace('state/', '');
  if (!own.some(({ path }) => kindByName(path) === kind)) return resolvePath(first.path, name);
  return ['config', 'stores', 'health'].includes(kind)
    ? resolvePath(first.path, `pasted-${name}`)
    : undefined;
}
