import type { Deployed } from './requests';

/** Validates an argument of a command or a request. Returns undefined if it is not a `Deployed`. */
export function readDeployed(value: unknown): Deployed | undefined {
  if (typeof value !== 'object' || value === null || !('kind' in value) || !('at' in value)) return undefined;
  const { kind, at } = value;
  const isKnown = kind === 'revision' || kind === 'file' || kind === 'dumps';
  return isKnown && typeof at === 'string' && at !== '' ? { kind, at } : undefined;
}
