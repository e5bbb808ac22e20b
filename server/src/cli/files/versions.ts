/** This module reads the operands of the commands that take several versions of a cluster: files, folders or `REVISION:PATH`. */

import { existsSync } from 'node:fs';
import { isKubectlOutput } from '#core/input';
import type { InputFile } from '#core/workspace';
import { maxDumpBytes } from '../../files/input-file';
import { nodeDisk } from '../../files/node-disk';
import { readText } from '../../files/read-text';
import { type Call, isRefusal, refuse, type UsageRefusal } from '../command';
import { absolutePath } from './location';
import { readInput } from './read';
import { parseRevisionOperand, readRevision } from './revision';
import { readStateFiles } from './state';

/** Splits the operands into versions of the cluster, and files with kubectl's Nodes or Pods. The first is always a version. */
export async function splitOperands({
  paths,
  terminal,
}: Call): Promise<{ paths: string[]; lists: InputFile[] }> {
  const lists: InputFile[] = [];
  for (const path of paths.slice(1)) {
    const read = await readText(nodeDisk, absolutePath(terminal.cwd, path), maxDumpBytes);
    if (read && 'text' in read && isKubectlOutput(path, read.text)) lists.push({ path, ...read });
  }
  return { paths: paths.filter((path) => lists.every((list) => list.path !== path)), lists };
}

/**
 * Reads today's version and the others. The dumps of `--state` and the `lists` belong only to today's, even if another folder contains
 * them too. Each version is its files, or the reason why one of them cannot be read.
 */
export async function readVersions(
  operands: readonly string[],
  call: Call,
  lists: readonly InputFile[] = [],
): Promise<(readonly InputFile[] | UsageRefusal)[] | UsageRefusal> {
  const versions = [];
  for (const operand of operands) versions.push(await readVersion(operand, call));
  const stateFolder = call.flags.text('state');
  const { files = [], refusals = [] } =
    stateFolder === undefined ? {} : await readStateFiles(stateFolder, call.terminal);
  if (refusals[0] !== undefined) return refuse(refusals[0]);
  const dumps = [...files.map(({ file }) => file), ...lists];
  return versions.map((version, index) =>
    isRefusal(version)
      ? version
      : [
          ...version.filter(({ path }) => dumps.every((dump) => dump.path !== path)),
          ...(index === 0 ? dumps : []),
        ],
  );
}

/** Reads one version. Refuses if a file is unreadable, because skipping it would look like a change to the cluster. */
export async function readVersion(
  operand: string,
  { terminal, flags }: Call,
): Promise<readonly InputFile[] | UsageRefusal> {
  // An operand that is not on the disk may have the form `REVISION:PATH`.
  const gitOperand = existsSync(absolutePath(terminal.cwd, operand))
    ? undefined
    : parseRevisionOperand(operand);
  const withDumps = flags.text('state') === undefined;
  const input = await (gitOperand === undefined
    ? readInput([operand], terminal, undefined, withDumps)
    : readRevision(gitOperand.revision, gitOperand.path, terminal));
  if (isRefusal(input)) return input;
  const [problem] = [...input.refusals, ...input.folderErrors];
  return problem === undefined ? input.files : refuse(problem);
}
