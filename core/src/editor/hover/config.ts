/** Builds the hover of a configuration key: its meaning and its effective value. */

import { codeSpan } from '../../base/messages/markdown';
import { formatIn } from '../../base/messages/message';
import { secretsIn } from '../../base/secrets/in-tree';
import type { MapNode, Pair } from '../../base/text/tree/node';
import { find } from '../../base/text/tree/walk';
import { configHelp } from '../../input/config/help';
import { configMapsOf } from '../../input/config/maps';
import { type ConfigEntry, configEntries } from '../../input/formats/keys';
import { type ConfigComponent, configKeys } from '../../input/schemas/config/catalogue';
import { configVersionOf } from '../completion/config-keys';
import { configParagraphs } from '../context/config-text';
import type { HoverContext } from './context';
import { messages } from './messages';

/** The PD keys that have a separate hover on replication. That hover explains their meaning and effective value. */
const explainedElsewhere = /^replication\.(?:max-replicas|location-labels|isolation-level)$/;

/**
 * Returns the hover's paragraphs. `map` is the whole configuration, and `pair` is the key and value under the mouse
 * pointer.
 */
export function configHover(
  context: HoverContext,
  component: ConfigComponent,
  key: string,
  map: MapNode,
  pair: Pair,
): string[] {
  const { language, cluster } = context;
  const version = cluster === undefined ? '' : configVersionOf(cluster, component);
  const help = configHelp(component, key, version);
  if (help === undefined) return tableHover(context, component, key);
  const isExplainedElsewhere = component === 'pd' && explainedElsewhere.test(key);
  const { meaning, ...helpWithoutMeaning } = help;
  const paragraphs = configParagraphs(
    isExplainedElsewhere || meaning === undefined ? helpWithoutMeaning : help,
    version,
    language,
  );
  const [first = '', ...others] = paragraphs;
  const isMissingInVersion = help.presence !== undefined && help.presence !== 'present';
  const effectiveValue =
    isExplainedElsewhere || isMissingInVersion || help.type === 'object'
      ? []
      : effectiveValueParagraphs(context, component, key, map, pair);
  return [`**${key}** — ${first}`, ...effectiveValue, ...others];
}

/** Returns the hover of a configuration table, such as `raftstore`. */
function tableHover({ language }: HoverContext, component: ConfigComponent, key: string): string[] {
  const count = [...configKeys(component).keys()].filter((known) => known.startsWith(`${key}.`)).length;
  return count === 0 ? [] : [`**${key}** — ${formatIn(language)(messages.table, { count })}`];
}

/**
 * Returns a paragraph on whether the value of `pair` takes effect. A later duplicate of the key overrides it, and an
 * instance's value overrides the shared one in `server_configs`.
 */
function effectiveValueParagraphs(
  context: HoverContext,
  component: ConfigComponent,
  key: string,
  map: MapNode,
  pair: Pair,
): string[] {
  const { cluster, language, lineOf } = context;
  const format = formatIn(language);
  const entriesOfKey = configEntries(map).filter((entry) => entry.key === key);
  const last = entriesOfKey.at(-1);
  if (last !== undefined && last.pair !== pair)
    return [format(messages.overwritten, { line: lineOf(last.pair.key) })];
  const value = valueText(last);
  if (value === undefined || cluster === undefined) return [];
  const componentConfigs = configMapsOf(cluster).filter((config) => config.component === component);
  const sharedConfig = componentConfigs.find((config) => isShared(context, config.map));
  if (sharedConfig?.map === map) {
    const instanceConfigs = componentConfigs.filter((config) => config !== sharedConfig);
    const overridingConfigs = instanceConfigs.filter((config) =>
      configEntries(config.map).some((entry) => entry.key === key),
    );
    const instanceCount = cluster.instances.filter(({ role }) => role === component).length;
    return overridingConfigs.length === 0
      ? [format(messages.setHere, { value })]
      : [
          format(messages.overriddenByInstances, {
            value,
            count: overridingConfigs.length,
            all: Math.max(instanceCount, overridingConfigs.length),
          }),
        ];
  }
  const sharedEntry = sharedConfig && configEntries(sharedConfig.map).findLast((entry) => entry.key === key);
  const sharedValue = valueText(sharedEntry);
  const line = sharedEntry === undefined ? 0 : lineOf(sharedEntry.pair.key);
  return [
    [
      format(messages.setHere, { value }),
      ...(sharedValue === undefined ? [] : [format(messages.overridesShared, { value: sharedValue, line })]),
    ].join(' '),
  ];
}

/** Returns true if the map is a component's entry in `server_configs`. */
function isShared({ topology }: HoverContext, map: MapNode): boolean {
  const serverConfigs = find(topology, 'server_configs')?.value;
  return serverConfigs?.kind === 'map' && serverConfigs.pairs.some(({ value }) => value === map);
}

/** Returns the value as a code span, unless it is a map or has a secret in it. */
function valueText(entry: ConfigEntry | undefined): string | undefined {
  const value = entry?.value;
  if (value === undefined || value.kind === 'map' || secretsIn(value, entry?.key).length > 0)
    return undefined;
  return codeSpan(value.kind === 'scalar' ? value.text : value.block.text.slice(value.from, value.to));
}
