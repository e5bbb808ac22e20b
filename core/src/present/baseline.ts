/**
 * Implements baselines. A baseline lists the findings that a project has accepted, so that only new findings count.
 *
 * An entry has a file, a code and two hashes. The *fingerprint* hashes the message, and the *anchor* identifies the
 * place. An entry has no line number and no text of the file, because lines move and files may hold secrets.
 *
 * A finding that repeats at several places is reported once, but each of its occurrences is matched separately.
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
 * Matches the codes whose messages only quote the file, so that their fingerprints are the same in every release of
 * Regionwise. For these codes, a different fingerprint means a different finding. If such a message is changed, the
 * test of released baselines fails, and the message's code must be removed here.
 */
const stableCodes =
  /^(?:tiup\/(?!cross-cluster)|json\/|yaml\/duplicate-key$|labels\/value-pattern$)|\/unknown-(?:key|field)$/;

/**
 * The codes whose findings have changed both their line and their message since an earlier release of Regionwise.
 * Neither hash matches a baseline from that release.
 */
const movedCodes = new Set(['resources/block-caches', 'resources/memory-on-machine']);

/** One way to pair findings with entries: they match if their keys are equal. `applies` selects the entries to try. */
interface Matcher {
  readonly key: (entry: BaselineEntry) => string;
  readonly applies: (entry: BaselineEntry) => boolean;
}

/**
 * The matchers from strictest to loosest, so that a new finding cannot use up the entry of an unchanged finding. Each
 * compares the file and the code. The first also compares both hashes, the second only the fingerprint, the third only
 * the anchor, and the last neither.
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
 * Returns the result without the findings in the baseline. If more findings match an entry than its `count`, only the
 * first ones are removed. `stale` lists the unmatched entries of files that were checked or no longer exist.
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

/** Splits a finding into one finding for each occurrence. The further occurrences are its related places with `repeat`. */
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
  // Related places that are not repeats explain the original first occurrence, so they are dropped if it was removed.
  // In that case `first` is a repeat, and its range is among the related places.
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
