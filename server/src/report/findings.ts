/** This module draws the findings of a cluster's files, with their links and fixes. */

import { formatIn, type Language, punctuation, type Template, tr, translate } from '#core/base';
import { severityName } from '#core/check';
import {
  type CheckedFile,
  type ClusterReport,
  countBySeverity,
  type FindingResult,
  type FixResult,
  type Headline,
  type OutageMistake,
  severities,
} from '#core/model';
import { fixDigest } from './acts/fix-digest';
import { actionButton, placeLink, type View } from './links';
import { html, type Markup, prose } from './markup';
import { collapsedSection } from './screen/folds';

const messages = {
  none: tr('No findings'),
  error: tr('1 error'),
  errors: tr('{count} errors'),
  warning: tr('1 warning'),
  warnings: tr('{count} warnings'),
  note: tr('1 note'),
  notes: tr('{count} notes'),
  fix: tr('Fix'),
  fixIt: tr('Fix it'),
  inFiles: tr('{counts} in the files'),
};

const signs = { error: '✕', warning: '▲', information: 'i', hint: '·' } as const;

/** Returns the headline of the findings, such as `✕ 2 errors, 1 warning`. */
function findingsOutcome(files: readonly CheckedFile[], language: Language): Headline {
  const format = formatIn(language);
  const { errors, warnings, information, hints } = countBySeverity(files);
  const countText = (count: number, one: Template, many: Template) =>
    count === 0 ? [] : [format(count === 1 ? one : many, { count })];
  const parts = [
    ...countText(errors, messages.error, messages.errors),
    ...countText(warnings, messages.warning, messages.warnings),
    ...countText(information + hints, messages.note, messages.notes),
  ];
  return {
    status: errors > 0 ? 'failed' : warnings > 0 ? 'warning' : 'ok',
    headline: parts.join(punctuation(language).comma) || format(messages.none),
  };
}

/** Returns the findings of all files with their paths, the worst first. */
export function worstFirst(files: readonly CheckedFile[]): { path: string; finding: FindingResult }[] {
  const allFindings = files.flatMap(({ path, findings }) => findings.map((finding) => ({ path, finding })));
  return severities.flatMap((severity) => allFindings.filter(({ finding }) => finding.severity === severity));
}

/** Returns the fold with all findings, whose title counts them. */
export function findingsFold(files: readonly CheckedFile[], view: View): Markup | undefined {
  if (files.every(({ findings }) => findings.length === 0)) return undefined;
  const title = formatIn(view.language)(messages.inFiles, {
    counts: findingsOutcome(files, view.language).headline,
  });
  return collapsedSection(`${view.id}-findings`, title, undefined, findingList(files, view));
}

export function findingList(files: readonly CheckedFile[], view: View): Markup {
  return html`<ul class="findings">${worstFirst(files).map(({ path, finding }) => findingItem(path, finding, view))}</ul>`;
}

function findingItem(path: string, finding: FindingResult, view: View): Markup {
  const { severity, code, message, range, fixes } = finding;
  // The other places mean nothing without their lines.
  const related = view.isProposal ? [] : finding.related;
  const { language } = view;
  const link = (relatedPlace: (typeof related)[number]) =>
    placeLink(relatedPlace.path, relatedPlace.range.start, view);
  // A related place with `repeat` is another occurrence of the same finding, so it needs only a link.
  const repeatLinks = related
    .filter(({ repeat }) => repeat)
    .map((relatedPlace) => html`${link(relatedPlace)} `);
  const relatedParagraphs = [
    ...related
      .filter(({ repeat }) => !repeat)
      .map((relatedPlace) => html`<p>${link(relatedPlace)} ${prose(relatedPlace.message)}</p>`),
    ...(repeatLinks.length === 0 ? [] : [html`<p>${repeatLinks}</p>`]),
  ];
  const buttons = fixes.flatMap((fix) => fixButton(path, finding, fix, view) ?? []);
  // A saved page and a proposal have no buttons, so they list the titles of the fixes.
  const fixesMarkup =
    buttons.length > 0
      ? html`<p class="acts">${buttons}</p>`
      : fixes.map(
          ({ title }) =>
            html`<p>${translate(messages.fix, language)}${punctuation(language).colon}${prose(title)}</p>`,
        );
  return html`<li><span class="sign ${severity}" role="img" aria-label="${severityName(severity, language)}">${signs[severity]}</span><div><p>${prose(message)}</p><p>${placeLink(path, range.start, view)} <code>${code}</code></p>${relatedParagraphs}${fixesMarkup}</div></li>`;
}

/** Returns the button of a quick fix, or undefined in a page that is saved as a file. */
export function fixButton(
  path: string,
  finding: FindingResult,
  fix: FixResult,
  view: View,
  label = prose(fix.title),
): Markup | undefined {
  return actionButton(
    { kind: 'fix', path, code: finding.code, digest: fixDigest(finding, fix) },
    label,
    view,
  );
}

/** Returns the button of the fix that prevents an outage. */
export function mistakeButton(
  { path, ...mistake }: OutageMistake,
  { file, otherFiles }: ClusterReport,
  view: View,
): Markup | undefined {
  const finding = [file, ...otherFiles]
    .find((checked) => checked.path === path)
    ?.findings.find(({ code, range }) => code === mistake.code && range.start.line === mistake.line);
  const fix = finding?.fixes.find(({ title }) => title === mistake.fix);
  return finding && fix && shortFixButton(path, finding, fix, view);
}

/** Returns the button of a quick fix for a list of tasks. Its tooltip and a screen reader say what it does. */
export function shortFixButton(
  path: string,
  finding: FindingResult,
  fix: FixResult,
  view: View,
): Markup | undefined {
  const label = html`<span title="${fix.title}">${translate(messages.fixIt, view.language)}</span><span class="unseen"> ${fix.title}</span>`;
  return fixButton(path, finding, fix, view, label);
}
