/**
 * A baseline: the findings that a project knows of and lives with, so that only new ones count. An entry names a
 * file, a code and two hashes, never a line or a word of the file: lines move, and a file may hold secrets.
 */
import { groupBy } from '../base/collections/maps';
import type { BaselineEntry, CheckResult, FindingResult } from '../model/results/results';
import { countBySeverity } from '../model/results/severity';

const baselineSchema = 'regionwise/baseline/1';

export interface Baseline {
  readonly schema: typeof baselineSchema;
  readonly findings: readonly BaselineEntry[];
}

/** A path of the result as the baseline has it. */
export type BaselinePath = (path: string) => string;

/** All findings of a result as a baseline, in an order of their own, so that two of them can be compared. */
export function baselineOf(result: CheckResult, within: BaselinePath): Baseline {
  const entries = new Map<string, BaselineEntry>();
  for (const file of result.files) {
    for (const finding of file.findings.flatMap(placesOf)) {
      const entry = entryOf(within(file.path), finding);
      const known = entries.get(keyOf(entry));
      entries.set(keyOf(entry), { ...entry, count: (known?.count ?? 0) + 1 });
    }
  }
  const keys = [...entries.keys()].sort();
  return { schema: baselineSchema, findings: keys.flatMap((key) => entries.get(key) ?? []) };
}

/**
 * Codes whose messages quote only the file, with the same arguments in every release. Another fingerprint there is another
 * finding. The test of released baselines fails when such a message changes: then take its code out.
 */
const stableCodes =
  /^(?:tiup\/(?!cross-cluster)|json\/|yaml\/duplicate-key$|labels\/value-pattern$)|\/unknown-(?:key|field)$/;

/** Codes whose findings have changed both their line and their message since a release. */
const movedCodes = new Set(['resources/block-caches', 'resources/memory-on-machine']);

interface Matcher {
  readonly key: (entry: BaselineEntry) => string;
  readonly applies: (entry: BaselineEntry) => boolean;
}

/** From the closest match to the loosest, so that a new finding cannot use up the entry of an unchanged one. */
const matchers: readonly Matcher[] = [
  { key: keyOf, applies: () => true },
  { key: (entry) => keyOf({ ...entry, anchor: '' }), applies: () => true },
  { key: (entry) => keyOf({ ...entry, fingerprint: '' }), applies: ({ anchor }) => anchor !== undefined },
  // Once its message has changed, an entry without an anchor tells only the file and the code.
  {
    key: ({ path, code }) => `${path}\n${code}`,
    applies: ({ anchor, code }) => (anchor === undefined && !stableCodes.test(code)) || movedCodes.has(code),
  },
];

/**
 * The result without what the baseline knows; of more findings than it counts, the first are taken for known.
 * `stale`: what it counts and the file no longer has. Files that were not checked are not judged, unless they
 * are gone.
 */
export function withoutKnown(
  result: CheckResult,
  baseline: Baseline,
  within: BaselinePath,
  isGone: (path: string) => boolean,
): CheckResult {
  const left = baseline.findings.map((entry) => ({ ...entry }));
  // Each place of a habit is judged by itself, so that a new place is reported although the others are known.
  const known = new Set<FindingResult>();
  const placed = result.files.map((file) => ({ file, habits: file.findings.map(placesOf) }));
  for (const { key, applies } of matchers) {
    const candidates = groupBy(
      left.filter((entry) => entry.count > 0 && applies(entry)),
      key,
    );
    for (const { file, habits } of placed) {
      const path = within(file.path);
      for (const place of habits.flat().filter((one) => !known.has(one))) {
        const entry = candidates.get(key(entryOf(path, place)))?.find(({ count }) => count > 0);
        if (entry === undefined) continue;
        entry.count--;
        known.add(place);
      }
    }
  }
  const files = placed.map(({ file, habits }) => ({
    ...file,
    findings: habits.flatMap((places) => findingOf(places.filter((place) => !known.has(place)))),
  }));
  const checked = new Set(result.files.map(({ path }) => within(path)));
  const stale = left.filter(({ path }) => checked.has(path) || isGone(path)).filter(({ count }) => count > 0);
  const silenced = result.summary.silenced + known.size;
  const summary = { ...result.summary, ...countBySeverity(files), silenced };
  return { ...result, files, summary, baseline: { known: known.size, stale } };
}

/** Returns a finding for each place at which this one holds. */
function placesOf(finding: FindingResult): FindingResult[] {
  const repeats = finding.related.flatMap(({ range, message, repeat }) =>
    repeat ? { ...finding, range, message, ...repeat } : [],
  );
  return [finding, ...repeats];
}

/** Returns the finding that stands for these results of `placesOf`, or none for no place. */
function findingOf([first, ...others]: readonly FindingResult[]): FindingResult[] {
  if (first === undefined) return [];
  const ranges = new Set(others.map(({ range }) => range));
  // The related places that are no repeats explain the first place of the habit, which may be known.
  const isMoved = first.related.some(({ range }) => range === first.range);
  return [
    {
      ...first,
      related: first.related.filter(({ range, repeat }) => (repeat ? ranges.has(range) : !isMoved)),
    },
  ];
}

function entryOf(path: string, { code, fingerprint, anchor }: FindingResult): BaselineEntry {
  return { path, code, fingerprint, ...(anchor === undefined ? {} : { anchor }), count: 1 };
}

function keyOf({ path, code, fingerprint, anchor }: BaselineEntry): string {
  return [path, code, fingerprint, anchor].join('\n');
}

/** A text as a baseline; nothing where it is none. */
export function readBaseline(text: string): Baseline | undefined {
  try {
    const read: unknown = JSON.parse(text);
    return isBaseline(read) ? read : undefined;
  } catch {
    return undefined;
  }
}

function isBaseline(value: unknown): value is Baseline {
  if (!isObject(value) || value.schema !== baselineSchema || !Array.isArray(value.findings)) return false;
  return value.findings.every(
    (entry) =>
      isObject(entry) &&
      ['path', 'code', 'fingerprint'].every((key) => typeof entry[key] === 'string') &&
      (entry.anchor === undefined || typeof entry.anchor === 'string') &&
      Number.isInteger(entry.count) &&
      Number(entry.count) > 0,
  );
}

function isObject(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null;
}
