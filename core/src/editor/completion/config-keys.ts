/** Offers the configuration keys that a component's version has and that are not set yet. */

import { cached } from '../../base/collections/maps';
import { newestLts } from '../../base/facts/versions';
import { translate } from '../../base/messages/message';
import { stringText } from '../../base/text/edit/render';
import type { Cluster } from '../../input/cluster/cluster';
import { type ConfigHelp, configCandidates } from '../../input/config/help';
import { configContextOf } from '../../input/config/maps';
import { type ConfigComponent, configKey } from '../../input/schemas/config/catalogue';
import { usualKeys } from '../../input/schemas/config/usual-keys';
import { type CursorContext, otherInstances } from '../context/context';
import { formatMessage } from '../context/messages';
import { labelKeyOffers, labelKeys, labelValueOffers } from './labels';
import { choice, type Offer } from './offer';

/** Returns the version that decides which keys a component has. TiProxy has its own, which files rarely state. */
export function versionFor(cluster: Cluster | undefined, component: ConfigComponent): string {
  return cluster === undefined ? newestLts : configContextOf(cluster, component).version;
}

/** Returns the configuration key that holds the labels of a component. */
export function labelMap(component: ConfigComponent): string {
  return component === 'tikv' || component === 'tiflash-learner' ? 'server.labels' : 'labels';
}

/** Returns the keys below the dotted `key`. `root` is the index in the cursor's path at which the configuration begins. */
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
  // True if the cursor is between the brackets of a TOML table header.
  const isHead = cursor.toml && cursor.isFlow && cursor.side === 'key';
  const leaves = isHead ? [] : keys.map((help) => keyOffer(help, prefix, context, version));
  return [...leaves, ...sections(keys, prefix, context)];
}

function isFreeMap(component: ConfigComponent, key: string): boolean {
  return key !== '' && configKey(component, key)?.type === 'object';
}

const known = new Map<string, readonly ConfigHelp[]>();

/** Returns all keys of a component, the likeliest first. The list is cached for each version. */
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

/** Turns the offer of the labels key into a snippet with the labels that the other stores have. */
function withLabels(offer: Offer, context: CursorContext): Offer {
  const keys = labelKeys(context).filter(({ stores }) => stores > 0 || otherInstances(context).length > 0);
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

/** Returns offers for the tables that contain the keys, for users who write nested keys instead of dotted ones. */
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
