import type { Run } from './requests';

/**
 * Returns the parameters of a simulation for a command's arguments. `fail` says what fails and `how` the kind of
 * failure, as the flags of the same names do. Returns undefined if `fail` is neither a string nor a non-empty list of
 * strings.
 */
export function runFromArguments(fail: unknown, cluster?: unknown, how?: string): Run | undefined {
  const items: readonly unknown[] = Array.isArray(fail) ? fail : [fail];
  const parts = items.filter((part) => typeof part === 'string');
  const [first, second] = parts;
  if (first === undefined || parts.length < items.length) return undefined;
  return {
    fail: second === undefined ? first : parts,
    ...(typeof cluster === 'string' && { cluster }),
    ...(how !== undefined && { how }),
  };
}
