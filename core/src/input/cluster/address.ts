/** Checks the address of a machine, and makes a label from it. */

type HostProblem = 'scheme' | 'port' | 'characters' | 'octet' | 'zero' | 'numbers' | 'colon' | 'dots';

/**
 * Returns what is wrong with a host, or undefined if it is a host name or an IP address. The last part of a name is never a
 * number (RFC 1123, 2.1). `inet_aton` reads such a text as another address: 10.4.13 as 10.4.0.13, and 011 as 9.
 */
export function hostProblemOf(host: string): HostProblem | undefined {
  if (/^[a-z][a-z0-9+.-]*:\/\//i.test(host)) return 'scheme';
  if (/^(?:[^:\s/]+|\[.*\]):\d+$/.test(host)) return 'port';
  if (/[\s/@,]/.test(host)) return 'characters';
  if (host.includes(':')) return isIpv6(host) ? undefined : 'colon';
  if (/^\d+(?:\.\d+){3}$/.test(host)) {
    if (host.split('.').some((part) => Number(part) > 255)) return 'octet';
    return /\b0\d/.test(host) ? 'zero' : undefined;
  }
  // A name may end in a dot, and may begin like an address, as `10.0.1.5.nip.io` does.
  if (/(?:^\d+|\.\d[\d-]*|^(?:\d+\.){3}[^.]*)\.?$/.test(host)) return 'numbers';
  return /^\.|\.\./.test(host) ? 'dots' : undefined;
}

/** Follows RFC 4291, 2.2. The address may stand in brackets, and may name its interface after `%`. */
function isIpv6(host: string): boolean {
  const halves = host
    .replace(/^\[(.*)\]$/, '$1')
    .replace(/%[\w.-]+$/, '')
    .replace(/(?<=:)\d+(?:\.\d+){3}$/, (ipv4) => (hostProblemOf(ipv4) ? ipv4 : '0:0'))
    .split('::');
  const groups = halves.flatMap((half) => (half === '' ? [] : half.split(':')));
  return (
    groups.every((group) => /^[\da-f]{1,4}$/i.test(group)) &&
    (halves.length === 1 ? groups.length === 8 : halves.length === 2 && groups.length < 8)
  );
}

/** Returns a `host` label for a machine: its address, which is unique and familiar, without what TiKV rejects. */
export function hostLabelOf(address: string): string {
  return address.replace(/[^-\w./]/g, '-');
}
