import type { TopologyAnswer, TopologyParams } from '../../protocol/topology';
import { namedTopologies } from '../documents/neighbours';
import type { Session } from '../session';
import { subjectsOf } from '../work/subjects';

/** Answers `regionwise/topology` with the file of the cluster that a document belongs to. */
export function topology({ documents }: Session, { uri }: TopologyParams): TopologyAnswer {
  const document = documents.get(uri);
  if (document === undefined) return null;
  const { clusters, analysis } = documents.read(document);
  if (clusters.length > 0) return { uri };
  const scenario = document.file?.read.scenario;
  const path = (scenario && namedTopologies(uri, scenario)[0]?.path) ?? document.path;
  const [cluster] = subjectsOf(analysis, path);
  const found = cluster && documents.uriAt(scenario === undefined ? cluster.path : path);
  return found === undefined ? null : { uri: found };
}
