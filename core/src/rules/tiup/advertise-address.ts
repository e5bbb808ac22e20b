import { rememberedEach } from '../../base/collections/remembered';
import { tr, trAs } from '../../base/messages/message';
import type { EffectiveInstance } from '../../input/formats/tiup/effective';
import { choiceFix, related } from '../messages';
import type { Fix, Rule, Violation } from '../rule';
import { instancesOf, mapOf, writtenIn } from './instances';

const urls = ['advertise_client_addr', 'advertise_peer_addr'];
const addresses = ['advertise_addr', 'advertise_status_addr'];

export const advertiseAddress: Rule = {
  code: 'tiup/advertise-address',
  severity: 'error',
  title: tr('An advertised address of the wrong form'),
  onFragments: true,
  perPlace: ['value'],
  check: function* (cluster, context) {
    const tls = writtenIn(mapOf(cluster, context, 'global'), 'enable_tls');
    const scheme = context.topology().global.enable_tls === true ? 'https' : 'http';
    const instances = instancesOf(cluster, context);
    const advertising = eachInstance(instances, '', advertises);
    for (const { node, section, values } of instances.filter((_, at) => advertising[at])) {
      for (const field of section.component === 'pd' ? urls : []) {
        const at = Object.hasOwn(values, field) ? writtenIn(node, field) : undefined;
        if (at === undefined) continue;
        const args = { field, value: at.text, scheme };
        const found = /^(\w+):\/\//.exec(at.text)?.[1]?.toLowerCase();
        if (found === undefined)
          yield { at, template: messages.bare, args, fixes: withScheme(at, at.text, scheme) };
        else if (found !== scheme && tls !== undefined)
          yield { at, template: messages.scheme, args, related: [related(tls, tr('TLS.'))] };
      }
      for (const field of section.component === 'tikv' ? addresses : []) {
        const at = Object.hasOwn(values, field) ? writtenIn(node, field) : undefined;
        if (at === undefined || /^(?:\[[\da-fA-F:.]+\]|[^\s:/]+):\d+$/.test(at.text)) continue;
        yield { at, template: messages.address, args: { field, value: at.text } };
      }
    }
  },
};

const eachInstance = rememberedEach<EffectiveInstance, boolean>();

function advertises({ values }: EffectiveInstance): boolean {
  return [...urls, ...addresses].some((field) => Object.hasOwn(values, field));
}

function withScheme(at: Violation['at'], text: string, scheme: string): readonly Fix[] {
  const title = trAs('address', 'Put {scheme}:// before it');
  return choiceFix(title, { scheme }, [{ at, newText: `${scheme}://${text}` }]);
}

const messages = {
  bare: tr('{field} {value} lacks its scheme: PD does not start. Write {scheme}://{value}.'),
  scheme: tr('{field} {value} does not fit enable_tls: PD listens with {scheme}.'),
  address: tr('{field} {value} is not host:port, and TiKV refuses to start with it.'),
};
