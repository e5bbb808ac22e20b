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
import { idleEventKeys, idleExpectationKeys } from './idle-keys';
import { scenarioMetrics, scenarioOperations, scenarioTree } from './keys';
import {
  type ComparisonSign,
  type DoEvent,
  defaultDiskSlowdown,
  type Expectation,
  type FailureMode,
  type Scenario,
  type ScenarioEvent,
  type ScenarioSetting,
} from './scenario';
import { writeMetrics } from './write-keys';

export const scenarioCodes = codesOf('scenario');

const messages = {
  tooMany: tr(
    'The scenario has {count} events. Regionwise simulates at most {limit}. Split it into several files',
  ),
  noTime: tr('An event needs `at`: when it happens'),
  noKind: tr('An event needs one of `fail`, `heal` and `do`'),
  severalKinds: tr('An event can do only one thing; split it into two events'),
  badTime: tr('“{text}” is not a time; write `45 min` or `end`'),
  noMetric: tr('An expectation names downtime or one of {known}'),
  badDomain: tr('“{text}” is not a failure domain; write its path, such as zone=z3 or machine=10.0.1.5'),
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
  const eventMaps = mapItemsAt(root, 'events');
  const hasTooManyEvents = eventMaps.length > limits.events;
  const events = hasTooManyEvents ? [] : eventMaps.map(readEvent);
  const expectations = mapItemsAt(root, 'expect').flatMap(readExpectations);
  const state = mapAt(root, 'state');
  const seed = textAt(root, 'seed');
  // `present` drops the undefined fields.
  const scenario = present<Scenario>({
    path: parsed.path,
    place,
    topology: sourcedTextAt(root, 'topology'),
    seed: seed !== undefined && /^[0-9]{1,10}$/.test(seed) ? Number(seed) : 1,
    fill: quantityAt(state, 'fill', 'share'),
    regions: quantityAt(state, 'regions', 'count'),
    writes: sourcedTextAt(root, 'writes'),
    events: events.flatMap(({ event }) => event ?? []).sort((a, b) => a.atMs - b.atMs),
    untilMs: quantityAt(root, 'until', 'duration'),
    expectations: expectations.flatMap(({ expectation }) => expectation ?? []),
  });
  if (hasTooManyEvents) {
    const at = find(root, 'events')?.key ?? place;
    const args = { count: eventMaps.length, limit: limits.events };
    return { scenario, findings: [schemaError(scenarioCodes.value, at, messages.tooMany, args)] };
  }
  const findings = [
    ...validate(parsed.documents[0]?.root, scenarioTree, scenarioCodes, 'scenario'),
    ...(scenario.topology === undefined && root !== undefined
      ? [schemaError(scenarioCodes.value, firstToken(root), messages.noTopology)]
      : []),
    ...events.flatMap((result) => result.findings),
    ...expectations.flatMap((result) => result.findings),
  ];
  return { scenario, findings };
}

/**
 * Returns whether a file is a scenario. A file named `*.scenario.yaml` needs only one of a scenario's main keys. Any
 * other file needs `topology`, plus either a timed event or `writes: plan`.
 */
export function isScenario(parsed: ParsedFile): boolean {
  const root = asMap(parsed.documents[0]?.root);
  const events = mapItemsAt(root, 'events');
  const hasScenarioName = /\.scenario\.ya?ml$/i.test(parsed.path);
  const hasEventKind = (map: MapNode) => ['fail', 'heal', 'do'].some((key) => find(map, key) !== undefined);
  if (hasScenarioName)
    return ['events', 'topology', 'expect', 'until', 'writes'].some((key) => find(root, key) !== undefined);
  return (
    find(root, 'topology') !== undefined &&
    (sourcedTextAt(root, 'writes')?.value === 'plan' ||
      events.some((map) => find(map, 'at') !== undefined && hasEventKind(map)))
  );
}

/** Returns the items of the list under `key` that are maps. */
function mapItemsAt(map: MapNode | undefined, key: string): MapNode[] {
  return itemsAt(map, key)
    .map(asMap)
    .filter((item) => item !== undefined);
}

/** Returns the text under `key` with its place, or undefined if it is missing or empty. */
function sourcedTextAt(map: MapNode | undefined, key: string): Sourced<string> | undefined {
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

interface EventResult {
  readonly event: ScenarioEvent | undefined;
  readonly findings: readonly Finding[];
}

function readEvent(map: MapNode): EventResult {
  const at = firstToken(map);
  const kindKeys = ['fail', 'heal', 'do'].filter((key) => find(map, key) !== undefined);
  const findings: Finding[] = [];
  if (find(map, 'at') === undefined) findings.push(schemaError(scenarioCodes.value, at, messages.noTime));
  if (kindKeys.length === 0) findings.push(schemaError(scenarioCodes.value, at, messages.noKind));
  if (kindKeys.length > 1) findings.push(schemaError(scenarioCodes.value, at, messages.severalKinds));
  for (const key of ['fail', 'heal']) {
    const scalar = scalarAt(map, key);
    if (scalar !== undefined && scalar.text !== '' && !isDomainList(scalar)) {
      findings.push(schemaError(scenarioCodes.value, scalar, messages.badDomain, { text: scalar.text }));
    }
  }
  const atMs = quantityAt(map, 'at', 'duration')?.value;
  const event = findings.length > 0 || atMs === undefined ? undefined : eventOf(map, atMs);
  return { event, findings: event ? idleEventKeys(map, event) : findings };
}

/**
 * Returns whether a scalar is a comma-separated list of names or paths such as `zone=z1/host=h2`. Checks only the
 * syntax.
 */
function isDomainList(scalar: ScalarNode): boolean {
  return scalar.text.split(',').every((path) => /^\s*[^=\s,]+(=[^=,]+(\/[^=,]+=[^=,]+)*)?\s*$/.test(path));
}

function eventOf(map: MapNode, atMs: number): ScenarioEvent | undefined {
  const base = { atMs, place: map };
  const fail = sourcedTextAt(map, 'fail');
  if (fail !== undefined) return { ...base, kind: 'fail', domains: fail, how: failureModeOf(map) };
  const heal = sourcedTextAt(map, 'heal');
  if (heal !== undefined) return { ...base, kind: 'heal', domains: heal };
  const word = sourcedTextAt(map, 'do')?.value;
  const action = scenarioOperations.find((known) => known === word);
  if (action === undefined) return undefined;
  const config = mapAt(map, 'config');
  return present<DoEvent>({
    ...base,
    kind: 'do',
    action,
    config: settingsOf(config),
    store: sourcedTextAt(map, 'store'),
    topology: sourcedTextAt(map, 'topology'),
    table: sourcedTextAt(map, 'table'),
    rate: quantityAt(map, 'rate', 'byteRate'),
    forMs: quantityAt(map, 'for', 'duration'),
    share: quantityAt(map, 'share', 'share'),
    regions: quantityAt(map, 'regions', 'count'),
  });
}

/** Flattens settings as pd-ctl takes them: nested maps become dotted keys, and lists become comma-separated values. */
function settingsOf(map: MapNode | undefined, prefix = ''): ScenarioSetting[] {
  return entries(map).flatMap(({ key, value }) => {
    if (asMap(value) !== undefined) return settingsOf(asMap(value), `${prefix}${key.text}.`);
    const texts = (asSequence(value)?.items ?? [value]).map((item) => asScalar(item)?.text ?? '');
    return [{ key: prefix + key.text, value: texts.join(','), at: key }];
  });
}

/**
 * Reads an event's `how`, which is a word such as `slowDisk`, or a map with details such as
 * `{slowDisk: {factor: 10}}`. Missing details get their defaults.
 */
function failureModeOf(map: MapNode): FailureMode {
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
      const [from, to] = [sourcedTextAt(details, 'from')?.value, sourcedTextAt(details, 'to')?.value];
      const oneWay = booleanOf(sourcedTextAt(details, 'oneWay')?.value) === true;
      return { kind, ...(from && { from }), ...(to && { to }), oneWay };
    }
    case 'slowDisk':
      return { kind, factor: quantityAt(details, 'factor', 'factor')?.value ?? defaultDiskSlowdown };
    case 'clock':
      return { kind, byMs: quantityAt(details, 'by', 'duration')?.value ?? 0 };
    default:
      return { kind: 'crash' };
  }
}

interface ExpectationResult {
  readonly expectation: Expectation | undefined;
  readonly findings: readonly Finding[];
}

/** Returns one expectation for each metric that an item of `expect` names. */
function readExpectations(map: MapNode): ExpectationResult[] {
  const namedMetrics = scenarioMetrics.filter(({ name }) => find(map, name) !== undefined);
  if (namedMetrics.length > 0) {
    const findings = idleExpectationKeys(
      map,
      namedMetrics.map(({ name }) => name),
    );
    return [
      ...namedMetrics.map((metric) => readExpectation(map, metric)),
      { expectation: undefined, findings },
    ];
  }
  // Users' baseline files (lists of accepted findings) identify this finding by its arguments, so this list of metrics
  // must never change. It omits the metrics of writes, and `downtime`, which is already in the message's text.
  const known = scenarioMetrics
    .flatMap(({ name }) =>
      name === 'downtime' || writeMetrics.some((metric) => metric.name === name) ? [] : name,
    )
    .join(', ');
  return [
    {
      expectation: undefined,
      findings: [schemaError(scenarioCodes.value, firstToken(map), messages.noMetric, { known })],
    },
  ];
}

function readExpectation(map: MapNode, metric: (typeof scenarioMetrics)[number]): ExpectationResult {
  const text = textAt(map, metric.name) ?? '';
  const comparisonMatch = /^\s*(<=|>=|<|>|=|!=)?\s*(.*)$/.exec(text);
  const parsed = parseQuantity(comparisonMatch?.[2] ?? '', metric.dimension);
  // The schema check reports an invalid comparison.
  if (!parsed.ok) return { expectation: undefined, findings: [] };
  const atText = textAt(map, 'at');
  const at: number | 'end' | undefined = atText === 'end' ? atText : quantityAt(map, 'at', 'duration')?.value;
  // The schema accepts any `at` that starts with a digit, so an invalid time is reported here.
  if (at === undefined && atText !== undefined && /^\d/.test(atText)) {
    return {
      expectation: undefined,
      findings: [
        schemaError(scenarioCodes.value, find(map, 'at')?.value ?? map, messages.badTime, { text: atText }),
      ],
    };
  }
  const writtenParts = [metric.name, 'store', 'percentile', 'from', 'at'].flatMap((key) => {
    const value = sourcedTextAt(map, key)?.value;
    return value === undefined ? [] : [`${key} ${value}`];
  });
  return {
    findings: [],
    expectation: present<Expectation>({
      place: map,
      text: writtenParts.join(', '),
      metric: metric.name,
      comparison: comparisonOf(comparisonMatch?.[1]),
      value: parsed.value.mid,
      percentile: quantityAt(map, 'percentile', 'count')?.value,
      fromMs: quantityAt(map, 'from', 'duration')?.value,
      at,
      store: sourcedTextAt(map, 'store')?.value,
    }),
  };
}

const comparisons: readonly ComparisonSign[] = ['<', '<=', '>', '>=', '=', '!='];

function comparisonOf(text: string | undefined): ComparisonSign {
  return comparisons.find((known) => known === text) ?? '=';
}
