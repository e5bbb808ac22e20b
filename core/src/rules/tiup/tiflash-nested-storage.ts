import { tr } from '../../base/messages/message';
import type { MapNode } from '../../base/text/tree/node';
import { asMap } from '../../base/text/tree/walk';
import { sharedConfig } from '../../input/config/component-maps';
import { findAll } from '../../input/formats/keys';
import { exampleTopology, serverAt, withConfig } from '../example';
import type { Rule, Violation } from '../rule';
import { instancesOf } from './instances';

const lists = ['storage.main.dir', 'storage.latest.dir'];

const topology = (setting: string) =>
  exampleTopology({ tiflash: [serverAt('10.0.4.1', withConfig(setting))] });

export const tiflashNestedStorage: Rule = {
  code: 'tiup/tiflash-nested-storage',
  severity: 'warning',
  title: tr('TiFlash directories that TiUP does not see'),
  why: tr(
    'TiUP recognises TiFlash’s directories only by the literal keys `storage.main.dir` and `storage.latest.dir`. Nested below `storage:` they reach TiFlash, but not TiUP: it creates and checks `data_dir` instead, does not create these, does not compare them with other instances, and does not remove them.',
  ),
  sources: [
    'pingcap/tiup: pkg/cluster/spec/tiflash.go, GetOverrideDataDir',
    'https://docs.pingcap.com/tidb/stable/tiflash-configuration',
  ],
  onFragments: true,
  example: {
    bad: topology('storage:\n  main:\n    dir: [/data1/tiflash]'),
    good: topology('storage.main.dir: [/data1/tiflash]'),
  },
  check: function* (cluster, context) {
    const instances = instancesOf(cluster, context).filter(({ section }) => section.role === 'tiflash');
    if (instances.length === 0) return;
    yield* nested(sharedConfig(cluster, 'tiflash'));
    for (const instance of context.ofRole('tiflash')) yield* nested(asMap(instance.config));
  },
};

function* nested(config: MapNode | undefined): Iterable<Violation> {
  for (const list of lists) {
    for (const { pair } of findAll(config, list)) {
      if (pair.key.text === list) continue;
      yield {
        at: pair.key,
        template: tr(
          'TiUP does not see {list} in this spelling: it uses and checks `data_dir` instead of these directories. Write `{list}` as one key.',
        ),
        args: { list },
      };
    }
  }
}
