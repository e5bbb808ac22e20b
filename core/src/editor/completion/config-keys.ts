/** Keys of a component's configuration, for its version, and not those that are set already. */

import { cached } from '../../base/collections/maps';
import { newestLts } from '../../base/facts/versions';
import { translate } from '../../base/messages/message';
import { stringText } from '../../base/text/edit/render';
import type { Cluster } from '../../input/cluster/cluster';
import { type ConfigHelp, configCandidates } from '../../input/config/help';
import { judgedBy } from '../../input/config/maps';
import { type ConfigComponent, configKey } from '../../input/schemas/config/catalogue';
import { usualKeys } from '../../input/schemas/config/usual-keys';
import { type CursorContext, peers } from '../context/context';
import { formatMessage } from '../context/messages';
import { labelKeyOffers, labelKeys, labelValueOffers } from './labels';
import { choice, type Offer } from './offer';

/** The version that the component's keys are counted by; TiProxy's own is mostly not said. */
export function versionFor(cluster: Cluster | undefined, component: ConfigComponent): string {
  return cluster === undefined ? newestLts : judgedBy(cluster, component).version;
}

/** A key whose map takes any keys, and what it is made of. */
export function labelMap(component: ConfigComponent): string {
  return component === 'tikv' || component === 'tiflash-learner' ? 'server.labels' : 'labels';
}

/** `key` is what the cursor stands below, `root` the step of the path where the configuration begins. */
export function configKeyOffers(
  context: CursorContext,
  component: ConfigComponent,
  key: string,
  root: number,
): Offer[] {
  const { cursor } = context;
  if (key === labelMap(component))
    return labelKeyOffers(context).filter(({ label }) => !cursor.present.includes(label));
  if (isFreeMap(component, key)) return [];
  const prefix = key === '' ? '' : `${key}.`;
  const set = new Set([
    ...(cursor.around[root]?.below ?? []),
    ...cursor.present.map((name) => `${prefix}${name}`),
  ]);
  const version = versionFor(context.cluster, component);
  const keys = candidates(component, version).filter(
    (help) => help.key.startsWith(prefix) && !set.has(help.key),
  );
  // The name of a table of TOML, between its brackets.
  const isHead = cursor.toml && cursor.isFlow && cursor.side === 'key';
  const leaves = isHead ? [] : keys.map((help) => keyOffer(help, prefix, context, version));
  return [...leaves, ...sections(keys, prefix, context)];
}

function isFreeMap(component: ConfigComponent, key: string): boolean {
  return key !== '' && configKey(component, key)?.type === 'object';
}

const known = new Map<string, readonly ConfigHelp[]>();

/** All of a component, likeliest first. Made once for a version. */
function candidates(component: ConfigComponent, version: string): readonly ConfigHelp[] {
  return cached(known, `${component} ${version}`, () => {
    const usual = new Map(usualKeys[component].map((key, index) => [key, index]));
    const rank = ({ key }: ConfigHelp) => usual.get(key) ?? usual.size;
    return configCandidates(component, '', version).toSorted(
      (one, other) => rank(one) - rank(other) || (one.key < other.key ? -1 : 1),
    );
  });
}

function keyOffer(help: ConfigHelp, prefix: string, context: CursorContext, version: string): Offer {
  const { component, key } = help;
  const label = key.slice(prefix.length);
  const offer: Offer = {
    label,
    kind: 'key',
    text: label,
    detail: detailOf(help, context),
    config: { component, key, version },
  };
  return help.type === 'object' && key === labelMap(component) ? withLabels(offer, context) : offer;
}

/** The labels that the stores around carry, to be filled in. */
function withLabels(offer: Offer, context: CursorContext): Offer {
  const keys = labelKeys(context).filter(({ stores }) => stores > 0 || peers(context).length > 0);
  if (keys.length === 0 || context.cursor.toml || context.cursor.isFlow) return offer;
  const parts = keys.map(({ key }, index) => {
    const offers = labelValueOffers(context, key, new Map()).slice(0, 9);
    const values = offers.map(({ text }) => stringText(text));
    return `${stringText(key)}: ${choice(index + 1, values)}`;
  });
  return { ...offer, kind: 'snippet', isSnippet: true, text: `${offer.label}: { ${parts.join(', ')} }` };
}

function detailOf(help: ConfigHelp, { language }: Pick<CursorContext, 'language'>): string {
  const fallback = help.fallback ?? translate(help.derived, language);
  const isSaid = fallback !== undefined && fallback !== '' && typeof fallback !== 'object';
  const value = isSaid ? formatMessage('byDefault', language, { value: String(fallback) }) : undefined;
  return [help.type, value, translate(help.unit, language)].filter((part) => part !== undefined).join(' · ');
}

/** Tables that hold several keys: for those who nest them. */
function sections(keys: readonly ConfigHelp[], prefix: string, context: CursorContext): Offer[] {
  const { cursor, language } = context;
  const counts = new Map<string, number>();
  for (const { key } of keys) {
    const rest = key.slice(prefix.length);
    for (let dot = rest.indexOf('.'); dot > 0; dot = rest.indexOf('.', dot + 1)) {
      const name = rest.slice(0, dot);
      counts.set(name, (counts.get(name) ?? 0) + 1);
    }
  }
  const isHead = cursor.toml && cursor.isFlow;
  return [...counts]
    .filter(([name]) => !cursor.present.includes(name) && (isHead || !name.includes('.')))
    .sort(([one], [other]) => (one < other ? -1 : 1))
    .map(([name, count]): Offer => {
      const detail = `${formatMessage('table', language)} · ${count}`;
      const text = cursor.toml ? (isHead ? name : `[${prefix}${name}]\n`) : `${name}:\n  `;
      return { label: name, kind: 'snippet', text, detail };
    });
}
