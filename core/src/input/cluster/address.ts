/** Checks the address of a machine, and makes a label from it. */

/** Returns what is wrong with a host, or undefined if it is a host name or an IP address. */
export function hostProblemOf(host: string): 'scheme' | 'port' | 'characters' | 'octet' | undefined {
  if (/^[a-z][a-z0-9+.-]*:\/\//i.test(host)) return 'scheme';
  if (/^[^:\s/]+:\d+$/.test(host)) return 'port';
  if (/[\s/@,]/.test(host)) return 'characters';
  const looksLikeIpv4 = /^\d+(?:\.\d+){3}$/.test(host);
  return looksLikeIpv4 && host.split('.').some((part) => Number(part) > 255) ? 'octet' : undefined;
}

/** Returns a `host` label for a machine: its address, which is unique and familiar, without what TiKV rejects. */
export function hostLabelOf(address: string): string {
  return address.replace(/[^-\w./]/g, '-');
}
