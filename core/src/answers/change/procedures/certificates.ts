/** Certificates in the configurations are no way to switch TLS: a rolling restart would cut the nodes off from one another. */

import { sharedConfig } from '../../../input/config/component-maps';
import { findPath } from '../../../input/formats/keys';
import type { Phase, RefusalKind } from '../runbook';

const refusals = {
  byHand: {
    reason: {
      en: '{subject} switches TLS for single nodes. A restarted node could not talk to the others.',
      'zh-cn': '{subject} 只会逐个节点切换 TLS，已重启的节点将无法与其余节点通信。',
    },
    instead: {
      en: 'Leave the certificates as they are, and change global.enable_tls. TiUP then switches all nodes at once, with certificates of its own.',
      'zh-cn': '请保持证书配置不变，改为修改 global.enable_tls。TiUP 会用自己签发的证书同时切换所有节点。',
    },
  },
  onPods: {
    reason: {
      en: '{subject} switches TLS for single Pods. A restarted Pod could not talk to the others.',
      'zh-cn': '{subject} 只会逐个 Pod 切换 TLS，已重启的 Pod 将无法与其余 Pod 通信。',
    },
    instead: {
      en: 'Leave the certificates as they are. TiDB Operator sets them in a cluster that is created with tlsCluster.enabled.',
      'zh-cn': '请保持证书配置不变。对于以 tlsCluster.enabled 创建的集群，TiDB Operator 会自动设置这些配置。',
    },
  },
  ownCertificates: {
    reason: {
      en: 'TiUP does not take {subject} out of server_configs, so those nodes would keep TLS while the others drop it.',
      'zh-cn': 'TiUP 不会移除 server_configs 中的 {subject}，这些节点将继续使用 TLS，而其余节点已关闭 TLS。',
    },
    instead: {
      en: 'First take the certificates out of server_configs, as a change of its own. With enable_tls they have no effect.',
      'zh-cn': '请先单独从 server_configs 中移除证书配置。开启 enable_tls 时这些配置不生效。',
    },
  },
} satisfies Record<string, RefusalKind>;

const usualKeys = ['security.ca-path', 'security.cert-path', 'security.key-path'];

/** By the map below `server_configs`. Source: pingcap/tiup, `setTLSConfig` of each component. */
const certificateKeys: Readonly<Record<string, readonly string[]>> = {
  pd: ['security.cacert-path', 'security.cert-path', 'security.key-path'],
  tidb: ['security.cluster-ssl-ca', 'security.cluster-ssl-cert', 'security.cluster-ssl-key'],
  tikv: usualKeys,
  tiflash: ['security.ca_path', 'security.cert_path', 'security.key_path'],
  'tiflash-learner': usualKeys,
};

/** Refuses certificates that come or go in the configurations. While the deployer has TLS on, it overrides them. */
export const certificatesByHand: Phase = (book) => {
  const { before, settings, inherited } = book.difference;
  const [had, has] = [book.sides.today, book.sides.wanted].map(({ description }) => description.hasTls);
  if (had && has) return;
  const switched = [...settings, ...inherited].find(
    ({ way }) => way?.how === 'procedure' && way.procedure === 'tls',
  );
  const [left] = Object.entries(had ? certificateKeys : {}).flatMap(([section, keys]) =>
    keys.filter((key) => findPath(sharedConfig(before, section), key) !== undefined),
  );
  if (left !== undefined) book.refuse(refusals.ownCertificates, left);
  else if (switched !== undefined)
    book.refuse(book.cluster.isKubernetes ? refusals.onPods : refusals.byHand, switched.key, {}, switched.at);
};
