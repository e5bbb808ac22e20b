/**
 * Reads and validates one quantity, which is a scalar such as `5 GB` or an interval `{low, mid, high}`. Every parsed
 * `Quantity` has `low`, `mid` and `high`. For a scalar they are equal.
 */

import type { Finding } from '../../../base/findings/finding';
import { fixTo } from '../../../base/findings/finding';
import { nearest } from '../../../base/findings/nearest';
import type { MapNode, ScalarNode, YamlNode } from '../../../base/text/tree/node';
import { entries, find, resolve, scalarAt } from '../../../base/text/tree/walk';
import { type DimensionName, dimensions } from '../../../base/units/dimension';
import { parseQuantity, type QuantityProblem } from '../../../base/units/parse-quantity';
import { printValue } from '../../../base/units/print';
import type { Quantity } from '../../../base/units/quantity';
import type { QuantityType } from './key-spec';
import { type Codes, messages, schemaError } from './messages';

/** The result of reading a quantity: its value, or the findings that say why it is invalid. */
export type QuantityResult =
  | { readonly ok: true; readonly value: Quantity }
  | { readonly ok: false; readonly findings: readonly Finding[] };

const intervalKeys = ['low', 'mid', 'high'] as const;

/** Reads a quantity of `type`. If it is invalid, returns findings at the smallest faulty token. */
export function readQuantityNode(
  node: YamlNode | undefined,
  type: QuantityType,
  codes: Codes,
): QuantityResult {
  const resolved = resolve(node);
  if (resolved === undefined) return { ok: false, findings: [] };
  if (resolved.kind === 'scalar') return readScalar(resolved, type, codes);
  if (resolved.kind === 'map' && type.interval) return readInterval(resolved, type, codes);
  const args = { example: dimensions[type.dimension].example };
  return { ok: false, findings: [schemaError(codes.quantity, resolved, messages.notAQuantity, args)] };
}

/** Matches the currency in a price, such as `EUR` in `1.2 EUR/h`. */
const currencyCode = /[A-Z]{3}(?=\s*\/)/;

function readScalar(node: ScalarNode, type: QuantityType, codes: Codes): QuantityResult {
  const currency = (type.anyCurrency && currencyCode.exec(node.text)?.[0]) ?? 'USD';
  if (currency !== 'USD') {
    // The parser knows only USD, so the price is parsed as USD and then gets its own currency back.
    const parsedAsUsd = parseQuantity(node.text.replace(currency, 'USD'), type.dimension);
    // Pass an empty `max` to turn the type's upper limit off, because that limit is in USD.
    if (parsedAsUsd.ok)
      return checkBounds(node, { ...parsedAsUsd.value, currency }, { ...type, max: '' }, codes);
  }
  const attempts = dimensionsOf(type).map((dimension) => parseQuantity(node.text, dimension));
  const success = attempts.find((parsed) => parsed.ok);
  const [failure] = attempts
    .filter((parsed) => !parsed.ok)
    .sort((a, b) => problemRank(a.problem) - problemRank(b.problem));
  if (success?.ok) return checkBounds(node, success.value, type, codes);
  if (failure === undefined || failure.ok) return { ok: false, findings: [] };
  return { ok: false, findings: [problemFinding(node, failure.problem, type, codes)] };
}

/** Returns the dimensions that a type accepts. `type.or` is a second one, as for a growth in percent or in bytes. */
function dimensionsOf(type: QuantityType): readonly DimensionName[] {
  return type.or === undefined ? [type.dimension] : [type.dimension, type.or];
}

/** Returns a sort key that puts a problem with suggested spellings first. */
function problemRank(problem: QuantityProblem): number {
  return problem.suggestions.length > 0 ? 0 : 1;
}

function problemFinding(
  node: ScalarNode,
  problem: QuantityProblem,
  type: QuantityType,
  codes: Codes,
): Finding {
  const args = {
    text: problem.text,
    unit: problem.unit,
    example: dimensions[type.dimension].example,
    near: problem.suggestions.map((text) => `“${text}”`).join(', '),
  };
  const code = problem.kind === 'wrong-dimension' ? codes.dimension : codes.quantity;
  const template = messages[problem.kind][problem.suggestions.length > 0 ? 'near' : 'plain'];
  const finding = schemaError(code, node, template, args);
  return { ...finding, fixes: problem.suggestions.map((text) => fixTo(node, text)) };
}

/** Checks a value against the type's limits. A limit is ignored if it is empty or of another dimension than the value. */
function checkBounds(node: ScalarNode, value: Quantity, type: QuantityType, codes: Codes): QuantityResult {
  const min = parseQuantity(type.min, value.dimension);
  const max = parseQuantity(type.max, value.dimension);
  if (min.ok && value.mid < min.value.mid) {
    const template = value.mid < 0 && min.value.mid >= 0 ? messages.negative : messages.tooSmall;
    return {
      ok: false,
      findings: [schemaError(codes.quantity, node, template, { text: node.text, least: type.min })],
    };
  }
  if (max.ok && value.mid > max.value.mid) {
    // A share such as `70` was probably meant as `70 %`.
    const asPercentage =
      value.dimension === 'share' && value.mid <= 100 ? parseQuantity(`${node.text} %`, 'share') : undefined;
    const fixes = asPercentage?.ok ? [fixTo(node, `${node.text} %`)] : [];
    const finding = schemaError(codes.quantity, node, messages.tooLarge, { text: node.text, most: type.max });
    return { ok: false, findings: [{ ...finding, fixes }] };
  }
  return { ok: true, value };
}

function readInterval(map: MapNode, type: QuantityType, codes: Codes): QuantityResult {
  const findings: Finding[] = [];
  for (const { key } of entries(map)) {
    if (intervalKeys.some((intervalKey) => intervalKey === key.text)) continue;
    const near = nearest(key.text, intervalKeys);
    const finding = schemaError(codes.interval, key, messages.intervalKey, { key: key.text });
    findings.push({ ...finding, fixes: near === undefined ? [] : [fixTo(key, near)] });
  }
  const missingKeys = intervalKeys.filter((intervalKey) => find(map, intervalKey) === undefined);
  if (missingKeys.length > 0 && findings.length === 0) {
    const errorNode = entries(map)[0]?.key ?? map;
    findings.push(
      schemaError(codes.interval, errorNode, messages.intervalMissing, { missing: missingKeys.join(', ') }),
    );
  }
  const values = intervalKeys.map((intervalKey) => readIntervalValue(map, intervalKey, type, codes));
  for (const value of values) if (value !== undefined && !value.ok) findings.push(...value.findings);
  const [low, mid, high] = values.map((value) => (value?.ok ? value.value : undefined));
  if (findings.length > 0 || low === undefined || mid === undefined || high === undefined) {
    return { ok: false, findings };
  }
  if (
    [low, high].some(({ dimension, currency }) => dimension !== mid.dimension || currency !== mid.currency)
  ) {
    return { ok: false, findings: [schemaError(codes.interval, map, messages.intervalMixed)] };
  }
  // Each of the three was read from a scalar, so its `.mid` is simply its value.
  if (low.mid > mid.mid || mid.mid > high.mid)
    return { ok: false, findings: [wrongOrderError(map, [low, mid, high], codes)] };
  return { ok: true, value: { ...mid, low: low.mid, high: high.mid } };
}

/** Reads `low`, `mid` or `high` of an interval. Returns undefined if the key is missing. */
function readIntervalValue(
  map: MapNode,
  intervalKey: string,
  type: QuantityType,
  codes: Codes,
): QuantityResult | undefined {
  const scalar = scalarAt(map, intervalKey);
  if (scalar !== undefined) return readScalar(scalar, type, codes);
  const pair = find(map, intervalKey);
  if (pair === undefined) return undefined;
  return {
    ok: false,
    findings: [schemaError(codes.interval, pair.key, messages.intervalMissing, { missing: intervalKey })],
  };
}

/** Returns the error for an interval whose `values` (low, mid, high) are not in ascending order. */
function wrongOrderError(map: MapNode, values: readonly Quantity[], codes: Codes): Finding {
  const [low, mid, high] = values.map((value) => printValue(value.mid, value.dimension, value.family));
  const faultyKey = (values[0]?.mid ?? 0) > (values[1]?.mid ?? 0) ? 'low' : 'high';
  const errorNode = find(map, faultyKey)?.value ?? map;
  return schemaError(codes.interval, errorNode, messages.intervalOrder, {
    low: `${low}`,
    mid: `${mid}`,
    high: `${high}`,
  });
}
