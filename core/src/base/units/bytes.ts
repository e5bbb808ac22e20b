/**
 * Parses sizes and CPU amounts as other programs do. Each program needs its own parser: `16G` is GiB to systemd and
 * GB to Kubernetes, and `GB` is GiB to TiKV. `parse-quantity.ts` parses the sizes in Regionwise's own files.
 */
import { scaleExactly } from './exact';

const exponentByPrefix: Readonly<Record<string, bigint>> = { k: 1n, m: 2n, g: 3n, t: 4n, p: 5n, e: 6n };

/** Returns the factor of a prefix such as `G`, for a base of 1000 or 1024. Returns 1 if there is no prefix. */
function prefixFactor(base: bigint, prefix: string | undefined): bigint {
  return base ** (exponentByPrefix[(prefix ?? '').toLowerCase()] ?? 0n);
}

/** Parses a size of TiKV, PD or TiFlash into bytes. `GB` and `GiB` are both 2^30. Returns undefined if it is invalid. */
export function parseReadableSize(text: string): number | undefined {
  const match = /^\s*((?:[0-9]+\.?[0-9]*|\.[0-9]+)(?:e[-+]?[0-9]+)?)\s*(?:([KMGTPE])(?:i?B)?|B)?\s*$/i.exec(
    text,
  );
  return match?.[1] === undefined
    ? undefined
    : Math.round(scaleExactly(match[1], prefixFactor(1024n, match[2]), 1n));
}

/**
 * Parses a size of systemd (`MemoryLimit=`). `K`, `M`, `G` and `T` are powers of 1024. Returns undefined for `16g`
 * and `16GB`, which systemd rejects, and for `50%` and `infinity`. Source: systemd, parse-util.c, parse_size.
 */
export function parseSystemdSize(text: string): number | undefined {
  const match = /^\s*([0-9]+(?:\.[0-9]+)?)\s*(?:([KMGTPE])|B)?\s*$/.exec(text);
  return match?.[1] === undefined
    ? undefined
    : Math.round(scaleExactly(match[1], prefixFactor(1024n, match[2]), 1n));
}

/** Parses systemd's `IOWriteBandwidthMax=`, a device and a rate, into bytes a second. Its units are powers of 1000. */
export function parseSystemdBandwidth(text: string): number | undefined {
  const match = /^\s*\/\S*\s+(\d+)([KMGT])?\s*$/.exec(text);
  return match?.[1] === undefined ? undefined : scaleExactly(match[1], prefixFactor(1000n, match[2]), 1n);
}

/** Parses systemd's `CPUQuota=` into cores: 200% is two cores. */
export function parseCpuQuota(text: string): number | undefined {
  const match = /^\s*([0-9]+(?:\.[0-9]+)?)\s*%\s*$/.exec(text);
  return match?.[1] === undefined ? undefined : scaleExactly(match[1], 1n, 100n);
}

/** The divisors of Kubernetes' suffixes for nano, micro and milli. */
const divisorBySuffix: Readonly<Record<string, bigint>> = { n: 1_000_000_000n, u: 1_000_000n, m: 1_000n };

/** Parses a Kubernetes quantity such as `500Gi`, `1T`, `250m` or `1e9`. Returns undefined if it is invalid. */
export function parseKubernetesQuantity(text: string): number | undefined {
  const match = /^([+-]?(?:[0-9]+\.?[0-9]*|\.[0-9]+))(?:([KMGTPE]i)|([numkMGTPE])|[eE]([+-]?[0-9]+))?$/.exec(
    text.trim(),
  );
  if (match?.[1] === undefined) return undefined;
  const [, number, binarySuffix, decimalSuffix, exponent] = match;
  if (exponent !== undefined) return scaleExactly(`${number}e${exponent}`, 1n, 1n);
  if (binarySuffix !== undefined)
    return scaleExactly(number, prefixFactor(1024n, binarySuffix.charAt(0)), 1n);
  const divisor = divisorBySuffix[decimalSuffix ?? ''];
  return divisor === undefined
    ? scaleExactly(number, prefixFactor(1000n, decimalSuffix), 1n)
    : scaleExactly(number, 1n, divisor);
}
