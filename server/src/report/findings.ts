import { formatIn, type Language, punctuation, type Template, tr, translate } from '#core/base';
import { severityName } from '#core/check';
import {
  type CheckedFile,
  countBySeverity,
  type FindingResult,
  type FixResult,
  type Headline,
  severities,
} from '#core/model';
import { fixDigest } from './acts/fix-digest';
import { actButton, placeLink, type View } from './links';
import { html, type Markup, prose } from './markup';

const messages = {
  none: tr('No findings'),
  error: tr('1 error'),
  errors: tr('{count} errors'),
  warning: tr('1 warning'),
  warnings: tr('{count} warnings'),
  note: tr('1 note'),
  notes: tr('{count} notes'),
  fix: tr('Fix'),
};

const signs = { error: '✕', warning: '▲', information: 'i', hint: '·' } as const;

/** Returns the headline of the findings, such as `✕ 2 errors, 1 warning`. */
export function findingsOutcome(files: readonly CheckedFile[], language: Language): Headline {
  const format = formatIn(language);
  const { errors, warnings, information, hints } = countBySeverity(files);
  const counted = (count: number, one: Template, many: Template) =>
    count === 0 ? [] : [format(count === 1 ? one : many, { count })];
  const parts = [
    ...counted(errors, messages.error, messages.errors),
    ...counted(warnings, messages.warning, messages.warnings),
    ...counted(information + hints, messages.note, messages.notes),
  ];
  return {
    status: errors > 0 ? 'failed' : warnings > 0 ? 'warning' : 'ok',
    headline: parts.join(punctuation(language).comma) || format(messages.none),
  };
}

/** Returns the findings of all files with their paths, the worst first. */
export function worstFirst(files: readonly CheckedFile[]): { path: string; finding: FindingResult }[] {
  const all = files.flatMap(({ path, findings }) => findings.map((finding) => ({ path, finding })));
  return severities.flatMap((severity) => all.filter(({ finding }) => finding.severity === severity));
}

export function findingList(files: readonly CheckedFile[], view: View): Markup {
  return html`<ul class="findings">${worstFirst(files).map(({ path, finding }) => findingItem(path, finding, view))}</ul>`;
}

function findingItem(path: string, finding: FindingResult, view: View): Markup {
  const { severity, code, message, range, related, fixes } = finding;
  const { language } = view;
  const link = (other: (typeof related)[number]) => placeLink(other.path, other.range.start, view);
  const repeats = related.filter(({ repeat }) => repeat).map((other) => html`${link(other)} `);
  const others = [
    ...related
      .filter(({ repeat }) => !repeat)
      .map((other) => html`<p>${link(other)} ${prose(other.message)}</p>`),
    ...(repeats.length === 0 ? [] : [html`<p>${repeats}</p>`]),
  ];
  const buttons = fixes.flatMap((fix) => fixButton(path, finding, fix, view) ?? []);
  const titles =
    buttons.length > 0
      ? html`<p class="acts">${buttons}</p>`
      : fixes.map(
          ({ title }) =>
            html`<p>${translate(messages.fix, language)}${punctuation(language).colon}${prose(title)}</p>`,
        );
  return html`<li><span class="sign ${severity}" role="img" aria-label="${severityName(severity, language)}">${signs[severity]}</span><div><p>${prose(message)}</p><p>${placeLink(path, range.start, view)} <code>${code}</code></p>${others}${titles}</div></li>`;
}

/** Returns the button of a quick fix, or undefined in a saved page. */
export function fixButton(
  path: string,
  finding: FindingResult,
  fix: FixResult,
  view: View,
  label = prose(fix.title),
): Markup | undefined {
  return actButton({ kind: 'fix', path, code: finding.code, digest: fixDigest(finding, fix) }, label, view);
}
