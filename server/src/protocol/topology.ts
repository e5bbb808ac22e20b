/** Requests the topology of an open document: the document itself, a plan's topology, or the one that a scenario names. */
export const topologyRequest = 'regionwise/topology';

export interface TopologyParams {
  readonly uri: string;
}

/** The URI of the topology, which need not be open. Null if the document belongs to no cluster. */
export type TopologyAnswer = { readonly uri: string } | null;
