/**
 * Reports advertised addresses of the wrong form. PD needs URLs whose scheme matches `enable_tls`, and TiKV needs
 * `host:port`.
 */

import { rememberedEach } from '../../base/collections/remembered';
import { tr, trAs } from '../../base/messages/message';
import type { EffectiveInstance } from '../../input/formats/tiup/effective';
import { choiceFix, related } from '../messages';
import type { Fix, Rule, Violation } from '../rule';
import { instancesOf, topologySectionOf, writtenScalarAt } from './instances';

const pdUrlFields = ['advertise_client_addr', 'advertise_peer_addr'];
const tikvAddressFields = ['advertise_addr', 'advertise_status_addr'];

export const advertiseAddress: Rule = {
  code: 'tiup/advertise-address',
  severity: 'error',
  title: tr('An advertised address of the wrong form'),
  onFragments: true,
  varyingArgs: ['value'],
  check: function* (cluster, context) {
    const tlsSetting = writtenScalarAt(topologySectionOf(cluster, context, 'global'), 'enable_tls');
    const expectedScheme = context.topology().global.enable_tls === true ? 'https' : 'http';
    const instances = instancesOf(cluster, context);
    // The empty string is an extra cache key, which this rule does not need.
    const hasAdvertisedAddress = mapCached(instances, '', hasAdvertiseField);
    for (const { node, section, values } of instances.filter((_, index) => hasAdvertisedAddress[index])) {
      for (const field of section.component === 'pd' ? pdUrlFields : []) {
        const at = Object.hasOwn(values, field) ? writtenScalarAt(node, field) : undefined;
        if (at === undefined) continue;
        const args = { field, value: at.text, scheme: expectedScheme };
        const writtenScheme = /^(\w+):\/\//.exec(at.text)?.[1]?.toLowerCase();
        if (writtenScheme === undefined)
          yield { at, template: messages.noScheme, args, fixes: addSchemeFix(at, at.text, expectedScheme) };
        else if (writtenScheme !== expectedScheme && tlsSetting !== undefined)
          yield { at, template: messages.wrongScheme, args, related: [related(tlsSetting, tr('TLS.'))] };
      }
      for (const field of section.component === 'tikv' ? tikvAddressFields : []) {
        const at = Object.hasOwn(values, field) ? writtenScalarAt(node, field) : undefined;
        if (at === undefined || /^(?:\[[\da-fA-F:.]+\]|[^\s:/]+):\d+$/.test(at.text)) continue;
        yield { at, template: messages.notHostAndPort, args: { field, value: at.text } };
      }
    }
  },
};

/** Maps a list of instances, with a cache. */
const mapCached = rememberedEach<EffectiveInstance, boolean>();

function hasAdvertiseField({ values }: EffectiveInstance): boolean {
  return [...pdUrlFields, ...tikvAddressFields].some((field) => Object.hasOwn(values, field));
}

function addSchemeFix(at: Violation['at'], text: string, expectedScheme: string): readonly Fix[] {
  const title = trAs('address', 'Put {scheme}:// before it');
  return choiceFix(title, { scheme: expectedScheme }, [{ at, newText: `${expectedScheme}://${text}` }]);
}

const messages = {
  noScheme: tr('{field} {value} lacks its scheme: PD does not start. Write {scheme}://{value}.'),
  wrongScheme: tr('{field} {value} does not fit enable_tls: PD listens with {scheme}.'),
  notHostAndPort: tr('{field} {value} is not host:port, and TiKV refuses to start with it.'),
};
