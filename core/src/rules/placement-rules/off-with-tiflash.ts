import { tr } from '../../base/messages/message';
import { exampleTopology } from '../example';
import { related, safeFix } from '../messages';
import type { Rule } from '../rule';
import { sectionKey } from '../settings';

const topology = (value: string) =>
  exampleTopology({ pdConfig: [`replication.enable-placement-rules: ${value}`], tiflash: ['10.0.1.9'] });

export const offWithTiFlash: Rule = {
  code: 'placement-rules/off-with-tiflash',
  severity: 'warning',
  title: tr('Placement rules switched off with TiFlash'),
  why: tr(
    'A TiFlash replica is a placement rule. TiUP and TiDB Operator therefore enable placement rules through PD’s API before TiFlash starts, whatever the file says. The file and the cluster then differ, which misleads readers of the file.',
  ),
  sources: [
    'pingcap/tiup: pkg/cluster/spec/tiflash.go, PrepareStart',
    'https://docs.pingcap.com/tidb/stable/configure-placement-rules',
  ],
  liveCheck: 'pd-ctl config show replication',
  example: { bad: topology('false'), good: topology('true') },
  needs: ['pd', 'tiflash'],
  check: function* (cluster, context) {
    const { enablePlacementRules } = cluster.replication;
    if (enablePlacementRules.value || enablePlacementRules.at === undefined) return;
    if (context.ofRole('tiflash').length === 0) return;
    if (enablePlacementRules.origin === 'state') {
      yield {
        at: enablePlacementRules.at,
        template: messages.running,
        topic: 'placement-rules/off-with-tiflash',
      };
      return;
    }
    yield {
      at: enablePlacementRules.at,
      template: tr(
        'enable-placement-rules is false, but TiFlash needs placement rules: they are switched on at run time against this file. Remove the setting.',
      ),
      related: [related(sectionKey(cluster, 'tiflash'), tr('TiFlash.'))],
      fixes: [safeFix(tr('Set it to true'), {}, [{ at: enablePlacementRules.at, newText: 'true' }])],
      topic: 'placement-rules/off-with-tiflash',
    };
  },
};

const messages = {
  running: tr(
    'PD has placement rules switched off: TiFlash gets no copy. Switch them on with `pd-ctl config placement-rules enable`.',
  ),
} as const;
