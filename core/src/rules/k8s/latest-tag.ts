import { tr } from '../../base/messages/message';
import type { ScalarNode } from '../../base/text/tree/node';
import type { Rule } from '../rule';
import { podSettingValues } from './pod-sets';

export const latestTag: Rule = {
  code: 'k8s/latest-tag',
  severity: 'warning',
  title: tr('A version that is not pinned'),
  onFragments: true,
  check: function* (cluster) {
    const images = ['image', 'baseImage'].flatMap((key) => podSettingValues(cluster, key));
    const nodesWithTags: (readonly [ScalarNode, string])[] = [
      ...podSettingValues(cluster, 'version').map((at) => [at, at.text] as const),
      ...images.map((at) => [at, /:([^:/]+)$/.exec(at.text)?.[1] ?? ''] as const),
    ];
    for (const [at, tag] of nodesWithTags) {
      if (!/^(?:latest|nightly|master)(?:-|$)/.test(tag)) continue;
      yield {
        at,
        template: tr(
          '“{tag}” is a different build every day: Pods that restart may differ from the others, and TiDB Operator’s checks between versions are off. Name a version.',
        ),
        args: { tag },
        topic: 'k8s/latest-tag',
      };
    }
  },
};
