import type { Deployed } from './requests';

/** The argument of a command or a request; nothing where it has another shape. */
export function readDeployed(value: unknown): Deployed | undefined {
  if (typeof value !== 'object' || value === null || !('kind' in value) || !('at' in value)) return undefined;
  const { kind, at } = value;
  const isKnown = kind === 'revision' || kind === 'file' || kind === 'dumps';
  return isKnown && typeof at === 'string' && at !== '' ? { kind, at } : undefined;
}
