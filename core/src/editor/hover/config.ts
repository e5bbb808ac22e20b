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
import { versionFor } from '../completion/config-keys';
import { configParagraphs } from '../context/config-text';
import type { HoverContext } from './context';
import { messages } from './messages';

/** The PD keys whose meaning and effective value a separate hover on replication explains. */
const explainedElsewhere = /^replication\.(?:max-replicas|location-labels|isolation-level)$/;

/** Returns the hover's paragraphs. `map` is the whole configuration, and `pair` is the entry under the pointer. */
export function configHover(
  context: HoverContext,
  component: ConfigComponent,
  key: string,
  map: MapNode,
  pair: Pair,
): string[] {
  const { language, cluster } = context;
  const version = cluster === undefined ? '' : versionFor(cluster, component);
  const help = configHelp(component, key, version);
  if (help === undefined) return tableHover(context, component, key);
  const isTold = component === 'pd' && explainedElsewhere.test(key);
  const { meaning, ...rest } = help;
  const paragraphs = configParagraphs(isTold || meaning === undefined ? rest : help, version, language);
  const [first = '', ...others] = paragraphs;
  const isUnknown = help.presence !== undefined && help.presence !== 'present';
  const inForce =
    isTold || isUnknown || help.type === 'object' ? [] : inForceHere(context, component, key, map, pair);
  return [`**${key}** — ${first}`, ...inForce, ...others];
}

/** Returns the hover of a configuration table, such as `raftstore`. */
function tableHover({ language }: HoverContext, component: ConfigComponent, key: string): string[] {
  const count = [...configKeys(component).keys()].filter((known) => known.startsWith(`${key}.`)).length;
  return count === 0 ? [] : [`**${key}** — ${formatIn(language)(messages.table, { count })}`];
}

function inForceHere(
  context: HoverContext,
  component: ConfigComponent,
  key: string,
  map: MapNode,
  pair: Pair,
): string[] {
  const { cluster, language, lineOf } = context;
  const format = formatIn(language);
  const same = configEntries(map).filter((entry) => entry.key === key);
  const last = same.at(-1);
  if (last !== undefined && last.pair !== pair)
    return [format(messages.overwritten, { line: lineOf(last.pair.key) })];
  const value = valueText(last);
  if (value === undefined || cluster === undefined) return [];
  const maps = configMapsOf(cluster).filter((config) => config.component === component);
  const shared = maps.find((config) => isShared(context, config.map));
  if (shared?.map === map) {
    const instances = maps.filter((config) => config !== shared);
    const own = instances.filter((config) => configEntries(config.map).some((entry) => entry.key === key));
    const all = cluster.instances.filter(({ role }) => role === component).length;
    return own.length === 0
      ? [format(messages.setHere, { value })]
      : [format(messages.setBelow, { value, count: own.length, all: Math.max(all, own.length) })];
  }
  const outranked = shared && configEntries(shared.map).findLast((entry) => entry.key === key);
  const other = valueText(outranked);
  const line = outranked === undefined ? 0 : lineOf(outranked.pair.key);
  return [
    [
      format(messages.setHere, { value }),
      ...(other === undefined ? [] : [format(messages.overShared, { value: other, line })]),
    ].join(' '),
  ];
}

/** Returns true if the map is a component's entry in `server_configs`. */
function isShared({ topology }: HoverContext, map: MapNode): boolean {
  const shared = find(topology, 'server_configs')?.value;
  return shared?.kind === 'map' && shared.pairs.some(({ value }) => value === map);
}

/** Returns the value as a code span, unless it is a map or has a secret in it. */
function valueText(entry: ConfigEntry | undefined): string | undefined {
  const value = entry?.value;
  if (value === undefined || value.kind === 'map' || secretsIn(value, entry?.key).length > 0)
    return undefined;
  return codeSpan(value.kind === 'scalar' ? value.text : value.block.text.slice(value.from, value.to));
}
