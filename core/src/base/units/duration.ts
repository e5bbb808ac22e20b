/** Parses Go durations into milliseconds. */
import { scaleExactly } from './exact';

/** The length of each unit in nanoseconds. Both Unicode characters for "micro" are accepted. */
const units: Readonly<Record<string, bigint>> = {
  ns: 1n,
  us: 1_000n,
  µs: 1_000n,
  μs: 1_000n,
  ms: 1_000_000n,
  s: 1_000_000_000n,
  m: 60_000_000_000n,
  h: 3_600_000_000_000n,
};

const part = '([0-9]+\\.?[0-9]*|\\.[0-9]+)(ns|us|µs|μs|ms|s|m|h)';
const whole = new RegExp(`^[+-]?(?:0|(?:${part})+)$`);
const parts = new RegExp(part, 'g');

/** Parses a Go duration such as `1h30m` or `1.5h`, as PD and TiDB Operator do. Returns undefined if it is invalid. */
export function parseGoDuration(text: string): number | undefined {
  if (!whole.test(text)) return undefined;
  let total = 0;
  for (const [, amount = '', unit = ''] of text.matchAll(parts)) {
    total += scaleExactly(amount, units[unit] ?? 0n, 1_000_000n);
  }
  return text.startsWith('-') && total > 0 ? -total : total;
}
