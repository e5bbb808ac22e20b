/** The codes that the reader of TidbCluster manifests reports. */

import type { Described } from '../../../base/findings/described';
import { tr } from '../../../base/messages/message';

export const manifestCodes: readonly Described[] = [
  { code: 'operator/api-version', severity: 'error', title: tr('No apiVersion, or another one') },
  { code: 'operator/unknown-kind', severity: 'error', title: tr('A kind that TiDB Operator does not have') },
  { code: 'operator/missing-spec', severity: 'error', title: tr('A TidbCluster without a spec') },
  {
    code: 'operator/beside-spec',
    severity: 'error',
    title: tr('A component next to the spec instead of under it'),
  },
  { code: 'operator/unknown-field', severity: 'error', title: tr('A field that TidbCluster does not have') },
  { code: 'operator/wrong-type', severity: 'error', title: tr('A value of the wrong type') },
  { code: 'operator/replicas', severity: 'error', title: tr('No replicas, or no number') },
  { code: 'operator/config-syntax', severity: 'error', title: tr('A configuration that is not valid TOML') },
  { code: 'operator/config-dropped', severity: 'warning', title: tr('Settings that TiDB Operator drops') },
  {
    code: 'operator/config-dotted',
    severity: 'error',
    title: tr('Dotted keys in the TOML of a TidbCluster'),
  },
  {
    code: 'operator/needs-release',
    severity: 'information',
    title: tr('A field or a kind of a younger TiDB Operator'),
  },
];
