import type { Severity } from '../../base/findings/finding';
import type { CheckedFile, CheckSummary } from './check-result';

/** The severities, worst first. */
export const severities: readonly Severity[] = ['error', 'warning', 'information', 'hint'];

/** Returns true if `severity` is as bad as `threshold`, or worse. */
export function atLeast(severity: Severity, threshold: Severity): boolean {
  return severities.indexOf(severity) <= severities.indexOf(threshold);
}

/** Counts the findings of each severity, for the summary of a check. */
export function countBySeverity(
  files: readonly CheckedFile[],
): Pick<CheckSummary, 'errors' | 'warnings' | 'information' | 'hints'> {
  const allFindings = files.flatMap(({ findings }) => findings);
  const count = (severity: Severity) => allFindings.filter((finding) => finding.severity === severity).length;
  return {
    errors: count('error'),
    warnings: count('warning'),
    information: count('information'),
    hints: count('hint'),
  };
}
