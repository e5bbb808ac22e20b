/** This module selects the files of a folder that are worth reading, so that unrelated data does not slow a run. */
import { open, readFile, stat } from 'node:fs/promises';
import { limits } from '#core/base';
import { isPlainTopology } from '#core/commands';
import { isNamedAfterServer, mayBeOurs } from '#core/input';
import { decode } from '../../files/decode';

/** The number of bytes that are read from the start of a JSON file. That is enough to recognise PD's placement rules. */
const headBytes = 4096;

/**
 * Returns true for any YAML file, and for a server's TOML file. Returns true for a JSON or SQL file if it is within the size limit and may be in a
 * format that Regionwise reads.
 */
export async function isCandidateInput(absolutePath: string): Promise<boolean> {
  if (/\.ya?ml$/i.test(absolutePath)) return true;
  if (/\.toml$/i.test(absolutePath)) return mayBeOurs(absolutePath, '') || isNamedAfterServer(absolutePath);
  const isJson = /\.json$/i.test(absolutePath);
  if (!isJson && !/\.sql$/i.test(absolutePath)) return false;
  try {
    if ((await stat(absolutePath)).size > limits.fileLength) return false;
    const bytes = isJson ? await readFirstBytes(absolutePath, headBytes) : await readFile(absolutePath);
    return mayBeOurs(absolutePath, decode(bytes));
  } catch {
    return false;
  }
}

/** The most bytes of an oversized YAML file that are searched for a topology. */
const maxSearchedBytes = 128 * 2 ** 20;

/** Returns true if an oversized YAML file has a topology, which may follow long comments or other manifests. */
export async function hasLateTopology(path: string, sizeBytes: number): Promise<boolean> {
  if (!/\.ya?ml$/i.test(path)) return false;
  const text = decode(await readFirstBytes(path, Math.min(sizeBytes, maxSearchedBytes)));
  return isPlainTopology({ path, text });
}

/** Returns the first `length` bytes of a file. */
export async function readFirstBytes(absolutePath: string, length: number): Promise<Uint8Array> {
  const file = await open(absolutePath);
  try {
    const { buffer, bytesRead } = await file.read(Buffer.alloc(length), 0, length, 0);
    return buffer.subarray(0, bytesRead);
  } finally {
    await file.close();
  }
}
