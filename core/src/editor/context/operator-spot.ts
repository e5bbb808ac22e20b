/** Finds the schema or the component configuration that applies at a path of a TiDB Operator object. */
import { type ConfigComponent, configComponents } from '../../input/schemas/config/catalogue';
import { type Schema, schemaOf, schemaRow } from '../../input/schemas/operator/schema';

/** The type of a Kubernetes object. It is read from unindented lines, so an unfinished object has one too. */
export interface ObjectHead {
  readonly apiVersion: string;
  readonly kind: string;
}

export function objectAt(text: string, offset: number): ObjectHead {
  const before = text.lastIndexOf('\n---', Math.max(0, offset - 1));
  const after = text.indexOf('\n---', offset);
  const document = text.slice(before < 0 ? 0 : before + 4, after < 0 ? text.length : after);
  const head = (key: string) => new RegExp(`^${key}:[ \\t]*["']?([\\w./-]*)`, 'm').exec(document)?.[1] ?? '';
  return { apiVersion: head('apiVersion'), kind: head('kind') };
}

export function isOperators({ apiVersion }: ObjectHead): boolean {
  return /^(?:core\.)?pingcap\.com\//.test(apiVersion);
}

/** Returns true for a TiDB Operator object, even if its `apiVersion` is still being typed. */
export function isOperatorsToBe(head: ObjectHead): boolean {
  return isOperators(head) || (head.kind === 'TidbCluster' && 'pingcap.com/'.startsWith(head.apiVersion));
}

export type OperatorSpot =
  | { readonly kind: 'schema'; readonly schema: Schema }
  /** A place inside a component's configuration, which begins at index `root` of the path. */
  | { readonly kind: 'config'; readonly component: ConfigComponent; readonly root: number };

export function operatorSpot(path: readonly string[], head: ObjectHead): OperatorSpot | undefined {
  const config = configAt(path, head.kind);
  if (config !== undefined) return { kind: 'config', ...config };
  let schema = schemaOf(head.apiVersion, head.kind);
  for (const step of path) {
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
  const isV1 = kind === 'TidbCluster';
  const name = isV1 ? path[1] : kind.replace(/Group$/, '').toLowerCase();
  const component = configComponents.find((known) => known === name);
  if (component === undefined || path[0] !== 'spec') return undefined;
  const at = path.indexOf('config');
  const isInGroup = path.slice(0, at).join('.') === 'spec.template.spec';
  if (at < 0 || (isV1 ? at !== 2 : !isInGroup && at !== 1)) return undefined;
  if (component !== 'tiflash' || !isV1) return { component, root: at + 1 };
  if (path[3] === 'config') return { component, root: 4 };
  if (path[3] === 'proxy') return { component: 'tiflash-learner', root: 4 };
  return undefined;
}
