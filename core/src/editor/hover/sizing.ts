/**
 * Builds the hovers that explain the capacity lenses. The hovers appear on sections and on memory settings. A
 * `LensFigure` is the content of one lens.
 */

import { formatIn, type Language } from '../../base/messages/message';
import { punctuation } from '../../base/messages/punctuation';
import type { Cluster, Instance } from '../../input/cluster/cluster';
import { isIn } from '../../input/cluster/described-in';
import { configMapsOf } from '../../input/config/maps';
import { describeCluster } from '../../model/description/describe';
import { statusMarks } from '../../model/results/outcome';
import { inlineMarkdown, reasonMarkdown } from '../../present/summary-markdown';
import { containsOffset, pathAt } from '../context/path-at';
import { type SizedSetting, sizedSettings } from '../hints/sized-settings';
import { memoryFigures } from '../lenses/budgets';
import type { LensFigure } from '../lenses/figure';
import { nodesIn } from '../lenses/size';
import type { HoverContext } from './context';

/** Matches the memory limits of systemd and Kubernetes. The components' own settings are in `sizedSettings`. */
const memoryLimitPattern = /(?:resource_control\.memory_limit|(?:limits|requests|resources)\.memory)$/;

/** Returns the target of a link that asks the user for a key of the plan. Only some editors can follow one. */
export type AskLink = (key: string | undefined) => string;

/**
 * Returns a Markdown paragraph for each lens that has an explanation. A lens without an explanation adds its title to
 * the preceding paragraph.
 */
export function figureParagraphs(
  figures: readonly LensFigure[],
  language: Language,
  askLink?: AskLink,
): string[] {
  const { sentence: sentenceSeparator } = punctuation(language);
  const paragraphs: { titles: string[]; text: string }[] = [];
  for (const { titles, explain } of figures) {
    const [title = ''] = titles;
    const text = (explain?.() ?? []).join(sentenceSeparator);
    const last = paragraphs.at(-1);
    if (text === '' && last !== undefined) last.titles.push(title);
    else paragraphs.push({ titles: [title], text });
  }
  const details = ({ reasons, measures }: LensFigure) => [
    ...(reasons?.() ?? []).map((one) => reasonMarkdown(one, language, '&emsp;')),
    ...(measures && askLink
      ? [measures.map(({ key, title }) => `[${inlineMarkdown(title)}](${askLink(key)})`).join(' · ')]
      : []),
  ];
  return [
    // A hover shows about ten lines without scrolling, so the room for data comes before its arithmetic.
    ...figures.filter(({ about }) => about === 'data').flatMap(details),
    ...paragraphs.map(({ titles, text }) =>
      [`**${inlineMarkdown(titles.join(' · '))}**`, ...(text === '' ? [] : [inlineMarkdown(text)])].join(
        ' — ',
      ),
    ),
    ...figures.filter(({ about }) => about !== 'data').flatMap(details),
  ];
}

/** Returns the hover of a memory setting: the memory budget of the fullest machine that the setting applies to. */
export function memoryHover(
  { parsed, cluster, plan, language }: HoverContext,
  path: string,
  offset: number,
  askLink?: AskLink,
): string[] {
  const { path: keys = [], pair } = pathAt(parsed, offset) ?? {};
  if (cluster === undefined || cluster.fragment || pair === undefined) return [];
  const isHoveredMemorySetting = ({ resource, at }: SizedSetting) =>
    resource === 'memory' && at === pair.value;
  const isOnMemorySetting = () =>
    keys.some((key) => key.includes('config')) &&
    configMapsOf(cluster).some((map) => sizedSettings(map).some(isHoveredMemorySetting));
  if (!memoryLimitPattern.test(keys.join('.')) && !isOnMemorySetting()) return [];
  const context = {
    described: describeCluster(cluster, plan),
    language,
    format: formatIn(language),
    today: undefined,
    isQuick: false,
    holdings: [],
  };
  const figures = memoryFigures(context, affectedInstances(cluster, path, offset, keys)).map(
    ({ status, titles, ...figure }) => ({
      ...figure,
      titles: titles.map((title) => `${statusMarks[status ?? 'unknown']} ${title}`),
    }),
  );
  return figureParagraphs(figures, language, askLink);
}

/**
 * Returns the instances that the setting at an offset applies to:
 * - inside an instance, that instance;
 * - elsewhere in a section, all instances of the section;
 * - under `server_configs`, the instances of the configured component;
 * - otherwise, all instances.
 */
function affectedInstances(
  cluster: Cluster,
  path: string,
  offset: number,
  keys: readonly string[],
): readonly Instance[] {
  const section = cluster.sections.find(({ place }) => isIn(place, path) && containsOffset(place, offset));
  if (section !== undefined) {
    const sectionInstances = nodesIn(cluster, section);
    const instancesAtOffset = sectionInstances.filter(
      ({ place }) => isIn(place, path) && containsOffset(place, offset),
    );
    return instancesAtOffset.length > 0 ? instancesAtOffset : sectionInstances;
  }
  const serverConfigsIndex = keys.indexOf('server_configs');
  return cluster.instances.filter(
    ({ role }) => serverConfigsIndex < 0 || role === keys[serverConfigsIndex + 1],
  );
}
