/** Compares what a command printed with what a case expects. */
import type { CheckResult, FindingResult } from '#core/model/results/check-result';
import type { Outcome } from '../../server/test/cli/in-process';
import { type FindingExpectation, type Interval, type Run, severities, type ValueExpectation } from './case';
import { select } from './select';

export interface Miss {
  readonly wanted: string;
  readonly got: string;
}

/** Returns the text of a line in a file of the case. Lines count from 0. */
export type LineReader = (path: string, line: number) => string;

interface Judgement {
  readonly ok: boolean;
  readonly got: string;
}

/** Returns the expectations of the run that the outcome does not meet. */
export function missesOf(run: Run, { code, out, err }: Outcome, lineAt: LineReader): Miss[] {
  if (code === null) return [{ wanted: 'an answer', got: err }];
  const misses: Miss[] = [];
  if (run.exit !== undefined && ![run.exit].flat().includes(code))
    misses.push({ wanted: `exit ${run.exit}`, got: `${code}: ${err}` });
  const output = run.text ? out + err : parsed(out);
  for (const expectation of run.expect ?? []) {
    if (output === undefined) return [...misses, { wanted: 'JSON', got: err || out }];
    const { ok, got } =
      'finding' in expectation
        ? judgeFinding(expectation, output as Partial<CheckResult>, lineAt)
        : judgeValues(expectation, select(output, expectation.path));
    if (!ok) misses.push({ wanted: JSON.stringify(expectation), got });
  }
  return misses;
}

function parsed(json: string): unknown {
  try {
    return JSON.parse(json);
  } catch {
    return undefined;
  }
}

function judgeValues(wanted: ValueExpectation, selected: readonly unknown[]): Judgement {
  const values = wanted.sum
    ? [selected.flat().reduce((sum: number, each) => sum + Number(each), 0)]
    : selected;
  const got =
    values.length === 0 ? 'nothing there' : JSON.stringify(values.length === 1 ? values[0] : values);
  if (wanted.exists !== undefined) return { ok: wanted.exists === values.length > 0, got };
  if (wanted.count !== undefined) {
    const { length } = values.flat();
    const ok = typeof wanted.count === 'number' ? length === wanted.count : isWithin(length, wanted.count);
    return { ok, got: `${length} of them` };
  }
  return { ok: values.length > 0 && values.every((value) => meets(value, wanted)), got };
}

function meets(value: unknown, { is, near, by = 0, percent = 0, between, says }: ValueExpectation): boolean {
  if (near !== undefined)
    return typeof value === 'number' && Math.abs(value - near) <= by + (percent / 100) * Math.abs(near);
  if (between !== undefined) return typeof value === 'number' && isWithin(value, between);
  if (says !== undefined) return mentions(typeof value === 'string' ? value : JSON.stringify(value), says);
  return JSON.stringify(value) === JSON.stringify(is);
}

function isWithin(value: number, [low, high]: Interval): boolean {
  return value >= (low ?? value) && value <= (high ?? value);
}

function mentions(text: string, pattern: string): boolean {
  return new RegExp(pattern, 'iu').test(text);
}

function judgeFinding(
  { finding: { file, line, from = 'hint', to = 'error', says }, exists = true }: FindingExpectation,
  { files = [] }: Partial<CheckResult>,
  lineAt: LineReader,
): Judgement {
  const wantedSeverities = severities.slice(severities.indexOf(from), severities.indexOf(to) + 1);
  const isWanted = (filePath: string, finding: FindingResult) => {
    const places = [{ path: filePath, range: finding.range }, ...finding.related];
    const words = [finding.code, finding.message, ...finding.fixes.map(({ title }) => title)];
    return (
      wantedSeverities.includes(finding.severity) &&
      (file === undefined || places.some(({ path }) => path.endsWith(file))) &&
      (line === undefined ||
        places.some(({ path, range }) => lineAt(path, range.start.line).includes(line))) &&
      (says === undefined || mentions(words.join('\n'), says))
    );
  };
  const hits = files.flatMap(({ path, findings }) => findings.filter((finding) => isWanted(path, finding)));
  const shown = hits.length > 0 ? hits : files.flatMap(({ findings }) => findings);
  const got = shown.map(({ severity, code, message }) => `${severity} ${code}: ${message}`).join(' | ');
  return { ok: exists === hits.length > 0, got: got || 'no findings' };
}
