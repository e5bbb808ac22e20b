/**
 * Traces findings back to the slip that causes them. A line with a wrong indentation can give five findings on other
 * lines, each with a fix that makes it worse. So corrections near each *symptom* are tried on copies of the files. The
 * one that leaves the fewest findings becomes the only finding, and its fix.
 */

import { cached, groupBy } from '../../base/collections/maps';
import { remembered } from '../../base/collections/remembered';
import { countBefore } from '../../base/collections/sorted';
import type { Edit, Finding } from '../../base/findings/finding';
import { isNearMatch } from '../../base/findings/nearest';
import { composed, render } from '../../base/messages/message';
import { haveOverlap, splicesOf } from '../../base/text/edit/splice';
import { limits } from '../../base/text/tree/limits';
import { absolute, sourceOf } from '../../base/text/tree/place';
import { catalogue } from '../../rules/catalogue';
import { runRulesOn } from '../../rules/run';
import type { AnalysedFile, Workspace } from '../../workspace/workspace';
import { refusedCodes } from '../refusals';
import { type Correction, contentLines, correctionsNear } from './corrections';
import { isSymptom, symptomCodes } from './symptoms';
import { type Seen, type Trial, type Trials, trialsOn } from './trials';

const symptomRules = catalogue.filter(({ code }) => symptomCodes.has(code));

/** The most corrections that are tried in one file, and the most characters that those trials may check in all. */
const maxTrials = 120;
const maxTriedLength = 1024 * 1024;

/** A file with more symptoms repeats its mistake, and each trial would find all of them again. */
const maxSymptoms = 100;

const symptomsByPath = remembered(({ clusters, plans, files }: Workspace) => {
  const found = [
    ...files.flatMap(({ read }) => read.findings),
    ...clusters.flatMap((cluster) =>
      runRulesOn(cluster, { clusters, plan: plans.get(cluster) }, symptomRules),
    ),
  ];
  return groupBy(found.filter(isSymptom), ({ at }) => at.block.path);
});

const slipsByDayAndPath = remembered((_: Workspace) => new Map<string, readonly Finding[]>());

/**
 * Returns a finding for each slip that explains some symptoms. Its field `replaces` names all that it explains. Only the
 * files with the paths of `searched` are searched.
 */
export function slipFindings(
  workspace: Workspace,
  today: string | undefined,
  searched = workspace.files,
): readonly Finding[] {
  const symptoms = symptomsByPath(workspace);
  const paths = new Set(searched.map(({ path }) => path));
  const mayHaveSlip = ({ path, parsed: { problems, text }, read, rendering }: AnalysedFile) =>
    paths.has(path) &&
    !rendering &&
    /\.ya?ml$|^[^.]*$/i.test(path) &&
    read.kind !== 'none' &&
    problems.every(({ code }) => symptomCodes.has(code)) &&
    (problems.length > 0 || symptoms.has(path)) &&
    (symptoms.get(path)?.length ?? 0) <= maxSymptoms &&
    text.length <= limits.repairedFileLength;
  return workspace.files
    .filter(mayHaveSlip)
    .flatMap((file) =>
      cached(slipsByDayAndPath(workspace), `${today} ${file.path}`, () => slipsIn(file, workspace, today)),
    );
}

/** A correction, or the first fix of the finding `own`. */
type Candidate = Correction | { readonly own: Finding; readonly edits: readonly Edit[] };

/** A candidate with the findings that remain after it. */
interface Tried {
  readonly candidate: Candidate;
  readonly after: Trial;
}

const isRefusal = ({ code, severity }: Finding) => severity === 'error' && refusedCodes.test(code);

const isUnknownKey = ({ finding }: Seen) => /\/(?:unknown-|config-dropped)/.test(finding.code);

const symptomsOf = ({ seen }: Trial) => seen.filter(({ finding }) => isSymptom(finding));

/** Returns the findings of `trial` that `other` lacks. */
const missingIn = (other: Trial, trial: Trial) => trial.seen.filter(({ key }) => !other.keys.has(key));

/** Mends one symptom after the other. Each trial has the corrections that were chosen before it. */
function slipsIn(file: AnalysedFile, workspace: Workspace, today: string | undefined): Finding[] {
  const { path, parsed } = file;
  const block = { path, text: parsed.text, start: 0 };
  const lines = contentLines(parsed.text);
  const { original, tryEdits } = trialsOn(file, workspace, today);
  const slips: Finding[] = [];
  let [state, made]: [Trial, readonly Edit[]] = [original, []];
  let trialsLeft = Math.min(maxTrials, Math.floor(maxTriedLength / parsed.text.length));
  const tryMore = (edits: readonly Edit[]) =>
    haveOverlap(splicesOf([...made, ...edits])) ? undefined : tryEdits([...made, ...edits]);
  for (const { finding, key } of symptomsOf(original)) {
    if (trialsLeft <= 0) break;
    if (finding.at.block.path !== path || !state.keys.has(key)) continue;
    const index = countBefore(lines, ({ from }) => from <= absolute(finding.at).from) - 1;
    const corrections = correctionsNear(block, lines, index);
    const candidates = inOrder(finding, ownFixOf(finding, state), corrections).slice(0, trialsLeft);
    trialsLeft -= Math.max(1, candidates.length);
    const best = bestOf(candidates, key, state, original, tryMore);
    if (best === undefined) continue;
    const explained = missingIn(best.after, original).flatMap((one) =>
      state.keys.has(one.key) ? one.finding : [],
    );
    slips.push(...slipFinding(best.candidate, explained));
    [state, made] = [best.after, [...made, ...best.candidate.edits]];
  }
  return slips;
}

/** Returns the candidates for a symptom, the likeliest first. Among equally good ones, the first wins. */
function inOrder(
  { at, code }: Finding,
  own: readonly Candidate[],
  corrections: readonly Correction[],
): Candidate[] {
  // A key without a value just above the symptom shows where the line was meant to be.
  const fillsKeyAbove = (one: Correction) =>
    one.shift?.joinsOthers === false && one.at.from === absolute(at).from;
  const [first, others] = [
    corrections.filter(fillsKeyAbove),
    corrections.filter((one) => !fillsKeyAbove(one)),
  ];
  // Many fields of a manifest are valid on several levels, so a move would leave the line that has slipped where it is.
  const isMove = code.startsWith('operator/') && own.some(({ edits }) => edits.length > 1);
  return isMove ? [...first, ...others, ...own] : [...first, ...own, ...others];
}

/** Returns the first fix of a symptom, if that may undo a slip. */
function ownFixOf(finding: Finding, state: Trial): Candidate[] {
  const edits = finding.fixes[0]?.edits ?? [];
  if (finding.code === 'yaml/syntax') return edits.length > 0 ? [{ own: finding, edits }] : [];
  // Near a syntax error, other fixes rest on a guess. A fix that only removes text would explain any symptom, and that of
  // an invalid label key renames other keys too.
  const isGuess = state.seen.some((one) => one.finding.code === 'yaml/syntax');
  const writes = edits.some(({ newText }) => /[^\s{}]/.test(newText));
  // A name that is only similar, such as `dnsConfig` for `config`, is a worse guess than a wrong indentation.
  const isFarName =
    edits.length === 1 &&
    /^[\w.-]+$/.test(edits[0]?.newText ?? '') &&
    finding.code.startsWith('operator/') &&
    !isNearMatch(sourceOf(finding.at), edits[0]?.newText ?? '');
  return writes && !isGuess && !isFarName && finding.code !== 'labels/key-pattern'
    ? [{ own: finding, edits }]
    : [];
}

/** Returns the candidate that ends the symptom `key` and adds none, and leaves the fewest symptoms and then findings. */
function bestOf(
  candidates: readonly Candidate[],
  key: string,
  state: Trial,
  original: Trial,
  tryMore: Trials['tryEdits'],
): Tried | undefined {
  const rank = (a: Trial, b: Trial) =>
    symptomsOf(a).length - symptomsOf(b).length || a.seen.length - b.seen.length;
  let best: Tried | undefined;
  for (const candidate of candidates) {
    const after = tryMore(candidate.edits);
    if (after === undefined || after.keys.has(key) || (best && rank(after, best.after) >= 0)) continue;
    const added = missingIn(state, after);
    // The lines around a syntax error were not read, so they may have warnings of their own.
    const counts = ({ finding }: Seen) =>
      key.startsWith('yaml/')
        ? isSymptom(finding) && finding.severity === 'error'
        : isSymptom(finding) || isRefusal(finding);
    const tried = { candidate, after };
    if (added.some(counts) || hasUnknownParent(tried, original) || hides(tried, state, tryMore)) continue;
    best = tried;
    const isClean = symptomsOf(after).length === 0 && added.length === 0;
    if ('own' in candidate ? after.seen.length === 0 : isClean) break;
  }
  return best;
}

/** Returns true if a shift puts its lines below a key that stays unknown. Nothing is checked there. */
function hasUnknownParent({ candidate, after }: Tried, original: Trial): boolean {
  if ('own' in candidate || candidate.shift?.parent === undefined) return false;
  const { from, indent, text } = candidate.shift.parent;
  const isOnParent = ({ at }: Finding) =>
    at.block.path === candidate.at.block.path &&
    absolute(at).from >= from &&
    absolute(at).from < from + indent + text.length;
  return original.seen.some((one) => isUnknownKey(one) && after.keys.has(one.key) && isOnParent(one.finding));
}

/**
 * Returns true if a shift only puts its lines where nothing is checked, such as into a map of labels. Such a place takes
 * a key with a nonsense name too. It may still be right for single values, if more than their names speaks for it.
 */
function hides({ candidate, after }: Tried, state: Trial, tryMore: Trials['tryEdits']): boolean {
  if ('own' in candidate || candidate.shift === undefined) return false;
  const { at, edits, shift } = candidate;
  // One line below a key without a value is shown by the layout.
  const isShown = !shift.joinsOthers && edits.length === 1;
  if (!shift.isNested && (isShown || !missingIn(after, state).every(isUnknownKey))) return false;
  const renamed = tryMore([...edits, { at: { ...at, from: at.to }, newText: 'zzz' }]);
  return renamed !== undefined && missingIn(after, renamed).length === 0;
}

/** Returns the finding that stands for the `ended` ones, or none if the only one already has the right fix. */
function slipFinding(candidate: Candidate, ended: readonly Finding[]): Finding[] {
  // Another finding on the very token says what the slip does, and stays.
  const own = 'own' in candidate ? candidate.own : undefined;
  const isBeside = ({ at }: Finding) =>
    own && at.block.path === own.at.block.path && absolute(at).from === absolute(own.at).from;
  const explained = ended.filter((finding) => finding === own || !isBeside(finding));
  // The code decides whether the file counts as refused, so that of a refusal is kept.
  const weightOf = (finding: Finding) => (isRefusal(finding) ? 2 : 0) + (isSymptom(finding) ? 1 : 0);
  const [worst] = explained.toSorted((a, b) => weightOf(b) - weightOf(a));
  const severity = explained.some((finding) => finding.severity === 'error') ? 'error' : 'warning';
  const replaces = explained.map(({ code, at }) => ({ code, at }));
  if ('own' in candidate) {
    const hidesRefusal = worst !== undefined && weightOf(worst) > weightOf(candidate.own);
    return explained.length > 1 && !hidesRefusal ? [{ ...candidate.own, severity, replaces }] : [];
  }
  const { at, message, title, edits } = candidate;
  if (worst === undefined) return [];
  // The arguments stay, so that a baseline still knows the finding.
  const worded = { template: composed((language) => render(message, language)), args: worst.message.args };
  const fixes = [{ title, safe: false, edits }];
  return [{ ...worst, severity, message: worded, at, related: [], fixes, replaces }];
}
