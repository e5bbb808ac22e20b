/** Draws the controls of a simulation. They name what fails, and choose how, and where PD's leader is. */

import { abbreviatedList } from '#core/answers';
import { formatIn, joinList, type Language, printDuration, tr, trAs, withTerms } from '#core/base';
import { bucketPath, type ClusterReport, instancesIn, type SimulateResult } from '#core/model';
import { drawnLinksOf } from '#core/present';
import type { Run } from '../../protocol/requests';
import { linkToken, nodeNumbersById } from '../choice';
import { type ChosenFailure, type DownPart, editorRequestButton, type View } from '../links';
import { html, type Markup } from '../markup';
import { isStore } from '../picture/appearance';
import { failureKinds } from './failure-kinds';

const messages = {
  failed: trAs('list of parts', 'Failed'),
  failure: tr('Failure of {failure}'),
  scenario: tr('Scenario {name}'),
  writes: tr('{time} of writes'),
  add: tr('Add a failure…'),
  real: tr('Down in the real cluster: {names}'),
  bringBack: tr('Bring back {domain}'),
  link: tr('link {name} is cut'),
  mend: tr('{cut}: mend it'),
  how: tr('How it fails'),
  pdLeader: tr('PD’s leader is in'),
  worst: tr('{site} (the worst case)'),
  unknown: tr('the worst place'),
};

type Option = readonly [value: string, label: string, detail?: string];

/** Returns the line above the headline. `view.down` is set only if the user can change what fails. */
export function simulationControls(result: SimulateResult, cluster: ClusterReport, view: View): Markup {
  const { down, language } = view;
  const format = formatIn(language);
  const title = html`<h3 class="${down ? 'unseen' : 'run'}">${titleOf(result, language)}</h3>`;
  const another = editorRequestButton('another', view, down && format(messages.add));
  const what = down ? failedParts(down, result, cluster, another, language) : another;
  const buttons = [
    editorRequestButton('compare', view),
    down && editorRequestButton('save', view),
    editorRequestButton('clear', view),
  ];
  return html`${title}${what}<span class="run-acts">${buttons}</span>`;
}

/** Names the scenario, or else the failure. Without either, it gives the duration of the writes, or the first event. */
function titleOf(result: SimulateResult, language: Language): string | undefined {
  const format = formatIn(language);
  const { scenario, failure, failedNames, events, cut, writes, horizonMs } = result;
  if (scenario !== undefined) return format(messages.scenario, { name: scenario.replace(/.*\//, '') });
  if (failure !== '')
    return cut?.title ?? format(messages.failure, { failure: joinList(failedNames, language) });
  return writes ? format(messages.writes, { time: printDuration(horizonMs) }) : events[0]?.name;
}

/** Each part is a button that brings it back. The controls are disabled outside an editor. */
function failedParts(
  failure: ChosenFailure,
  result: SimulateResult,
  { topology, picture, survive }: ClusterReport,
  addButton: Markup | undefined,
  language: Language,
): Markup {
  const format = formatIn(language);
  const instances = instancesIn(topology);
  const nodeNumbers = nodeNumbersById(instances);
  const button = (path: string, nodes: readonly (string | number)[], label: string, text: string) =>
    html` <button type="button" data-part-down="${path}" data-nodes="${nodes.join(' ')}" aria-label="${label}" disabled>${text}</button>`;
  const partButton = ({ path, name, ids }: DownPart) =>
    button(
      path,
      ids.flatMap((id) => nodeNumbers.get(id) ?? []),
      format(messages.bringBack, { domain: name }),
      withTerms(name, language),
    );
  const linkButton = ({ path, name, link = '' }: DownPart) => {
    const drawn = drawnLinksOf(picture).flatMap((one) => (one.cutBy.includes(link) ? one.name : []));
    const cut = format(messages.link, { name });
    return button(path, [...new Set([link, ...drawn])].map(linkToken), format(messages.mend, { cut }), cut);
  };
  const parts = failure.parts.filter(({ link }) => link === undefined);
  const links = failure.parts.filter(({ link }) => link !== undefined);
  const ids = new Set(parts.flatMap((part) => part.ids));
  const hasStores = instances.some((one) => isStore(one) && ids.has(one.id));
  // S3 can only fail as a whole, and only the disks of stores are simulated.
  const kinds = failureKinds(language)
    .filter(({ needsStores }) => hasStores || !needsStores)
    .map(({ how, label, detail }): Option => [how, label, detail]);
  const howSwitch =
    parts.length === 0 || ids.has(bucketPath)
      ? undefined
      : html` ${switchOf('how', kinds, failure.how, html` aria-label="${format(messages.how)}"`)}`;
  const reallyDown =
    survive?.down &&
    html` <span class="real">${format(messages.real, { names: abbreviatedList(survive.down, 3) })}</span>`;
  return html`<p class="down">${format(messages.failed)}${parts.map(partButton)}${howSwitch}${links.map(linkButton)} ${addButton}${pdLeaderSwitch(result, failure, language)}${reallyDown}</p>`;
}

/** Returns the switch if the place of PD's leader matters. Its empty value leaves the place to the files. */
function pdLeaderSwitch(
  { cut }: SimulateResult,
  { knowsPdLeader }: ChosenFailure,
  language: Language,
): Markup | undefined {
  if (cut?.pdLeader === undefined || cut.pdLeader.choices.length < 2) return undefined;
  const format = formatIn(language);
  const { site, standing, choices } = cut.pdLeader;
  const isWorst = standing === 'worst';
  const worst: Option = ['', isWorst && site ? format(messages.worst, { site }) : format(messages.unknown)];
  const options = [
    ...(isWorst || !knowsPdLeader ? [worst] : []),
    ...choices.map((one): Option => [one, one]),
  ];
  return html` <label>${format(messages.pdLeader)} ${switchOf('pdLeader', options, isWorst ? '' : site)}</label>`;
}

function switchOf(key: keyof Run, options: readonly Option[], chosen: string, label?: Markup): Markup {
  const items = options.map(
    ([value, text, detail]) =>
      html`<option value="${value}"${detail && html` title="${detail}"`}${value === chosen ? html` selected` : undefined}>${text}</option>`,
  );
  return html`<select name="${key}"${label} disabled>${items}</select>`;
}
