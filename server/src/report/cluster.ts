/** One cluster in four tabs. Without a script, and on paper, they stand below one another. */

import { type Language, type Template, tr, translate } from '#core/base';
import { type ClusterReport, countBySeverity, type Headline, type TopologyNode } from '#core/model';
import { headroomNotes, surviveSummary } from '#core/present';
import { type ReportTab, reportTabs } from '../protocol/requests';
import { capacityView, overviewView } from './acts/views';
import { capacitySection, unsizedSection } from './capacity/section';
import { drawing } from './drawing';
import { failuresSection } from './failures';
import { findingList, findingsOutcome } from './findings';
import { placeLink, type View } from './links';
import { html, type Markup, prose } from './markup';
import { presentLook } from './present-look';
import { instanceName } from './role-names';
import { fold, headline, statusSign, summaryBlock } from './summary';

export const tabNames: Readonly<Record<ReportTab, Template>> = {
  overview: tr('Overview'),
  failures: tr('Failures'),
  capacity: tr('Capacity'),
  findings: tr('Findings'),
};

const messages = {
  fragment: tr('This file is only a part of a cluster'),
  noSize: tr('Cannot tell what it needs'),
  assumed: tr(' (assumed)'),
  all: tr('All clusters'),
  objectives: tr('Objectives of the plan'),
  instances: tr('Instances'),
  instance: tr('Instance'),
  role: tr('Role'),
  location: tr('Location'),
};

/** Errors on the first screen. The tab of the findings has all. */
const errorsMost = 3;

/** The headline of each tab but the overview. */
export function outcomesOf(
  cluster: ClusterReport,
  language: Language,
): Record<Exclude<ReportTab, 'overview'>, Headline> {
  const { survive, size, unfilled, file, otherFiles } = cluster;
  const unknown = (text: Template): Headline => ({
    status: 'unknown',
    headline: unfilled ?? translate(text, language),
  });
  return {
    failures: survive?.outcome ?? unknown(messages.fragment),
    capacity: size?.outcome ?? unknown(survive === undefined ? messages.fragment : messages.noSize),
    findings: findingsOutcome([file, ...otherFiles], language),
  };
}

interface Placing {
  /** The tab that is open. */
  readonly tab: ReportTab;
  readonly isOpen: boolean;
  readonly isAlone: boolean;
}

export function clusterSection(
  cluster: ClusterReport,
  view: View,
  { tab: open, isOpen, isAlone }: Placing,
): Markup {
  const { id, language } = view;
  const { size } = cluster;
  const files = [cluster.file, ...cluster.otherFiles];
  const outcomes = outcomesOf(cluster, language);
  const viewOf = (tab: ReportTab) => ({ ...view, id: `${id}-${tab}` });
  const panels: Readonly<Record<ReportTab, Markup>> = {
    overview: overview(cluster, view),
    failures: failuresSection(cluster, outcomes.failures, viewOf('failures'), () =>
      clusterDrawing(cluster, viewOf('failures')),
    ),
    capacity:
      size !== undefined
        ? capacitySection(size, cluster.input, capacityView(cluster, viewOf('capacity')))
        : cluster.survive === undefined
          ? headline(outcomes.capacity)
          : unsizedSection(outcomes.capacity, viewOf('capacity')),
    findings: html`${headline(outcomes.findings)}${findingList(files, view)}`,
  };
  const { length } = files.flatMap(({ findings }) => findings);
  const count =
    length === 0
      ? undefined
      : html` <span class="count ${outcomes.findings.status === 'ok' ? 'hint' : outcomes.findings.status}">${length}</span>`;
  const tabs = reportTabs.map(
    (tab) =>
      html`<button type="button" role="tab" id="${id}-${tab}-tab" data-tab="${tab}" aria-controls="${id}-${tab}" aria-selected="${String(tab === open)}" tabindex="${tab === open ? 0 : -1}">${translate(tabNames[tab], language)}${tab === 'findings' ? count : undefined}</button>`,
  );
  const bodies = reportTabs.map(
    (tab) =>
      html`<div class="panel${tab === open ? ' open' : ''}" role="tabpanel" id="${id}-${tab}" aria-labelledby="${id}-${tab}-tab"><p class="panel-title">${translate(tabNames[tab], language)}</p>${panels[tab]}</div>`,
  );
  const back = isAlone
    ? undefined
    : html`<a class="back" href="#clusters">← ${translate(messages.all, language)}</a>`;
  return html`<section class="cluster${isOpen ? ' open' : ''}" id="${id}">${back}
<header><h2>${cluster.name} <small>${cluster.version}${cluster.isVersionAssumed && translate(messages.assumed, language)}</small></h2><div class="scripted" role="tablist" aria-label="${cluster.name}">${tabs}</div></header>
${bodies}</section>`;
}

/** The overall verdict, the errors, a card that leads to each other answer, the objectives, and the drawing. */
function overview(cluster: ClusterReport, view: View): Markup {
  const { id, language } = view;
  const { path, topology, survive, input } = cluster;
  const files = [cluster.file, ...cluster.otherFiles];
  const outcomes = outcomesOf(cluster, language);
  const errors = Math.min(errorsMost, countBySeverity(files).errors);
  const card = (tab: keyof typeof outcomes) =>
    html`<a href="#${id}-${tab}"><small>${translate(tabNames[tab], language)}</small>${statusSign(outcomes[tab].status)}<span>${prose(outcomes[tab].headline)}</span></a>`;
  const outcome = cluster.overall ?? outcomes.failures;
  // Errors in the files give all answers the same headline.
  const others = (['failures', 'capacity', 'findings'] as const).filter(
    (tab) => outcomes[tab].headline !== outcome.headline,
  );
  const rows = instanceRows(topology, view);
  const heads = [messages.instance, messages.role, messages.location].map(
    (head) => html`<th scope="col">${translate(head, language)}</th>`,
  );
  const picture = html`${errors === 0 ? undefined : findingList(files, view, errors)}
<div class="answers">${others.map(card)}</div>${objectiveList(cluster, language)}${clusterDrawing(cluster, view)}`;
  const { subject = [], notes = [], next = [] } = survive ? surviveSummary(survive, { language, input }) : {};
  // The next step matters more than the drawing's hint to click only in an outage, or where the answer is open.
  const showsNext =
    survive?.now !== undefined || (outcome.status === 'unknown' && !others.includes('failures'));
  const summary = {
    outcome,
    subject,
    notes: [...(cluster.size ? headroomNotes(cluster.size.headroom, language) : []), ...notes],
    next: showsNext ? next : [],
    figures: [],
    sections: [],
  };
  const instances = html`<p>${placeLink(path, { line: 0, character: 0 }, view, path)}</p><table><thead><tr>${heads}</tr></thead><tbody>${rows}</tbody></table>`;
  return html`${summaryBlock(summary, overviewView(cluster, view), picture)}${fold(`${id}-instances`, translate(messages.instances, language), rows.length, instances)}`;
}

function objectiveList({ objectives }: ClusterReport, language: Language): Markup | undefined {
  const items = objectives?.map(
    ({ key, status, sentence }) =>
      html`<li>${statusSign(status)}<code>${key}</code><span>${prose(sentence)}</span></li>`,
  );
  return (
    items && html`<h4>${translate(messages.objectives, language)}</h4><ul class="objectives">${items}</ul>`
  );
}

function clusterDrawing(cluster: ClusterReport, view: View): Markup {
  const { id, topology, survive } = cluster;
  return drawing(topology, survive?.alone ?? [], presentLook(cluster, view.language), {
    ...view,
    cluster: id,
  });
}

/** The drawing in words; each instance leads to its line. */
function instanceRows(node: TopologyNode, view: View, above = ''): Markup[] {
  const location = node.kind === 'label' ? (node.domains[0] ?? above) : above;
  return [
    ...node.instances.map(
      (one) =>
        html`<tr><th scope="row">${placeLink(one.path, one.at, view, one.id)}</th><td>${instanceName(one)}</td><td>${location}</td></tr>`,
    ),
    ...node.children.flatMap((child) => instanceRows(child, view, location)),
  ];
}
