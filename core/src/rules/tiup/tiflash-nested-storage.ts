import { tr } from '../../base/messages/message';
import type { MapNode } from '../../base/text/tree/node';
import { asMap } from '../../base/text/tree/walk';
import { sharedConfig } from '../../input/config/component-maps';
import { findAll } from '../../input/formats/keys';
import type { Rule, Violation } from '../rule';
import { instancesOf } from './instances';

const lists = ['storage.main.dir', 'storage.latest.dir'];

export const tiflashNestedStorage: Rule = {
  code: 'tiup/tiflash-nested-storage',
  severity: 'warning',
  title: tr('TiFlash directories that TiUP does not see'),
  onFragments: true,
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
