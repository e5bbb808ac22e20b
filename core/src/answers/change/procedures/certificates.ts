/**
 * Refuses a change that switches TLS on or off by editing certificates in the configurations. A rolling restart would
 * cut the nodes off from one another.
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

const tikvKeys = ['security.ca-path', 'security.cert-path', 'security.key-path'];

/** The certificate keys of each map below `server_configs`. Source: pingcap/tiup, `setTLSConfig` of each component. */
const certificateKeys: Readonly<Record<string, readonly string[]>> = {
  pd: ['security.cacert-path', 'security.cert-path', 'security.key-path'],
  tidb: ['security.cluster-ssl-ca', 'security.cluster-ssl-cert', 'security.cluster-ssl-key'],
  tikv: tikvKeys,
  tiflash: ['security.ca_path', 'security.cert_path', 'security.key_path'],
  'tiflash-learner': tikvKeys,
};

/**
 * Refuses certificates that are added to or removed from configurations. If TLS is on both before and after the
 * change, the certificates are harmless, because TiUP or TiDB Operator overrides them.
 */
export const refuseManualCertificates: Phase = (runbook) => {
  const { before, settings, inherited } = runbook.difference;
  const [hadTls, hasTls] = [runbook.sides.today, runbook.sides.wanted].map(
    ({ described }) => described.hasTls,
  );
  if (hadTls && hasTls) return;
  // Look for a changed setting that would switch TLS on or off. `inherited` lists the changes that reach only new
  // instances.
  const tlsSetting = [...settings, ...inherited].find(
    ({ changeClass }) => changeClass?.how === 'procedure' && changeClass.procedure === 'tls',
  );
  // If the change switches TLS off, a certificate in today's `server_configs` would keep it on.
  const [leftoverKey] = Object.entries(hadTls ? certificateKeys : {}).flatMap(([section, keys]) =>
    keys.filter((key) => findPath(sharedConfig(before, section), key) !== undefined),
  );
  if (leftoverKey !== undefined) runbook.refuse(refusals.ownCertificates, leftoverKey);
  else if (tlsSetting !== undefined)
    runbook.refuse(
      runbook.described.isKubernetes ? refusals.onPods : refusals.byHand,
      tlsSetting.key,
      {},
      tlsSetting.at,
    );
};
