/** Builds the links and the arguments with which hovers and lenses run a command. */

import { type Cluster, clusterId, type Instance, sizeKeys } from '#core/input';
import { commands } from '../protocol/requests';

/** Returns the arguments of the command that asks for a key. The data is asked in the form, which offers its measures. */
export function askArguments(uri: string, key: string, cluster: Cluster): string[] {
  return [uri, key, clusterId(cluster), ...(sizeKeys.includes(key) ? [] : ['alone'])];
}

/** Returns the link that asks for a key of the plan or, without a key, for a sample of rows. */
export function askLink(uri: string, cluster: Cluster, key: string | undefined): string {
  return key === undefined
    ? commandUri(commands.measureSample, uri, clusterId(cluster))
    : commandUri(commands.sizeCluster, ...askArguments(uri, key, cluster));
}

/** Returns the arguments of the command that plans the stop of an instance's machine. A Pod's line stands for all Pods. */
export function maintenanceArguments(uri: string, cluster: Cluster, { host }: Instance): string[] {
  return [uri, cluster.kubernetes || host === undefined ? '' : `machine=${host.value}`, clusterId(cluster)];
}

export function commandUri(command: string, ...args: unknown[]): string {
  // Escape parentheses, because a parenthesis in the file's name would end the Markdown link.
  const query = encodeURIComponent(JSON.stringify(args)).replaceAll('(', '%28').replaceAll(')', '%29');
  return `command:${command}?${query}`;
}
