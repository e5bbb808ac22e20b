/** Offers values for a configuration key: allowed values, values used elsewhere in the cluster, and the default. */

import { holdsSecret } from '../../base/secrets/in-tree';
import { flowText } from '../../base/text/edit/render';
import { type ConfigHelp, configHelp } from '../../input/config/help';
import { configMapsOf } from '../../input/config/maps';
import { configEntries } from '../../input/formats/keys';
import type { ConfigComponent, ConfigType } from '../../input/schemas/config/catalogue';
import type { CursorContext } from '../context/context';
import { formatMessage } from '../context/messages';
import { labelMap, versionFor } from './config-keys';
import { booleanOffers, defaultOffer } from './field-values';
import { commonKeys, isolationOffers, labelValueOffers, levelOffers } from './labels';
import { distinct, type Offer, stringOffer, valueOffer } from './offer';

/** Returns the values for `key`. `root` is the index in the cursor's path at which the configuration begins. */
export function configValueOffers(
  context: CursorContext,
  component: ConfigComponent,
  key: string,
  root: number,
): Offer[] {
  const labels = `${labelMap(component)}.`;
  if (key.startsWith(labels)) {
    const name = key.slice(labels.length);
    return labelValueOffers(context, name, otherLabels(context, labels, root));
  }
  if (component === 'pd' && key === 'replication.isolation-level') return isolationOffers(context);
  if (component === 'pd' && key === 'replication.location-labels') return locationOffers(context);
  const help = configHelp(component, key, versionFor(context.cluster, component));
  if (help === undefined) return [];
  if (help.type === 'bool') return booleanOffers(help.fallback === true, context);
  return distinct([
    ...inUnits(help, context.cursor.typed),
    ...elsewhere(context, component, key, help),
    ...(help.allowed ?? []).map((text) =>
      value(text, help, text === help.fallback ? formatMessage('defaultValue', context.language) : undefined),
    ),
    ...fallbackOffer(help, context),
  ]);
}

/** Returns the other labels of the instance at the cursor, whether their keys are dotted or nested. */
function otherLabels({ cursor }: CursorContext, prefix: string, root: number): ReadonlyMap<string, string> {
  const others = new Map<string, string>();
  for (const [key, text] of cursor.around[root]?.values ?? [])
    if (key.startsWith(prefix)) others.set(key.slice(prefix.length), text);
  for (const [key, text] of cursor.around[cursor.path.length - 1]?.values ?? []) others.set(key, text);
  return others;
}

/** Offers one more label inside the `location-labels` list, or the whole list if it has not been started. */
function locationOffers(context: CursorContext): Offer[] {
  const { cursor, language } = context;
  if (cursor.path.at(-1) === '[]') return levelOffers(context);
  const keys = commonKeys(context);
  if (keys.length === 0) return [];
  const text = cursor.toml ? `[${keys.map((key) => JSON.stringify(key)).join(', ')}]` : flowText(keys);
  return [valueOffer(text, formatMessage('allLevels', language))];
}

function value(text: string, { type }: ConfigHelp, detail?: string): Offer {
  return (isText(type) ? stringOffer : valueOffer)(text, detail);
}

function isText(type: ConfigType): boolean {
  return (
    type === 'string' || type === 'enum' || type === 'size' || type === 'duration' || type.endsWith('[]')
  );
}

function fallbackOffer({ component, type, fallback }: ConfigHelp, context: CursorContext): Offer[] {
  if (typeof fallback === 'object') return [];
  // PD rejects an integer for a float setting.
  const needsPoint = component === 'pd' && type === 'float' && Number.isInteger(fallback);
  return needsPoint
    ? [valueOffer(`${fallback}.0`, formatMessage('defaultValue', context.language))]
    : defaultOffer(fallback, context);
}

const units: Readonly<Partial<Record<ConfigType, readonly string[]>>> = {
  size: ['GiB', 'MiB', 'KiB', 'TiB'],
  duration: ['s', 'ms', 'm', 'h'],
};

/** Offers the typed number with each unit that suits the key. */
function inUnits(help: ConfigHelp, typed: string): Offer[] {
  const number = /^\d+(?:\.\d+)?/.exec(typed)?.[0];
  if (number === undefined) return [];
  return (units[help.type] ?? []).map((unit) => value(`${number}${unit}`, help));
}

/** Offers up to five values that the key has elsewhere in the cluster. Secrets are never offered. */
function elsewhere(
  context: CursorContext,
  component: ConfigComponent,
  key: string,
  help: ConfigHelp,
): Offer[] {
  if (context.cluster === undefined) return [];
  const found = new Set<string>();
  for (const config of configMapsOf(context.cluster)) {
    if (config.component !== component) continue;
    for (const entry of configEntries(config.map)) {
      if (entry.key !== key || entry.value?.kind !== 'scalar' || entry.value.text === '') continue;
      if (holdsSecret(key, entry.value.text)) continue;
      found.add(entry.value.text);
    }
  }
  found.delete(context.cursor.typed);
  return [...found].slice(0, 5).map((text) => value(text, help, formatMessage('tuned', context.language)));
}
