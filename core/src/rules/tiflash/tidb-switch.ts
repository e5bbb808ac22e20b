/**
 * Checks that TiDB's `disaggregated-tiflash` matches TiFlash. It must be true if TiFlash runs as Write and Compute
 * Nodes (disaggregated), and false if each node does both jobs (coupled).
 */

import { tr } from '../../base/messages/message';
import { replaceScalar } from '../../base/text/edit/edit';
import { booleanOf } from '../../base/text/tree/scalar';
import { asMap, asScalar, mapAt } from '../../base/text/tree/walk';
import { setShared } from '../../edits/set-shared';
import type { Cluster } from '../../input/cluster/cluster';
import { findPath } from '../../input/formats/keys';
import type { RuleContext } from '../context';
import { choiceFix, related, safeFix } from '../messages';
import type { Fix, Rule, Violation } from '../rule';
import { isTiUP, scalarSetting, sectionKey, settingOf } from '../settings';
import { tiflashNodes } from './disaggregation';

export const switchKey = 'disaggregated-tiflash';

export const tidbSwitch: Rule = {
  code: 'tiflash/tidb-switch',
  severity: 'error',
  title: tr('TiDB and TiFlash disagree on the architecture'),
  check: function* (cluster, context) {
    const nodes = tiflashNodes(cluster, context);
    // Only a disaggregated node has a `modeScalar`, the YAML value that sets its mode.
    const disaggregatedNode = nodes.find(({ modeScalar }) => modeScalar !== undefined);
    // Skip a misplaced setting, and a mix of coupled and disaggregated nodes, because other rules report both.
    if (nodes.length === 0 || isMisplaced(cluster)) return;
    if (disaggregatedNode === undefined) yield* switchedOnViolations(cluster, context);
    else if (nodes.every(({ mode }) => mode !== 'coupled')) {
      // A scale-out file cannot change TiDB's settings, and TiDB's documentation sets the switch after the scale-out.
      const added = nodes.filter(({ instance }) => instance.head.block.path === cluster.path);
      if (cluster.kind === 'tiup-scale-out' && added.length === nodes.length) {
        if (!switchedOffViolations(cluster, context).next().done)
          yield { at: disaggregatedNode.instance.head, severity: 'warning', template: messages.afterwards };
        return;
      }
      for (const violation of switchedOffViolations(cluster, context)) {
        yield {
          ...violation,
          related: [related(disaggregatedNode.modeScalar ?? disaggregatedNode.instance.head, messages.node)],
        };
      }
    }
  },
};

const messages = {
  missing: tr(
    'TiDB has no `disaggregated-tiflash: true`, but TiFlash runs as Write and Compute Nodes: queries that need TiFlash fail. Set it under `server_configs.tidb` and reload TiDB.',
  ),
  off: tr(
    '`disaggregated-tiflash` is {value}, but TiFlash runs as Write and Compute Nodes: queries that need TiFlash fail. Set it to true and reload TiDB.',
  ),
  on: tr(
    '`disaggregated-tiflash` is true, but all TiFlash nodes are coupled ones: queries that need TiFlash fail. Remove it, or set it to false.',
  ),
  afterwards: tr(
    'After this scale-out, set `disaggregated-tiflash: true` under `server_configs.tidb` and reload TiDB. Until then, queries that need TiFlash fail.',
  ),
  node: tr('A disaggregated node.'),
  set: tr('Set disaggregated-tiflash: true'),
  unset: tr('Set disaggregated-tiflash: false'),
};

/** Reports each place at which the setting is not true, or TiDB's section if the setting is missing. */
function* switchedOffViolations(cluster: Cluster, context: RuleContext): Generator<Violation> {
  const servers = context.ofRole('tidb');
  const reportedSettings = new Set<unknown>();
  for (const server of servers) {
    const setting = settingOf(cluster, server, switchKey);
    const scalar = asScalar(setting?.value);
    // Skip a value that is true or a template placeholder, and a setting that was reported for another server.
    if (booleanOf(scalar?.text) === true || scalar?.template || reportedSettings.has(setting?.pair)) continue;
    reportedSettings.add(setting?.pair);
    if (scalar === undefined || scalar.text === '') {
      yield { at: sectionKey(cluster, 'tidb'), template: messages.missing, fixes: enableFix(cluster) };
    } else {
      const fixes = isTiUP(cluster) ? safeFix(messages.set, {}, replaceScalar(scalar, true)) : [];
      yield { at: scalar, template: messages.off, args: { value: scalar.text }, fixes };
    }
  }
}

/** Reports each place at which the setting is true. */
function* switchedOnViolations(cluster: Cluster, context: RuleContext): Generator<Violation> {
  const reportedSettings = new Set<unknown>();
  for (const server of context.ofRole('tidb')) {
    const scalar = scalarSetting(cluster, server, switchKey);
    if (scalar === undefined || booleanOf(scalar.text) !== true || reportedSettings.has(scalar)) continue;
    reportedSettings.add(scalar);
    const fixes = isTiUP(cluster) ? choiceFix(messages.unset, {}, replaceScalar(scalar, false)) : [];
    yield { at: scalar, template: messages.on, fixes };
  }
}

/** Returns a fix that sets the key to true in `server_configs.tidb`. */
function enableFix(cluster: Cluster): Fix[] {
  const root = asMap(cluster.root);
  if (root === undefined || !isTiUP(cluster)) return [];
  return safeFix(messages.set, {}, setShared(root, 'tidb', [switchKey], true));
}

/** Returns true if the key is in a wrong section of the topology. TiUP rejects such a file, which another rule reports. */
function isMisplaced(cluster: Cluster): boolean {
  const root = asMap(cluster.root);
  const configs = mapAt(root, 'server_configs');
  return [root, mapAt(root, 'tidb'), configs].some((map) => findPath(map, switchKey) !== undefined);
}
