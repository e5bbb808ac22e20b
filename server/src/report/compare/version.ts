/**
 * Says which version of a cluster a tab shows: today's or the proposal. The page's script sets `data-proposes` on a cluster
 * that has a proposal. Without one, there is only one version, and nothing is said.
 */

import { formatIn, tr } from '#core/base';
import type { ClusterReport } from '#core/model';
import type { View } from '../links';
import { html, type Markup } from '../markup';

const messages = {
  today: tr('Today'),
  proposal: tr('Proposal'),
  isToday: tr('This is today’s cluster, without your proposal.'),
  isProposal: tr('This is the proposal: {edits}'),
  toToday: tr('Show today'),
  toProposal: tr('Show the proposal'),
};

/** The name takes no room, so the first edit moves nothing. The last rule hides the buttons that would act on today's files. */
export const versionStyle = `
[data-proposes] > header::after { content: attr(data-today); position: absolute; right: 0; bottom: -9px; padding: 1px 8px; background: var(--bg); border: 1px solid var(--faint); border-radius: 10px; font-size: 12px; font-weight: 400; line-height: 1; white-space: nowrap; }
[data-proposes]:has(> .open[data-proposed]) > header::after { content: attr(data-proposal); border-color: var(--link); color: var(--link); }
.version { display: none; flex-wrap: wrap; align-items: center; gap: 4px 10px; margin: 10px 0; font-size: 13px; overflow-wrap: anywhere; }
:is([data-proposes], [data-proposed]) .version { display: flex; }
[data-proposed] .version ~ * :is([data-ask]:not([data-ask=clear]), .act[data-act], [data-line].link) { display: none; }`;

/** The proposal that the tab *Failures* shows in the place of today's cluster. */
export interface ProposedReport {
  readonly cluster: ClusterReport;
  readonly titles: readonly string[];
}

/** Returns the attributes of a cluster's heading, from which the style sheet takes the name of the version. */
export function versionNames({ hrefOf, language }: View): Markup | undefined {
  const format = formatIn(language);
  return hrefOf
    ? undefined
    : html` data-today="${format(messages.today)}" data-proposal="${format(messages.proposal)}"`;
}

/** Returns the first line of the tab *Failures*, with the button that switches to the other version. */
export function versionSwitch(
  proposed: ProposedReport | undefined,
  { hrefOf, language, cluster }: View,
): Markup | undefined {
  const format = formatIn(language);
  const sentence = proposed
    ? format(messages.isProposal, { edits: proposed.titles.join(' · ') })
    : format(messages.isToday);
  if (hrefOf !== undefined) return proposed && html`<p>${sentence}</p>`;
  return html`<p class="version"><span>${sentence}</span><button type="button" class="again" data-version="${proposed ? 'today' : 'proposal'}" data-cluster="${cluster}">${format(proposed ? messages.toToday : messages.toProposal)}</button></p>`;
}
