/** Reads and validates one quantity, which is a scalar or a map of low, mid and high. */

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

export type Amount =
  | { readonly ok: true; readonly value: Quantity }
  | { readonly ok: false; readonly findings: readonly Finding[] };

const ends = ['low', 'mid', 'high'] as const;

/** Reads a quantity of `type`. If it is invalid, returns findings at the smallest faulty token. */
export function readAmount(node: YamlNode | undefined, type: QuantityType, codes: Codes): Amount {
  const found = resolve(node);
  if (found === undefined) return { ok: false, findings: [] };
  if (found.kind === 'scalar') return readScalar(found, type, codes);
  if (found.kind === 'map' && type.interval) return readInterval(found, type, codes);
  const wanted = { example: dimensions[type.dimension].example };
  return { ok: false, findings: [schemaError(codes.quantity, found, messages.notAQuantity, wanted)] };
}

const currencyCode = /[A-Z]{3}(?=\s*\/)/;

function readScalar(node: ScalarNode, type: QuantityType, codes: Codes): Amount {
  const currency = (type.anyCurrency && currencyCode.exec(node.text)?.[0]) ?? 'USD';
  if (currency !== 'USD') {
    const read = parseQuantity(node.text.replace(currency, 'USD'), type.dimension);
    // The upper limit is in USD, so it does not apply to another currency.
    if (read.ok) return bounded(node, { ...read.value, currency }, { ...type, max: '' }, codes);
  }
  const tried = dimensionsOf(type).map((dimension) => parseQuantity(node.text, dimension));
  const good = tried.find((parsed) => parsed.ok);
  const [bad] = tried.filter((parsed) => !parsed.ok).sort((a, b) => weight(a.problem) - weight(b.problem));
  if (good?.ok) return bounded(node, good.value, type, codes);
  if (bad === undefined || bad.ok) return { ok: false, findings: [] };
  return { ok: false, findings: [problemFinding(node, bad.problem, type, codes)] };
}

function dimensionsOf(type: QuantityType): readonly DimensionName[] {
  return type.or === undefined ? [type.dimension] : [type.dimension, type.or];
}

/** Returns a sort key. If both dimensions fail to parse, the problem that has suggestions is reported. */
function weight(problem: QuantityProblem): number {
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

/** Checks a value against the type's limits. A limit of another dimension is ignored. */
function bounded(node: ScalarNode, value: Quantity, type: QuantityType, codes: Codes): Amount {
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
    const asShare =
      value.dimension === 'share' && value.mid <= 100 ? parseQuantity(`${node.text} %`, 'share') : undefined;
    const fixes = asShare?.ok ? [fixTo(node, `${node.text} %`)] : [];
    const finding = schemaError(codes.quantity, node, messages.tooLarge, { text: node.text, most: type.max });
    return { ok: false, findings: [{ ...finding, fixes }] };
  }
  return { ok: true, value };
}

function readInterval(map: MapNode, type: QuantityType, codes: Codes): Amount {
  const findings: Finding[] = [];
  for (const { key } of entries(map)) {
    if (ends.some((end) => end === key.text)) continue;
    const near = nearest(key.text, ends);
    const finding = schemaError(codes.interval, key, messages.intervalKey, { key: key.text });
    findings.push({ ...finding, fixes: near === undefined ? [] : [fixTo(key, near)] });
  }
  const missing = ends.filter((end) => find(map, end) === undefined);
  if (missing.length > 0 && findings.length === 0) {
    const at = entries(map)[0]?.key ?? map;
    findings.push(schemaError(codes.interval, at, messages.intervalMissing, { missing: missing.join(', ') }));
  }
  const values = ends.map((end) => readEnd(map, end, type, codes));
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
  if (low.mid > mid.mid || mid.mid > high.mid)
    return { ok: false, findings: [disordered(map, [low, mid, high], codes)] };
  return { ok: true, value: { ...mid, low: low.mid, high: high.mid } };
}

function readEnd(map: MapNode, end: string, type: QuantityType, codes: Codes): Amount | undefined {
  const scalar = scalarAt(map, end);
  if (scalar !== undefined) return readScalar(scalar, type, codes);
  const pair = find(map, end);
  if (pair === undefined) return undefined;
  return {
    ok: false,
    findings: [schemaError(codes.interval, pair.key, messages.intervalMissing, { missing: end })],
  };
}

function disordered(map: MapNode, values: readonly Quantity[], codes: Codes): Finding {
  const [low, mid, high] = values.map((value) => printValue(value.mid, value.dimension, value.family));
  const first = (values[0]?.mid ?? 0) > (values[1]?.mid ?? 0) ? 'low' : 'high';
  const at = find(map, first)?.value ?? map;
  return schemaError(codes.interval, at, messages.intervalOrder, {
    low: `${low}`,
    mid: `${mid}`,
    high: `${high}`,
  });
}
