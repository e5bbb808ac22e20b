/** Decides whether a change moves a limit or a timeout so far that no file can show its effect. */

import { ordinarySsd } from '../../base/facts/hardware';
import type { ChangedValues } from '../schemas/changes/settings';
import type { ConfigKey } from '../schemas/config/catalogue';
import { amountOfText } from './value';

/** Matches the numbers that limit no service: those of logs and metrics, and those that only name or rank something. */
const harmlessNumbers =
  /(?:^|[.-])(?:log|logger|metrics?|opentracing)\.|(?:info|slow|audit)[-_]log|stmt[-_]summary|(?:port|level|version|priority|[-_]id)$/;

/** Matches the limits for which a default of 0 or less means that there is none. */
const limits = /^(?!.*(?:ticks|jobs|flushes|compactions)$).*(?:limit|quota|max[-_]|bandwidth|cpu-time)/;

/** The hardware from which a server derives some defaults. */
export interface DerivingMachine {
  readonly cores: number;
  readonly memoryBytes: number;
}

/** Returns true if one of two amounts is at least ten times the other. */
export function areTenfoldApart(a: number, b: number): boolean {
  return a !== b && Math.max(a, b) >= 10 * Math.min(a, b) * (1 - 1e-9);
}

/**
 * Returns true if a number moves tenfold from its old value, or comes to lie tenfold from its default. A limit whose
 * default is "none" moves far whenever it is tightened.
 */
export function movesFar(
  key: ConfigKey,
  { before, after }: ChangedValues,
  version: string,
  machine: DerivingMachine,
): boolean {
  if (!/^(?:int|float|size|duration)(?!\[)/.test(key.type) || harmlessNumbers.test(key.key)) return false;
  const amountOf = (text: string | undefined) =>
    text === undefined
      ? undefined
      : (amountOfText(text, key, key) ?? (/^-?\d+$/.test(text) ? Number(text) : undefined));
  // A default of 0 may stand for one that the server derives.
  const stated = amountOf(key.defaultIn(version)?.toString());
  const usual = stated || (derivedAmount(key, machine, amountOf) ?? stated);
  const [old, wanted] = [before, after].map((text) => (text === undefined ? usual : amountOf(text)));
  if (old === undefined || wanted === undefined) return false;
  if (usual !== undefined && usual <= 0) {
    // Without a limit, the disk limits a rate.
    if (key.key.endsWith('bytes-per-sec')) {
      const oldRate = old > 0 ? old : ordinarySsd.bandwidth;
      return wanted > 0 && wanted < oldRate && wanted * 10 <= Math.max(oldRate, ordinarySsd.bandwidth);
    }
    if (limits.test(key.key)) return wanted > 0 && (old <= 0 || wanted < old);
    if (/wait/.test(key.key) && old > 0 && wanted === 0) return true;
    // Here 0 stands for a value that the server chooses, or switches a feature off.
    return old > 0 && wanted > 0 && areTenfoldApart(old, wanted);
  }
  const isFar = (amount: number) => usual !== undefined && areTenfoldApart(amount, usual);
  return areTenfoldApart(old, wanted) || (isFar(wanted) && !isFar(old));
}

/**
 * Estimates a default that the server derives, from its description in the catalogue, such as `45% of memory` or
 * `clamp(0.5*cores,4,8)`. It only has to be right within a factor of ten. Returns 0 for no limit.
 */
function derivedAmount(
  { derived = '' }: ConfigKey,
  { cores, memoryBytes }: DerivingMachine,
  amountOf: (text: string | undefined) => number | undefined,
): number | undefined {
  if (/^(?:unlimited|none)/.test(derived)) return 0;
  const [isByCores, perCore = '1'] = /(?:([\d.]+)\*)?cores(?![\w ])/.exec(derived) ?? [];
  const percent = /([\d.]+)% of memory/.exec(derived)?.[1];
  const literal = amountOf(/^\d\w*(?![\w.*%])|(?<=^(?:min|clamp)\(.*, ?)\d\w*(?=\)$)/.exec(derived)?.[0]);
  if (percent === undefined && isByCores === undefined) return literal;
  const scaled = percent === undefined ? Number(perCore) * cores : (Number(percent) / 100) * memoryBytes;
  return Math.min(scaled, literal ?? Infinity);
}
