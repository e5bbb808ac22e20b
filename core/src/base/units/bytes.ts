/**
 * Parses sizes as other programs do, into bytes. Each program needs its own parser: `16G` is GiB to systemd and GB to
 * Kubernetes, and `GB` is GiB to TiKV. `parse-quantity.ts` parses the sizes in our own files.
 */
import { scaleExactly } from './exact';

const steps: Readonly<Record<string, bigint>> = { k: 1n, m: 2n, g: 3n, t: 4n, p: 5n, e: 6n };

function power(base: bigint, letter: string | undefined): bigint {
  return base ** (steps[(letter ?? '').toLowerCase()] ?? 0n);
}

/** Parses a size of TiKV, PD or TiFlash, for which `GB` and `GiB` are both 2^30. Returns undefined if it is invalid. */
export function parseReadableSize(text: string): number | undefined {
  const found = /^\s*((?:[0-9]+\.?[0-9]*|\.[0-9]+)(?:e[-+]?[0-9]+)?)\s*(?:([KMGTPE])(?:i?B)?|B)?\s*$/i.exec(
    text,
  );
  return found?.[1] === undefined
    ? undefined
    : Math.round(scaleExactly(found[1], power(1024n, found[2]), 1n));
}

/**
 * Parses a size of systemd (`MemoryLimit=`). `K`, `M`, `G` and `T` are powers of 1024. Returns undefined for `16g`
 * and `16GB`, which systemd rejects, and for `50%` and `infinity`. Source: systemd, parse-util.c, parse_size.
 */
export function parseSystemdSize(text: string): number | undefined {
  const found = /^\s*([0-9]+(?:\.[0-9]+)?)\s*(?:([KMGTPE])|B)?\s*$/.exec(text);
  return found?.[1] === undefined
    ? undefined
    : Math.round(scaleExactly(found[1], power(1024n, found[2]), 1n));
}

/** Parses systemd's `CPUQuota=` into cores: 200% is two cores. */
export function parseCpuQuota(text: string): number | undefined {
  const found = /^\s*([0-9]+(?:\.[0-9]+)?)\s*%\s*$/.exec(text);
  return found?.[1] === undefined ? undefined : scaleExactly(found[1], 1n, 100n);
}

const fractions: Readonly<Record<string, bigint>> = { n: 1_000_000_000n, u: 1_000_000n, m: 1_000n };

/** Parses a Kubernetes quantity such as `500Gi`, `1T`, `250m` or `1e9`. Returns undefined if it is invalid. */
export function parseKubernetesQuantity(text: string): number | undefined {
  const found = /^([+-]?(?:[0-9]+\.?[0-9]*|\.[0-9]+))(?:([KMGTPE]i)|([numkMGTPE])|[eE]([+-]?[0-9]+))?$/.exec(
    text.trim(),
  );
  if (found?.[1] === undefined) return undefined;
  const [, number, binary, decimal, exponent] = found;
  if (exponent !== undefined) return scaleExactly(`${number}e${exponent}`, 1n, 1n);
  if (binary !== undefined) return scaleExactly(number, power(1024n, binary.charAt(0)), 1n);
  const fraction = fractions[decimal ?? ''];
  return fraction === undefined
    ? scaleExactly(number, power(1000n, decimal), 1n)
    : scaleExactly(number, 1n, fraction);
}
