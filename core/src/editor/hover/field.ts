/** Builds the hovers of the sections and fields of TiUP's own schema. */

import { codeSpan } from '../../base/messages/markdown';
import { formatIn, translate } from '../../base/messages/message';
import { holdsSecret } from '../../base/secrets/in-tree';
import type { MapNode } from '../../base/text/tree/node';
import { topologyOf } from '../../input/formats/tiup/of-cluster';
import type { Field } from '../../input/schemas/tiup/field';
import { meaningOf } from '../../input/schemas/tiup/meanings';
import { sectionMeaning } from '../../input/schemas/tiup/section-meanings';
import type { HoverContext } from './context';
import { derivations, messages, mutabilities } from './messages';

/** Returns the hover of a field. `item` is the map of the instance that has the field, if there is one. */
export function fieldHover(
  context: HoverContext,
  section: string,
  field: Field,
  item: MapNode | undefined,
): string[] {
  const { language } = context;
  const meaning = meaningIn(section, field.name, context);
  if (meaning === undefined) return [];
  const facts = [...factsOf(field, context), ...valueInForce(context, field, item)];
  return [`**${field.name}** — ${meaning}`, facts.join(' · '), formatIn(language)(messages.tiupSource)];
}

function meaningIn(section: string, name: string, { language }: HoverContext): string | undefined {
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
  const here = (cluster?.instances ?? []).filter((instance) => instance.section === section);
  const hosts = new Set(here.map(({ host }) => host?.value));
  const count = formatIn(language)(messages.instances, { count: here.length, hosts: hosts.size });
  return [`**${section}** — ${meaning}`, ...(here.length === 0 ? [] : [count])];
}

function factsOf(field: Field, { language }: HoverContext): string[] {
  const format = formatIn(language);
  const { required, deprecated, managed, fallback, derived, mutability, since } = field;
  return [
    ...(required ? [format(messages.required)] : []),
    ...(deprecated ? [format(messages.deprecated)] : []),
    ...(managed ? [format(messages.managed)] : []),
    ...(fallback === undefined ? [] : [format(messages.fallback, { value: String(fallback) })]),
    translate(mutabilities[mutability], language),
    ...(derived === undefined ? [] : [translate(derivations[derived], language)]),
    ...(since === undefined ? [] : [format(messages.since, { version: since })]),
  ];
}

/** Returns the field's effective value on an instance, including TiUP's derived defaults. Secrets are omitted. */
function valueInForce(context: HoverContext, { name }: Field, item: MapNode | undefined): string[] {
  const { cluster, language } = context;
  if (item === undefined || cluster === undefined) return [];
  const instance = topologyOf(cluster).instances.find(({ node }) => node === item);
  const value = instance?.values[name];
  if (value === undefined || holdsSecret(name, String(value))) return [];
  return [formatIn(language)(messages.inForce, { value: codeSpan(String(value)) })];
}
