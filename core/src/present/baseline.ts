/**
 * Implements baselines. A baseline lists the findings that a project has accepted, so that only new findings count.
 *
 * An entry has a file, a code and two hashes. The *fingerprint* hashes the message, and the *anchor* identifies the
 * place. An entry has no line number and no text of the file, because lines move and files may hold secrets.
 *
 * A finding that repeats at several places is reported once, but each of its occurrences is matched separately.
 */
import { groupBy } from '../base/collections/maps';
import type { BaselineEntry, CheckResult, FindingResult } from '../model/results/check-result';
import { countBySeverity } from '../model/results/severity';

const baselineSchema = 'regionwise/baseline/1';

export interface Baseline {
  readonly schema: typeof baselineSchema;
  readonly findings: readonly BaselineEntry[];
}

/** Converts a path of the result to the form that the baseline stores. */
export type BaselinePath = (path: string) => string;

/** Returns all findings of a result as a baseline. The entries are sorted, so that two baselines can be compared. */
export function baselineOf(result: CheckResult, toBaselinePath: BaselinePath): Baseline {
  const entries = new Map<string, BaselineEntry>();
  for (const file of result.files) {
    for (const finding of file.findings.flatMap(splitOccurrences)) {
      const entry = entryOf(toBaselinePath(file.path), finding);
      const existing = entries.get(keyOf(entry));
      entries.set(keyOf(entry), { ...entry, count: (existing?.count ?? 0) + 1 });
    }
  }
  const keys = [...entries.keys()].sort();
  return { schema: baselineSchema, findings: keys.flatMap((key) => entries.get(key) ?? []) };
}

/**
 * Finding codes whose fingerprints are the same in every release of Regionwise, because their messages only quote the
 * file. For these codes, a different fingerprint means a different finding. If you change such a message, remove its
 * code here. Otherwise the test with the baselines of earlier releases fails.
 */
const stableCodes =
  /^(?:tiup\/(?!cross-cluster)|json\/|yaml\/duplicate-key$|labels\/value-pattern$)|\/unknown-(?:key|field)$/;

/**
 * An earlier release of Regionwise reported these codes on another line and with another message. So in a baseline from
 * that release, neither hash matches.
 */
const movedCodes = new Set(['resources/block-caches', 'resources/memory-on-machine']);

/** One way to pair findings with entries: they match if their keys are equal. `applies` selects the entries to try. */
interface Matcher {
  readonly key: (entry: BaselineEntry) => string;
  readonly applies: (entry: BaselineEntry) => boolean;
}

/**
 * The matchers, tried from strictest to loosest so that a new finding cannot use up the entry of an unchanged one. All
 * compare the file and the code. In addition, they compare in turn: both hashes, the fingerprint, the anchor, and
 * nothing.
 */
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
 * Returns the result without the findings in the baseline. An entry removes at most `count` findings, the first that
 * match. Unused entries are listed in `stale` if their file was checked or no longer exists.
 */
export function withoutBaselineFindings(
  result: CheckResult,
  baseline: Baseline,
  toBaselinePath: BaselinePath,
  isFileGone: (path: string) => boolean,
): CheckResult {
  const remainingEntries = baseline.findings.map((entry) => ({ ...entry }));
  // Each occurrence is matched separately, so that a new one is reported even if the others are known.
  const known = new Set<FindingResult>();
  const splitFiles = result.files.map((file) => ({
    file,
    occurrencesByFinding: file.findings.map(splitOccurrences),
  }));
  for (const { key, applies } of matchers) {
    const candidates = groupBy(
      remainingEntries.filter((entry) => entry.count > 0 && applies(entry)),
      key,
    );
    for (const { file, occurrencesByFinding } of splitFiles) {
      const path = toBaselinePath(file.path);
      for (const occurrence of occurrencesByFinding.flat().filter((candidate) => !known.has(candidate))) {
        const entry = candidates.get(key(entryOf(path, occurrence)))?.find(({ count }) => count > 0);
        if (entry === undefined) continue;
        entry.count--;
        known.add(occurrence);
      }
    }
  }
  const files = splitFiles.map(({ file, occurrencesByFinding }) => ({
    ...file,
    findings: occurrencesByFinding.flatMap((occurrences) =>
      joinOccurrences(occurrences.filter((occurrence) => !known.has(occurrence))),
    ),
  }));
  const checked = new Set(result.files.map(({ path }) => toBaselinePath(path)));
  const stale = remainingEntries
    .filter(({ path }) => checked.has(path) || isFileGone(path))
    .filter(({ count }) => count > 0);
  const silenced = result.summary.silenced + known.size;
  const summary = { ...result.summary, ...countBySeverity(files), silenced };
  return { ...result, files, summary, baseline: { known: known.size, stale } };
}

/**
 * Splits a finding into one finding per occurrence. Occurrences after the first are stored in `related`, marked with
 * `repeat`.
 */
function splitOccurrences(finding: FindingResult): FindingResult[] {
  const repeats = finding.related.flatMap(({ range, message, repeat }) =>
    repeat ? { ...finding, range, message, ...repeat } : [],
  );
  return [finding, ...repeats];
}

/** Joins results of `splitOccurrences` into one finding again. Returns an empty list if there are none. */
function joinOccurrences([first, ...others]: readonly FindingResult[]): FindingResult[] {
  if (first === undefined) return [];
  const ranges = new Set(others.map(({ range }) => range));
  // If the baseline removed the original occurrence, `first` is one of the repeats, so its range appears in `related`.
  // Then keep only repeats in `related`, because the other entries explain the removed occurrence.
  const wasOriginalRemoved = first.related.some(({ range }) => range === first.range);
  return [
    {
      ...first,
      related: first.related.filter(({ range, repeat }) =>
        repeat ? ranges.has(range) : !wasOriginalRemoved,
      ),
    },
  ];
}

function entryOf(path: string, { code, fingerprint, anchor }: FindingResult): BaselineEntry {
  return { path, code, fingerprint, ...(anchor === undefined ? {} : { anchor }), count: 1 };
}

function keyOf({ path, code, fingerprint, anchor }: BaselineEntry): string {
  return [path, code, fingerprint, anchor].join('\n');
}

/** Returns whether a text is meant as a baseline, even if it no longer parses, as after a merge conflict. */
export function looksLikeBaseline(text: string): boolean {
  return new RegExp(`"schema"\\s*:\\s*"${baselineSchema}"`).test(text);
}

/** Parses a baseline. Returns undefined if the text is not a valid baseline. */
export function readBaseline(text: string): Baseline | undefined {
  try {
    const parsed: unknown = JSON.parse(text);
    return isBaseline(parsed) ? parsed : undefined;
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
