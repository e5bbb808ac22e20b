import type { Deployed } from './requests';

/**
 * Validates an argument that names the deployed version of a cluster. Its `at` is a git revision, or the URI of a
 * file or of a folder of dumps. Returns undefined if the argument has another shape.
 */
export function readDeployed(value: unknown): Deployed | undefined {
  if (typeof value !== 'object' || value === null || !('kind' in value) || !('at' in value)) return undefined;
  const { kind, at } = value;
  const isKnownKind = kind === 'revision' || kind === 'file' || kind === 'dumps';
  return isKnownKind && typeof at === 'string' && at !== '' ? { kind, at } : undefined;
}
