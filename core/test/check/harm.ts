/** What becomes of a set of files when a quick fix is made, and whether the fix does harm. */

import { strict as assert } from 'node:assert';
import { surviving } from '#core/answers/survive/survive';
import type { Edit, Finding } from '#core/base/findings/finding';
import { render } from '#core/base/messages/message';
import { toEnd } from '#core/base/steps';
import { type Analysis, analyse } from '#core/check/analyse';
import { fixAll } from '#core/check/fix';
import { describeCluster } from '#core/model/description/describe';
import type { FailureResult, LevelResult } from '#core/model/results/results';
import { failureState, recoveryOf } from '#core/model/results/state';
import { wholeClusters } from '#core/workspace/choose-cluster';
import { changedFiles, type InputFile } from '#core/workspace/files';
import { checkedChanges } from '#core/workspace/kustomize/written-changes';
import { openWorkspace } from '#core/workspace/workspace';

/** A fix that was made, alone or with all safe ones. */
export interface MadeFix {
  /** The code of its finding and its title. */
  readonly name: string;
  readonly after: readonly InputFile[];
  /** Empty for a fix that does what it should: its finding is gone, nothing is worse. */
  readonly harms: readonly string[];
}

const options = { language: 'en' } as const;

/** Makes each fix that is offered for the files by itself, then all safe ones. */
export function* eachFix(files: readonly InputFile[]): Iterable<MadeFix> {
  const analysis = analyse(files, options);
  const findings = [...analysis.byFile.values()].flat();
  if (!hasFixes(analysis)) return;
  const before = conditionOf(analysis);
  for (const finding of findings) {
    for (const { title, edits } of finding.fixes) {
      const after = edited(files, edits);
      const now = conditionOf(analyse(after, options));
      const stays = count(now.findings, finding) >= count(before.findings, finding);
      const harms = [...(stays ? ['its finding stays'] : []), ...worse(before, now)];
      yield { name: `${finding.code}: ${render(title, 'en')}`, after, harms };
    }
  }
  const { files: after } = fixAll(files, options);
  yield { name: 'all safe fixes', after, harms: worse(before, conditionOf(analyse(after, options))) };
}

/** Returns true if a finding has a fix that can be made. No edit of a file with too many aliases can be checked. */
export function hasFixes({ byFile }: Analysis): boolean {
  const findings = [...byFile.values()].flat();
  return (
    findings.some(({ fixes }) => fixes.length > 0) &&
    findings.every(({ code }) => code !== 'yaml/alias-expansion')
  );
}

/** Returns the files after edits, which must pass their check. An edit to a file that is not there creates it. */
export function edited(files: readonly InputFile[], edits: readonly Edit[]): readonly InputFile[] {
  const checked = checkedChanges(edits, openWorkspace(files).files);
  assert.ok(checked.ok, checked.ok ? '' : render(checked.problem, 'en'));
  return changedFiles(files, checked.result);
}

function count(findings: readonly Finding[], { code, message }: Finding): number {
  const said = render(message, 'en');
  return findings.filter((other) => other.code === code && render(other.message, 'en') === said).length;
}

interface Condition {
  readonly findings: readonly Finding[];
  /** What each whole cluster survives, in the order of the files. */
  readonly clusters: readonly (readonly LevelResult[])[];
}

function conditionOf(analysis: Analysis): Condition {
  return {
    findings: [...analysis.byFile.values()].flat(),
    clusters: wholeClusters(analysis).map(
      (cluster) => toEnd(surviving(describeCluster(cluster, analysis.plans.get(cluster)), options)).levels,
    ),
  };
}

function worse(before: Condition, after: Condition): string[] {
  const lowered = before.clusters.flatMap((levels, index) => loweredIn(levels, after.clusters[index] ?? []));
  return [...added(before.findings, after.findings), ...lowered];
}

/** Errors and warnings that were not there, by code and number: a fix may move the others. */
function added(before: readonly Finding[], after: readonly Finding[]): string[] {
  const told = (findings: readonly Finding[]) =>
    findings
      .filter(({ severity }) => severity === 'error' || severity === 'warning')
      // A fix that adds machines must leave the warning about their stand-ins.
      .filter(({ code }) => code !== 'tiup/stand-in')
      .map(({ severity, code }) => `${severity} ${code}`);
  const known = told(before);
  return told(after).flatMap((each) => {
    const at = known.indexOf(each);
    if (at < 0) return [`a new ${each}`];
    known.splice(at, 1);
    return [];
  });
}

/** A label that names the machines stands for them: what was told of either is the measure then. */
function loweredIn(before: readonly LevelResult[], after: readonly LevelResult[]): string[] {
  const machines = after.findLast(({ level }) => level !== 'store');
  // A fix may rename a label. Its level is then the new one with as many domains.
  const renamed = (count: number) =>
    after.find((now) => now.count === count && before.every(({ level }) => level !== now.level));
  const asNow = ({ level, count }: LevelResult) =>
    after.find((now) => now.level === level) ??
    (['machine', 'store'].includes(level) ? machines : renamed(count));
  const lost = before
    .filter((level) => asNow(level) === undefined)
    .map(({ level }) => `${level} is no level`);
  const lowered = after.flatMap((now) => {
    const measures = before.filter((level) => asNow(level) === now);
    if (measures.length === 0) return [];
    return [1, 2].flatMap((failures) => {
      const least = Math.max(...measures.map((level) => damage(level, failures)));
      const copies = Math.max(
        ...measures.flatMap((level) => level.failures.map(({ healing }) => healing.copies)),
      );
      const found = damage(now, failures, copies);
      return found > least ? [`${failures} × ${now.level}: ${say(least)}, now ${say(found)}`] : [];
    });
  });
  return [...lost, ...lowered];
}

const degrees = [
  'heals',
  'serves, two replicas on one machine',
  'serves',
  'perhaps serves',
  'does not serve',
];

/** The worst that so many domains of a level do: a degree, behind the point the share of data that a single one takes along. */
function damage({ failures }: LevelResult, domains: number, copies = Number.POSITIVE_INFINITY): number {
  const found = failures.filter((failure) => failure.domains.length === domains);
  return Math.max(
    0,
    ...found.map((failure) => degreeOf(failure, copies) + (domains === 1 ? shareOf(failure) : 0)),
  );
}

/** A fix may bring more replicas into force. A repair that stops at the `copies` that there were before is as good as before. */
function degreeOf(failure: FailureResult, copies: number): number {
  const state = failureState(failure);
  if (state !== 'ok' && state !== 'warning') return state === 'unknown' ? 3 : 4;
  if (failure.healing.outcome === 'unknown') return 3;
  if (failure.heals) return 0;
  return recoveryOf(failure) === 'together' ? 1 : failure.healing.copies >= copies ? 0 : 2;
}

/** In steps of a twentieth, below one: shares are partly counted over a sample. */
function shareOf(failure: FailureResult): number {
  const stops = ['outage', 'loss'].includes(failureState(failure));
  return stops ? 0.95 : Math.floor(failure.unavailable * 19) / 20;
}

function say(damage: number): string {
  const share = Math.round((damage % 1) * 100);
  return `${degrees[Math.floor(damage)]}${share === 0 ? '' : ` (${share} %)`}`;
}
