/** Writes the parts of a TiUP topology or a manifest that `new`, `design` and `import` share. */

import type { Role } from '../../base/facts/roles';
import { stringText } from '../../base/text/edit/render';
import { sectionOfRole } from '../../input/schemas/tiup/topology';

/** Returns the section of a topology for a role. `lines` contains all its servers, each beginning with its `hostLine`. */
export function serverSection(role: Role, lines: readonly string[]): string[] {
  return [`${sectionOfRole(role)?.name}:${lines.length === 0 ? ' []' : ''}`, ...lines];
}

/** Returns the first line of a server in a topology. */
export function hostLine(host: string): string {
  return `  - host: ${stringText(host)}`;
}

/** Returns the first lines of a TiDB Operator 1 object, up to its name and namespace. */
export function objectHead(kind: 'TidbCluster' | 'TidbMonitor', name: string, namespace: string): string[] {
  const head = [
    'apiVersion: pingcap.com/v1alpha1',
    `kind: ${kind}`,
    'metadata:',
    `  name: ${stringText(name)}`,
  ];
  return namespace === '' ? head : [...head, `  namespace: ${stringText(namespace)}`];
}

/** Returns the first lines of a component in a TidbCluster. The lines of `between` are placed above `replicas`. */
export function componentHead(role: Role, replicas: number, between: readonly string[] = []): string[] {
  const image = role === 'pump' ? 'tidb-binlog' : role;
  return [`  ${role}:`, `    baseImage: pingcap/${image}`, ...between, `    replicas: ${replicas}`];
}
