import { groupBy } from '../../base/collections/maps';
import { asMap, find } from '../../base/text/tree/walk';
import { placeOf } from '../../input/formats/tiup/effective';
import { tiflashSupportsTls } from '../../input/formats/tiup/version-gates';
import { pdAndTiDB } from '../example';
import type { Rule } from '../rule';
import { onTopology } from './instances';

const messages = {
  tiflash: {
    en: 'TiFlash {version} cannot run with “enable_tls”, and TiUP refuses to deploy. It needs v4.0.5 or newer.',
    'zh-cn': 'TiFlash {version} 不能与“enable_tls”同时使用，TiUP 会拒绝部署。需要 v4.0.5 及以上版本。',
  },
  tispark: {
    en: '“{section}” cannot run with “enable_tls”: TiSpark does not encrypt, and TiUP refuses the file. Remove the \
section, or switch TLS off.',
    'zh-cn':
      '“{section}”不能与“enable_tls”同时使用：TiSpark 不支持加密，TiUP 会拒绝此文件。请删除该配置段，或关闭 TLS。',
  },
} as const;

const topology = (tls: boolean) =>
  `${pdAndTiDB}global:\n  enable_tls: ${tls}\ntispark_masters:\n  - host: 10.0.4.1\n`;

/** TLS with a component that cannot encrypt. */
export const tlsUnsupported: Rule = {
  code: 'tiup/tls-unsupported',
  severity: 'error',
  title: { en: 'TLS with a component that cannot encrypt', 'zh-cn': '为不支持加密的组件启用 TLS' },
  why: {
    en: 'With `enable_tls` every component encrypts. TiSpark cannot, and TiFlash only since v4.0.5: TiUP \
refuses them.',
    'zh-cn':
      '启用 `enable_tls` 后所有组件都会加密通信。TiSpark 不支持，TiFlash 从 v4.0.5 起才支持：TiUP 会拒绝。',
  },
  sources: ['pingcap/tiup pkg/cluster/spec/validate.go, validateTLSEnabled'],
  onFragments: true,
  example: { bad: topology(true), good: topology(false) },
  check: onTopology(function* ({ global, root, instances }, version) {
    if (global.enable_tls !== true) return;
    const at = find(asMap(find(root, 'global')?.value), 'enable_tls')?.value;
    const unencrypted = instances.filter(({ section }) => !section.tls);
    for (const [section, [first]] of groupBy(unencrypted, ({ section }) => section.name)) {
      yield { at: at ?? placeOf(first, 'host'), template: messages.tispark, args: { section } };
    }
    const tiflash = instances.find(({ section }) => section.role === 'tiflash');
    // The version of the cluster decides, not the component's own.
    if (tiflash === undefined || tiflashSupportsTls(version)) return;
    yield { at: at ?? placeOf(tiflash, 'host'), template: messages.tiflash, args: { version } };
  }),
};
