/** Builds the parts of the summary of `survive` that are about cut links. */

import { formatIn, type Language, tr } from '../../../base/messages/message';
import type { NextStep } from '../../../model/results/next-step';
import type { SurviveResult } from '../../../model/results/results';
import type { Cell, Section, Value } from '../../summary';
import { commandForSameCluster, leftColumn, markedValue, type SummaryOptions } from '../parts';

const messages = {
  one: tr('one link'),
  forwarding: tr('With enable-forwarding, service would return by itself while the link {link} is cut.'),
  title: tr('If a link is cut'),
  contents: tr('every link'),
  link: tr('Link'),
  service: tr('Service'),
  simulate: tr('See who is still served when the link {link} is cut.'),
  forward: tr(
    'Turn on enable-forwarding, so that TiDB reaches the leaders through a third site. The simulation shows how.',
  ),
};

/** Returns the row of the worst link, if the screen has one. It reads `links` only then, because they take time to judge. */
export function linkRows(result: SurviveResult, language: Language): Cell[][] {
  if (result.worstLink === undefined) return [];
  const format = formatIn(language);
  const { status, effect, title } = result.worstLink;
  const differs = result.links.some((link) => link.status !== status || link.effect !== effect);
  return [[format(messages.one), markedValue(status, effect), '', differs ? title : '']];
}

/** Names the cure of the worst link, unless the next step does. */
export function linkNotes(result: SurviveResult, language: Language): Value[] {
  const { worstLink } = result;
  return worstLink?.isCuredByForwarding && !requiresLinks(result)
    ? [{ text: formatIn(language)(messages.forwarding, { link: worstLink.title }) }]
    : [];
}

/** Returns true for the answer to `--require link`, unless the cluster has a label of that name. */
function requiresLinks({ safety, levels }: SurviveResult): boolean {
  return safety?.level === 'link' && levels.every(({ level }) => level !== 'link');
}

export function linkSections(result: SurviveResult, language: Language): Section[] {
  if (result.worstLink === undefined) return [];
  const format = formatIn(language);
  const columns = [messages.link, messages.service].map((heading) => leftColumn(format(heading)));
  const rows = result.links.map(({ between, status, effect }) => [between, markedValue(status, effect)]);
  return [
    {
      id: 'links',
      title: format(messages.title),
      contents: format(messages.contents),
      table: { columns, rows },
    },
  ];
}

/** Returns the next steps for `--require link`, or undefined if the question is about something else. */
export function linkSteps(result: SurviveResult, options: SummaryOptions): readonly NextStep[] | undefined {
  const { safety, worstLink, next } = result;
  if (safety === undefined || worstLink === undefined || !requiresLinks(result)) return undefined;
  if (safety.answer === 'unknown' && next.length > 0) return next;
  const failure = [...safety.down, `link=${worstLink.between}`].join(',');
  const template = worstLink.isCuredByForwarding ? messages.forward : messages.simulate;
  return [
    {
      title: formatIn(options.language)(template, { link: worstLink.title }),
      commands: [commandForSameCluster(result, options, 'simulate', '--fail', failure)],
    },
  ];
}
