/** Parses Go durations into milliseconds. */
import { scaleExactly } from './exact';

/** The length of each unit in nanoseconds. Both Unicode characters for "micro" are accepted. */
const nanosecondsByUnit: Readonly<Record<string, bigint>> = {
  ns: 1n,
  us: 1_000n,
  µs: 1_000n,
  μs: 1_000n,
  ms: 1_000_000n,
  s: 1_000_000_000n,
  m: 60_000_000_000n,
  h: 3_600_000_000_000n,
};

/** Matches one number with its unit. A duration is a sequence of such parts. */
const part = '([0-9]+\\.?[0-9]*|\\.[0-9]+)(ns|us|µs|μs|ms|s|m|h)';
const durationPattern = new RegExp(`^[+-]?(?:0|(?:${part})+)$`);
const partPattern = new RegExp(part, 'g');

/** Parses a Go duration such as `1h30m` or `1.5h`, as PD and TiDB Operator do. Returns undefined if it is invalid. */
export function parseGoDuration(text: string): number | undefined {
  if (!durationPattern.test(text)) return undefined;
  let totalMs = 0;
  for (const [, amount = '', unit = ''] of text.matchAll(partPattern)) {
    // The amount times the unit's nanoseconds, divided by a million, gives milliseconds.
    totalMs += scaleExactly(amount, nanosecondsByUnit[unit] ?? 0n, 1_000_000n);
  }
  return text.startsWith('-') && totalMs > 0 ? -totalMs : totalMs;
}
