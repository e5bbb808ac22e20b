/**
 * Builds the hovers that explain the capacity lenses. The hovers appear on sections and on memory settings. A
 * `LensFigure` is the content of one lens.
 */

import { formatIn, type Language } from '../../base/messages/message';
import { punctuation } from '../../base/messages/punctuation';
import type { Cluster, Instance } from '../../input/cluster/cluster';
import { configMapsOf } from '../../input/config/maps';
import { describeCluster } from '../../model/description/describe';
import { statusMarks } from '../../model/results/outcome';
import type { Section } from '../../present/summary';
import { inlineMarkdown, reasonMarkdown } from '../../present/summary-markdown';
import { pathAt } from '../context/path-at';
import { type SizedSetting, sizedSettings } from '../hints/sized-settings';
import { memoryFigures } from '../lenses/budgets';
import { isFailedOrWarning, type LensFigure, withMark } from '../lenses/figure';
import { nodesIn } from '../lenses/size';
import type { HoverContext } from './context';
import { growing, type Passage, passage } from './fit';

/** Matches the memory limits of systemd and Kubernetes. The components' own settings are in `sizedSettings`. */
const memoryLimitPattern = /(?:resource_control\.memory_limit|(?:limits|requests|resources)\.memory)$/;

/** Explains the lenses. Bad news gets its room first, then the arithmetic of the first lens, and then the other lenses. */
export function figurePassages(figures: readonly LensFigure[], language: Language): Passage[] {
  const lead = figures.find(isFailedOrWarning) ?? figures[0];
  return figures.flatMap((figure) => {
    const sections = figure.reasons?.() ?? [];
    // The table of the room replaces its sums.
    const isRoom = figure.about === 'data' && sections.length > 0;
    const sentences = isRoom ? [] : (figure.explain?.() ?? []);
    const advice = isRoom && sections[0]?.table && figures.find(({ about }) => about === 'fill')?.titles[0];
    const title = [figure.heading ?? figure.titles[0], advice].filter(Boolean).join(' · ');
    const heading = title && `**${inlineMarkdown(title)}**`;
    const forms = growing(sentences, punctuation(language).sentence).map((text) =>
      [heading, inlineMarkdown(text)].filter(Boolean).join(' — '),
    );
    // The first sentence may only introduce the figures, and the last may have the bad news.
    const isNews = figure === lead || isFailedOrWarning(figure);
    const [shortest = heading, ...longer] = forms.slice(Math.min(1, forms.length - 1));
    const text = isNews
      ? passage('answer', ...(figure === lead ? [] : ['']), shortest, ...longer.slice(-1))
      : passage('detail', '', shortest, ...longer);
    return [
      ...(isRoom || forms.length > 0 ? [text] : []),
      ...sections.map((section) =>
        passage(isNews ? 'reason' : 'background', '', ...sectionForms(section, language)),
      ),
    ];
  });
}

/** Returns a section with more and more of its notes. Without a table, it needs at least one. */
function sectionForms({ items = [], ...section }: Section, language: Language): string[] {
  return Array.from({ length: items.length + 1 }, (_, count) =>
    reasonMarkdown({ ...section, items: items.slice(0, count) }, language, '&emsp;'),
  ).slice(section.table ? 0 : 1);
}

/** Returns the hover of a memory setting: the memory budget of the fullest machine that the setting applies to. */
export function memoryHover(
  { parsed, cluster, plan, language, isHovered, isWrittenAt }: HoverContext,
  offset: number,
): Passage[] {
  const { path: keys = [], pair } = pathAt(parsed, offset) ?? {};
  if (cluster === undefined || cluster.fragment || pair === undefined) return [];
  const isHoveredMemorySetting = ({ resource, at }: SizedSetting) =>
    resource === 'memory' && isWrittenAt(at, pair.value);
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
  const figures = memoryFigures(context, affectedInstances(cluster, isHovered, keys)).map(
    ({ status, ...figure }) => withMark(figure, statusMarks[status ?? 'unknown']),
  );
  return figurePassages(figures, language);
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
  isHovered: HoverContext['isHovered'],
  keys: readonly string[],
): readonly Instance[] {
  const section = cluster.sections.find(({ place }) => isHovered(place));
  if (section !== undefined) {
    const sectionInstances = nodesIn(cluster, section);
    const instancesAtOffset = sectionInstances.filter(({ place }) => isHovered(place));
    return instancesAtOffset.length > 0 ? instancesAtOffset : sectionInstances;
  }
  const serverConfigsIndex = keys.indexOf('server_configs');
  return cluster.instances.filter(
    ({ role }) => serverConfigsIndex < 0 || role === keys[serverConfigsIndex + 1],
  );
}
