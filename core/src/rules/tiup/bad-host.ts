import { tr } from '../../base/messages/message';
import type { ScalarNode } from '../../base/text/tree/node';
import { choiceFix, safeFix } from '../messages';
import type { Fix, Rule } from '../rule';
import { onEachInstance, writtenIn } from './instances';

export const badHost: Rule = {
  code: 'tiup/bad-host',
  severity: 'error',
  title: tr('A host that is not an address'),
  onFragments: true,
  perPlace: ['host'],
  check: onEachInstance(function* ({ node }) {
    const at = writtenIn(node, 'host');
    const flaw = at === undefined ? undefined : flawOf(at.text);
    if (at === undefined || flaw === undefined) return;
    yield { at, template: messages[flaw], args: { host: at.text }, fixes: fixesOf(at) };
  }),
};

type Flaw = keyof typeof messages;

function flawOf(host: string): Flaw | undefined {
  if (/^[a-z][a-z0-9+.-]*:\/\//i.test(host)) return 'scheme';
  if (/^[^:\s/]+:\d+$/.test(host)) return 'port';
  if (/[\s/@,]/.test(host)) return 'characters';
  const isAddress = /^\d+(?:\.\d+){3}$/.test(host);
  return isAddress && host.split('.').some((part) => Number(part) > 255) ? 'octet' : undefined;
}

/** Returns a fix that keeps only the host name. Removing a port is not a safe fix, because the port may be needed. */
function fixesOf(at: ScalarNode): readonly Fix[] {
  const [, scheme, host, port] = /^([a-z]+:\/\/)?([\w.-]+)(:\d+)?\/?$/i.exec(at.text) ?? [];
  if (host === undefined || flawOf(host) !== undefined) return [];
  if (scheme === undefined && port === undefined) return [];
  const make = port === undefined ? safeFix : choiceFix;
  return make(tr('Write only {host}'), { host }, [{ at, newText: host }]);
}

const messages = {
  scheme: tr('{host} is a URL, and TiUP needs only an address: it cannot connect to it.'),
  port: tr('{host} has a port, and TiUP needs only an address. Write the port in its own field.'),
  characters: tr('“{host}” is neither an address nor a name: it has characters that neither may have.'),
  octet: tr('{host} is not an IP address: each of its four numbers is at most 255.'),
} as const;
