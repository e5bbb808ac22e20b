import { tr } from '../../base/messages/message';
import { replaceScalar } from '../../base/text/edit/edit';
import { booleanOf } from '../../base/text/tree/scalar';
import { asMap, asScalar, mapAt } from '../../base/text/tree/walk';
import type { Cluster } from '../../input/cluster/cluster';
import { findPath } from '../../input/formats/keys';
import type { RuleContext } from '../context';
import { choiceFix, related, safeFix } from '../messages';
import type { Fix, Rule, Violation } from '../rule';
import { setShared } from '../set-shared';
import { isTiUP, scalarSetting, sectionKey, settingOf } from '../settings';
import { tiflashNodes } from './disaggregation';

const key = 'disaggregated-tiflash';

export const tidbSwitch: Rule = {
  code: 'tiflash/tidb-switch',
  severity: 'error',
  title: tr('TiDB and TiFlash disagree on the architecture'),
  check: function* (cluster, context) {
    const nodes = tiflashNodes(cluster, context);
    const node = nodes.find(({ modeNode }) => modeNode !== undefined);
    // Other rules report a setting in the wrong place, and a mix of coupled and disaggregated nodes.
    if (nodes.length === 0 || isMisplaced(cluster)) return;
    if (node === undefined) yield* switchedOn(cluster, context);
    else if (nodes.every(({ mode }) => mode !== 'coupled')) {
      for (const found of switchedOff(cluster, context)) {
        yield { ...found, related: [related(node.modeNode ?? node.instance.head, messages.node)] };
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
  node: tr('A disaggregated node.'),
  set: tr('Set disaggregated-tiflash: true'),
  unset: tr('Set disaggregated-tiflash: false'),
};

/** Reports each place at which the setting is not true, or TiDB's section if the setting is missing. */
function* switchedOff(cluster: Cluster, context: RuleContext): Generator<Violation> {
  const servers = context.ofRole('tidb');
  const seen = new Set<unknown>();
  for (const server of servers) {
    const found = settingOf(cluster, server, key);
    const scalar = asScalar(found?.value);
    if (booleanOf(scalar?.text) === true || scalar?.template || seen.has(found?.pair)) continue;
    seen.add(found?.pair);
    if (scalar === undefined || scalar.text === '') {
      yield { at: sectionKey(cluster, 'tidb'), template: messages.missing, fixes: setting(cluster) };
    } else {
      const fixes = isTiUP(cluster) ? safeFix(messages.set, {}, replaceScalar(scalar, true)) : [];
      yield { at: scalar, template: messages.off, args: { value: scalar.text }, fixes };
    }
  }
}

function* switchedOn(cluster: Cluster, context: RuleContext): Generator<Violation> {
  const seen = new Set<unknown>();
  for (const server of context.ofRole('tidb')) {
    const scalar = scalarSetting(cluster, server, key);
    if (scalar === undefined || booleanOf(scalar.text) !== true || seen.has(scalar)) continue;
    seen.add(scalar);
    const fixes = isTiUP(cluster) ? choiceFix(messages.unset, {}, replaceScalar(scalar, false)) : [];
    yield { at: scalar, template: messages.on, fixes };
  }
}

function setting(cluster: Cluster): Fix[] {
  const root = asMap(cluster.root);
  if (root === undefined || !isTiUP(cluster)) return [];
  return safeFix(messages.set, {}, setShared(root, 'tidb', [key], true));
}

/** Returns true if the key is at a wrong level of the topology. TiUP rejects such a file, which another finding reports. */
function isMisplaced(cluster: Cluster): boolean {
  const root = asMap(cluster.root);
  const configs = mapAt(root, 'server_configs');
  return [root, mapAt(root, 'tidb'), configs].some((map) => findPath(map, key) !== undefined);
}
