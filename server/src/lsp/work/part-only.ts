import { joinList, type Language, message, render, tr } from '#core/base';
import { type Cluster, writtenPath } from '#core/input';

const messages = {
  scaleOut: tr(
    '{path} only adds nodes to a cluster, so its failures cannot be simulated. Put the cluster’s topology in the same folder, or name it with “# regionwise: base=FILE”.',
  ),
  lacks: tr(
    '{path} is only a part of a cluster, so its failures cannot be simulated. Add {missing}, or open the file of the whole cluster.',
  ),
  patch: tr(
    '{path} is only a part of a cluster, so its failures cannot be simulated. Open the file of the whole cluster.',
  ),
};

/**
 * Returns a message that explains why fragments cannot be simulated. Returns undefined unless all clusters are
 * fragments.
 */
export function fragmentOnlyProblem(clusters: readonly Cluster[], language: Language): string | undefined {
  const [first] = clusters;
  if (first === undefined || clusters.some(({ fragment }) => !fragment)) return undefined;
  const { kind, path, missing } = first;
  const template = messages[kind === 'tiup-scale-out' ? 'scaleOut' : missing.length > 0 ? 'lacks' : 'patch'];
  return render(
    message(template, { path: writtenPath(path), missing: joinList(missing, language) }),
    language,
  );
}
