/** Builds the hovers that explain the lenses, on a section and on a memory setting. */

import { formatIn, type Language } from '../../base/messages/message';
import { punctuation } from '../../base/messages/punctuation';
import type { Cluster, Instance } from '../../input/cluster/cluster';
import { isIn } from '../../input/cluster/described-in';
import { configMapsOf } from '../../input/config/maps';
import { describeCluster } from '../../model/description/describe';
import { statusMarks } from '../../model/results/outcome';
import { inlineMarkdown } from '../../present/summary-markdown';
import { holds, pathAt } from '../context/path-at';
import { type SizedSetting, sizedSettings } from '../hints/sized-settings';
import { memoryFigures } from '../lenses/budgets';
import type { LensFigure } from '../lenses/figure';
import { nodesIn } from '../lenses/size';
import type { HoverContext } from './context';

/** Matches the memory limits of systemd and Kubernetes. The components' own settings are in `sizedSettings`. */
const limitKey = /(?:resource_control\.memory_limit|(?:limits|requests|resources)\.memory)$/;

/** Returns a Markdown paragraph for each figure with an explanation. Other figures join the preceding title. */
export function figureParagraphs(figures: readonly LensFigure[], language: Language): string[] {
  const { sentence } = punctuation(language);
  const paragraphs: { titles: string[]; text: string }[] = [];
  for (const { titles, explain } of figures) {
    const [title = ''] = titles;
    const text = (explain?.() ?? []).join(sentence);
    const last = paragraphs.at(-1);
    if (text === '' && last !== undefined) last.titles.push(title);
    else paragraphs.push({ titles: [title], text });
  }
  return paragraphs.map(({ titles, text }) =>
    [`**${inlineMarkdown(titles.join(' · '))}**`, ...(text === '' ? [] : [inlineMarkdown(text)])].join(' — '),
  );
}

/** Returns the hover of a memory setting: the memory budget of the fullest machine that the setting applies to. */
export function memoryHover(
  { parsed, cluster, plan, language }: HoverContext,
  path: string,
  offset: number,
): string[] {
  const { path: keys = [], pair } = pathAt(parsed, offset) ?? {};
  if (cluster === undefined || cluster.fragment || pair === undefined) return [];
  const isHere = ({ resource, at }: SizedSetting) => resource === 'memory' && at === pair.value;
  const isSetting = () =>
    keys.some((key) => key.includes('config')) &&
    configMapsOf(cluster).some((map) => sizedSettings(map).some(isHere));
  if (!limitKey.test(keys.join('.')) && !isSetting()) return [];
  const context = {
    described: describeCluster(cluster, plan),
    language,
    format: formatIn(language),
    today: undefined,
  };
  const figures = memoryFigures(context, nodesAt(cluster, path, offset, keys)).map(
    ({ status, titles, ...figure }) => ({
      ...figure,
      titles: titles.map((title) => `${statusMarks[status ?? 'unknown']} ${title}`),
    }),
  );
  return figureParagraphs(figures, language);
}

/** Returns the nodes that a setting applies to: its instance, its section, its `server_configs` component, or all. */
function nodesAt(
  cluster: Cluster,
  path: string,
  offset: number,
  keys: readonly string[],
): readonly Instance[] {
  const section = cluster.sections.find(({ place }) => isIn(place, path) && holds(place, offset));
  if (section !== undefined) {
    const nodes = nodesIn(cluster, section);
    const own = nodes.filter(({ place }) => isIn(place, path) && holds(place, offset));
    return own.length > 0 ? own : nodes;
  }
  const shared = keys.indexOf('server_configs');
  return cluster.instances.filter(({ role }) => shared < 0 || role === keys[shared + 1]);
}
