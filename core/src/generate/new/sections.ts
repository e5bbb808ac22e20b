/** Writes the pieces of YAML that `new`, `design` and `import` all need, for a TiUP topology or a Kubernetes manifest. */

import type { Role } from '../../base/facts/roles';
import { stringText } from '../../base/text/edit/render';
import { sectionOfRole } from '../../input/schemas/tiup/topology';

/**
 * Returns the section of a topology for a role. `lines` has the YAML of all servers of the role, each beginning with
 * its `hostLine`.
 */
export function serverSection(role: Role, lines: readonly string[]): string[] {
  return [`${sectionOfRole(role)?.name}:${lines.length === 0 ? ' []' : ''}`, ...lines];
}

/** Returns the first line of a server in a topology. */
export function hostLine(host: string): string {
  return `  - host: ${stringText(host)}`;
}

/** Returns the first lines of an object for TiDB Operator v1, up to its name and namespace. */
export function objectHead(kind: 'TidbCluster' | 'TidbMonitor', name: string, namespace: string): string[] {
  const head = [
    'apiVersion: pingcap.com/v1alpha1',
    `kind: ${kind}`,
    'metadata:',
    `  name: ${stringText(name)}`,
  ];
  return namespace === '' ? head : [...head, `  namespace: ${stringText(namespace)}`];
}

/** Returns the first lines of a component in a TidbCluster. `extraLines` are placed above the key `replicas`. */
export function componentHead(role: Role, replicas: number, extraLines: readonly string[] = []): string[] {
  const image = role === 'pump' ? 'tidb-binlog' : role;
  return [`  ${role}:`, `    baseImage: pingcap/${image}`, ...extraLines, `    replicas: ${replicas}`];
}
