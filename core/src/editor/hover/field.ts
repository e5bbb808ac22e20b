/**
 * Builds the hovers of the sections and fields that TiUP defines in a topology. A hover is a list of Markdown
 * paragraphs.
 */

import { codeSpan } from '../../base/messages/markdown';
import { formatIn, translate } from '../../base/messages/message';
import { holdsSecret } from '../../base/secrets/in-tree';
import type { MapNode } from '../../base/text/tree/node';
import { topologyOf } from '../../input/formats/tiup/of-cluster';
import type { TopologyField } from '../../input/schemas/tiup/field';
import { meaningOf } from '../../input/schemas/tiup/meanings';
import { sectionMeaning } from '../../input/schemas/tiup/section-meanings';
import { effectParagraphs } from '../context/effect-text';
import type { HoverContext } from './context';
import { derivedDefaultTexts, messages, mutabilityTexts } from './messages';

/** Returns the hover of a field. `instanceMap` is the YAML map of the instance that has the field, if there is one. */
export function fieldHover(
  context: HoverContext,
  section: string,
  field: TopologyField,
  instanceMap: MapNode | undefined,
): string[] {
  const { language } = context;
  const meaning = fieldMeaning(section, field.name, context);
  if (meaning === undefined) return [];
  const facts = [...factsOf(field, context), ...effectiveValueText(context, field, instanceMap)];
  const key = section === 'resource-control' ? `resource_control.${field.name}` : field.name;
  // The keys of `server_configs` and the like name components.
  const effects = /^(?:server_configs|component_)/.test(section)
    ? []
    : effectParagraphs('tiup', key, language);
  return [
    `**${field.name}** — ${meaning}`,
    facts.join(' · '),
    ...effects,
    formatIn(language)(messages.tiupSource),
  ];
}

function fieldMeaning(section: string, name: string, { language }: HoverContext): string | undefined {
  const format = formatIn(language);
  switch (section) {
    case 'component_versions':
      return format(messages.componentVersion, { component: name });
    case 'component_sources':
      return format(messages.componentSource, { component: name });
    case 'server_configs':
      return format(messages.componentConfig, { component: name });
    default:
      return translate(meaningOf(section, name), language);
  }
}

/** Returns the hover of a top-level section, with its numbers of instances and machines. */
export function sectionHover({ cluster, language }: HoverContext, section: string): string[] {
  const meaning = translate(sectionMeaning(section), language);
  if (meaning === undefined) return [];
  const instances = (cluster?.instances ?? []).filter((instance) => instance.section === section);
  const hosts = new Set(instances.map(({ host }) => host?.value));
  const countsText = formatIn(language)(messages.instances, { count: instances.length, hosts: hosts.size });
  return [`**${section}** — ${meaning}`, ...(instances.length === 0 ? [] : [countsText])];
}

/** Returns short facts on a field, such as its default and whether it can be changed after the deployment. */
function factsOf(field: TopologyField, { language }: HoverContext): string[] {
  const format = formatIn(language);
  const { required, deprecated, managed, fallback, derived, mutability, since } = field;
  return [
    ...(required ? [format(messages.required)] : []),
    ...(deprecated ? [format(messages.deprecated)] : []),
    ...(managed ? [format(messages.writtenByTiUP)] : []),
    ...(fallback === undefined ? [] : [format(messages.defaultValue, { value: String(fallback) })]),
    translate(mutabilityTexts[mutability], language),
    ...(derived === undefined ? [] : [translate(derivedDefaultTexts[derived], language)]),
    ...(since === undefined ? [] : [format(messages.since, { version: since })]),
  ];
}

/** Returns the field's effective value on an instance, including TiUP's derived defaults. Secrets are omitted. */
function effectiveValueText(
  context: HoverContext,
  { name }: TopologyField,
  instanceMap: MapNode | undefined,
): string[] {
  const { cluster, language } = context;
  if (instanceMap === undefined || cluster === undefined) return [];
  const instance = topologyOf(cluster).instances.find(({ node }) => node === instanceMap);
  const value = instance?.values[name];
  if (value === undefined || holdsSecret(name, String(value))) return [];
  return [formatIn(language)(messages.effectiveValue, { value: codeSpan(String(value)) })];
}
