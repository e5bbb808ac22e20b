/**
 * Implements baselines. A baseline lists the findings that a project has accepted, so that only new ones count. An
 * entry has a file, a code and two hashes: the fingerprint of the message and the anchor of the place. It has no line
 * number and no text of the file, because lines move and files may hold secrets.
 */
import { groupBy } from '../base/collections/maps';
import type { BaselineEntry, CheckResult, FindingResult } from '../model/results/results';
import { countBySeverity } from '../model/results/severity';

const baselineSchema = 'regionwise/baseline/1';

export interface Baseline {
  readonly schema: typeof baselineSchema;
  readonly findings: readonly BaselineEntry[];
}

/** Converts a path of the result to the form that the baseline stores. */
export type BaselinePath = (path: string) => string;

/** Returns all findings of a result as a baseline. The entries are sorted, so that two baselines can be compared. */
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
 * The codes whose messages only quote the file, with the same arguments in every release. For these, a different
 * fingerprint is a different finding. If such a message changes, the test of released baselines fails: remove its
 * code.
 */
const stableCodes =
  /^(?:tiup\/(?!cross-cluster)|json\/|yaml\/duplicate-key$|labels\/value-pattern$)|\/unknown-(?:key|field)$/;

/** The codes whose findings have changed both their line and their message since a release. */
const movedCodes = new Set(['resources/block-caches', 'resources/memory-on-machine']);

interface Matcher {
  readonly key: (entry: BaselineEntry) => string;
  readonly applies: (entry: BaselineEntry) => boolean;
}

/** The matchers from strictest to loosest, so that a new finding cannot use up the entry of an unchanged one. */
const matchers: readonly Matcher[] = [
  { key: keyOf, applies: () => true },
  { key: (entry) => keyOf({ ...entry, anchor: '' }), applies: () => true },
  { key: (entry) => keyOf({ ...entry, fingerprint: '' }), applies: ({ anchor }) => anchor !== undefined },
  // If the message has changed, an entry without an anchor can be matched only by file and code.
  {
    key: ({ path, code }) => `${path}\n${code}`,
    applies: ({ anchor, code }) => (anchor === undefined && !stableCodes.test(code)) || movedCodes.has(code),
  },
];

/**
 * Returns the result without the findings in the baseline. If there are more than an entry counts, the first ones are
 * treated as known. `stale` lists the unmatched entries of files that were checked or no longer exist.
 */
export function withoutKnown(
  result: CheckResult,
  baseline: Baseline,
  within: BaselinePath,
  isGone: (path: string) => boolean,
): CheckResult {
  const left = baseline.findings.map((entry) => ({ ...entry }));
  // Match each place of a joined finding separately, so that a new place is reported even if the others are known.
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

/** Splits a finding that was joined from repeats into one finding for each place. */
function placesOf(finding: FindingResult): FindingResult[] {
  const repeats = finding.related.flatMap(({ range, message, repeat }) =>
    repeat ? { ...finding, range, message, ...repeat } : [],
  );
  return [finding, ...repeats];
}

/** Joins results of `placesOf` into one finding again. Returns an empty list if there are none. */
function findingOf([first, ...others]: readonly FindingResult[]): FindingResult[] {
  if (first === undefined) return [];
  const ranges = new Set(others.map(({ range }) => range));
  // Related places that are not repeats explain the original first place. Drop them if that place was removed.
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

/** Parses a baseline. Returns undefined if the text is not a valid baseline. */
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
