/** The parts that `new`, `design` and `import` all write into a TiUP topology or a manifest. */

import type { Role } from '../../base/facts/roles';
import { stringText } from '../../base/text/edit/render';
import { sectionOfRole } from '../../input/schemas/tiup/topology';

/** Returns the section of a topology with the servers of a role. `lines` has them all, each beginning with its `hostLine`. */
export function serverSection(role: Role, lines: readonly string[]): string[] {
  return [`${sectionOfRole(role)?.name}:${lines.length === 0 ? ' []' : ''}`, ...lines];
}

/** Returns the first line of a server in a topology. */
export function hostLine(host: string): string {
  return `  - host: ${stringText(host)}`;
}

/** Returns the lines of an object of TiDB Operator 1 up to the end of its name. */
export function objectHead(kind: 'TidbCluster' | 'TidbMonitor', name: string, namespace: string): string[] {
  const head = [
    'apiVersion: pingcap.com/v1alpha1',
    `kind: ${kind}`,
    'metadata:',
    `  name: ${stringText(name)}`,
  ];
  return namespace === '' ? head : [...head, `  namespace: ${stringText(namespace)}`];
}

/** Returns the first lines of a component in a TidbCluster. `between` stands above its number of Pods. */
export function componentHead(role: Role, replicas: number, between: readonly string[] = []): string[] {
  const image = role === 'pump' ? 'tidb-binlog' : role;
  return [`  ${role}:`, `    baseImage: pingcap/${image}`, ...between, `    replicas: ${replicas}`];
}
