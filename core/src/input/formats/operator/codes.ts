/** Lists the codes of the findings about TiDB Operator manifests, each with its severity and title. */

import type { Described } from '../../../base/findings/described';
import { tr } from '../../../base/messages/message';

export const manifestCodes: readonly Described[] = [
  { code: 'operator/api-version', severity: 'error', title: tr('A missing or wrong apiVersion') },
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
  // The following codes come from validating the values of known fields.
  { code: 'operator/required', severity: 'error', title: tr('A field that must be there') },
  {
    code: 'operator/unsupported-value',
    severity: 'error',
    title: tr('A value that is not one of those allowed'),
  },
  {
    code: 'operator/out-of-range',
    severity: 'error',
    title: tr('Too small, too large, too short, too long'),
  },
  { code: 'operator/pattern', severity: 'error', title: tr('Text of the wrong form') },
  { code: 'operator/duplicate-item', severity: 'error', title: tr('The same item twice') },
  {
    code: 'operator/annotation',
    severity: 'error',
    title: tr('An annotation that TiDB Operator cannot read'),
  },
  {
    code: 'operator/environment',
    severity: 'error',
    title: tr('An environment variable that TiDB Operator does not take'),
  },
  { code: 'operator/container', severity: 'error', title: tr('A container without an image') },
  {
    code: 'operator/setting',
    severity: 'error',
    title: tr('An address, time or number that TiDB Operator does not take'),
  },
  { code: 'operator/storage-request', severity: 'error', title: tr('No storage is requested') },
  { code: 'operator/storage-claims', severity: 'error', title: tr('TiFlash without a volume') },
  { code: 'operator/storage-volume', severity: 'error', title: tr('A volume without a name or size') },
  { code: 'operator/volume-name', severity: 'error', title: tr('A volume that is named and not there') },
  {
    code: 'operator/tiflash-config',
    severity: 'error',
    title: tr('A setting of TiFlash that TiDB Operator reads itself'),
  },
  { code: 'operator/schema-rule', severity: 'error', title: tr('A violation of a CRD validation rule') },
  { code: 'operator/volume-size', severity: 'error', title: tr('A volume without room') },
  {
    code: 'operator/managed-key',
    severity: 'error',
    title: tr('A configuration key that is TiDB Operator’s'),
  },
  { code: 'k8s/autoscaler', severity: 'warning', title: tr('An autoscaler on PD, TiKV or TiFlash') },
  { code: 'operator/requests-above-limits', severity: 'error', title: tr('A request is above its limit') },
  { code: 'operator/webhook', severity: 'warning', title: tr('What TiDB Operator’s webhook refuses') },
];
