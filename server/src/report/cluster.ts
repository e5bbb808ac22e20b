/** This module draws one cluster in tabs. Without scripts, and in print, the tabs appear one below the other. */

import { type Language, type Template, tr, trAs, translate } from '#core/base';
import type { ClusterReport, Headline } from '#core/model';
import { type ReportTab, reportTabs } from '../protocol/requests';
import { capacityView } from './acts/views';
import { capacitySection } from './capacity/section';
import { designFrame } from './compare/tab';
import { type ProposedReport, proposalLine, versionChooser } from './compare/version';
import { drawCluster } from './drawing';
import { failuresSection } from './failures';
import type { View } from './links';
import { maintenanceSection, type ShownMaintenance } from './maintenance/section';
import { html, type Markup } from './markup';
import { overviewSection } from './overview/section';
import { realStateAppearance } from './present-look';
import { verdictHeading } from './screen/heading';

export const tabNames: Readonly<Record<ReportTab, Template>> = {
  overview: tr('Overview'),
  failures: tr('Failures'),
  capacity: tr('Capacity'),
  design: trAs('tab', 'Design'),
};

const messages = {
  fragment: tr('This file is only a part of a cluster'),
  noSize: tr('Cannot tell what it needs'),
  assumed: tr(' (assumed)'),
  all: tr('All clusters'),
};

/** Returns the headline of each tab that answers a question. */
function tabHeadlinesOf(
  cluster: ClusterReport,
  language: Language,
): Record<Exclude<ReportTab, 'overview' | 'design'>, Headline> {
  const { survive, size, unfilled } = cluster;
  const unknownHeadline = (text: Template): Headline => ({
    status: 'unknown',
    // `unfilled` is set if the file still has placeholders, and explains why there is no answer.
    headline: unfilled ?? translate(text, language),
  });
  return {
    failures: survive?.outcome ?? unknownHeadline(messages.fragment),
    capacity: size?.outcome ?? unknownHeadline(survive === undefined ? messages.fragment : messages.noSize),
  };
}

interface SectionState {
  /** The tab that is open. */
  readonly tab: ReportTab;
  /** True if this cluster is the one that the page shows first. */
  readonly isOpen: boolean;
  /** True if the report has no other cluster. */
  readonly isAlone: boolean;
  readonly proposed?: ProposedReport | undefined;
  readonly maintenance?: ShownMaintenance | undefined;
}

export function clusterSection(
  cluster: ClusterReport,
  view: View,
  { tab: wantedTab, isOpen, isAlone, proposed, maintenance }: SectionState,
): Markup {
  const { id, language } = view;
  const { size } = cluster;
  // *Capacity* and *Design* start from today's files, and ask for the proposal and their folds themselves.
  const editsProposal = (tab: ReportTab) => tab === 'capacity' || tab === 'design';
  const shown = proposed?.cluster ?? cluster;
  const shownView = { ...view, isProposal: shown !== cluster };
  const outcomes = tabHeadlinesOf(shown, language);
  const viewOf = (tab: ReportTab) => ({
    ...(editsProposal(tab) ? { ...view, folds: undefined } : shownView),
    id: `${id}-${tab}`,
  });
  const panels: Readonly<Record<ReportTab, Markup>> = {
    overview: overviewSection(shown, clusterDrawing(shown, shownView), viewOf('overview')),
    failures: maintenance
      ? maintenanceSection(maintenance, viewOf('failures'))
      : failuresSection(shown, outcomes.failures, viewOf('failures'), () =>
          clusterDrawing(shown, viewOf('failures')),
        ),
    capacity:
      size !== undefined
        ? capacitySection(size, cluster, capacityView(cluster, viewOf('capacity')))
        : verdictHeading(outcomes.capacity),
    design: designFrame(viewOf('design')),
  };
  // Only an editor can reshape a cluster, and only one that is whole.
  const canPropose = view.hrefOf === undefined && cluster.survive !== undefined;
  const shownTabs = reportTabs.filter((tab) => tab !== 'design' || canPropose);
  const openTab = shownTabs.find((tab) => tab === wantedTab) ?? 'overview';
  const tabs = shownTabs.map(
    (tab) =>
      html`<button type="button" role="tab" id="${id}-${tab}-tab" data-tab="${tab}" aria-controls="${id}-${tab}" aria-selected="${String(tab === openTab)}" tabindex="${tab === openTab ? 0 : -1}">${translate(tabNames[tab], language)}</button>`,
  );
  const bodies = shownTabs.map(
    (tab) =>
      html`<div class="panel${tab === openTab ? ' open' : ''}" role="tabpanel" id="${id}-${tab}" aria-labelledby="${id}-${tab}-tab"${canPropose && editsProposal(tab) ? html` data-edits` : undefined}><p class="panel-title">${translate(tabNames[tab], language)}</p>${proposed && !editsProposal(tab) ? proposalLine(proposed, view) : undefined}${panels[tab]}</div>`,
  );
  const backLink = isAlone
    ? undefined
    : html`<a class="back" href="#clusters">← ${translate(messages.all, language)}</a>`;
  return html`<section class="cluster${isOpen ? ' open' : ''}" id="${id}"${isAlone ? undefined : html` data-id="${cluster.id}"`}>${backLink}
<header${canPropose ? html` class="versioned"` : undefined}><h2>${cluster.name} <small>${cluster.version}${cluster.isVersionAssumed && translate(messages.assumed, language)}</small></h2><div class="scripted" role="tablist" aria-label="${cluster.name}">${tabs}</div>${canPropose ? versionChooser(shownView) : undefined}</header>
${bodies}</section>`;
}

function clusterDrawing(cluster: ClusterReport, view: View): Markup {
  const { id, picture, survive } = cluster;
  // `survive.alone` has the effect of losing each single failure domain or process.
  return drawCluster(picture, survive?.alone ?? [], realStateAppearance(cluster, view.language), {
    ...view,
    cluster: id,
  });
}
