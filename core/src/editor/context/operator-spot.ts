/**
 * Finds the schema or the component configuration that applies at a path of a TiDB Operator object. A path lists the
 * keys from the root, with `[]` for a list item.
 */
import { type ConfigComponent, configComponents } from '../../input/schemas/config/catalogue';
import { type OpenApiSchema, schemaOf, schemaRow } from '../../input/schemas/operator/schema';

/**
 * The type of a Kubernetes object. It is read from the raw text, so it is known even if the object does not parse yet.
 */
export interface KubernetesObjectType {
  readonly apiVersion: string;
  readonly kind: string;
}

/** Returns the type of the object in the YAML document that contains an offset. */
export function objectTypeAt(text: string, offset: number): KubernetesObjectType {
  const previousSeparator = text.lastIndexOf('\n---', Math.max(0, offset - 1));
  const nextSeparator = text.indexOf('\n---', offset);
  const document = text.slice(
    previousSeparator < 0 ? 0 : previousSeparator + 4,
    nextSeparator < 0 ? text.length : nextSeparator,
  );
  const topLevelValue = (key: string) =>
    new RegExp(`^${key}:[ \\t]*["']?([\\w./-]*)`, 'm').exec(document)?.[1] ?? '';
  return { apiVersion: topLevelValue('apiVersion'), kind: topLevelValue('kind') };
}

export function isOperatorObject({ apiVersion }: KubernetesObjectType): boolean {
  return /^(?:core\.)?pingcap\.com\//.test(apiVersion);
}

/** Returns true for a TiDB Operator object, even if its `apiVersion` is still being typed. */
export function isOperatorObjectSoFar(objectType: KubernetesObjectType): boolean {
  return (
    isOperatorObject(objectType) ||
    (objectType.kind === 'TidbCluster' && 'pingcap.com/'.startsWith(objectType.apiVersion))
  );
}

/** What applies at a path: a schema of a CRD, or the configuration of a component. */
export type OperatorSpot =
  | { readonly kind: 'schema'; readonly schema: OpenApiSchema }
  /** The path is inside a component's configuration, which begins at index `root` of the path. */
  | { readonly kind: 'config'; readonly component: ConfigComponent; readonly root: number };

export function operatorSpot(
  path: readonly string[],
  objectType: KubernetesObjectType,
): OperatorSpot | undefined {
  const config = configAt(path, objectType.kind);
  if (config !== undefined) return { kind: 'config', ...config };
  let schema = schemaOf(objectType.apiVersion, objectType.kind);
  for (const step of path) {
    // A schema refers to another by its row in a generated table. `values` describes the values of a free-form map.
    const row: number | undefined =
      step === '[]' ? schema?.items : (schema?.fields?.[step] ?? schema?.values);
    schema = row === undefined ? undefined : schemaRow(row);
  }
  return schema === undefined ? undefined : { kind: 'schema', schema };
}

/** Returns the component whose configuration contains the path, and the path index at which it begins. */
function configAt(
  path: readonly string[],
  kind: string,
): { readonly component: ConfigComponent; readonly root: number } | undefined {
  // TiDB Operator 1 has the configuration in `spec.<component>.config` of a TidbCluster. In version 2 the kind
  // names the component, and the configuration is in `spec.template.spec.config` of a group or in `spec.config`.
  const isOperatorV1 = kind === 'TidbCluster';
  const name = isOperatorV1 ? path[1] : kind.replace(/Group$/, '').toLowerCase();
  const component = configComponents.find((known) => known === name);
  if (component === undefined || path[0] !== 'spec') return undefined;
  const configIndex = path.indexOf('config');
  const isInGroup = path.slice(0, configIndex).join('.') === 'spec.template.spec';
  if (configIndex < 0 || (isOperatorV1 ? configIndex !== 2 : !isInGroup && configIndex !== 1))
    return undefined;
  if (component !== 'tiflash' || !isOperatorV1) return { component, root: configIndex + 1 };
  // In version 1, TiFlash has two configurations below `config`: its own and that of its proxy.
  if (path[3] === 'config') return { component, root: 4 };
  if (path[3] === 'proxy') return { component: 'tiflash-learner', root: 4 };
  return undefined;
}
