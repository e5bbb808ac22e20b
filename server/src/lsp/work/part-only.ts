import { joinList, type Language, message, render, type Template } from '#core/base';
import type { Cluster } from '#core/input';

const messages = {
  scaleOut: {
    en: '{path} only adds nodes to a cluster, so its failures cannot be simulated. Put the cluster’s topology in \
the same folder, or name it with “# regionwise: base=FILE”.',
    'zh-cn':
      '{path} 只是扩容文件，无法单独模拟故障。请将集群的拓扑放在同一目录下，或用“# regionwise: base=FILE”指明。',
  },
  lacks: {
    en: '{path} is only a part of a cluster, so its failures cannot be simulated. Add {missing}, or open the file \
of the whole cluster.',
    'zh-cn': '{path} 只是集群的一部分，无法模拟故障。请补充 {missing}，或打开完整集群的文件。',
  },
  patch: {
    en: '{path} is only a part of a cluster, so its failures cannot be simulated. Open the file of the whole cluster.',
    'zh-cn': '{path} 只是集群的一部分，无法模拟故障。请打开完整集群的文件。',
  },
} satisfies Record<string, Template>;

/** Why no failure can be simulated, where there are clusters and each is only a part of one. */
export function partOnly(clusters: readonly Cluster[], language: Language): string | undefined {
  const [first] = clusters;
  if (first === undefined || clusters.some(({ fragment }) => !fragment)) return undefined;
  const { kind, path, missing } = first;
  const template = messages[kind === 'tiup-scale-out' ? 'scaleOut' : missing.length > 0 ? 'lacks' : 'patch'];
  return render(message(template, { path, missing: joinList(missing, language) }), language);
}
