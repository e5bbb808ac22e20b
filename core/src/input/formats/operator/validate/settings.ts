/** Validates the single addresses, durations and numbers that TiDB Operator checks. */

import type { Finding } from '../../../../base/findings/finding';
import { fixTo } from '../../../../base/findings/finding';
import { nearest } from '../../../../base/findings/nearest';
import { message, type Template, tr } from '../../../../base/messages/message';
import type { MapNode, ScalarNode } from '../../../../base/text/tree/node';
import { asScalar, itemsAt, mapAt, scalarAt } from '../../../../base/text/tree/walk';
import { parseGoDuration } from '../../../../base/units/duration';
import { integerAt } from '../decode';
import { problem } from '../problem';
import type { Component } from './component';

const stops = tr('so TiDB Operator stops working on the cluster');
const absolute = tr('“{text}” must be a path inside the volume, {stops}. Write it without a leading “/”.');
const upwards = tr('“{text}” leaves the volume by “..”, {stops}. Write a path inside it.');
const duration = tr('“{text}” is not a positive Go duration, {stops}. Write 30m or 1h30m.');
const positive = tr('“{key}” must be above zero, and this is {text}, {stops}.');
const cidr = tr('“{text}” is not a range of addresses, {stops}. Write 10.0.0.0/8.');
const address = tr('“{text}” is not a URL of a PD, {stops}. Write http://HOST:2379 or https://HOST:2379.');
const flag = tr('TiDB Operator knows no flag “{text}” of the start script, {stops}. Known are {known}.');

const flags = ['WaitForDnsNameIpMatch', 'PreferPDAddressesOverDiscovery', 'BashShebang', 'NoWaitDNS'];

/** Matches the URL of a PD. It is stricter than TiDB Operator in one way: it requires a host. */
const pdUrl = /^https?:\/\/(?:\[[0-9a-f:.%]+\]|[^\s/?#:[\]]+)(?::[0-9]*)?(?:[/?#]\S*)?$/i;

/** Validates the settings of one component. */
export function checkComponentSettings(component: Component): Finding[] {
  const { name, map, path } = component;
  const findings: Finding[] = [];
  if (name === 'tikv') {
    findings.push(...checkSubDirectory(map), ...checkTimeout(map));
  }
  if (name === 'tikv' || name === 'tidb' || name === 'tiflash') {
    const policy = mapAt(map, 'scalePolicy');
    for (const key of ['scaleInParallelism', 'scaleOutParallelism']) {
      const scalar = given(policy, key);
      if (scalar === undefined || (integerAt(policy, key) ?? 1) > 0) continue;
      const where = `${path}.scalePolicy.${key.charAt(0).toUpperCase()}${key.slice(1)}`;
      findings.push(refuse(scalar, positive, { key, text: scalar.text }, where));
    }
  }
  if (name === 'pd' || name === 'tidb') {
    const service = mapAt(map, 'service');
    for (const scalar of scalars(service, 'loadBalancerSourceRanges')) {
      if (isRange(scalar.text)) continue;
      const where = `${path}.spec.LoadBalancerSourceRanges`;
      findings.push(refuse(scalar, cidr, { text: scalar.text }, where));
    }
  }
  return findings;
}

/** Validates the cluster-wide settings. */
export function checkClusterSettings(spec: MapNode): Finding[] {
  const findings: Finding[] = [];
  for (const [index, scalar] of scalars(spec, 'pdAddresses').entries()) {
    if (pdUrl.test(scalar.text)) continue;
    findings.push(refuse(scalar, address, { text: scalar.text }, `spec.pdAddresses[${index}]`));
  }
  for (const [index, scalar] of scalars(spec, 'startScriptV2FeatureFlags').entries()) {
    const { text } = scalar;
    if (flags.includes(text)) continue;
    const near = nearest(text, flags);
    const args = { text, known: flags.join(', ') };
    const found = refuse(scalar, flag, args, `spec.startScriptV2FeatureFlags[${index}]`);
    findings.push(near === undefined ? found : { ...found, fixes: [fixTo(scalar, near)] });
  }
  return findings;
}

function checkSubDirectory(tikv: MapNode): Finding[] {
  const scalar = given(tikv, 'dataSubDir');
  if (scalar === undefined) return [];
  const { text } = scalar;
  const where = 'spec.tikv.dataSubDir';
  if (text.startsWith('/')) return [refuse(scalar, absolute, { text }, where)];
  return text.split('/').includes('..') ? [refuse(scalar, upwards, { text }, where)] : [];
}

function checkTimeout(tikv: MapNode): Finding[] {
  const scalar = given(tikv, 'evictLeaderTimeout');
  if (scalar === undefined) return [];
  const time = parseGoDuration(scalar.text);
  if (time !== undefined && time > 0) return [];
  return [refuse(scalar, duration, { text: scalar.text }, 'spec.tikv.evictLeaderTimeout')];
}

/** Returns whether a text is an IPv4 or IPv6 range in CIDR notation. */
function isRange(text: string): boolean {
  const [, ip = '', length = ''] = /^(.+)\/([0-9]{1,3})$/.exec(text.trim()) ?? [];
  if (isIpv4(ip)) return Number(length) <= 32;
  return isIpv6(ip) && Number(length) <= 128;
}

/** Returns whether a text is an IPv4 address. Like Kubernetes, it allows leading zeros. */
function isIpv4(ip: string): boolean {
  const parts = ip.split('.');
  return parts.length === 4 && parts.every((part) => /^[0-9]{1,3}$/.test(part) && Number(part) < 256);
}

/** Returns whether a text is an IPv6 address. It may have one `::`, and may end in an IPv4 address. */
function isIpv6(ip: string): boolean {
  const tail = /[^:]*$/.exec(ip)?.[0] ?? '';
  const text = isIpv4(tail) ? `${ip.slice(0, -tail.length)}0:0` : ip;
  const halves = text.split('::').map((half) => (half === '' ? [] : half.split(':')));
  const groups = halves.flat();
  if (!groups.every((group) => /^[0-9a-f]{1,4}$/i.test(group))) return false;
  return halves.length === 1 ? groups.length === 8 : halves.length === 2 && groups.length < 8;
}

function given(map: MapNode | undefined, key: string): ScalarNode | undefined {
  const scalar = scalarAt(map, key);
  return scalar === undefined || scalar.template ? undefined : scalar;
}

function scalars(map: MapNode | undefined, key: string): ScalarNode[] {
  const items = itemsAt(map, key);
  return items.map(asScalar).filter((item): item is ScalarNode => item !== undefined && !item.template);
}

function refuse(at: ScalarNode, template: Template, args: Record<string, string>, path: string): Finding {
  return problem('operator/setting', at, template, { ...args, stops: message(stops) }, path);
}
