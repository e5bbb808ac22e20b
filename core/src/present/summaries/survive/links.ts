/** Builds the parts of the summary of `survive` that are about cut links. */

import { formatIn, type Language, message, tr } from '../../../base/messages/message';
import type { SurviveResult } from '../../../model/results/results';
import type { Cell, Section, Statement } from '../../summary';
import {
  commandForSameCluster,
  leftColumn,
  markedValue,
  type SummaryOptions,
  statementsOf,
  stepStatements,
} from '../parts';

const messages = {
  one: tr('one link'),
  forwarding: tr(
    'If the link {link} is cut, queries keep failing. To make service return by itself, turn on enable-forwarding.',
  ),
  title: tr('If a link is cut'),
  link: tr('Link'),
  service: tr('Service'),
  simulate: tr('See who is still served when the link {link} is cut.'),
  forward: tr(
    'Turn on enable-forwarding, so that TiDB reaches the leaders through a third site. Simulate the cut to see the steps.',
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
export function linkStatements(result: SurviveResult): Statement[] {
  const { worstLink } = result;
  return statementsOf(
    { id: 'forwarding', topic: 'links:forwarding', part: 'also', rank: 'main' },
    worstLink?.isCuredByForwarding &&
      !requiresLinks(result) &&
      message(messages.forwarding, { link: worstLink.title }),
  );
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
      table: { columns, rows },
    },
  ];
}

/** Returns the next steps for `--require link`, or undefined if the question is about something else. */
export function linkSteps(result: SurviveResult, options: SummaryOptions): Statement[] | undefined {
  const { safety, worstLink, next } = result;
  if (safety === undefined || worstLink === undefined || !requiresLinks(result)) return undefined;
  if (safety.answer === 'unknown' && next.length > 0) return stepStatements('add-facts', next);
  const failure = [...safety.down, `link=${worstLink.between}`].join(',');
  const template = worstLink.isCuredByForwarding ? messages.forward : messages.simulate;
  return stepStatements('cut-link', [
    {
      title: formatIn(options.language)(template, { link: worstLink.title }),
      commands: [commandForSameCluster(result, options, 'simulate', '--fail', failure)],
    },
  ]);
}
