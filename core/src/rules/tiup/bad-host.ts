import { tr } from '../../base/messages/message';
import type { ScalarNode } from '../../base/text/tree/node';
import { exampleTopology } from '../example';
import { choiceFix, safeFix } from '../messages';
import type { Fix, Rule, Violation } from '../rule';
import { eachInstance, instancesOf, writtenIn } from './instances';

const topology = (host: string) => exampleTopology({ tikv: ['10.0.1.2', '10.0.2.2', host] });

export const badHost: Rule = {
  code: 'tiup/bad-host',
  severity: 'error',
  title: tr('A host that is not an address'),
  why: tr(
    'TiUP accepts any text as a host, and notices only when it connects. It needs an IP address or a name, without a scheme and without a port: the ports, including that of SSH, have their own fields.',
  ),
  sources: [
    'https://docs.pingcap.com/tidb/stable/tiup-cluster-topology-reference',
    'pingcap/tiup: pkg/cluster/spec/validate.go, platformConflictsDetect',
  ],
  liveCheck: 'getent hosts 10.0.3.2',
  onFragments: true,
  example: { bad: topology('http://10.0.3.2'), good: topology('10.0.3.2') },
  perPlace: ['host'],
  check: function* (cluster, context) {
    yield* ofInstances(instancesOf(cluster, context));
  },
};

const ofInstances = eachInstance(({ node }) => judge(writtenIn(node, 'host')));

function* judge(at: ScalarNode | undefined): Iterable<Violation> {
  const flaw = at === undefined ? undefined : flawOf(at.text);
  if (at === undefined || flaw === undefined) return;
  yield { at, template: messages[flaw], args: { host: at.text }, fixes: fixesOf(at) };
}

type Flaw = keyof typeof messages;

function flawOf(host: string): Flaw | undefined {
  if (/^[a-z][a-z0-9+.-]*:\/\//i.test(host)) return 'scheme';
  if (/^[^:\s/]+:\d+$/.test(host)) return 'port';
  if (/[\s/@,]/.test(host)) return 'characters';
  const isAddress = /^\d+(?:\.\d+){3}$/.test(host);
  return isAddress && host.split('.').some((part) => Number(part) > 255) ? 'octet' : undefined;
}

/** The address in a URL; a port may have been meant for something, and is only asked about. */
function fixesOf(at: ScalarNode): readonly Fix[] {
  const [, scheme, host, port] = /^([a-z]+:\/\/)?([\w.-]+)(:\d+)?\/?$/i.exec(at.text) ?? [];
  if (host === undefined || flawOf(host) !== undefined) return [];
  if (scheme === undefined && port === undefined) return [];
  const title = tr('Write only {host}');
  const edits = [{ at, newText: host }];
  return [(port === undefined ? safeFix : choiceFix)(title, { host }, edits)];
}

const messages = {
  scheme: tr('{host} is a URL, and TiUP needs only an address: it cannot connect to it.'),
  port: tr('{host} has a port, and TiUP needs only an address. Write the port in its own field.'),
  characters: tr('“{host}” is neither an address nor a name: it has characters that neither may have.'),
  octet: tr('{host} is not an IP address: each of its four numbers is at most 255.'),
} as const;
