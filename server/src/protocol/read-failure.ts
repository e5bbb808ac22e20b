import type { Run } from './requests';

/** Returns the run for a command's arguments, or undefined if `fail` is not a string or a non-empty list of strings. */
export function readFailure(fail: unknown, cluster?: unknown, how?: string): Run | undefined {
  const given: readonly unknown[] = Array.isArray(fail) ? fail : [fail];
  const parts = given.filter((part) => typeof part === 'string');
  const [first, second] = parts;
  if (first === undefined || parts.length < given.length) return undefined;
  return {
    fail: second === undefined ? first : parts,
    ...(typeof cluster === 'string' && { cluster }),
    ...(how !== undefined && { how }),
  };
}
