/** Describes the codes that are reported for the change from one version of a manifest to the next. */

import type { Described } from '../../base/findings/described';
import { tr } from '../../base/messages/message';

export const updateCodes: readonly Described[] = [
  { code: 'operator/update', severity: 'error', title: tr('A field that an update must not change') },
  {
    code: 'k8s/component-removed',
    severity: 'warning',
    title: tr('A component that is taken out with its Pods running'),
  },
  {
    code: 'k8s/tiflash-removed-early',
    severity: 'warning',
    title: tr('TiFlash is taken out before it is empty'),
  },
  {
    code: 'k8s/storage-claims-appended',
    severity: 'warning',
    title: tr('More volumes than the StatefulSet has'),
  },
  { code: 'k8s/storage-claims-removed', severity: 'warning', title: tr('A volume with data is taken out') },
  { code: 'k8s/storage-claims-reordered', severity: 'warning', title: tr('Volumes that are reordered') },
  { code: 'k8s/storage-shrunk', severity: 'warning', title: tr('A reduced volume size') },
  {
    code: 'k8s/data-subdir-changed',
    severity: 'warning',
    title: tr('A changed data directory'),
  },
  {
    code: 'k8s/config-not-loaded',
    severity: 'warning',
    title: tr('A configuration that running Pods do not read'),
  },
  {
    code: 'k8s/fixed-at-start',
    severity: 'warning',
    title: tr('An address that must not change after the first start'),
  },
  {
    code: 'k8s/resize-and-scale',
    severity: 'warning',
    title: tr('Expanding volumes and scaling Pods at once'),
  },
  {
    code: 'k8s/tiflash-scale-in',
    severity: 'information',
    title: tr('Fewer TiFlash Pods than a table’s replicas may need'),
  },
  {
    code: 'k8s/storage-class-changed',
    severity: 'warning',
    title: tr('A new storage class for existing volumes'),
  },
  {
    code: 'k8s/policy-moves-nothing',
    severity: 'information',
    title: tr('A scheduling policy that moves no existing Pod'),
  },
  { code: 'k8s/downgrade', severity: 'error', title: tr('A version older than the one that runs') },
  {
    code: 'k8s/region-size-grows',
    severity: 'information',
    title: tr('An upgrade that makes Regions larger'),
  },
  {
    code: 'k8s/local-asks-more',
    severity: 'information',
    title: tr('More CPU or memory for Pods that cannot move'),
  },
];
