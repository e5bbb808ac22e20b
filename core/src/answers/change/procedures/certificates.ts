/**
 * Refuses to switch TLS through certificates in the configurations, because a rolling restart would cut the nodes off
 * from one another.
 */

import { tr } from '../../../base/messages/message';
import { sharedConfig } from '../../../input/config/component-maps';
import { findPath } from '../../../input/formats/keys';
import type { Phase, RefusalKind } from '../runbook';

const refusals = {
  byHand: {
    reason: tr('{subject} switches TLS for single nodes. A restarted node could not talk to the others.'),
    instead: tr(
      'Leave the certificates as they are, and change global.enable_tls. TiUP then switches all nodes at once, with certificates of its own.',
    ),
  },
  onPods: {
    reason: tr('{subject} switches TLS for single Pods. A restarted Pod could not talk to the others.'),
    instead: tr(
      'Leave the certificates as they are. TiDB Operator sets them in a cluster that is created with tlsCluster.enabled.',
    ),
  },
  ownCertificates: {
    reason: tr(
      'TiUP does not take {subject} out of server_configs, so those nodes would keep TLS while the others drop it.',
    ),
    instead: tr(
      'First take the certificates out of server_configs, as a change of its own. With enable_tls they have no effect.',
    ),
  },
} satisfies Record<string, RefusalKind>;

const usualKeys = ['security.ca-path', 'security.cert-path', 'security.key-path'];

/** The certificate keys of each map below `server_configs`. Source: pingcap/tiup, `setTLSConfig` of each component. */
const certificateKeys: Readonly<Record<string, readonly string[]>> = {
  pd: ['security.cacert-path', 'security.cert-path', 'security.key-path'],
  tidb: ['security.cluster-ssl-ca', 'security.cluster-ssl-cert', 'security.cluster-ssl-key'],
  tikv: usualKeys,
  tiflash: ['security.ca_path', 'security.cert_path', 'security.key_path'],
  'tiflash-learner': usualKeys,
};

/** Refuses certificates that are added to or removed from configurations. With TLS on, the deployer overrides them. */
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
