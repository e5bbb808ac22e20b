/**
 * Validates a TidbCluster's addresses, durations and numbers as TiDB Operator does. The paths in the findings are
 * spelled as TiDB Operator prints them, so some have capital letters.
 */

import type { Finding } from '../../../../base/findings/finding';
import { fixTo } from '../../../../base/findings/finding';
import { nearest } from '../../../../base/findings/nearest';
import { message, type Template, tr } from '../../../../base/messages/message';
import { isCidr } from '../../../../base/text/ip-addresses';
import type { MapNode, ScalarNode } from '../../../../base/text/tree/node';
import { asScalar, itemsAt, mapAt, scalarAt } from '../../../../base/text/tree/walk';
import { parseGoDuration } from '../../../../base/units/duration';
import { integerAt } from '../decode';
import { manifestError } from '../problem';
import type { ManifestComponent } from './component';

/** The consequence, which fills `{stops}` in each of the following messages. */
const consequence = tr('so TiDB Operator stops working on the cluster');
const absolutePathMessage = tr(
  '“{text}” is not a relative path inside the volume, {stops}. Write it without a leading “/”.',
);
const parentPathMessage = tr('“{text}” leaves the volume by “..”, {stops}. Write a path inside it.');
const badDurationMessage = tr('“{text}” is not a positive Go duration, {stops}. Write 30m or 1h30m.');
const notPositiveMessage = tr('“{key}” must be above zero, and this is {text}, {stops}.');
const badCidrMessage = tr('“{text}” is not a range of addresses, {stops}. Write 10.0.0.0/8.');
const badPdUrlMessage = tr(
  '“{text}” is not a URL of a PD, {stops}. Write http://HOST:2379 or https://HOST:2379.',
);
const unknownFlagMessage = tr(
  'TiDB Operator knows no flag “{text}” of the start script, {stops}. Known are {known}.',
);

const startScriptFlags = [
  'WaitForDnsNameIpMatch',
  'PreferPDAddressesOverDiscovery',
  'BashShebang',
  'NoWaitDNS',
];

/** Matches the URL of a PD. It is stricter than TiDB Operator in one way: it requires a host. */
const pdUrl = /^https?:\/\/(?:\[[0-9a-f:.%]+\]|[^\s/?#:[\]]+)(?::[0-9]*)?(?:[/?#]\S*)?$/i;

/** Validates the settings of one component. */
export function checkComponentSettings(component: ManifestComponent): Finding[] {
  const { name, map, path } = component;
  const findings: Finding[] = [];
  if (name === 'tikv') {
    findings.push(...checkSubDirectory(map), ...checkTimeout(map));
  }
  if (name === 'tikv' || name === 'tidb' || name === 'tiflash') {
    const policy = mapAt(map, 'scalePolicy');
    for (const key of ['scaleInParallelism', 'scaleOutParallelism']) {
      const scalar = literalScalarAt(policy, key);
      if (scalar === undefined || (integerAt(policy, key) ?? 1) > 0) continue;
      const fieldPath = `${path}.scalePolicy.${key.charAt(0).toUpperCase()}${key.slice(1)}`;
      findings.push(settingError(scalar, notPositiveMessage, { key, text: scalar.text }, fieldPath));
    }
  }
  if (name === 'pd' || name === 'tidb') {
    const service = mapAt(map, 'service');
    for (const scalar of literalScalarsAt(service, 'loadBalancerSourceRanges')) {
      if (isCidr(scalar.text)) continue;
      const fieldPath = `${path}.spec.LoadBalancerSourceRanges`;
      findings.push(settingError(scalar, badCidrMessage, { text: scalar.text }, fieldPath));
    }
  }
  return findings;
}

/** Validates the cluster-wide settings. */
export function checkClusterSettings(spec: MapNode): Finding[] {
  const findings: Finding[] = [];
  for (const [index, scalar] of literalScalarsAt(spec, 'pdAddresses').entries()) {
    if (pdUrl.test(scalar.text)) continue;
    findings.push(settingError(scalar, badPdUrlMessage, { text: scalar.text }, `spec.pdAddresses[${index}]`));
  }
  for (const [index, scalar] of literalScalarsAt(spec, 'startScriptV2FeatureFlags').entries()) {
    const { text } = scalar;
    if (startScriptFlags.includes(text)) continue;
    const suggestion = nearest(text, startScriptFlags);
    const args = { text, known: startScriptFlags.join(', ') };
    const finding = settingError(
      scalar,
      unknownFlagMessage,
      args,
      `spec.startScriptV2FeatureFlags[${index}]`,
    );
    findings.push(suggestion === undefined ? finding : { ...finding, fixes: [fixTo(scalar, suggestion)] });
  }
  return findings;
}

function checkSubDirectory(tikv: MapNode): Finding[] {
  const scalar = literalScalarAt(tikv, 'dataSubDir');
  if (scalar === undefined) return [];
  const { text } = scalar;
  const fieldPath = 'spec.tikv.dataSubDir';
  if (text.startsWith('/')) return [settingError(scalar, absolutePathMessage, { text }, fieldPath)];
  return text.split('/').includes('..') ? [settingError(scalar, parentPathMessage, { text }, fieldPath)] : [];
}

function checkTimeout(tikv: MapNode): Finding[] {
  const scalar = literalScalarAt(tikv, 'evictLeaderTimeout');
  if (scalar === undefined) return [];
  const timeoutMs = parseGoDuration(scalar.text);
  if (timeoutMs !== undefined && timeoutMs > 0) return [];
  return [settingError(scalar, badDurationMessage, { text: scalar.text }, 'spec.tikv.evictLeaderTimeout')];
}

/** Returns the scalar of a key, unless it is a template expression, whose value is unknown. */
function literalScalarAt(map: MapNode | undefined, key: string): ScalarNode | undefined {
  const scalar = scalarAt(map, key);
  return scalar === undefined || scalar.template ? undefined : scalar;
}

/** Returns the scalars of a list, except template expressions. */
function literalScalarsAt(map: MapNode | undefined, key: string): ScalarNode[] {
  const items = itemsAt(map, key);
  return items.map(asScalar).filter((item): item is ScalarNode => item !== undefined && !item.template);
}

function settingError(
  at: ScalarNode,
  template: Template,
  args: Record<string, string>,
  path: string,
): Finding {
  return manifestError('operator/setting', at, template, { ...args, stops: message(consequence) }, path);
}
