/**
 * Defines stand-ins: the addresses of machines that do not exist yet, such as `new-tikv-1.invalid`. An invented IP address
 * may be someone's real machine, whereas a name below `.invalid` never resolves (RFC 6761).
 */

import type { Cluster, Instance } from './cluster';

/** Returns true if an address or a label's value is a stand-in. */
export function isStandIn(name: string | undefined): boolean {
  return name !== undefined && /^new-[a-z-]+-\d+\.invalid$/.test(name);
}

/** Returns true if a node is on order: its machine has a stand-in, so it does not run yet. */
export function isOnOrder({ host }: Instance): boolean {
  return isStandIn(host?.value);
}

/** Returns the stand-ins among the addresses of a cluster, each once. */
export function standInsOf({ instances }: Pick<Cluster, 'instances'>): string[] {
  return [...new Set(instances.flatMap(({ host }) => (host && isStandIn(host.value) ? host.value : [])))];
}

/** Returns a function that gives the first free stand-in of a role, and never gives one twice. */
export function standInGenerator(used: readonly string[]): (role: string) => string {
  const taken = new Set(used.map((name) => name.toLowerCase()));
  const lastNumbers = new Map<string, number>();
  return (role) => {
    const standIn = (number: number) => `new-${role}-${number}.invalid`;
    let number = (lastNumbers.get(role) ?? 0) + 1;
    while (taken.has(standIn(number))) number++;
    lastNumbers.set(role, number);
    return standIn(number);
  };
}

/** Returns the role in a stand-in's name. */
export function roleOfStandIn(standIn: string): string {
  return standIn.slice('new-'.length, standIn.lastIndexOf('-'));
}
