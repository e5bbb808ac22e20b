import { groupBy } from '../../base/collections/maps';
import { tr } from '../../base/messages/message';
import { find, mapAt } from '../../base/text/tree/walk';
import { placeOf } from '../../input/formats/tiup/effective';
import { tiflashSupportsTls } from '../../input/formats/tiup/version-gates';
import type { Rule } from '../rule';
import { onTopology } from './instances';

const messages = {
  tiflash: tr(
    'TiFlash {version} cannot run with “enable_tls”, and TiUP refuses to deploy. It needs v4.0.5 or newer.',
  ),
  tispark: tr(
    '“{section}” cannot run with “enable_tls”: TiSpark does not encrypt, and TiUP refuses the file. Remove the section, or switch TLS off.',
  ),
} as const;

export const tlsUnsupported: Rule = {
  code: 'tiup/tls-unsupported',
  severity: 'error',
  title: tr('TLS with a component that cannot encrypt'),
  onFragments: true,
  check: onTopology(function* ({ global, root, instances }, version) {
    if (global.enable_tls !== true) return;
    const tlsSettingAt = find(mapAt(root, 'global'), 'enable_tls')?.value;
    // TiSpark is the only component whose sections lack TLS support.
    const instancesWithoutTls = instances.filter(({ section }) => !section.tls);
    for (const [section, [first]] of groupBy(instancesWithoutTls, ({ section }) => section.name)) {
      yield { at: tlsSettingAt ?? placeOf(first, 'host'), template: messages.tispark, args: { section } };
    }
    const tiflash = instances.find(({ section }) => section.role === 'tiflash');
    // TiUP checks the version of the cluster here, not TiFlash's own version.
    if (tiflash === undefined || tiflashSupportsTls(version)) return;
    yield { at: tlsSettingAt ?? placeOf(tiflash, 'host'), template: messages.tiflash, args: { version } };
  }),
};
