/** Reports a `host` that is neither a host name nor an IP address. */

import { tr } from '../../base/messages/message';
import type { ScalarNode } from '../../base/text/tree/node';
import { hostProblemOf } from '../../input/cluster/address';
import { choiceFix, safeFix } from '../messages';
import type { Fix, Rule } from '../rule';
import { onEachInstance, writtenScalarAt } from './instances';

export const badHost: Rule = {
  code: 'tiup/bad-host',
  severity: 'error',
  title: tr('A host that is not an address'),
  onFragments: true,
  varyingArgs: ['host'],
  check: onEachInstance(function* ({ node }) {
    const at = writtenScalarAt(node, 'host');
    const problem = at === undefined ? undefined : hostProblemOf(at.text);
    if (at === undefined || problem === undefined) return;
    // A resolver may read such an address as its writer meant it.
    const severity = problem === 'zero' ? 'warning' : 'error';
    yield { at, severity, template: messages[problem], args: { host: at.text }, fixes: bareHostFix(at) };
  }),
};

/**
 * Returns a fix that removes the scheme and the port. A fix that removes a port is not marked as safe, because the port
 * may be needed.
 */
function bareHostFix(at: ScalarNode): readonly Fix[] {
  const [, scheme, host, port] = /^([a-z]+:\/\/)?([\w.-]+)(:\d+)?\/?$/i.exec(at.text) ?? [];
  if (host === undefined || hostProblemOf(host) !== undefined) return [];
  if (scheme === undefined && port === undefined) return [];
  const makeFix = port === undefined ? safeFix : choiceFix;
  return makeFix(tr('Write only {host}'), { host }, [{ at, newText: host }]);
}

const messages = {
  scheme: tr('{host} is a URL, and TiUP needs only an address: it cannot connect to it.'),
  port: tr('{host} has a port, and TiUP needs only an address. Write the port in its own field.'),
  characters: tr('“{host}” is neither an address nor a name: it has characters that neither may have.'),
  octet: tr('{host} is not an IP address: each of its four numbers is at most 255.'),
  zero: tr(
    '{host} has a number with a leading zero, which programs reject or read as octal. Leave out the zero.',
  ),
  numbers: tr('{host} is not an IP address, which has four numbers separated by dots.'),
  colon: tr('{host} has a colon, but it is not an IPv6 address.'),
  dots: tr('{host} is not a host name: a part between its dots is empty.'),
} as const;
