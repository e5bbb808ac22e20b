/** Reads `<name>.scenario.yaml`. Invalid values become findings, and valid values are used. */

import { present } from '../../../base/collections/present';
import type { Finding } from '../../../base/findings/finding';
import { tr } from '../../../base/messages/message';
import { limits } from '../../../base/text/tree/limits';
import type { MapNode, ParsedFile, ScalarNode } from '../../../base/text/tree/node';
import { firstDocumentPlace } from '../../../base/text/tree/place';
import { booleanOf } from '../../../base/text/tree/scalar';
import {
  asMap,
  asScalar,
  asSequence,
  entries,
  find,
  firstToken,
  itemsAt,
  mapAt,
  resolve,
  scalarAt,
  textAt,
} from '../../../base/text/tree/walk';
import type { DimensionName } from '../../../base/units/dimension';
import { parseQuantity } from '../../../base/units/parse-quantity';
import type { Sourced } from '../../cluster/source';
import { codesOf, schemaError } from '../schema/messages';
import { validate } from '../schema/validate';
import { actions, metrics, scenarioTree } from './keys';
import {
  type Comparison,
  type DoEvent,
  type Expectation,
  type FailureMode,
  type Scenario,
  type ScenarioEvent,
  type Setting,
  usualSlowness,
} from './scenario';
import { writeMetrics } from './write-keys';

export const scenarioCodes = codesOf('scenario');

const messages = {
  tooMany: tr(
    'The scenario has {count} events. Regionwise simulates at most {limit}. Split it into several files',
  ),
  noTime: tr('An event needs `at`: when it happens'),
  noWhat: tr('An event needs one of `fail`, `heal` and `do`'),
  twoWhats: tr('An event does one thing; make two of it'),
  noMoment: tr('“{text}” is not a time; write `45 min` or `end`'),
  noMetric: tr('An expectation names downtime or one of {known}'),
  domain: tr('“{text}” is not a failure domain; write its path, such as zone=z3 or machine=10.0.1.5'),
  noTopology: tr('A scenario names the topology to simulate: `topology: topology.yaml`'),
};

export interface ScenarioFile {
  readonly scenario: Scenario;
  readonly findings: readonly Finding[];
}

/** Reads the first document of a file that is known to be a scenario (`isScenario`). */
export function readScenario(parsed: ParsedFile): ScenarioFile {
  const root = asMap(parsed.documents[0]?.root);
  const place = firstDocumentPlace(parsed);
  const items = itemsOf(root, 'events');
  const isTooLong = items.length > limits.events;
  const events = isTooLong ? [] : items.map(readEvent);
  const expectations = itemsOf(root, 'expect').flatMap(readExpectations);
  const state = mapAt(root, 'state');
  const seed = textAt(root, 'seed');
  const scenario = present<Scenario>({
    path: parsed.path,
    place,
    topology: wordAt(root, 'topology'),
    seed: seed !== undefined && /^[0-9]{1,10}$/.test(seed) ? Number(seed) : 1,
    fill: quantityAt(state, 'fill', 'share'),
    regions: quantityAt(state, 'regions', 'count'),
    writes: wordAt(root, 'writes'),
    events: events.flatMap(({ event }) => event ?? []).sort((a, b) => a.atMs - b.atMs),
    untilMs: quantityAt(root, 'until', 'duration'),
    expectations: expectations.flatMap(({ expectation }) => expectation ?? []),
  });
  if (isTooLong) {
    const at = find(root, 'events')?.key ?? place;
    const args = { count: items.length, limit: limits.events };
    return { scenario, findings: [schemaError(scenarioCodes.value, at, messages.tooMany, args)] };
  }
  const findings = [
    ...validate(parsed.documents[0]?.root, scenarioTree, scenarioCodes, 'scenario'),
    ...(scenario.topology === undefined && root !== undefined
      ? [schemaError(scenarioCodes.value, firstToken(root), messages.noTopology)]
      : []),
    ...events.flatMap((read) => read.findings),
    ...expectations.flatMap((read) => read.findings),
  ];
  return { scenario, findings };
}

/**
 * Returns whether a file is a scenario. Unless it is named `*.scenario.yaml`, it needs `topology` and timed events or
 * `writes`.
 */
export function isScenario(parsed: ParsedFile): boolean {
  const root = asMap(parsed.documents[0]?.root);
  const events = itemsOf(root, 'events');
  const named = /\.scenario\.ya?ml$/i.test(parsed.path);
  const ours = (map: MapNode) => ['fail', 'heal', 'do'].some((key) => find(map, key) !== undefined);
  if (named)
    return ['events', 'topology', 'expect', 'until', 'writes'].some((key) => find(root, key) !== undefined);
  return (
    find(root, 'topology') !== undefined &&
    (wordAt(root, 'writes')?.value === 'plan' ||
      events.some((map) => find(map, 'at') !== undefined && ours(map)))
  );
}

function itemsOf(map: MapNode | undefined, key: string): MapNode[] {
  return itemsAt(map, key)
    .map(asMap)
    .filter((item) => item !== undefined);
}

function wordAt(map: MapNode | undefined, key: string): Sourced<string> | undefined {
  const scalar = scalarAt(map, key);
  return scalar === undefined || scalar.text === ''
    ? undefined
    : { value: scalar.text, origin: 'file', at: scalar };
}

function quantityAt(
  map: MapNode | undefined,
  key: string,
  dimension: DimensionName,
): Sourced<number> | undefined {
  const scalar = scalarAt(map, key);
  const parsed = scalar === undefined ? undefined : parseQuantity(scalar.text, dimension);
  return scalar === undefined || !parsed?.ok
    ? undefined
    : { value: parsed.value.mid, origin: 'file', at: scalar };
}

interface ReadEvent {
  readonly event: ScenarioEvent | undefined;
  readonly findings: readonly Finding[];
}

function readEvent(map: MapNode): ReadEvent {
  const at = firstToken(map);
  const whats = ['fail', 'heal', 'do'].filter((key) => find(map, key) !== undefined);
  const findings: Finding[] = [];
  if (find(map, 'at') === undefined) findings.push(schemaError(scenarioCodes.value, at, messages.noTime));
  if (whats.length === 0) findings.push(schemaError(scenarioCodes.value, at, messages.noWhat));
  if (whats.length > 1) findings.push(schemaError(scenarioCodes.value, at, messages.twoWhats));
  for (const key of ['fail', 'heal']) {
    const scalar = scalarAt(map, key);
    if (scalar !== undefined && scalar.text !== '' && !isDomain(scalar)) {
      findings.push(schemaError(scenarioCodes.value, scalar, messages.domain, { text: scalar.text }));
    }
  }
  const atMs = quantityAt(map, 'at', 'duration')?.value;
  return { event: findings.length > 0 || atMs === undefined ? undefined : eventOf(map, atMs), findings };
}

/**
 * Returns whether a scalar is a comma-separated list of names or paths such as `zone=z1/host=h2`. Checks only the
 * syntax.
 */
function isDomain(scalar: ScalarNode): boolean {
  return scalar.text.split(',').every((path) => /^\s*[^=\s,]+(=[^=,]+(\/[^=,]+=[^=,]+)*)?\s*$/.test(path));
}

function eventOf(map: MapNode, atMs: number): ScenarioEvent | undefined {
  const base = { atMs, place: map };
  const fail = wordAt(map, 'fail');
  if (fail !== undefined) return { ...base, kind: 'fail', domains: fail, how: modeOf(map) };
  const heal = wordAt(map, 'heal');
  if (heal !== undefined) return { ...base, kind: 'heal', domains: heal };
  const word = wordAt(map, 'do')?.value;
  const action = actions.find((known) => known === word);
  if (action === undefined) return undefined;
  const config = mapAt(map, 'config');
  return present<DoEvent>({
    ...base,
    kind: 'do',
    action,
    config: settingsOf(config),
    store: wordAt(map, 'store'),
    topology: wordAt(map, 'topology'),
    table: wordAt(map, 'table'),
    rate: quantityAt(map, 'rate', 'byteRate'),
    forMs: quantityAt(map, 'for', 'duration'),
    share: quantityAt(map, 'share', 'share'),
    regions: quantityAt(map, 'regions', 'count'),
  });
}

/** Flattens settings as pd-ctl takes them: nested maps become dotted keys, and lists become comma-separated values. */
function settingsOf(map: MapNode | undefined, above = ''): Setting[] {
  return entries(map).flatMap(({ key, value }) => {
    if (asMap(value) !== undefined) return settingsOf(asMap(value), `${above}${key.text}.`);
    const texts = (asSequence(value)?.items ?? [value]).map((item) => asScalar(item)?.text ?? '');
    return [{ key: above + key.text, value: texts.join(','), at: key }];
  });
}

/** Reads `how`. A plain word gets the default details of its failure mode. */
function modeOf(map: MapNode): FailureMode {
  const how = resolve(find(map, 'how')?.value);
  const pair = how?.kind === 'map' ? how.pairs[0] : undefined;
  const kind = pair?.key.text ?? (how?.kind === 'scalar' ? how.text : 'crash');
  const details = asMap(pair?.value);
  switch (kind) {
    case 'hang':
    case 'pause':
    case 'power':
    case 'fullDisk':
      return { kind };
    case 'partition': {
      const [from, to] = [wordAt(details, 'from')?.value, wordAt(details, 'to')?.value];
      const oneWay = booleanOf(wordAt(details, 'oneWay')?.value) === true;
      return { kind, ...(from && { from }), ...(to && { to }), oneWay };
    }
    case 'slowDisk':
      return { kind, factor: quantityAt(details, 'factor', 'factor')?.value ?? usualSlowness };
    case 'clock':
      return { kind, byMs: quantityAt(details, 'by', 'duration')?.value ?? 0 };
    default:
      return { kind: 'crash' };
  }
}

interface ReadExpectation {
  readonly expectation: Expectation | undefined;
  readonly findings: readonly Finding[];
}

/** Returns one expectation for each metric that the item names. */
function readExpectations(map: MapNode): ReadExpectation[] {
  const asked = metrics.filter(({ name }) => find(map, name) !== undefined);
  if (asked.length > 0) return asked.map((metric) => readExpectation(map, metric));
  // The list is part of the finding's fingerprint in released baselines, so later metrics go into the sentence.
  const known = metrics
    .flatMap(({ name }) => (name === 'downtime' || writeMetrics.some((one) => one.name === name) ? [] : name))
    .join(', ');
  return [
    {
      expectation: undefined,
      findings: [schemaError(scenarioCodes.value, firstToken(map), messages.noMetric, { known })],
    },
  ];
}

function readExpectation(map: MapNode, metric: (typeof metrics)[number]): ReadExpectation {
  const text = textAt(map, metric.name) ?? '';
  const compared = /^\s*(<=|>=|<|>|=|!=)?\s*(.*)$/.exec(text);
  const parsed = parseQuantity(compared?.[2] ?? '', metric.dimension);
  if (!parsed.ok) return { expectation: undefined, findings: [] };
  const when = textAt(map, 'at');
  const at: number | 'end' | undefined = when === 'end' ? when : quantityAt(map, 'at', 'duration')?.value;
  if (at === undefined && when !== undefined && /^\d/.test(when)) {
    return {
      expectation: undefined,
      findings: [
        schemaError(scenarioCodes.value, find(map, 'at')?.value ?? map, messages.noMoment, { text: when }),
      ],
    };
  }
  const written = [metric.name, 'store', 'percentile', 'from', 'at'].flatMap((key) => {
    const value = wordAt(map, key)?.value;
    return value === undefined ? [] : [`${key} ${value}`];
  });
  return {
    findings: [],
    expectation: present<Expectation>({
      place: map,
      text: written.join(', '),
      metric: metric.name,
      comparison: comparisonOf(compared?.[1]),
      value: parsed.value.mid,
      percentile: quantityAt(map, 'percentile', 'count')?.value,
      fromMs: quantityAt(map, 'from', 'duration')?.value,
      at,
      store: wordAt(map, 'store')?.value,
    }),
  };
}

const comparisons: readonly Comparison[] = ['<', '<=', '>', '>=', '=', '!='];

function comparisonOf(text: string | undefined): Comparison {
  return comparisons.find((known) => known === text) ?? '=';
}
