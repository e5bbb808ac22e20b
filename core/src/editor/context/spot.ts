/**
 * Classifies a position in a TiUP topology as a `Spot`, which determines the valid keys or values there. The position
 * is given as a path: the keys from the root, with `[]` for a list item.
 */

import { componentOfRole, componentOfSection } from '../../input/config/maps';
import type { ConfigComponent } from '../../input/schemas/config/catalogue';
import type { ServerSection, TopologyField } from '../../input/schemas/tiup/field';
import { mapSections, objectFields, serverSections } from '../../input/schemas/tiup/topology';

export type Spot =
  /** The root of a `meta.yaml`, in which TiUP stores a deployed cluster with its topology under `topology`. */
  | { readonly kind: 'meta' }
  /** The root of a topology. */
  | { readonly kind: 'top' }
  /** The list of a section such as `tikv_servers`. */
  | { readonly kind: 'instances'; readonly server: ServerSection }
  /** A map whose keys are known. */
  | {
      readonly kind: 'fields';
      readonly section: string;
      readonly fields: readonly TopologyField[];
      readonly server?: ServerSection;
    }
  /** The value of a known field. */
  | {
      readonly kind: 'value';
      readonly section: string;
      readonly field: TopologyField;
      readonly server?: ServerSection;
    }
  /** A position in a component's configuration, below the dotted `key`. The key is empty at the top level. */
  | { readonly kind: 'config'; readonly component: ConfigComponent; readonly key: string };

/** Returns the spot at a path, or undefined if the path is unknown. `isMeta` is true for a `meta.yaml`. */
export function tiupSpot(path: readonly string[], isMeta: boolean): Spot | undefined {
  if (isMeta && path.length === 0) return { kind: 'meta' };
  const steps = isMeta && path[0] === 'topology' ? path.slice(1) : path;
  if (isMeta && path[0] !== 'topology') return undefined;
  const [section = '', ...rest] = steps;
  if (steps.length === 0) return { kind: 'top' };
  const mapSection = mapSections.find(({ name }) => name === section);
  if (mapSection !== undefined) return spotInFields(section, mapSection.fields, rest);
  const server = serverSections.find(({ name }) => name === section);
  if (server === undefined) return undefined;
  if (rest.length === 0) return { kind: 'instances', server };
  return rest[0] === '[]' ? spotInFields(section, server.fields, rest.slice(1), server) : undefined;
}

/** Returns the spot that the steps in `rest` lead to, starting in a map with these fields. */
function spotInFields(
  section: string,
  fields: readonly TopologyField[],
  rest: readonly string[],
  server?: ServerSection,
): Spot | undefined {
  const sectionInfo = { section, ...(server === undefined ? {} : { server }) };
  const [name, ...innerSteps] = rest;
  if (name === undefined) return { kind: 'fields', fields, ...sectionInfo };
  const field = fields.find((candidate) => candidate.name === name);
  if (field === undefined) return undefined;
  const component = configuredComponent(section, name, server);
  if (component !== undefined) return { kind: 'config', component, key: dottedKeyOf(innerSteps) };
  const { type } = field;
  // A field of these types holds a nested map with known fields. `external-alertmanagers` is a list of such maps.
  if (type === 'resource-control' || type === 'remote-config' || type === 'external-alertmanagers') {
    const nestedSteps =
      type === 'external-alertmanagers' && innerSteps[0] === '[]' ? innerSteps.slice(1) : innerSteps;
    return spotInFields(type === 'resource-control' ? type : section, objectFields[type], nestedSteps);
  }
  return innerSteps.length === 0 ? { kind: 'value', field, ...sectionInfo } : undefined;
}

/** Returns the component whose configuration the field `name` holds, or undefined for any other field. */
function configuredComponent(
  section: string,
  name: string,
  server?: ServerSection,
): ConfigComponent | undefined {
  if (section === 'server_configs') return componentOfSection(name);
  if (server === undefined) return undefined;
  if (name === 'learner_config') return 'tiflash-learner';
  return name === 'config' ? componentOfRole(server.role) : undefined;
}

/** Joins the steps of a path into a dotted key, and skips list items. */
export function dottedKeyOf(steps: readonly string[]): string {
  return steps.filter((step) => step !== '[]').join('.');
}

/**
 * Returns the path index at which a configuration begins: after `server_configs.<component>`, or after
 * `<section>[].config`.
 */
export function configRoot(path: readonly string[], isMeta: boolean): number {
  const start = isMeta ? 1 : 0;
  return path[start] === 'server_configs' ? start + 2 : start + 3;
}
