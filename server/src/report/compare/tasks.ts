/** Lists the problems of the tab *Design*. Each has a button that tries its cure, if there is one. */

import { formatIn, punctuation, render, tr } from '#core/base';
import { busyLinkMessage, type ComparedOption, isBusyLink, troubleKindOf } from '#core/model';
import { asSentence, fatalLoss, type ScreenLine, survivalHeadline, survivedLosses } from '#core/present';
import { tabLink, type View } from '../links';
import { html, type Markup, prose } from '../markup';
import { type TodoItem, worstTasksFirst } from '../screen/tasks';
import { misfitsOf } from './alternatives';
import type { DesignTab } from './design-tab';
import { opensForm } from './edit-form';
import { withEditsInWords } from './edit-words';
import { adviceCommands } from './network';

const messages = {
  takeBack: tr('Take it back'),
  move: tr('To shorten the waits, move the leaders.'),
  propose: tr('Propose this'),
  thirdCity: tr('To survive the loss of either city, you need a third one.'),
  threeRegions: tr('Try three regions'),
  thirdZone: tr('To survive the loss of a zone, spread the cluster over three zones.'),
  threeZones: tr('Try three zones'),
  needs: tr('See what the proposal needs, and when.'),
  capacity: tr('Capacity'),
  overview: tr('Overview'),
};

const button = (attributes: Markup, label: string) =>
  html`<button type="button" class="act" ${attributes}>${label}</button>`;

/** Returns the tasks for `shown`, which is the proposal or else today's cluster. `problems` are its statements. */
export function designTasks(
  tab: DesignTab,
  shown: ComparedOption,
  problems: readonly ScreenLine[],
  view: View,
): TodoItem[] {
  const { language } = view;
  const format = formatIn(language);
  const misfits = tab.parts.flatMap((part) =>
    misfitsOf([part], language).map(
      (text): TodoItem => ({
        id: 'misfit',
        sign: 'warning',
        text: html`<span role="alert">${prose(text)}</span>`,
        button: button(html`data-drop="${part.key}"`, format(messages.takeBack)),
      }),
    ),
  );
  const busyLinks = (tab.network?.traffic ?? []).filter(isBusyLink).map(
    (one): TodoItem => ({
      id: 'busy-link',
      sign: 'warning',
      text: prose(asSentence(render(busyLinkMessage(one), language), language)),
    }),
  );
  return worstTasksFirst([
    ...misfits,
    ...leaderTask(tab, view),
    ...problems.map((line) => problemTask(line, tab, view)),
    ...busyLinks,
    ...verdictTask(tab, shown, view),
    ...layoutTask(tab, shown, view),
  ]);
}

/** Says where the leaders should be. What that costs besides stands in the same row, because the button takes it on. */
function leaderTask({ network }: DesignTab, view: View): TodoItem[] {
  if (!network?.advice) return [];
  const { language } = view;
  const { sentence, price, byHand, edit } = network.advice;
  const rest = [...price, ...(byHand ? [byHand] : [])].map((one) => withEditsInWords(one, language));
  return [
    {
      id: 'leaders',
      sign: 'warning',
      text: html`${formatIn(language)(messages.move)} ${prose(sentence)} <small>${prose(rest.join(punctuation(language).sentence))}</small>`,
      button:
        edit === null ? undefined : button(html`data-edit="${edit}"`, formatIn(language)(messages.propose)),
      commands: adviceCommands(network.advice, view),
    },
  ];
}

function problemTask(
  { id, text, status, edit }: ScreenLine,
  { next }: DesignTab,
  { language }: View,
): TodoItem {
  const cure = next.find((one) => one.edit === edit);
  return {
    id,
    sign: status ?? (cure ? 'warning' : 'unknown'),
    text: prose(withEditsInWords(text, language)),
    button: cure && button(html`data-edit="${cure.edit}"`, render(cure.title, language)),
  };
}

/** Offers the next wider layout, if the loss of one city or of one zone stops the cluster. */
function layoutTask({ choices, next }: DesignTab, shown: ComparedOption, { language }: View): TodoItem[] {
  const format = formatIn(language);
  const fatal = fatalLoss(shown);
  const isOneSite = choices.zones.length < 3 && choices.layout === undefined;
  const hasNoZone = !['zone', 'region'].includes(survivedLosses(shown).widest?.level ?? '');
  const [name, text, label] =
    choices.layout === 'two-cities'
      ? (['three-regions', messages.thirdCity, messages.threeRegions] as const)
      : (['three-zones', messages.thirdZone, messages.threeZones] as const);
  const isDue =
    choices.layout === 'two-cities' ? fatal !== undefined : isOneSite && hasNoZone && next.length === 0;
  if (!isDue || shown.isPending || !choices.layouts.includes(name)) return [];
  const sign = fatal && 'warning';
  return [
    {
      id: 'layout',
      sign,
      text: prose(format(text)),
      button: button(opensForm('layout', name), format(label)),
    },
  ];
}

/** Leads to the tab that has more on a problem. Without a proposal, the headline is only about survival. */
function verdictTask({ result }: DesignTab, shown: ComparedOption, view: View): TodoItem[] {
  const { status, headline } = shown.outcome;
  const format = formatIn(view.language);
  const kind = troubleKindOf(shown);
  const tab = kind === 'capacity' ? 'capacity' : 'overview';
  const isToday = shown === result.options[0];
  const isNews = kind !== 'survival' || status === 'failed';
  const isDue = isToday ? isNews && survivalHeadline(shown) !== undefined : kind === 'capacity';
  if (status === 'ok' || shown.isPending || !isDue) return [];
  const text = isToday ? asSentence(headline, view.language) : format(messages.needs);
  return [
    {
      id: 'verdict',
      sign: status,
      text: prose(text),
      button: tabLink(tab, `${format(messages[tab])} ›`, view),
    },
  ];
}
