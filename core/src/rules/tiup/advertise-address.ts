import { rememberedEach } from '../../base/collections/remembered';
import { tr, trAs } from '../../base/messages/message';
import type { EffectiveInstance } from '../../input/formats/tiup/effective';
import { exampleTopology, serverAt } from '../example';
import { choiceFix, related } from '../messages';
import type { Fix, Rule, Violation } from '../rule';
import { instancesOf, mapOf, writtenIn } from './instances';

const topology = (address: string) =>
  exampleTopology({
    pd: [serverAt('10.0.1.1', `advertise_client_addr: ${address}`), '10.0.2.1', '10.0.3.1'],
    tikv: [],
  });

const urls = ['advertise_client_addr', 'advertise_peer_addr'];
const addresses = ['advertise_addr', 'advertise_status_addr'];

export const advertiseAddress: Rule = {
  code: 'tiup/advertise-address',
  severity: 'error',
  title: tr('An advertised address of the wrong form'),
  why: tr(
    'TiUP passes advertised addresses on unchanged. PD needs URLs with their scheme, `http://10.0.1.1:2379`, and does not start otherwise. TiKV needs `host:port` without a scheme, and refuses anything else.',
  ),
  sources: [
    'https://docs.pingcap.com/tidb/stable/tiup-cluster-topology-reference',
    'pingcap/tiup: embed/templates/scripts/run_pd.sh.tpl, run_tikv.sh.tpl',
    'tikv/tikv: src/server/config.rs, validate',
  ],
  liveCheck: "pd-ctl member; pd-ctl store | jq '.stores[].store.address'",
  onFragments: true,
  example: { bad: topology('10.0.1.1:2379'), good: topology('http://10.0.1.1:2379') },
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
        else if (found !== scheme && tls !== undefined) {
          yield {
            at,
            template: messages.scheme,
            args,
            related: [related(tls, tr('TLS.'))],
          };
        }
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
  return [choiceFix(title, { scheme }, [{ at, newText: `${scheme}://${text}` }])];
}

const messages = {
  bare: tr('{field} {value} lacks its scheme: PD does not start. Write {scheme}://{value}.'),
  scheme: tr('{field} {value} does not fit enable_tls: PD listens with {scheme}.'),
  address: tr('{field} {value} is not host:port, and TiKV refuses to start with it.'),
};
