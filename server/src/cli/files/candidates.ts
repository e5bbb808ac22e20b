/** This module selects the files of a folder that are worth reading, so that unrelated data does not slow a run. */
import { readFileSync, statSync } from 'node:fs';
import { open } from 'node:fs/promises';
import { basename } from 'node:path';
import { limits } from '#core/base';
import { isPlainTopology } from '#core/commands';
import {
  adviceForOtherForm,
  adviceForUnreadableFile,
  isNamedAfterServer,
  isTemplateName,
  mayBeOurs,
} from '#core/input';
import { analyseFile, isKustomization, isKustomizeInput, mayConcernCluster, planPath } from '#core/workspace';
import { decode } from '../../files/decode';

/** The number of bytes that are read from the start of a JSON file. That is enough to recognise PD's placement rules. */
const headBytes = 4096;

export function isYamlName(path: string): boolean {
  return /\.ya?ml$/i.test(path);
}

/**
 * Returns true if a file may be about TiDB, without parsing it. YAML that is too large or cannot be opened counts, so
 * that the attempt to read it decides. `other-form` stands for a deployment that we do not read, such as a Compose file.
 * `names` are those of its folder.
 */
export async function isCandidateInput(
  absolutePath: string,
  names: ReadonlySet<string>,
): Promise<boolean | 'other-form'> {
  const name = basename(absolutePath);
  if (/\.toml$/i.test(name)) return mayBeOurs(name, '') || isNamedAfterServer(name);
  const isYaml = isYamlName(name) || isKustomization(name);
  const isInventory = /\.ini$|^(?:hosts|inventory)$/i.test(name);
  if (!isYaml && !isInventory && !isTemplateName(name) && !/\.(?:json|sql)$/i.test(name)) return false;
  // An empty or broken file of this name, or with a plan file, is a failed export, which its owner should hear of.
  if (/^topology\.ya?ml$/i.test(name) || (isYaml && names.has(planPath(name)))) return true;
  try {
    // For thousands of small files, synchronous calls take a fraction of the time.
    if (statSync(absolutePath).size > limits.fileLength) return isYaml;
    const text = decode(
      /\.json$/i.test(name) ? await readFirstBytes(absolutePath, headBytes) : readFileSync(absolutePath),
    );
    if (!isKustomizeInput(name, text) && adviceForOtherForm(name, text) !== undefined) return 'other-form';
    if (isInventory) return false;
    // An empty kustomization changes nothing.
    if (!/^[ \t]*(?!---)[^#\s]/m.test(text)) return mayBeOurs(name, '');
    return (
      mayConcernCluster(name, text) ||
      isKustomizeInput(name, text) ||
      (isYaml && text.includes('tikv') && adviceForUnreadableFile(name, text) !== undefined)
    );
  } catch {
    return isYaml;
  }
}

/** Returns true if a file describes a cluster or a part of one, or cannot be looked into. */
export function mayDescribeCluster(absolutePath: string): boolean {
  try {
    if (statSync(absolutePath).size > limits.fileLength) return true;
    return analyseFile(basename(absolutePath), decode(readFileSync(absolutePath))).read.clusters.length > 0;
  } catch {
    return true;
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
