/**
 * Draws the control that chooses which version of a cluster the tabs show: today's or the proposal. The page's script sets
 * `data-proposes` on a cluster that has a proposal. Without one, there is only one version, and the control is hidden.
 */

import { formatIn, forwardingEdit, tr, trAs } from '#core/base';
import type { Wanted } from '#core/generate';
import type { ClusterReport } from '#core/model';
import { actionButton, tabLink, type View } from '../links';
import { html, type Markup, prose } from '../markup';

const messages = {
  showing: tr('Showing:'),
  today: tr('Today'),
  proposal: tr('Proposal'),
  always: tr('This tab edits the proposal, so it always shows it.'),
  isProposal: tr('This is the proposal: {edits}'),
  before: tr('Without it:'),
  apply: tr('Write it into the file'),
  back: tr('Go back'),
  design: trAs('tab', 'Design'),
  refused: tr('This is today’s cluster, because the proposal cannot be shown. {problem}'),
};

/**
 * The control takes its room from the cluster's name, so the first edit moves nothing. A tab that edits the proposal has
 * plain text in its place. The panels fade while the chosen option is not yet the one that the page was drawn for.
 */
export const versionStyle = `
.version { display: none; order: 1; align-items: center; gap: 6px; color: var(--faint); font-size: 12.5px; white-space: nowrap; }
[data-proposes] .version { display: flex; }
.version :is(select, b) { height: 24px; padding: 0 4px; border: 1px solid var(--faint); border-radius: 6px; background: var(--bg); color: var(--fg); font: inherit; line-height: 22px; }
.version select:has([value=proposal]:checked) { border-color: var(--link); color: var(--link); }
.version b { padding: 0 8px; border-color: transparent; background: color-mix(in srgb, var(--link) 11%, var(--bg)); }
.cluster:has(> .open[data-edits]) .version select, .cluster:not(:has(> .open[data-edits])) .version b { display: none; }
.versioned:has(option:checked:not([selected])) ~ .panel:not([data-edits]) { opacity: .35; }
.versioned [role=tablist] { order: 2; }
.cluster > .versioned h2 { overflow: hidden; text-overflow: ellipsis; white-space: nowrap; }
.proposed { display: flex; flex-wrap: wrap; align-items: center; gap: 6px 8px; margin: 10px 0 0; padding: 7px 10px 7px 12px; border: 1px solid var(--link); border-radius: 8px; background: color-mix(in srgb, var(--link) 8%, var(--bg)); font-size: 13px; overflow-wrap: anywhere; }
.proposed > span { flex: 1 1 30em; }
.proposed small { display: block; }
@media (width > 520px) { .cluster > .versioned { flex-wrap: nowrap; gap: 16px; } }
@media (width <= 520px) {
  .versioned ~ .panel { --below-header: 74px; }
  .cluster > .versioned h2 { flex: 1 1 100%; margin-bottom: -4px; }
  [data-proposes] > .versioned h2 { padding-right: 165px; }
  .version { position: absolute; top: 6px; right: 0; }
}`;

/** The proposal that *Overview* and *Failures* show in the place of the cluster with this id, or why they cannot. */
export type ProposedReport = { readonly id: string } & (
  | { readonly cluster: ClusterReport; readonly titles: readonly string[]; readonly wanted: Wanted }
  | { readonly cluster?: undefined; readonly problem: string }
);

/** Returns the control for the tab bar. */
export function versionChooser({ id, language, cluster, isProposal }: View): Markup {
  const format = formatIn(language);
  const options = (['today', 'proposal'] as const).map(
    (version) =>
      html`<option value="${version}"${version === (isProposal ? 'proposal' : 'today') ? html` selected` : undefined}>${format(messages[version])}</option>`,
  );
  return html`<div class="version"><label for="${id}-version">${format(messages.showing)}</label><select id="${id}-version" data-cluster="${cluster}">${options}</select><b title="${format(messages.always)}">${format(messages.proposal)}</b></div>`;
}

/** Returns the first line of a tab for which the proposal is chosen. */
export function proposalLine(proposed: ProposedReport, view: View): Markup {
  const format = formatIn(view.language);
  const sentence = proposed.cluster
    ? format(messages.isProposal, { edits: proposed.titles.join(' · ') })
    : prose(format(messages.refused, { problem: proposed.problem }));
  // The page's script fills in what a tried cure has replaced.
  const before = html`<small hidden>${format(messages.before)} <span></span></small>`;
  return html`<p class="proposed"><span>${sentence}${before}</span>${proposed.cluster && cureButtons(proposed.wanted, view)}</p>`;
}

/**
 * Returns the ways to write a proposal that *Try it* has made, and to leave it. With further parts, the first leads to
 * *Design*, which asks for the addresses of new machines.
 */
function cureButtons({ edits = [], ...values }: Wanted, view: View): Markup | undefined {
  const cure = edits.find((edit) => edit === forwardingEdit || edit.startsWith('isolation '));
  if (cure === undefined) return undefined;
  const format = formatIn(view.language);
  const action = { kind: 'what-if', wanted: { edits: cure } } as const;
  const isAlone = edits.length === 1 && Object.values(values).every((value) => value === undefined);
  return html`${isAlone ? actionButton(action, format(messages.apply), view) : tabLink('design', `${format(messages.design)} ›`, view)}<button type="button" class="act" data-version>${format(messages.back)}</button>`;
}
