/**
 * Recognizes IP addresses and networks, as Go's package `net` does. The package `ipaddr.js` differs from Kubernetes in
 * both directions: it refuses `10.0.099.0/24`, and accepts `10.0.0/8` and `fe80::1%eth0/64`.
 */

/** Returns whether a text is an IPv4 or IPv6 range in CIDR notation. */
export function isCidr(text: string): boolean {
  const [, ip = '', prefixLength = ''] = /^(.+)\/([0-9]{1,3})$/.exec(text.trim()) ?? [];
  if (isIpv4(ip)) return Number(prefixLength) <= 32;
  return isIpv6(ip) && Number(prefixLength) <= 128;
}

/** Returns whether a text is an IPv4 address. Like Kubernetes, it allows leading zeros. */
function isIpv4(ip: string): boolean {
  const parts = ip.split('.');
  return parts.length === 4 && parts.every((part) => /^[0-9]{1,3}$/.test(part) && Number(part) < 256);
}

/** Returns whether a text is an IPv6 address. It may have one `::`, and may end in an IPv4 address. */
function isIpv6(ip: string): boolean {
  const tail = /[^:]*$/.exec(ip)?.[0] ?? '';
  // An IPv4 address at the end takes the room of two groups.
  const text = isIpv4(tail) ? `${ip.slice(0, -tail.length)}0:0` : ip;
  const halves = text.split('::').map((half) => (half === '' ? [] : half.split(':')));
  const groups = halves.flat();
  if (!groups.every((group) => /^[0-9a-f]{1,4}$/i.test(group))) return false;
  return halves.length === 1 ? groups.length === 8 : halves.length === 2 && groups.length < 8;
}
