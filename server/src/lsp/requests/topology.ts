import { writtenPath } from '#core/input';
import type { TopologyAnswer, TopologyParams } from '../../protocol/topology';
import type { Session } from '../session';
import { clustersOfDocument, overlaysOfDocument } from '../work/document-clusters';

/** Answers `regionwise/topology`: returns the URI of the topology file to which a document belongs. */
export function findTopology({ documents }: Session, { uri }: TopologyParams): TopologyAnswer {
  const document = documents.get(uri);
  if (document === undefined) return null;
  const { clusters, analysis } = documents.read(document);
  if (clusters.length > 0) return { uri };
  // The document describes no cluster itself. For a scenario, use the first topology that it names. For any other
  // file, such as a plan, use the file of the cluster that it belongs to.
  const { file } = document;
  const scenario = file?.read.scenario;
  const path = (scenario && documents.topologies(document)[0]?.path) ?? document.path;
  const [cluster] = [...clustersOfDocument(analysis, path), ...overlaysOfDocument(analysis, path, 0)];
  const topologyUri = cluster && documents.uriAt(scenario === undefined ? writtenPath(cluster.path) : path);
  return topologyUri === undefined ? null : { uri: topologyUri };
}
