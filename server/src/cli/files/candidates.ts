/** This module selects the files of a folder that are worth reading, so that unrelated data does not slow a run. */
import { open, readFile, stat } from 'node:fs/promises';
import { limits } from '#core/base';
import { mayBeOurs } from '#core/input';
import { decode } from '../../files/decode';

/** The number of bytes sampled from a JSON file. PD's placement rules can be recognised from their first lines. */
const headBytes = 4096;

/** Returns true for any YAML file, and for a JSON or SQL file within the size limit whose text looks like an input. */
export async function isCandidate(absolute: string): Promise<boolean> {
  if (/\.ya?ml$/i.test(absolute)) return true;
  const isJson = /\.json$/i.test(absolute);
  if (!isJson && !/\.sql$/i.test(absolute)) return false;
  try {
    if ((await stat(absolute)).size > limits.fileLength) return false;
    const bytes = isJson ? await headOf(absolute, headBytes) : await readFile(absolute);
    return mayBeOurs(absolute, decode(bytes));
  } catch {
    return false;
  }
}

/** Returns the first `length` bytes of a file. */
export async function headOf(absolute: string, length: number): Promise<Uint8Array> {
  const file = await open(absolute);
  try {
    const { buffer, bytesRead } = await file.read(Buffer.alloc(length), 0, length, 0);
    return buffer.subarray(0, bytesRead);
  } finally {
    await file.close();
  }
}
