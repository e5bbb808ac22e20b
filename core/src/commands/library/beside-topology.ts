/**
 * Combines a topology with output that the user pasted into files, such as that of `tiup cluster display`. The
 * topology defines the cluster, and the output adds its running state.
 */

import type { Result } from '../../base/result';
import { dumpPath } from '../../generate/import/from-dumps';
import { mergedDumps } from '../../generate/import/merged-dumps';
import { type DumpKind, kindByName } from '../../input/formats/pd/kind';
import type { Inventory } from '../../input/import/inventory';
import type { InputFile, Pasted } from '../../workspace/files';
import { hasPods } from '../../workspace/kubectl/output';
import { resolvePath } from '../../workspace/paths';
import { type FileOrigin, withOrigins } from './origins';

/** A file of pasted output. Each of its `parts` is an `Inventory`: the nodes, dumps or tables that one command printed. */
export interface PastedOutput {
  readonly file: InputFile;
  readonly parts: readonly Inventory[];
}

/** Returns what the record of the files must know of a pasted output. */
export function pastedOf(parts: readonly Inventory[]): Pasted {
  return { gap: parts.find(({ gap }) => gap)?.gap };
}

/**
 * Runs `command` on the files, after adding the node states and the dumps that the outputs contain. The dumps become
 * files that exist only in memory.
 */
export function askBesideTopology<T>(
  files: readonly InputFile[],
  outputs: readonly PastedOutput[],
  { isCheck }: { readonly isCheck?: true },
  command: (files: readonly InputFile[]) => Result<T>,
): Result<T> {
  if (outputs.length === 0) return command(files);
  // The states in a table of stores come from its dump, which a later list can replace.
  const isDumped = ({ dumps = [] }: Inventory) => !isCheck && dumps.some(({ kind }) => kind === 'stores');
  // The workspace reads the lists of Pods itself.
  const nodesByFile = new Map(
    outputs.map(({ file, parts }) => [
      file,
      parts.filter((part) => !isDumped(part) && !hasPods(part)).flatMap(({ nodes = [] }) => nodes),
    ]),
  );
  const filesWithNodes = files.map((file) => {
    const nodes = nodesByFile.get(file);
    const isFiltered = outputs.some(
      (output) => output.file === file && output.parts.some((part) => part.isFiltered),
    );
    const parts = outputs.find((output) => output.file === file)?.parts;
    const hasUnusedLoad = parts?.some(({ statuses }) => statuses) ?? false;
    const marked = parts ? { ...file, pasted: { ...pastedOf(parts), hasUnusedLoad } } : file;
    return nodes?.length ? { ...marked, nodes, ...(isFiltered && { isFiltered }) } : marked;
  });
  // `check` gets no pasted dumps. Git hooks run it on every file of a repository, where unrelated JSON could be
  // mistaken for PD's settings.
  const savedDumps = files.filter(({ state }) => state);
  const pastedDumps = isCheck ? [] : [...dumpsIn(outputs, savedDumps), ...storeListsIn(outputs, savedDumps)];
  if (pastedDumps.length === 0) return command(filesWithNodes);
  const answer = command([
    ...filesWithNodes,
    ...pastedDumps.map(({ file }) => ({ ...file, pasted: { isDerived: true as const } })),
  ]);
  // The answer must name the pasted files instead of the in-memory ones.
  return withOrigins(answer, pastedDumps);
}

/**
 * Returns an in-memory file for each kind of dump in the outputs, with the pasted file that it comes from.
 * `savedDumps` are the dumps that are files already.
 */
function dumpsIn(outputs: readonly PastedOutput[], savedDumps: readonly InputFile[]): FileOrigin[] {
  const [first] = outputs;
  if (first === undefined) return [];
  return mergedDumps(outputs.flatMap(dumpsOf).filter(({ kind }) => kind !== 'stores')).flatMap(
    ({ kind, text }) => {
      const path = pastedDumpPath(kind, first.file.path, savedDumps);
      const { file: source } =
        outputs.find((output) => dumpsOf(output).some((dump) => dump.kind === kind)) ?? first;
      if (path === undefined || typeof text !== 'string') return [];
      // `state` flags the file as a dump, and `governed` lists the settings files that apply to it.
      return { file: { path, text, state: true, governed: source.governed ?? [] }, source };
    },
  );
}

/** Returns an in-memory file for each list of stores. They are merged later, together with the saved lists. */
function storeListsIn(outputs: readonly PastedOutput[], savedDumps: readonly InputFile[]): FileOrigin[] {
  const firstPath = pastedDumpPath('stores', outputs[0]?.file.path ?? '', savedDumps) ?? '';
  return outputs
    .flatMap((output) =>
      dumpsOf(output).flatMap(({ kind, text, isDerived = false }) =>
        kind === 'stores' && typeof text === 'string' ? { text, isDerived, source: output.file } : [],
      ),
    )
    .sort((one, other) => Number(one.isDerived) - Number(other.isDerived))
    .map(({ text, source }, index) => {
      const path = index === 0 ? firstPath : resolvePath(firstPath, `pasted-store-${index}.json`);
      return { file: { path, text, state: true, governed: source.governed ?? [] }, source };
    });
}

function dumpsOf({ parts }: PastedOutput) {
  return parts.flatMap(({ dumps = [] }) => dumps);
}

/**
 * Returns the path for a pasted dump: in the folder of `savedDumps`, or else in a folder named `state` next to
 * `siblingPath`. Returns undefined if a saved dump has the same kind and the two cannot be merged.
 */
export function pastedDumpPath(
  kind: DumpKind,
  siblingPath: string,
  savedDumps: readonly InputFile[],
): string | undefined {
  const [first] = savedDumps;
  if (first === undefined) return resolvePath(siblingPath, dumpPath(kind));
  const name = dumpPath(kind).replace('state/', '');
  if (!savedDumps.some(({ path }) => kindByName(path) === kind)) return resolvePath(first.path, name);
  const isMergeable = ['config', 'stores', 'health'].includes(kind);
  return isMergeable ? resolvePath(first.path, `pasted-${name}`) : undefined;
}
