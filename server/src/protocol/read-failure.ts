import type { Run } from './requests';

/** The run in which a part or a list of parts fails. Nothing where the arguments of a command name none. */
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
