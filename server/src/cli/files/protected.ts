/** This module decides which files an output, such as that of `--html`, must not replace. */

import { stat } from 'node:fs/promises';
import { type Message, message, tr } from '#core/base';
import { isAlternativeList } from '#core/commands';
import { looksLikeBaseline } from '#core/present';
import { isClusterFile } from '#core/workspace';
import { decode } from '../../files/decode';
import type { Call, Flag } from '../command';
import { baselineFlag } from '../flags';
import { readFirstBytes } from './candidates';
import { absolutePath, realPath } from './location';

const messages = {
  input: tr('{path} is an input of this command, so nothing was written. Give --{flag} another file.'),
  clusterFile: tr(
    '{path} looks like a file of a cluster, so nothing was written. Give --{flag} another file.',
  ),
  baseline: tr(
    '{path} is a baseline of accepted findings, so nothing was written. Give --{flag} another file.',
  ),
  alternatives: tr('{path} is a list of alternatives, so nothing was written. Give --{flag} another file.'),
  noBaseline: tr(
    '{path} is not a baseline, so nothing was written. Give --{flag} a new file, or delete this one first.',
  ),
};

/** The number of bytes by which a file of a cluster is recognised. A dump may have gigabytes. */
const headBytes = 256 * 1024;

/** The most bytes that are searched for the mark of a baseline. It comes last if a tool has sorted the keys. */
const maxSearchedBytes = 64 * 1024 ** 2;

/** How our own outputs begin: a page, JSON, SARIF, Markdown, GitHub's commands and text. They may quote a cluster's files. */
const reportStarts = [
  /^<!doctype html>/,
  /^\{\s*"schema": "regionwise\//,
  /^\{\s*"\$schema": "[^"]*sarif/,
  /^\*\*Regionwise\*\*/,
  /^::(?:error|warning|notice) file=/,
  /^[^#\n]+:\d+:\d+ {2}\S+ {2}[\w-]+\/[\w-]+ /,
];

/** Returns why a command must not run, if one of its flags would replace a file that Regionwise reads. */
export async function harmOfOutputs(
  definitions: readonly Flag[],
  { paths, flags, terminal: { cwd } }: Call,
): Promise<Message | undefined> {
  const outputsOf = ({ replaces }: Flag) => replaces?.(flags) ?? [];
  const inputsOfFlags = definitions
    .filter((flag) => /^(?:FILE|PATH)$/.test(flag.placeholder ?? '') && outputsOf(flag).length === 0)
    .flatMap(({ name }) => flags.all(name));
  for (const flag of definitions)
    for (const path of outputsOf(flag)) {
      if ((await identityOf(absolutePath(cwd, path))) === undefined) continue;
      const harm = (await isAmong(path, inputsOfFlags, cwd))
        ? messages.input
        : await harmTo(absolutePath(cwd, path), flag === baselineFlag, await isAmong(path, paths, cwd));
      if (harm !== undefined) return message(harm, { path, flag: flag.name });
    }
  return undefined;
}

/** Asks each reader whether an existing file is one of its own, and returns why the file must then stay. */
async function harmTo(absolute: string, writesBaseline: boolean, isOperand: boolean) {
  const length = Math.min((await stat(absolute)).size, maxSearchedBytes);
  const text = await readFirstBytes(absolute, length).then(decode, () => undefined);
  if (looksLikeBaseline(text ?? '')) return writesBaseline ? undefined : messages.baseline;
  const head = text?.slice(0, headBytes) ?? '';
  // An earlier report may be replaced even if it is an operand, as in the second run of `check *`.
  if (!writesBaseline && reportStarts.some((start) => start.test(head))) return undefined;
  if (head !== '' && isOperand) return messages.input;
  const names = [absolute, realPath(absolute)].map((name) => name.replaceAll('\\', '/'));
  if (names.some((name) => isAlternativeList(name, head))) return messages.alternatives;
  if (names.some((name) => isClusterFile(name, head))) return messages.clusterFile;
  return writesBaseline && text?.trim() !== '' ? messages.noBaseline : undefined;
}

/** Returns why a page must not be written, if it would replace a file that the same command has just created. */
export async function harmOfPage(
  path: string,
  createdPaths: readonly string[],
  cwd: string,
): Promise<Message | undefined> {
  const isCreated = await isAmong(path, createdPaths, cwd);
  return isCreated ? message(messages.clusterFile, { path, flag: 'html' }) : undefined;
}

/** Returns whether a path leads to the same file as one of the others, by any spelling or link. */
async function isAmong(path: string, others: readonly string[], cwd: string): Promise<boolean> {
  const [identity, ...otherIdentities] = await Promise.all(
    [path, ...others].map((one) => identityOf(absolutePath(cwd, one))),
  );
  return identity !== undefined && otherIdentities.includes(identity);
}

/** Returns what identifies a regular file, or undefined for a missing file, a folder, a pipe or a device. */
async function identityOf(absolute: string): Promise<string | undefined> {
  const stats = await stat(absolute, { bigint: true }).catch(() => undefined);
  if (!stats?.isFile()) return undefined;
  // Some network drives give every file the id 0.
  return stats.ino === 0n ? realPath(absolute) : `${stats.dev}:${stats.ino}`;
}
